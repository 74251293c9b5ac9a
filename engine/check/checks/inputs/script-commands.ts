/** Lists the simple commands in the shell script of a step, without running it. */
import { parseScript } from '../../../shell/parse.ts'
import type { Assignment, Node, ParseResult, Pipeline, Script, Word, WordPart } from '../../../shell/syntax.ts'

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

function commandsInPart(part: WordPart): readonly Command[] {
  switch (part.kind) {
    case 'text':
      return []
    case 'substitution':
      return commandsIn(part.script)
    case 'arithmetic':
      return commandsInWord(part.text)
    case 'parameter':
      return [part.index, part.operation?.word, part.operation?.second].flatMap((word) => commandsInWord(word ?? []))
  }
}

/** The commands in the substitutions of a word, as in `$(date)` or `${NAME:-$(date)}`. */
const commandsInWord = (word: Word): readonly Command[] => word.flatMap(commandsInPart)

const wordsOfAssignment = ({ index = [], value, list = [] }: Assignment): readonly Word[] => [index, value, ...list]

const asConditional = (commands: readonly Command[]): readonly Command[] =>
  commands.map((command) => ({ ...command, isConditional: true }))

/** The commands in the words and the bodies of a node. They do not include the node itself. */
function commandsInside(node: Node): readonly Command[] {
  switch (node.kind) {
    case 'simple':
      return [...node.assignments.flatMap(wordsOfAssignment), ...node.words].flatMap(commandsInWord)
    case 'group':
    case 'subshell':
      return commandsIn(node.body)
    case 'if':
      return [
        ...node.branches.flatMap(({ condition, body }) => [
          ...commandsIn(condition),
          ...asConditional(commandsIn(body)),
        ]),
        ...asConditional(commandsIn(node.otherwise ?? [])),
      ]
    case 'while':
      return [node.condition, node.nextCondition ?? [], node.body].flatMap(commandsIn)
    case 'for':
      return [...(node.words ?? []).flatMap(commandsInWord), ...commandsIn(node.body)]
    case 'case': {
      const ofClauses = node.clauses.flatMap(({ patterns, body }) => [
        ...patterns.flatMap(commandsInWord),
        ...commandsIn(body),
      ])
      return [...commandsInWord(node.subject), ...asConditional(ofClauses)]
    }
    case 'function':
      return commandsInside(node.body)
    case 'test':
      return node.words.flatMap(commandsInWord)
    case 'arithmetic':
      return commandsInWord(node.text)
  }
}

/** A substitution may also be in the name of a file, or in a here-document. */
const commandsInRedirects = (node: Node): readonly Command[] =>
  node.kind === 'function'
    ? commandsInRedirects(node.body)
    : node.redirects.flatMap(({ target }) => commandsInWord(target))

/** The commands of the script in `sh -c 'SCRIPT'`. The shell may be an argument of another command, such as `kubectl exec`. */
const commandsInShellArgument = ({ words }: SimpleCommand): readonly Command[] =>
  words
    .filter((_word, index) => wordText(words[index - 1] ?? []) === '-c')
    .flatMap((word) => commandsInParsed(parseScript(wordText(word))))

function commandsInPipeline({ commands: nodes }: Pipeline): readonly Command[] {
  const piped = nodes.filter(isSimple)
  return [
    ...piped.map((command, index) => ({ ...command, upstream: piped.slice(0, index), isConditional: false })),
    ...nodes.flatMap((node) => [...commandsInside(node), ...commandsInRedirects(node)]),
    ...piped.flatMap(commandsInShellArgument),
  ]
}

/** The commands of a script at any depth, also those in substitutions and in the script of `sh -c`. */
export const commandsIn = (script: Script): readonly Command[] =>
  script
    .flatMap(({ pipelines }) => pipelines)
    .flatMap(({ after, pipeline }) =>
      after === '||' ? asConditional(commandsInPipeline(pipeline)) : commandsInPipeline(pipeline),
    )

/** A text that could not be parsed has no commands. */
export const commandsInParsed = (parsed: ParseResult): readonly Command[] =>
  'script' in parsed ? commandsIn(parsed.script) : []
