/**
 * `crictl`: the container runtime as one asks it without a kubelet. It knows containers and sandboxes by their ids, and of Pods no more than
 * their names. What is stopped here the kubelet starts again.
 *
 * Upstream: kubernetes-sigs/cri-tools 1.36
 * Left out: output as YAML, filters other than by name, pod and state; what containers have written to disk, in `stats`; making
 * sandboxes and containers, removing images.
 */
import type { Command, CommandHost, CommandOutput } from '../../shell/command.ts'
import { END_OF_INPUT } from '../../std/control-keys.ts'
import { goQuote } from '../../std/go-text.ts'
import { hexId } from '../../std/hex-id.ts'
import { ageText, sizeText } from '../../std/rough.ts'
import { sortedValues } from '../../std/sorted.ts'
import { alignRows } from '../../std/table.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { ProgramHost } from '../images/program.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import { recordsIn } from '../kubelet/resting-pod.ts'
import { logOfContainer } from '../log.ts'
import { nodeChanged } from '../node.ts'
import { digestOf } from '../runtime/image-content.ts'
import { isBadReference, parseImage } from '../runtime/image-reference.ts'
import { imageOnDisk, withImage } from '../runtime/image-store.ts'
import { fetchImage, pullTime } from '../runtime/registry.ts'
import type { ContainerRecord, Sandbox } from '../runtime/runtime.ts'
import { onSessionOpened, onSessionTyped } from '../session.ts'
import { after, keepRecord, recordOf, type Turn } from '../turn.ts'
import { noRuntimeAt, SOCKET } from './kubelet-problem.ts'
import { logPath } from './pod-logs.ts'
import { containerSpec, runtimeLabels } from './runtime-spec.ts'
import { runtimeTypeOf } from './runtimes.ts'
import { isUp, servicesOf } from './service.ts'
import { beginTalk, goOn, type Talk, type Talked } from './talk.ts'

interface Held {
  readonly record: PodRecord
  readonly container: ContainerRecord
}

const byAge = <T extends { readonly createdAt: Millis }>(one: T, other: T): number => other.createdAt - one.createdAt

const containersOn = ({ machine }: Turn): readonly Held[] =>
  recordsIn(machine)
    .flatMap((record) => record.runtime.containers.map((container) => ({ record, container })))
    .sort((one, other) => byAge(one.container, other.container))

export const sandboxId = (turn: Turn, { pod }: PodRecord, { attempt }: Pick<Sandbox, 'attempt'>): string =>
  hexId(turn.at.draw, 'sandbox', pod.metadata.uid, attempt)

const SHORT = 13

const short = (id: string): string => id.replace('sha256:', '').slice(0, SHORT)

const imageId = (digest: string): string => digestOf(`image ${digest}`)

const STYLE = { minimum: 20, padding: 3 }

// ---- options ----

interface Options {
  readonly verb: string
  readonly flags: ReadonlyMap<string, string>
  readonly operands: readonly string[]
}

const LONG: Readonly<Record<string, string>> = {
  all: 'a',
  quiet: 'q',
  name: 'name',
  pod: 'p',
  pods: 'p',
  state: 's',
  output: 'o',
  'no-trunc': 'no-trunc',
  tail: 'tail',
  previous: 'p',
  timestamps: 't',
  follow: 'f',
  interactive: 'i',
  tty: 't',
  force: 'f',
  timeout: 'timeout',
  namespace: 'namespace',
  id: 'id',
}

/** Which options of a command have a value. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  ps: ['name', 'p', 's', 'o', 'namespace', 'id'],
  pods: ['label', 'name', 's', 'o', 'namespace', 'id'],
  images: ['o'],
  logs: ['tail'],
  inspect: ['o'],
  stop: ['timeout', 't'],
  stats: ['p', 'id', 'o'],
}

function optionsOf(argv: readonly string[]): Options {
  const at = argv.findIndex(
    (word, i) => i > 0 && !word.startsWith('-') && !/^-r|--runtime-endpoint$/.test(argv[i - 1]!),
  )
  const verb = at < 0 ? '' : argv[at]!
  const flags = new Map<string, string>()
  const operands: string[] = []
  for (let i = at + 1; at > 0 && i < argv.length; i++) {
    const word = argv[i]!
    if (!word.startsWith('-') || (verb === 'exec' && operands.length > 0)) {
      operands.push(word)
      continue
    }
    const [name = '', value] = word.replace(/^--?/, '').split('=')
    const known = word.startsWith('--') ? [LONG[name] ?? name] : LONG[name] ? [LONG[name]] : [...name]
    for (const flag of known) flags.set(flag, VALUES[verb]?.includes(flag) ? (value ?? argv[++i] ?? '') : 'true')
  }
  return { verb, flags, operands }
}

// ---- questions ----

type Answer = CommandOutput

interface Question {
  readonly turn: Turn
  readonly host: ProgramHost
  readonly options: Options
}

const say = (stdout: string): Answer => ({ stdout, exit: 0 })

const fail = ({ host }: Pick<Question, 'host'>, why: string): Answer => ({
  stderr: host.isAtTerminal
    ? `ERRO[0000] ${why}\n`
    : `time=${goQuote(timestamp(host.now()))} level=error msg=${goQuote(why)}\n`,
  exit: 1,
})

const STATES = { created: 'Created', running: 'Running', exited: 'Exited' } as const

function ps({ turn, options: { flags } }: Question): Answer {
  const state = flags.get('s')?.toLowerCase()
  const pod = flags.get('p')
  const shown = containersOn(turn).filter(
    ({ record, container }) =>
      (state ? container.state === state : flags.has('a') || container.state === 'running') &&
      (!flags.has('name') || new RegExp(flags.get('name')!).test(container.name)) &&
      (!pod || sandboxId(turn, record, record.runtime.sandboxes[0]!).startsWith(pod)),
  )
  if (flags.has('q')) return say(shown.map(({ container }) => `${container.id}\n`).join(''))
  const cut = flags.has('no-trunc') ? (id: string) => id : short
  const rows = shown.map(({ record, container }) => [
    cut(container.id),
    cut(imageId(container.imageDigest)),
    ageText(container.createdAt, turn.at.now),
    STATES[container.state],
    container.name,
    String(container.attempt),
    cut(sandboxId(turn, record, record.runtime.sandboxes[0] ?? { attempt: 0 })),
    record.pod.metadata.name,
    record.pod.metadata.namespace ?? '',
  ])
  const heads = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE']
  return say(alignRows([heads, ...rows], STYLE))
}

/** `--label run=web` */
function hasLabel({ pod }: PodRecord, wanted: string | undefined): boolean {
  const [key = '', value = ''] = wanted?.split('=') ?? []
  return wanted === undefined || pod.metadata.labels?.[key] === value
}

function pods({ turn, options: { flags } }: Question): Answer {
  const all = recordsIn(turn.machine).flatMap((record) =>
    record.runtime.sandboxes.map((sandbox) => ({ record, sandbox })),
  )
  const state = flags.get('s')?.toLowerCase()
  const shown = all
    .filter(({ sandbox }) => !state || (state === 'ready') === sandbox.ready)
    .filter(({ record }) => hasLabel(record, flags.get('label')))
    .filter(({ record }) => !flags.has('name') || new RegExp(flags.get('name')!).test(record.pod.metadata.name))
    .sort((one, other) => byAge(one.sandbox, other.sandbox))
  if (flags.has('q')) return say(shown.map(({ record, sandbox }) => `${sandboxId(turn, record, sandbox)}\n`).join(''))
  const rows = shown.map(({ record, sandbox }) => [
    short(sandboxId(turn, record, sandbox)),
    ageText(sandbox.createdAt, turn.at.now),
    sandbox.ready ? 'Ready' : 'NotReady',
    record.pod.metadata.name,
    record.pod.metadata.namespace ?? '',
    String(sandbox.attempt),
    '(default)',
  ])
  return say(alignRows([['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'], ...rows], STYLE))
}

/** Of one repository, with or without a tag. */
function isMeant(name: string, wanted: string | undefined): boolean {
  if (wanted === undefined) return true
  const reference = parseImage(wanted)
  if (isBadReference(reference)) return false
  return /:[^/]+$/.test(wanted) ? name === reference.name : withoutTag(name) === withoutTag(reference.name)
}

const withoutTag = (name: string): string => name.slice(0, name.lastIndexOf(':'))

function images({ turn, options: { flags, operands } }: Question): Answer {
  const found = sortedValues(turn.machine.images).toSorted((one, other) => (one.names[0]! < other.names[0]! ? -1 : 1))
  if (flags.has('q')) return say(found.map(({ digest }) => `${imageId(digest)}\n`).join(''))
  const rows = found.flatMap(({ names, digest, sizeBytes }) =>
    names
      .filter((name) => isMeant(name, operands[0]))
      .map((name) => {
        const at = name.lastIndexOf(':')
        return [name.slice(0, at), name.slice(at + 1), short(imageId(digest)), sizeText(sizeBytes, 3)]
      }),
  )
  return say(alignRows([['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows], STYLE))
}

/** It is told when it is there: by then the command has slept as long as that takes, and asks again. */
function pull(question: Question): Answer {
  const { turn, options } = question
  const [name] = options.operands
  if (!name) return fail(question, 'image name cannot be empty')
  const reference = parseImage(name)
  if (isBadReference(reference)) return fail(question, `pulling image: ${reference.problem}`)
  const { images: known, mirror, identity } = turn.machine
  const there = imageOnDisk(known, reference)
  if (there) return say(`Image is up to date for ${imageId(there.digest)}\n`)
  const fetched = fetchImage(reference, mirror, undefined, identity.nameserver)
  if ('problem' in fetched) return fail(question, `pulling image: ${fetched.problem}`)
  turn.machine = { ...turn.machine, images: withImage(known, fetched.image, reference.name) }
  nodeChanged(turn)
  return { wakeAt: turn.at.now + pullTime(fetched.image) }
}

const MEBIBYTE = 2 ** 20

function stats({ turn }: Question): Answer {
  const rows = containersOn(turn)
    .filter(({ container }) => container.state === 'running')
    .map(({ record, container }) => {
      const own = record.processes.filter((running) => running.container === container.id)
      const bytes = own.reduce((sum, { memory }) => sum + (memory || 4 * MEBIBYTE), 0)
      return [short(container.id), container.name, '0.00', sizeText(bytes, 4), '0B', '0', '0B']
    })
  return say(alignRows([['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK', 'INODES', 'SWAP'], ...rows], STYLE))
}

const notFound = (id: string): string =>
  `rpc error: code = NotFound desc = an error occurred when try to find container "${id}": not found`

const EMPTY = 'ID cannot be empty'

/** The container that the first word means: the beginning of an id is enough. */
function meant({ turn, options: { operands } }: Question, id = operands[0]): Held | string {
  if (!id) return EMPTY
  return containersOn(turn).find(({ container }) => container.id.startsWith(id)) ?? notFound(id)
}

const withMeant =
  (tell: (question: Question, held: Held) => Answer) =>
  (question: Question): Answer => {
    const held = meant(question)
    return typeof held === 'string' ? fail(question, held) : tell(question, held)
  }

const logs = withMeant(({ options: { flags } }, { record, container }) => {
  const tail = Number(flags.get('tail') ?? -1)
  const options = { timestamps: flags.has('t'), ...(tail >= 0 && { tailLines: tail }) }
  return say(logOfContainer(record, container.id, options))
})

const instant = (at: Millis): string => (at <= 0 ? '0001-01-01T00:00:00Z' : timestamp(at))

const inspect = withMeant(({ turn }, { record, container }) => {
  const { id, name, attempt, state, createdAt, startedAt, finishedAt, exitCode, reason, message } = container
  const status = {
    createdAt: instant(createdAt),
    exitCode,
    finishedAt: instant(finishedAt),
    id,
    image: { image: container.imageName },
    imageRef: `${container.imageName.replace(/:[^/:]*$/, '')}@${container.imageDigest}`,
    labels: runtimeLabels(record.pod, name),
    logPath: logPath(record, container),
    message,
    metadata: { attempt, name },
    reason,
    startedAt: instant(startedAt),
    state: `CONTAINER_${state.toUpperCase()}`,
  }
  const sandboxID = sandboxId(turn, record, record.runtime.sandboxes[0] ?? { attempt: 0 })
  const runtimeSpec = containerSpec(turn.machine, record, container)
  const info = { runtimeSpec, runtimeType: runtimeTypeOf(turn, record.pod), sandboxID }
  return say(`${JSON.stringify({ info, status }, null, 2)}\n`)
})

/** The runtime does it a moment later, and the kubelet finds out when it looks. */
const stop = withMeant(({ turn }, { record, container }) => {
  after(turn, 0, { type: 'process/killed', pod: record.pod.metadata.uid, container: container.id })
  return say(`${container.id}\n`)
})

const rm = withMeant((question, { record, container }) => {
  const { turn, options } = question
  const { id } = container
  if (container.state === 'running' && !options.flags.has('f'))
    return fail(question, `container ${goQuote(id)} is running, please stop it first`)
  if (container.state === 'running')
    after(turn, 0, { type: 'process/killed', pod: record.pod.metadata.uid, container: id })
  else {
    const containers = record.runtime.containers.filter((other) => other.id !== id)
    keepRecord(turn, { ...record, runtime: { ...record.runtime, containers } })
  }
  return say(`${id}\n`)
})

const version = (): Answer =>
  say('Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v2.4.2\nRuntimeApiVersion:  v1\n')

const VERBS: Readonly<Record<string, (question: Question) => Answer>> = {
  ps,
  pods,
  images,
  image: images,
  img: images,
  stats,
  logs,
  inspect,
  pull,
  stop,
  rm,
  version,
}

// ---- exec ----

function exec(question: Question): Talked {
  const { turn, options } = question
  const held = meant(question)
  if (typeof held === 'string') return [null, fail(question, held)]
  const { record, container } = held
  const pod = record.pod.metadata.uid
  const session = `crictl-${turn.at.now}`
  const terminal = options.flags.has('t') && question.host.isAtTerminal
  const fact = { container: container.name, session, argv: options.operands.slice(1), ...(terminal && { terminal }) }
  keepRecord(turn, onSessionOpened(turn, record, fact))
  if (!options.flags.has('i')) keepRecord(turn, onSessionTyped(turn, recordOf(turn, pod)!, session, END_OF_INPUT))
  return beginTalk(turn, pod, session, terminal)
}

export const crictl = (host: ProgramHost): Command<Talk | null> => ({
  run: (talk, input, { argv }: CommandHost): Talked => {
    const { turn } = host.kernel()
    if (talk) return goOn(turn, talk, input)
    if (input.type === 'signal') return [null, { exit: 130 }]
    const question = { turn, host, options: optionsOf(argv) }
    const { verb } = question.options
    if (!isUp(servicesOf(turn.machine).containerd)) return [null, fail(question, noRuntimeAt(SOCKET))]
    if (verb === 'exec') return exec(question)
    const answer = VERBS[verb]
    if (answer) return [null, answer(question)]
    const known = [...Object.keys(VERBS), 'exec'].join(', ')
    return [null, { stderr: `crictl: kubefold does not model "${verb}", only ${known}\n`, exit: 1 }]
  },
})
