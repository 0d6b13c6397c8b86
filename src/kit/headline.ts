const { defineProperty } = Reflect;

/**
 * Says in one line what an error means to whoever reads of the failed test, where its message alone does not: a runner
 * may show the error's `headline` in place of its message. The error itself stays what was thrown.
 */
export const setHeadline = (error: unknown, headline: string): void => {
  if (typeof error !== 'object' || error === null) return;
  try {
    defineProperty(error, 'headline', {
      value: headline,
      enumerable: true,
      configurable: true,
      writable: true,
    });
  } catch {
    // A hostile error (a Proxy that throws) stays as it is.
  }
};
