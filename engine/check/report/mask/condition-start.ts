/**
 * Finds how much of a condition may be quoted from a Check that kubefold has not understood.
 *
 * The manifests of such a Check may not have been read, so their Secrets are unknown, and any literal may be a copy of one. The quotes of
 * the condition may also be unbalanced or missing, so the end of a literal cannot be found. Therefore only the start of the condition is
 * shown, up to the first thing that is not plainly code: `secrets.all(s, s.data[…`.
 */

const CODE_TOKENS: readonly RegExp[] = [
  // White space, brackets and operators. A slash is missing, because two of them begin a comment.
  /[\s()[\]{},.?:!=<>&|+*%-]/,
  // A field or a method: `.metadata`.
  /(?<=\.\??)[a-z][A-Za-z]*\b/,
  // A function, or a variable of which a part is read: `ready(`, `pods.`.
  /[a-z][A-Za-z]*(?=[.([])/,
  // The variable of a macro: the `p` in `pods.all(p, ...)`.
  /(?<=\()[a-z]+(?=,)/,
  // A keyword, or a number that is too short for a secret.
  /(?:true|false|null|in|\d{1,2})\b(?!\.\d)/,
]

const LEADING_CODE = new RegExp(`^(?:${CODE_TOKENS.map(({ source }) => source).join('|')}){0,1000}`)

/** The start of the condition that consists only of `CODE_TOKENS`, and of at most 1,000 of them. */
export const startWithoutLiterals = (condition: string): string => LEADING_CODE.exec(condition)![0]
