/** Numbers that keep their source text. See json.ts. */

/**
 * A number whose text a double would not preserve: `1.0`, `1e3`, 9223372036854775807. Decoding turns it into a plain
 * number.
 */
export type ExactNumber = number & { readonly text: string }

export const isExactNumber = (value: unknown): value is ExactNumber => value instanceof Number
