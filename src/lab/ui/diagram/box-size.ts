/** Every part is a box of this size, in px: three of them stand side by side on a phone. */
export const boxSize = { width: 94, height: 60 } as const;
