/** The reader's preference that keeps a run or a figure from starting by itself. */
export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches
