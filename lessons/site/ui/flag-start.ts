/** Finds the flags in inline code. A browser would break `-o yaml` after the dash, unless the class `flag-start` prevents it. */

/**
 * The parts at odd positions are the dashes and the first word of a flag.
 * A long flag may still break at a later hyphen, so that it fits a narrow column.
 */
export const splitAtFlags = (code: string): readonly string[] => code.split(/(?<!\S)(--?[A-Za-z0-9]+)/)
