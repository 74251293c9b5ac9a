/** Terminal control characters. */

/** Ctrl-D */
export const END_OF_INPUT = '\u0004'

/** Ctrl-C */
export const INTERRUPT = '\u0003'
