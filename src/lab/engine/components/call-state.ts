/** The values of `CallState.when` that are not types of request. The last two depend on the previous call. */
export const always = -1;
export const onMiss = -2;
export const onFailure = -3;
