/** Terminal control characters. */

/** Ctrl-D */
export const END_OF_INPUT = '\u0004'

/** Ctrl-C */
export const INTERRUPT = '\u0003'

const ESCAPES = ['\udc03', '\udc04'] as const

/** Replaces the two characters by lone surrogates, so that a process takes them as data. */
export const escapeControlKeys = (data: string): string =>
  data.replaceAll(INTERRUPT, ESCAPES[0]).replaceAll(END_OF_INPUT, ESCAPES[1])

export const unescapeControlKeys = (text: string): string =>
  text.replace(/[\udc03\udc04]/gu, (char) => (char === ESCAPES[0] ? INTERRUPT : END_OF_INPUT))
