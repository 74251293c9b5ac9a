/**
 * Reads the settings of the image that a Dockerfile builds, such as its user, its ports and its command.
 *
 * Upstream: https://docs.docker.com/reference/dockerfile/
 * Left out: build arguments, and the settings of the base image.
 */
import { parseJsonForm, splitWords } from '../../../node/podman/dockerfile.ts'

export interface Stage {
  /** The image that it starts from, through earlier stages. */
  readonly base: string
  /** Without the group. Undefined if it is that of the base. */
  readonly user?: string
  /** As written: `8080`, `53/udp`, `$PORT`. */
  readonly exposed: readonly string[]
  /** The values of ENV, as written. */
  readonly variables: ReadonlyMap<string, string>
  /** The shell form `CMD npm start` gives `['/bin/sh', '-c', 'npm start']`. Undefined if it is that of the base. */
  readonly cmd?: readonly string[] | undefined
  readonly entrypoint?: readonly string[]
  readonly stopSignal?: string
  /** What runs the shell form of later instructions. */
  readonly shell: readonly string[]
}

/** The name of a stage or of a Dockerfile that is not meant for the cluster: `dev`, `Dockerfile.test`. */
export const FOR_DEVELOPMENT = /(?:^|[-_.])(?:dev(?:elop(?:ment)?)?|debug|tests?|lint|local)(?:$|[-_.])/i

/** `A=1 B="two words"`, or the older `A 1`. */
function assignmentsIn(text: string): readonly (readonly [name: string, value: string])[] {
  const words = splitWords(text)
  if (!words[0]?.includes('=')) return [[words[0] ?? '', words.slice(1).join(' ')]]
  return words.map((word) => [word.split('=')[0]!, word.slice(word.indexOf('=') + 1)])
}

const commandIn = ({ shell }: Stage, text: string): readonly string[] => parseJsonForm(text) ?? [...shell, text]

/** `inherited` is the stage as it was at its FROM. */
function withInstruction(stage: Stage, inherited: Stage, keyword: string, text: string): Stage {
  const words = text.replace(/\s#.*/, '').split(/\s+/)
  switch (keyword) {
    case 'USER':
      return { ...stage, user: words.join('').replace(/["']|:.*/g, '') }
    case 'EXPOSE':
      return { ...stage, exposed: [...stage.exposed, ...words] }
    case 'ENV':
      return { ...stage, variables: new Map([...stage.variables, ...assignmentsIn(text)]) }
    case 'CMD':
      return { ...stage, cmd: commandIn(stage, text) }
    case 'ENTRYPOINT':
      // A new entrypoint discards an inherited CMD.
      return { ...stage, entrypoint: commandIn(stage, text), cmd: stage.cmd === inherited.cmd ? undefined : stage.cmd }
    case 'STOPSIGNAL':
      return { ...stage, stopSignal: words[0]! }
    case 'SHELL':
      return { ...stage, shell: parseJsonForm(text) ?? [] }
    default:
      return stage
  }
}

/** A longer Dockerfile is generated. */
const MAX_LINES = 2000

/**
 * The stage `target`, or else the last one. Undefined if there is no such stage, or if a here-document may hold lines that look like instructions.
 * A last stage for development also gives undefined, because the image for the cluster is then built with `--target`.
 */
export function finalStageOf(text: string, target?: string): Stage | undefined {
  if (/<<-?["']?[A-Z]/.test(text)) return undefined
  const lines = text
    .replace(/^[ \t]*#.*\n?/gm, '')
    .replace(/\\[ \t]*\r?\n/g, ' ')
    .split('\n')
  if (lines.length > MAX_LINES) return undefined
  const named = new Map<string, Stage>()
  let name = ''
  let inherited: Stage | undefined
  for (const line of lines) {
    const [, instruction = '', rest = ''] = /^(\S+)\s*(.*)/.exec(line.trim()) ?? []
    const keyword = instruction.toUpperCase()
    if (keyword === 'FROM') {
      const [base = '', as = '', alias = ''] = rest.split(/\s+/).filter((word) => !word.startsWith('--'))
      inherited = named.get(base.toLowerCase()) ?? { base, exposed: [], variables: new Map(), shell: ['/bin/sh', '-c'] }
      name = as.toUpperCase() === 'AS' ? alias.toLowerCase() : ''
      named.set(name, inherited)
    } else if (inherited) named.set(name, withInstruction(named.get(name)!, inherited, keyword, rest))
  }
  if (target !== undefined) return named.get(target.toLowerCase())
  return FOR_DEVELOPMENT.test(name) ? undefined : named.get(name)
}
