/** The letters that tell the Pods of a workload apart in a story. */
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** `A` to `Z`, and then `AA`, `AB` and so on. */
export const podLetters = (index: number): string =>
  index < 0 ? '' : podLetters(Math.floor(index / LETTERS.length) - 1) + LETTERS[index % LETTERS.length]
