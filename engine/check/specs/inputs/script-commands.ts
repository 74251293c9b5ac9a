/** Lists the simple commands in the shell script of a step, without running it. */
import { parseScript } from '../../../shell/parse.ts'
import type { Node, Pipeline, Word } from '../../../shell/syntax.ts'

export type SimpleCommand = Extract<Node, { readonly kind: 'simple' }>

export interface Command extends SimpleCommand {
  /** The commands before it in its pipeline. */
  readonly upstream: readonly SimpleCommand[]
  /** It runs only if an earlier command has a certain result: after `||`, or in a branch of `if` or `case`. */
  readonly isConditional: boolean
}

/** Stands for a part of a word whose value is known only when the step runs. It is a private-use code point of Unicode. */
export const UNKNOWN_PART = '\ue000'

export const wordText = (word: Word): string =>
  word.map((part) => (part.kind === 'text' ? part.text : UNKNOWN_PART)).join('')

const isSimple = (node: Node): node is SimpleCommand => node.kind === 'simple'

function isBranch(parent: object, field: string): boolean {
  if ('after' in parent) return parent.after === '||'
  // A loop has a condition and a body too, but only the branches of `if` lack a kind.
  const isBranchOfIf = 'condition' in parent && !('kind' in parent)
  return isBranchOfIf ? field === 'body' : field === 'otherwise' || field === 'clauses'
}

/** The commands of a syntax tree, also those in substitutions and in the script of `sh -c`. */
export function commandsIn(tree: unknown, isConditional = false): readonly Command[] {
  if (typeof tree !== 'object' || tree === null) return []
  const piped = 'negated' in tree ? (tree as Pipeline).commands.filter(isSimple) : []
  const own = piped.map((command, index) => ({ ...command, upstream: piped.slice(0, index), isConditional }))
  const scripts = piped.flatMap(({ words }) =>
    words.filter((_word, index) => wordText(words[index - 1] ?? []) === '-c'),
  )
  return [
    ...own,
    ...Object.entries(tree).flatMap(([field, child]) => commandsIn(child, isConditional || isBranch(tree, field))),
    ...scripts.flatMap((word) => commandsIn(parseScript(wordText(word)), isConditional)),
  ]
}
