/**
 * `crictl ps` and `crictl pods`, which list containers and sandboxes, newest first.
 *
 * Upstream: cmd/crictl/{container,sandbox}.go of kubernetes-sigs/cri-tools 1.36
 */
import { goPattern } from '../../../lang/regexp/go-pattern.ts'
import { goQuote } from '../../../std/go-text.ts'
import { ageText } from '../../../std/rough.ts'
import type { Millis } from '../../../std/time.ts'
import type { PodRecord } from '../../kubelet/pod-record.ts'
import { recordsIn } from '../../kubelet/resting-pod.ts'
import type { ContainerRecord } from '../../runtime/runtime.ts'
import { sandboxId } from '../../runtime/sandbox-id.ts'
import type { Turn } from '../../turn.ts'
import { runtimeLabels } from '../runtime-spec.ts'
import { type Flags, valueOf } from './line.ts'
import { type Answer, fail, imageId, type Question, sayLines, sayTable, shown, type Verb } from './question.ts'

/** The fields of a container or sandbox that flags can filter on. */
interface Entry {
  readonly id: string
  readonly name: string
  readonly namespace: string
  readonly labels: Readonly<Record<string, string | undefined>>
  readonly state: string
  readonly attempt: number
  readonly createdAt: Millis
}

export interface Held extends Entry {
  readonly record: PodRecord
  readonly container: ContainerRecord
  readonly sandbox: string
}

const byAge = (one: Entry, other: Entry): number => other.createdAt - one.createdAt

const STATES = { created: 'Created', running: 'Running', exited: 'Exited' } as const

function heldOf(turn: Turn, record: PodRecord, container: ContainerRecord): Held {
  const { id, name, attempt, createdAt } = container
  const { namespace = '' } = record.pod.metadata
  const labels = runtimeLabels(record.pod, name)
  const sandbox = sandboxId(turn, record.pod, record.runtime.sandboxes[0]?.attempt ?? 0)
  return { id, name, namespace, labels, state: STATES[container.state], attempt, createdAt, record, container, sandbox }
}

export const containersOn = (turn: Turn): readonly Held[] =>
  recordsIn(turn.machine)
    .flatMap((record) => record.runtime.containers.map((container) => heldOf(turn, record, container)))
    .sort(byAge)

const sandboxesOf = (turn: Turn, { pod, runtime }: PodRecord): readonly Entry[] =>
  runtime.sandboxes.map(({ attempt, ready, createdAt }) => ({
    id: sandboxId(turn, pod, attempt),
    name: pod.metadata.name,
    namespace: pod.metadata.namespace ?? '',
    labels: { ...pod.metadata.labels, ...runtimeLabels(pod) },
    state: ready ? 'Ready' : 'NotReady',
    attempt,
    createdAt,
  }))

const CHOOSING = 'id= name= namespace= label= state,s= latest,l last,n= quiet,q no-trunc'

const patternOf = (flags: Flags, name: string) => goPattern(valueOf(flags, name) ?? '')

function patternProblem(flags: Flags, name: string): string | undefined {
  const pattern = patternOf(flags, name)
  return 'problem' in pattern
    ? `invalid regular expression ${goQuote(valueOf(flags, name)!)}: ${pattern.problem}`
    : undefined
}

interface States {
  readonly names: readonly string[]
  /** The valid states as worded in the error message. */
  readonly told: string
}

function choiceProblem(flags: Flags, states: States): string | undefined {
  const label = flags.get('label')?.find((pair) => pair.split('=').length !== 2)
  if (label !== undefined) return `incorrectly specified label: ${label}`
  const last = valueOf(flags, 'last') ?? '0'
  if (!/^-?\d+$/.test(last)) return `invalid value ${goQuote(last)} for flag -last: parse error`
  const state = valueOf(flags, 'state')?.toLowerCase()
  if (state && !states.names.includes(state)) return `--state should be ${states.told}`
  return patternProblem(flags, 'name') ?? patternProblem(flags, 'namespace')
}

const isChosen = (flags: Flags, { id, name, namespace, labels }: Entry): boolean =>
  id.startsWith(valueOf(flags, 'id') ?? '') &&
  (patternOf(flags, 'name') as RegExp).test(name) &&
  (patternOf(flags, 'namespace') as RegExp).test(namespace) &&
  (flags.get('label') ?? []).map((pair) => pair.split('=')).every(([key, value]) => labels[key!] === value)

/** The limit set by --last or --latest; 0 means no limit. */
const newestOf = (flags: Flags): number => Math.max(Number(valueOf(flags, 'last') ?? 0), flags.has('latest') ? 1 : 0)

const isIn = (state: string | undefined, entry: Entry): boolean =>
  !state || entry.state.toLowerCase() === state.toLowerCase()

interface Table<T extends Entry> {
  readonly states: States
  readonly headings: readonly string[]
  readonly row: (entry: T) => readonly string[]
}

function list<T extends Entry>(question: Question, entries: readonly T[], { states, headings, row }: Table<T>): Answer {
  const { flags } = question
  const problem = choiceProblem(flags, states)
  if (problem) return fail(question, problem)
  const chosen = entries.filter((entry) => isChosen(flags, entry)).slice(0, newestOf(flags) || undefined)
  return flags.has('quiet') ? sayLines(chosen.map(({ id }) => id)) : sayTable([headings, ...chosen.map(row)])
}

/** Lists running containers by default. --last and --latest include every state. */
function listContainers(question: Question): Answer {
  const { turn, flags } = question
  const state = newestOf(flags) > 0 ? undefined : (valueOf(flags, 'state') ?? (flags.has('all') ? '' : 'running'))
  const found = containersOn(turn).filter(
    (held) => isIn(state, held) && held.sandbox.startsWith(valueOf(flags, 'pod') ?? ''),
  )
  return list(question, found, {
    states: { names: ['created', 'running', 'exited', 'unknown'], told: 'one of created, running, exited or unknown' },
    headings: ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'],
    row: (held) => [
      shown(flags, held.id),
      shown(flags, imageId(held.container.imageDigest)),
      ageText(held.createdAt, turn.at.now),
      held.state,
      held.name,
      String(held.attempt),
      shown(flags, held.sandbox),
      held.record.pod.metadata.name,
      held.namespace,
    ],
  })
}

function listSandboxes(question: Question): Answer {
  const { turn, flags } = question
  const all = recordsIn(turn.machine).flatMap((record) => sandboxesOf(turn, record))
  return list(question, all.filter((entry) => isIn(valueOf(flags, 'state'), entry)).sort(byAge), {
    states: { names: ['ready', 'notready'], told: 'ready or notready' },
    headings: ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'],
    row: ({ id, createdAt, state, name, namespace, attempt }) => [
      shown(flags, id),
      ageText(createdAt, turn.at.now),
      state,
      name,
      namespace,
      String(attempt),
      '(default)',
    ],
  })
}

export const ps: Verb = { flags: `all,a pod,p= ${CHOOSING}`, answer: listContainers }

export const pods: Verb = { flags: CHOOSING, answer: listSandboxes }
