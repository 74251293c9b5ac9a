/**
 * The log, exec, attach and portforward subresources of Pods, which are forwarded to the kubelet.
 *
 * Upstream: pkg/registry/core/pod/rest
 * Left out: byte streams. The kubelet returns plain data that describes the stream.
 */
import type { Draft } from '../../api/object.ts'
import type { Problem } from '../../api/problem.ts'
import { failure, isStatus, type Status } from '../../api/status.ts'
import type { Node, Pod } from '../../api/types.generated.ts'
import { forbidden as forbiddenField, invalid as invalidField } from '../../api/validate/problems.ts'
import { getObject } from '../../etcd/store.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { badRequest, invalid, notFound } from '../refusals.ts'
import type { Verb } from '../request.ts'
import type { ApiServer, AtServer } from '../server.ts'
import { admit } from '../stages/admit.ts'
import { authorize } from '../stages/authorize.ts'
import { find } from '../stages/find.ts'
import { understand } from '../stages/understand.ts'
import type { Door } from './door.ts'

type LogOptions = Readonly<Partial<Record<'tailLines' | 'sinceSeconds' | 'limitBytes', number>>> & {
  readonly sinceTime?: string
  /** Selects stdout or stderr. The feature gate is disabled. */
  readonly stream?: string
}

const LEAST: readonly (readonly [keyof LogOptions, number, string])[] = [
  ['tailLines', 0, 'must be greater than or equal to 0'],
  ['limitBytes', 1, 'must be greater than 0'],
]

function logProblems(options: LogOptions): readonly Problem[] {
  const tooSmall = LEAST.flatMap(([field, least, said]) => {
    const value = options[field] as number | undefined
    return value !== undefined && value < least ? [invalidField(field, value, said)] : []
  })
  const { sinceSeconds, sinceTime, stream } = options
  if (stream !== undefined) tooSmall.push(forbiddenField('stream', 'may not be specified'))
  if (sinceSeconds === undefined) return tooSmall
  if (sinceTime !== undefined)
    return [...tooSmall, forbiddenField('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified')]
  return sinceSeconds < 1
    ? [...tooSmall, invalidField('sinceSeconds', sinceSeconds, 'must be greater than 0')]
    : tooSmall
}

const checkLogOptions: Stage = (exchange) => {
  if (exchange.request.subresource !== 'log') return exchange
  const problems = logProblems(logOptions((exchange.request.body ?? {}) as Draft))
  return problems.length > 0
    ? invalid({ group: '', kind: 'PodLogOptions' }, exchange.request.name ?? '', problems)
    : exchange
}

const COUNTS = ['tailLines', 'sinceSeconds', 'limitBytes'] as const

/** Query parameters arrive as strings. */
function logOptions(said: Draft): LogOptions {
  const counts = COUNTS.filter((name) => said[name] !== undefined && said[name] !== '').map((name) => [
    name,
    Number(said[name]),
  ])
  const { sinceTime, stream } = said
  return {
    ...Object.fromEntries(counts),
    ...(sinceTime ? { sinceTime: String(sinceTime) } : {}),
    ...(stream ? { stream: String(stream) } : {}),
  }
}

export interface KubeletQuestion {
  readonly door: string
  readonly node: string
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly parameters: Draft
}

const containerNames = ({ spec }: Pod): readonly string[] =>
  [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), ...(spec?.ephemeralContainers ?? [])].map(
    ({ name }) => name,
  )

const listed = (names: readonly string[]): string => `[${names.join(' ')}]`

/** The requested container, or the Pod's only one. */
function containerOf(pod: Pod, asked: string): string | Status {
  const names = containerNames(pod)
  if (asked)
    return names.includes(asked) ? asked : badRequest(`container ${asked} is not valid for pod ${pod.metadata.name}`)
  const { containers = [], initContainers = [] } = pod.spec ?? {}
  if (containers.length === 1) return containers[0]!.name
  const choice = [...initContainers, ...containers].map(({ name }) => name)
  return badRequest(`a container name must be specified for pod ${pod.metadata.name}, choose one of: ${listed(choice)}`)
}

const USUAL_PORT = 10250

/** The kubelet's names for these endpoints and stream parameters. */
const PATHS: Readonly<Record<string, string>> = { log: 'containerLogs', portforward: 'portForward' }
const STREAMS: Readonly<Record<string, string>> = { stdin: 'input', stdout: 'output', stderr: 'error', tty: 'tty' }

function queryOf({ parameters }: KubeletQuestion): string {
  const pairs = Object.entries(parameters as Readonly<Record<string, unknown>>).flatMap(([name, value]) => {
    if (name === 'container') return []
    if (name in STREAMS) return [`${STREAMS[name]}=1`]
    const words = [value].flat().flatMap((one) => String(one).split('\0'))
    return words.map((word) => `${name}=${encodeURIComponent(word).replaceAll('%20', '+')}`)
  })
  const nameOf = (pair: string): string => pair.slice(0, pair.indexOf('='))
  const sorted = pairs.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : nameOf(a) > nameOf(b) ? 1 : 0))
  return sorted.length > 0 ? `?${sorted.join('&')}` : ''
}

/** The error for an unreachable kubelet. */
export function silentKubelet(question: KubeletQuestion, host: string, why: string, port = USUAL_PORT): Status {
  const { door, namespace, pod, container } = question
  const address = `${host}:${port}`
  const reason = `dial tcp ${address}: connect: ${why}`
  const url = `https://${address}/${PATHS[door] ?? door}/${namespace}/${pod}/${container}${queryOf(question)}`
  if (door === 'log') return failure(500, '', `Get "${url}": ${reason}`)
  if (door === 'portforward') return failure(500, '', `error dialing backend: ${reason}`)
  return failure(500, 'InternalError', `Internal error occurred: error sending request: Post "${url}": ${reason}`)
}

/** The connection error for the address in the Node's status. */
function nobody(question: KubeletQuestion, server: ApiServer): Status {
  const { addresses = [], daemonEndpoints } =
    (getObject(server.store, 'nodes', question.node) as Node | undefined)?.status ?? {}
  const host = addresses.find(({ type }) => type === 'InternalIP')?.address ?? question.node
  return silentKubelet(question, host, 'connection refused', daemonEndpoints?.kubeletEndpoint?.Port || USUAL_PORT)
}

/** Streams are plain data here, so a missing Upgrade header matters only if no kubelet responds. */
function asked(question: KubeletQuestion, server: ApiServer, at: AtServer, withoutUpgrade: boolean): unknown {
  const answer = at.call?.(`kubelet/${question.node}`, question)
  if (answer !== undefined) return answer
  return withoutUpgrade && question.door !== 'log' ? badRequest('Upgrade request required') : nobody(question, server)
}

const answerWith = (exchange: Exchange, code: number, body: unknown): Exchange => ({
  ...exchange,
  response: { code, body: body as never },
})

function questionFor(exchange: Exchange, container: string): KubeletQuestion {
  const { request } = exchange
  const pod = exchange.old as Pod
  return {
    door: request.subresource!,
    node: pod.spec?.nodeName ?? '',
    namespace: request.namespace ?? '',
    pod: request.name ?? '',
    container,
    parameters: (request.body ?? {}) as Draft,
  }
}

/** An unscheduled Pod has an empty log. Other subresources fail. */
function withoutNode(exchange: Exchange): Exchange | Status {
  const { request } = exchange
  if (request.subresource === 'log') return answerWith(exchange, 204, {})
  return badRequest(`pod ${request.name} does not have a host assigned`)
}

const ask: Stage = (exchange, server, at) => {
  const pod = exchange.old as Pod
  const parameters = (exchange.request.body ?? {}) as { readonly container?: string }
  const container = exchange.request.subresource === 'portforward' ? '' : containerOf(pod, parameters.container ?? '')
  if (isStatus(container)) return container
  const node = pod.spec?.nodeName
  if (!node) return withoutNode(exchange)
  if (!getObject(exchange.store, 'nodes', node)) return notFound(exchange.resource, node)
  const { withoutUpgrade = false } = exchange.request
  const answer = asked(questionFor(exchange, container), server, at, withoutUpgrade)
  return isStatus(answer) ? answer : answerWith(exchange, 200, answer)
}

const LOOKING = [authorize, understand, find, checkLogOptions, ask]
const CONNECTING = [authorize, understand, find, admit, ask]

const door = (subresource: string, ...verbs: readonly Verb[]): Door => ({
  resources: ['pods'],
  subresource,
  plans: Object.fromEntries(verbs.map((verb) => [verb, subresource === 'log' ? LOOKING : CONNECTING])),
})

export const kubeletDoors: readonly Door[] = [
  door('log', 'get'),
  door('exec', 'get', 'create'),
  door('attach', 'get', 'create'),
  door('portforward', 'get', 'create'),
]
