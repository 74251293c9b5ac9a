/** Reads a command such as `sh -ec "…"` without running it, for `failing-command.ts` and `probe-command.ts`. */
import type { Node, Word } from '../../shell/syntax.ts'
import { baseName } from '../file-tree.ts'

const SHELLS = /^(?:ba|da|a)?sh$/

/** Commands that end by themselves, and succeed. */
export const TRIVIAL_COMMANDS: readonly string[] = ['echo', 'printf', 'sleep', 'date', 'true', ':', 'set', 'export']

export const EXIT_ON_ERROR = /^(?:-[a-zA-Z]*e[a-zA-Z]*|errexit)$/

/** The text of a word, such as `ok` for `"ok"`. It is '' if the word contains a variable or a substitution, such as `$HOME`. */
export const literalText = (word: Word): string =>
  word.every((part) => part.kind === 'text') ? word.map(({ text }) => text).join('') : ''

/** The literal text of each word, such as `['echo', '']` for `echo $HOME`. It is empty for a compound command, such as an `if`. */
export const wordsOf = (node: Node): readonly string[] => (node.kind === 'simple' ? node.words.map(literalText) : [])

interface ScriptCall {
  readonly options: readonly string[]
  readonly text: string
}

/**
 * The options and the script of a command such as `sh -ec "…"`. Undefined for `timeout 5 sh -c "…"`, because `timeout`, and not the
 * script, decides the exit code there.
 */
export function scriptCallOf([program = '', ...args]: readonly string[]): ScriptCall | undefined {
  const scriptIndex = args.findIndex((arg) => !/^(?:-|pipefail$|errexit$)/.test(arg))
  const options = args.slice(0, scriptIndex)
  const runsScript = SHELLS.test(baseName(program)) && options.some((option) => /^-[a-zA-Z]*c/.test(option))
  return runsScript ? { options, text: args[scriptIndex] ?? '' } : undefined
}
