/**
 * The HTTP client for scheduler extenders: builds filter, prioritize, bind and preempt requests and decodes the
 * responses. Field names are case-insensitive, as in Go.
 *
 * Upstream: pkg/scheduler/extender.go, staging/src/k8s.io/kube-scheduler/extender/v1/types.go
 * Left out: verification of the extender's certificate. Calls take no simulated time, but an extender slower than the
 * timeout fails.
 */
import type { KubeObject } from '../../api/object.ts'
import { parseDuration } from '../../std/duration.ts'
import { parseJson, withPlainNumbers } from '../../std/json.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { Failed } from '../advice.ts'
import type { Extender } from '../configuration.ts'
import type { Pod } from '../objects.ts'

export interface ExtenderQuestion {
  readonly url: string
  readonly timeout: Millis
  readonly body: string
}

export type ExtenderAnswer = { readonly code: number; readonly body: string } | { readonly problem: string }

/** Sends the request over the simulated network. */
export type Call = (question: ExtenderQuestion) => ExtenderAnswer

export const hasFailed = (value: object): value is Failed => 'error' in value

const PATIENCE: Millis = seconds(5)

function patienceOf({ httpTimeout = '' }: Extender): Millis {
  const wanted = parseDuration(httpTimeout)
  return typeof wanted === 'number' && wanted > 0 ? wanted : PATIENCE
}

type Fields = Readonly<Record<string, unknown>>

const inLowerCase = (fields: object): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name.toLowerCase(), value]))

const goKind = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value

/** Decodes the body as the named Go type, a slice or a struct. */
function readAs(type: string, body: string): object | Failed {
  if (body.trim() === '') return { error: 'EOF' }
  const read = parseJson(body)
  if ('problem' in read) return { error: read.problem }
  const value = withPlainNumbers(read.value) ?? {}
  const isRight = typeof value === 'object' && Array.isArray(value) === type.endsWith('List')
  return isRight ? value : { error: `json: cannot unmarshal ${goKind(value)} into Go value of type v1.${type}` }
}

function send(extender: Extender, verb: string, type: string, args: object, call: Call): object | Failed {
  const url = `${extender.urlPrefix.replace(/\/+$/, '')}/${verb}`
  const answer = call({ url, timeout: patienceOf(extender), body: JSON.stringify(args) })
  if ('problem' in answer) return { error: `Post "${url}": ${answer.problem}` }
  if (answer.code !== 200) return { error: `failed ${verb} with extender at URL ${url}, code ${answer.code}` }
  return readAs(type, answer.body)
}

const wants = ({ resources }: Pod['spec']['containers'][number], resource: string): boolean =>
  resources?.requests?.[resource] !== undefined || resources?.limits?.[resource] !== undefined

/** Whether the Pod requests a resource that the extender manages. */
export const isInterested = ({ managedResources = [] }: Extender, { spec }: Pod): boolean =>
  managedResources.length === 0 ||
  [...spec.containers, ...(spec.initContainers ?? [])].some((container) =>
    managedResources.some(({ name }) => wants(container, name)),
  )

/** Builds ExtenderArgs, with node names or full Node objects. */
const about = ({ nodeCacheCapable }: Extender, pod: Pod, nodes: readonly KubeObject[]): object =>
  nodeCacheCapable
    ? { Pod: pod, Nodes: null, NodeNames: nodes.map(({ metadata }) => metadata.name) }
    : { Pod: pod, Nodes: { metadata: {}, items: nodes }, NodeNames: null }

type Reasons = Readonly<Record<string, string>>

export interface Sifted {
  /** The feasible nodes, in the extender's order. */
  readonly names: readonly string[]
  readonly failed: Reasons
  readonly unresolvable: Reasons
}

const NOTHING: Reasons = {}

function namesIn({ nodeCacheCapable }: Extender, { nodenames, nodes }: Fields): readonly string[] {
  if (nodeCacheCapable && nodenames) return nodenames as readonly string[]
  const items = (nodes as { readonly items?: readonly KubeObject[] } | undefined)?.items ?? []
  return items.map(({ metadata }) => metadata.name)
}

export function askToFilter(extender: Extender, pod: Pod, nodes: readonly KubeObject[], call: Call): Sifted | Failed {
  const names = nodes.map(({ metadata }) => metadata.name)
  if (!extender.filterVerb) return { names, failed: NOTHING, unresolvable: NOTHING }
  const answer = send(extender, extender.filterVerb, 'ExtenderFilterResult', about(extender, pod, nodes), call)
  if (hasFailed(answer)) return answer
  const fields = inLowerCase(answer)
  if (fields['error']) return { error: String(fields['error']) }
  const left = namesIn(extender, fields)
  const stranger = left.find((name) => !names.includes(name))
  const [who, what] = [JSON.stringify(extender.urlPrefix), JSON.stringify(stranger)]
  if (stranger !== undefined)
    return { error: `extender ${who} claims a filtered node ${what} which is not found in the input node list` }
  return {
    names: left,
    failed: (fields['failednodes'] as Reasons | null) ?? NOTHING,
    unresolvable: (fields['failedandunresolvablenodes'] as Reasons | null) ?? NOTHING,
  }
}

export interface Opinion {
  readonly extender: string
  readonly node: string
  readonly score: number
  /** The score, weighted and scaled to the range of plugin scores. */
  readonly points: number
}

/** Extender scores go up to 10, plugin scores up to 100. */
const SCALE = 10

/** A failed call contributes no scores. */
export function askToPrioritize(
  extender: Extender,
  pod: Pod,
  nodes: readonly KubeObject[],
  call: Call,
): readonly Opinion[] {
  const { urlPrefix, prioritizeVerb, weight = 0 } = extender
  const opinion = (node: string, score: number): Opinion => ({
    extender: urlPrefix,
    node,
    score,
    points: score * weight * SCALE,
  })
  if (!prioritizeVerb) return nodes.map(({ metadata }) => opinion(metadata.name, 0))
  const answer = send(extender, prioritizeVerb, 'HostPriorityList', about(extender, pod, nodes), call)
  if (hasFailed(answer)) return []
  return (answer as readonly object[]).map((one) => {
    const { host = '', score = 0 } = inLowerCase(one)
    return opinion(host as string, score as number)
  })
}

/** Returns the error message, or undefined on success. */
export function askToBind(extender: Extender, { metadata }: Pod, node: string, call: Call): string | undefined {
  const { name, namespace = '', uid } = metadata
  const args = { PodName: name, PodNamespace: namespace, PodUID: uid, Node: node }
  const answer = send(extender, extender.bindVerb!, 'ExtenderBindingResult', args, call)
  if (hasFailed(answer)) return answer.error
  return (inLowerCase(answer)['error'] as string | undefined) || undefined
}

export interface Victims {
  readonly pods: readonly KubeObject[]
  readonly violations: number
}

export interface Spared {
  readonly uids: readonly string[]
  readonly violations: number
}

/** Returns the preemption candidates that the extender accepts, with their victims. */
export function askToPreempt(
  extender: Extender,
  pod: Pod,
  victims: ReadonlyMap<string, Victims>,
  call: Call,
): ReadonlyMap<string, Spared> | Failed {
  const told = [...victims].map(([node, { pods, violations }]) => {
    const known = extender.nodeCacheCapable ? pods.map(({ metadata }) => ({ UID: metadata.uid })) : pods
    return [node, { Pods: known, NumPDBViolations: violations }]
  })
  const field = extender.nodeCacheCapable ? 'NodeNameToMetaVictims' : 'NodeNameToVictims'
  const args = { Pod: pod, NodeNameToVictims: null, NodeNameToMetaVictims: null, [field]: Object.fromEntries(told) }
  const answer = send(extender, extender.preemptVerb!, 'ExtenderPreemptionResult', args, call)
  if (hasFailed(answer)) return answer
  const left = (inLowerCase(answer)['nodenametometavictims'] as Readonly<Record<string, object>> | undefined) ?? {}
  return new Map(Object.entries(left).map(([node, one]) => [node, sparedIn(one)]))
}

function sparedIn(answer: object): Spared {
  const { pods, numpdbviolations = 0 } = inLowerCase(answer)
  const uids = ((pods as readonly object[] | undefined) ?? []).map((pod) => inLowerCase(pod)['uid'] as string)
  return { uids, violations: numpdbviolations as number }
}
