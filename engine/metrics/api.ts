/**
 * The metrics.k8s.io API of metrics-server: read-only NodeMetrics and PodMetrics.
 *
 * Upstream: sigs.k8s.io/metrics-server (pkg/api)
 * Left out: Table responses; watch.
 */

import type { Draft } from '../api/object.ts'
import { matchesLabels, type Selector } from '../api/selector.ts'
import { isSelectorError, parseSelector } from '../api/selector-parser.ts'
import { failure } from '../api/status.ts'
import type { Node, Pod } from '../api/types.generated.ts'
import type { Machine } from '../node/machine-state.ts'
import type { Millis } from '../std/time.ts'
import { GROUP_VERSION, lastScrapeAt, nodeMetrics, type PodOnNode, podMetrics } from './samples.ts'

/** The cluster as metrics-server sees it. */
export interface MetricsSource {
  readonly now: Millis
  /** The time of the first scrape. */
  readonly firstAt: Millis
  readonly nodes: () => readonly Node[]
  readonly pods: (namespace: string | undefined) => readonly Pod[]
  /** A node's machine, or undefined if its kubelet is unreachable. */
  readonly machineOf: (node: string) => Machine | undefined
  /** The same for one Pod. */
  readonly placed: (pod: Pod) => PodOnNode | undefined
}

export interface MetricsResponse {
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

const measuredNodes = (source: MetricsSource, at: Millis, selector: Selector) =>
  source.nodes().flatMap((node) => {
    const machine = matchesLabels(selector, node.metadata.labels) ? source.machineOf(node.metadata.name) : undefined
    return (machine && nodeMetrics(node, machine, source.firstAt, at, source.now)) ?? []
  })

const measuredPods = (source: MetricsSource, at: Millis, selector: Selector, namespace: string | undefined) =>
  source.pods(namespace).flatMap((pod) => {
    const placed = matchesLabels(selector, pod.metadata.labels) ? source.placed(pod) : undefined
    return (placed && podMetrics(placed, source.firstAt, at, source.now)) ?? []
  })

const PATH = /^\/apis\/metrics\.k8s\.io\/v1beta1(?:\/namespaces\/([^/]+))?(?:\/(nodes|pods))?(?:\/([^/]+))?\/?$/

const errorResponse = (code: number, reason: 'NotFound' | 'BadRequest', message: string): MetricsResponse => ({
  code,
  body: { ...failure(code, reason, message) },
})

export function handleMetricsRequest(source: MetricsSource, path: string, labelSelector: string): MetricsResponse {
  const [match, namespace, plural, name] = PATH.exec(path) ?? []
  if (!match) return errorResponse(404, 'NotFound', 'the server could not find the requested resource')
  if (plural === undefined) return { code: 200, body: RESOURCES }
  const selector = parseSelector(labelSelector)
  if (isSelectorError(selector)) return errorResponse(400, 'BadRequest', selector.error)
  const at = lastScrapeAt(source.firstAt, source.now)
  const isNodes = plural === 'nodes'
  const all =
    at === undefined
      ? []
      : isNodes
        ? measuredNodes(source, at, selector)
        : measuredPods(source, at, selector, namespace)
  const kind = isNodes ? 'NodeMetrics' : 'PodMetrics'
  if (name === undefined)
    return { code: 200, body: { kind: `${kind}List`, apiVersion: GROUP_VERSION, metadata: {}, items: all } }
  const found = all.find(({ metadata }) => metadata.name === name)
  const key = isNodes ? name : `${namespace}/${name}`
  return found
    ? { code: 200, body: found }
    : errorResponse(404, 'NotFound', `${kind.toLowerCase()}.metrics.k8s.io "${key}" not found`)
}
