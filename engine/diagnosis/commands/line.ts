/** Lists the simple commands of a line, with the shell's own parser. Nothing is run, and only plain variables are expanded. */

import { parseScript } from '../../shell/parse.ts'
import type { Node, Script, Word, WordPart } from '../../shell/syntax.ts'
import type { CommandSubject } from '../model/subject.ts'

export interface TypedCommand {
  /** Without a wrapper such as `sudo`. */
  readonly words: readonly string[]
  /** Its standard input, if the line shows what that is. */
  readonly input?: string
}

/** Stands for a part of a word whose value the line does not show. */
export const EXPANSION = '$…'

export const isLiteral = (word: string): boolean => !word.includes(EXPANSION)

/** What is known of the shell in which the line was typed. */
type Surroundings = Partial<Pick<CommandSubject, 'readFile' | 'readVariable'>>

/** These had other values while the line ran than they have now. */
export const variablesSetIn = (line: string): ReadonlySet<string> =>
  new Set(line.match(/\b\w+(?=\+?=)|\b(?:for|read)\b[^;|$]*/g)?.flatMap((words) => words.split(/\W+/)))

function textOfPart(part: WordPart, { readVariable }: Surroundings): string {
  if (part.kind === 'text') return part.text
  const isPlain = part.kind === 'parameter' && !part.operation && !part.index && !part.isIndirect
  const value = isPlain ? readVariable?.(part.name) : undefined
  // The shell may have split any other value into several words.
  return value && (part.quoted || !/[\s*?[]/.test(value)) ? value : EXPANSION
}

const textOf = (word: Word, shell: Surroundings = {}): string => word.map((part) => textOfPart(part, shell)).join('')

function withoutWrappers(words: readonly string[]): readonly string[] {
  const [first = '', ...rest] = words
  if (['sudo', 'time', 'command', 'exec'].includes(first) && rest.length > 0) return withoutWrappers(rest)
  return first === 'timeout' && rest.length > 1 ? withoutWrappers(rest.slice(1)) : words
}

/** What `cat` or `echo` passes down a pipe. */
function outputOf(command: TypedCommand | undefined, shell: Surroundings): string | undefined {
  const [program, ...args] = command?.words ?? []
  if (program === 'echo') return args.join(' ')
  if (program !== 'cat' || args.length > 1) return undefined
  return args[0] === undefined ? command?.input : shell.readFile?.(args[0])
}

function bodiesOf(node: Node): readonly Script[] {
  if (node.kind === 'if')
    return [...node.branches.flatMap(({ condition, body }) => [condition, body]), node.otherwise ?? []]
  if (node.kind === 'while') return [node.condition, node.body]
  return node.kind === 'group' || node.kind === 'subshell' || node.kind === 'for' ? [node.body] : []
}

function commandsOfPipeline(nodes: readonly Node[], shell: Surroundings): readonly TypedCommand[] {
  const found: TypedCommand[] = []
  for (const node of nodes) {
    if (node.kind !== 'simple') {
      found.push(...bodiesOf(node).flatMap((body) => commandsOfScript(body, shell)))
      continue
    }
    const redirect = node.redirects.findLast(({ kind }) => kind === '<' || kind === '<<' || kind === '<<<')
    const target = redirect && textOf(redirect.target)
    const redirected = redirect?.kind === '<' ? shell.readFile?.(target ?? '') : target
    const input = redirect ? redirected : outputOf(found.at(-1), shell)
    const substitutions = [...node.assignments.map(({ value }) => value), ...node.words].flat()
    for (const part of substitutions)
      if (part.kind === 'substitution') found.push(...commandsOfScript(part.script, shell))
    found.push({
      words: withoutWrappers(node.words.map((word) => textOf(word, shell))),
      ...(input !== undefined && { input }),
    })
  }
  return found
}

const commandsOfScript = (script: Script, shell: Surroundings): readonly TypedCommand[] =>
  script.flatMap(({ pipelines }) => pipelines.flatMap(({ pipeline }) => commandsOfPipeline(pipeline.commands, shell)))

/** In the order in which they start. Undefined if the line is not valid. */
export function commandsOfLine(line: string, given: Surroundings = {}): readonly TypedCommand[] | undefined {
  const parsed = parseScript(`${line}\n`)
  const assigned = variablesSetIn(line)
  const shell = {
    ...given,
    readVariable: (name: string) => (assigned.has(name) ? undefined : given.readVariable?.(name)),
  }
  return 'script' in parsed ? commandsOfScript(parsed.script, shell).filter(({ words }) => words.length > 0) : undefined
}
