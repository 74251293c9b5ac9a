/**
 * The crictl commands for single containers: logs, inspect, stats, stop and rm. Each accepts an ID prefix.
 *
 * Upstream: cmd/crictl/{container,container_stats,logs}.go of kubernetes-sigs/cri-tools 1.36
 * Left out: disk and CPU usage in `stats`.
 */

import { executeTemplate, parseTemplate } from '../../../lang/go-template/template.ts'
import { parseDuration } from '../../../std/duration.ts'
import { goQuote } from '../../../std/go-text.ts'
import { sizeText } from '../../../std/rough.ts'
import { instantOf, type Millis, timestamp } from '../../../std/time.ts'
import { sortedTree, type Tree } from '../../../std/tree.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { logOfContainer } from '../../log.ts'
import { after, keepRecord, type Turn } from '../../turn.ts'
import { logPath } from '../pod-logs.ts'
import { containerSpec } from '../runtime-spec.ts'
import { runtimeTypeOf } from '../runtimes.ts'
import { valueOf } from './line.ts'
import { containersOn, type Held } from './lists.ts'
import { type Answer, fail, type Question, say, sayLines, sayTable, shown, type Verb } from './question.ts'

/** Finds a container by ID prefix, or returns the error message. */
export function meant(turn: Turn, id: string | undefined): Held | string {
  if (!id) return 'ID cannot be empty'
  const notFound = `rpc error: code = NotFound desc = an error occurred when try to find container "${id}": not found`
  return containersOn(turn).find((held) => held.id.startsWith(id)) ?? notFound
}

const idsOf = ({ operands }: Question): readonly string[] => (operands.length > 0 ? operands : [''])

/** Runs an action on each container in order, and stops at the first failure. */
const forEach =
  (act: (question: Question, held: Held) => Answer) =>
  (question: Question): Answer => {
    let stdout = ''
    for (const id of idsOf(question)) {
      const held = meant(question.turn, id)
      const answer = typeof held === 'string' ? fail(question, held) : act(question, held)
      if (answer.exit !== 0) return { ...answer, stdout }
      stdout += answer.stdout
    }
    return say(stdout)
  }

/** Parses a timestamp, or a duration before now. */
function sinceOf(text: string, now: Millis): Millis | undefined {
  const duration = parseDuration(text)
  return typeof duration === 'number' ? now - duration : instantOf(text)
}

function logOf(question: Question, { record, container }: Held): Answer {
  const { flags, turn } = question
  const attempt = container.attempt - (flags.has('previous') ? 1 : 0)
  const wanted = record.runtime.containers.find((one) => one.name === container.name && one.attempt === attempt)
  if (!wanted) return fail(question, `previous terminated container ${container.name} not found`)
  const [tail = '-1', since] = [valueOf(flags, 'tail'), valueOf(flags, 'since')]
  if (!/^-?\d+$/.test(tail)) return fail(question, `invalid value ${goQuote(tail)} for flag -tail: parse error`)
  const sinceTime = since === undefined ? 0 : sinceOf(since, turn.at.now)
  if (sinceTime === undefined) return fail(question, `failed to parse value as time or duration: ${goQuote(since!)}`)
  const options = {
    timestamps: flags.has('timestamps'),
    sinceTime,
    ...(Number(tail) >= 0 && { tailLines: Number(tail) }),
  }
  return say(logOfContainer(record, wanted.id, options))
}

export const logs: Verb = {
  flags: 'previous,p tail= since= timestamps,t',
  answer: (question) =>
    question.operands.length > 1
      ? fail(question, 'logs takes one container ID; put flags before the ID')
      : forEach(logOf)(question),
}

const instant = (at: Millis): string => (at <= 0 ? '0001-01-01T00:00:00Z' : timestamp(at))

function statusOf({ record, container, labels }: Held): object {
  const { id, name, attempt, state, createdAt, startedAt, finishedAt, exitCode, reason, message } = container
  return {
    createdAt: instant(createdAt),
    exitCode,
    finishedAt: instant(finishedAt),
    id,
    image: { image: container.imageName },
    imageRef: container.imageDigest,
    labels,
    logPath: logPath(record, container),
    message,
    metadata: { attempt, name },
    reason,
    startedAt: instant(startedAt),
    state: `CONTAINER_${state.toUpperCase()}`,
  }
}

function inspected({ turn, flags }: Question, held: Held): object {
  const { record, container, sandbox } = held
  const runtimeSpec = containerSpec(turn.machine, record, container)
  const info = { runtimeSpec, runtimeType: runtimeTypeOf(turn, record.pod), sandboxID: sandbox }
  return { ...(!flags.has('quiet') && { info }), status: statusOf(held) }
}

function byTemplate(question: Question, told: Tree): Answer {
  const template = parseTemplate(valueOf(question.flags, 'template') ?? '')
  const done = 'problem' in template ? { out: '', ...template } : executeTemplate(template, told, true)
  return done.problem === undefined ? sayLines([done.out]) : fail(question, `execute template: ${done.problem}`)
}

function print(question: Question, told: Tree): Answer {
  const format = valueOf(question.flags, 'output') ?? 'json'
  if (format === 'json') return sayLines([JSON.stringify(told, null, 2)])
  if (format === 'yaml') return sayLines([formatYaml(told)])
  return format === 'go-template'
    ? byTemplate(question, told)
    : fail(question, `unsupported format: ${goQuote(format)}`)
}

/** Prints one container as an object and several as a list. */
function inspectAll(question: Question): Answer {
  const found = idsOf(question).map((id) => meant(question.turn, id))
  const problem = found.find((held) => typeof held === 'string')
  if (problem !== undefined) return fail(question, problem)
  const told = found.map((held) => inspected(question, held as Held) as Tree)
  return print(question, sortedTree(told.length === 1 ? told[0]! : told))
}

export const inspect: Verb = { flags: 'output,o= template= quiet,q', answer: inspectAll }

const MEBIBYTE = 2 ** 20

function usageOf({ flags }: Question, { record, id, name }: Held): readonly string[] {
  const own = record.processes.filter((running) => running.container === id)
  const bytes = own.reduce((sum, { memory }) => sum + (memory || 4 * MEBIBYTE), 0)
  return [shown(flags, id), name, '0.00', sizeText(bytes, 4), '0B', '0', '0B']
}

function listUsage(question: Question): Answer {
  const { turn, flags, operands } = question
  const [id = valueOf(flags, 'id') ?? ''] = operands
  const rows = containersOn(turn)
    .filter((held) => held.container.state === 'running' && held.id.startsWith(id))
    .filter(({ sandbox }) => sandbox.startsWith(valueOf(flags, 'pod') ?? ''))
    .map((held) => usageOf(question, held))
  return sayTable([['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK', 'INODES', 'SWAP'], ...rows])
}

export const stats: Verb = { flags: 'id= pod,p=', answer: listUsage }

/** Kills the container asynchronously. The kubelet notices at its next PLEG relist. */
function kill({ turn }: Question, { record, id }: Held): Answer {
  after(turn, 0, { type: 'process/killed', pod: record.pod.metadata.uid, container: id })
  return sayLines([id])
}

function remove(question: Question, held: Held): Answer {
  const { record, container, id } = held
  if (container.state === 'running')
    return question.flags.has('force')
      ? kill(question, held)
      : fail(question, `container ${goQuote(id)} is running, please stop it first`)
  const containers = record.runtime.containers.filter((other) => other !== container)
  keepRecord(question.turn, { ...record, runtime: { ...record.runtime, containers } })
  return sayLines([id])
}

export const stop: Verb = { flags: '', answer: forEach(kill) }

export const rm: Verb = { flags: 'force,f', answer: forEach(remove) }
