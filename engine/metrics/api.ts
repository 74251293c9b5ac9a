/**
 * The metrics.k8s.io API of metrics-server: read-only NodeMetrics and PodMetrics.
 *
 * Upstream: sigs.k8s.io/metrics-server (pkg/api)
 * Left out: Table responses; watch.
 */
import type { Draft } from '../api/object.ts'
import { matchesLabels, type Selector } from '../api/selector.ts'
import { isMistake, parseSelector } from '../api/selector-text.ts'
import { failure } from '../api/status.ts'
import type { Node, Pod } from '../api/types.generated.ts'
import type { Millis } from '../std/time.ts'
import { askedAt, GROUP_VERSION, nodeMetrics, type PlacedPod, podMetrics } from './samples.ts'

/** The cluster as metrics-server sees it. */
export interface Measurable {
  readonly now: Millis
  /** The time of the first scrape. */
  readonly firstAt: Millis
  readonly nodes: () => readonly Node[]
  readonly pods: (namespace: string | undefined) => readonly Pod[]
  /** The Pods on a node, or undefined if its kubelet is unreachable. */
  readonly podsOn: (node: string) => readonly PlacedPod[] | undefined
  /** The same for one Pod. */
  readonly placed: (pod: Pod) => PlacedPod | undefined
}

export interface Answer {
  readonly code: number
  readonly body: Draft
}

const resource = (name: string, kind: string, namespaced: boolean) => ({
  name,
  singularName: '',
  namespaced,
  kind,
  verbs: ['get', 'list'],
})

const RESOURCES = {
  kind: 'APIResourceList',
  apiVersion: 'v1',
  groupVersion: GROUP_VERSION,
  resources: [resource('nodes', 'NodeMetrics', false), resource('pods', 'PodMetrics', true)],
}

const measuredNodes = (seen: Measurable, at: Millis, selector: Selector) =>
  seen.nodes().flatMap((node) => {
    const pods = matchesLabels(selector, node.metadata.labels) ? seen.podsOn(node.metadata.name) : undefined
    return (pods && nodeMetrics(node, pods, seen.firstAt, at, seen.now)) ?? []
  })

const measuredPods = (seen: Measurable, at: Millis, selector: Selector, namespace: string | undefined) =>
  seen.pods(namespace).flatMap((pod) => {
    const placed = matchesLabels(selector, pod.metadata.labels) ? seen.placed(pod) : undefined
    return (placed && podMetrics(placed, seen.firstAt, at, seen.now)) ?? []
  })

const PATH = /^\/apis\/metrics\.k8s\.io\/v1beta1(?:\/namespaces\/([^/]+))?(?:\/(nodes|pods))?(?:\/([^/]+))?\/?$/

const refused = (code: number, reason: 'NotFound' | 'BadRequest', message: string): Answer => ({
  code,
  body: failure(code, reason, message) as unknown as Draft,
})

export function answerMetrics(seen: Measurable, path: string, labelSelector: string): Answer {
  const [match, namespace, plural, name] = PATH.exec(path) ?? []
  if (!match) return refused(404, 'NotFound', 'the server could not find the requested resource')
  if (plural === undefined) return { code: 200, body: RESOURCES }
  const selector = parseSelector(labelSelector)
  if (isMistake(selector)) return refused(400, 'BadRequest', selector.mistake)
  const at = askedAt(seen.firstAt, seen.now)
  const isNodes = plural === 'nodes'
  const all =
    at === undefined ? [] : isNodes ? measuredNodes(seen, at, selector) : measuredPods(seen, at, selector, namespace)
  const kind = isNodes ? 'NodeMetrics' : 'PodMetrics'
  if (name === undefined)
    return { code: 200, body: { kind: `${kind}List`, apiVersion: GROUP_VERSION, metadata: {}, items: all } }
  const found = all.find(({ metadata }) => metadata.name === name)
  const about = isNodes ? name : `${namespace}/${name}`
  return found
    ? { code: 200, body: found }
    : refused(404, 'NotFound', `${kind.toLowerCase()}.metrics.k8s.io "${about}" not found`)
}
