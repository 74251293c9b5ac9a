/**
 * `kubectl top`: prints the CPU and memory usage of Nodes and Pods from the Metrics API. A new cluster has no
 * metrics-server.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/top, pkg/metricsutil
 * Left out: swap usage, which --show-swap prints as unknown.
 */

import { parseFieldSelector } from '../../api/field-selector.ts'
import { isMistake, parseSelector } from '../../api/selector-text.ts'
import { formatDuration } from '../../std/duration.ts'
import {
  addQuantities,
  compareQuantities,
  milliValueOfQuantity,
  type Quantity,
  quantityOf,
  valueOfQuantity,
} from '../../std/quantity.ts'
import { alignText, LIST_STYLE } from '../../std/table.ts'
import { instantOf, minutes } from '../../std/time.ts'
import type { TreeMap } from '../../std/tree.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { objectNames } from '../complete-values.ts'
import { listAt, mapAt, textAt } from '../describe/text.ts'
import { ALL_NAMESPACES_FLAG, FIELD_SELECTOR_FLAG, SELECTOR_FLAG } from '../flag-groups.ts'
import type { Flags, FlagValues } from '../flags.ts'
import { isRefusal, type Refusal, refuse, usageRefusal } from '../refusal.ts'
import { ask, complain, say } from '../session.ts'
import { namespaceOf } from '../targets.ts'

const DISCOVERY =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json'

function problemWith({ args, flags, path }: Invocation, usage: string, selectors: string): Refusal | undefined {
  if (args.length > 1) return usageRefusal(path, usage)
  if (!['', 'cpu', 'memory'].includes(flags.text('sort-by'))) return refuse('--sort-by accepts only cpu or memory')
  const picks = flags.text('selector') || (selectors === 'selector' && flags.text('field-selector'))
  if (args.length > 0 && picks) return refuse(`only one of NAME or ${selectors} can be provided`)
  const selector = parseSelector(flags.text('selector'))
  if (isMistake(selector)) return refuse(selector.mistake)
  const fields = parseFieldSelector(selectors === 'selector' ? flags.text('field-selector') : '')
  return 'mistake' in fields ? refuse(fields.mistake) : undefined
}

/** Returns an error unless discovery lists the metrics.k8s.io group. */
function hasMetrics({ session }: Invocation): Refusal | undefined {
  let isThere = false
  for (const path of ['/api', '/apis']) {
    const answer = ask(session, { method: 'GET', path, accept: DISCOVERY })
    if (isRefusal(answer)) return answer
    isThere ||= listAt(answer, 'items').some((group) => textAt(group, 'metadata', 'name') === 'metrics.k8s.io')
  }
  return isThere ? undefined : refuse('Metrics API not available')
}

const ROOT = '/apis/metrics.k8s.io/v1beta1'

/** Gets the named object, or lists the objects that match the selector. */
function found({ session, args, flags }: Invocation, path: string): readonly TreeMap[] | Refusal {
  const [name] = args
  const labelSelector = flags.text('selector') || undefined
  const query = name === undefined ? { labelSelector } : {}
  const answer = ask(session, { method: 'GET', path: name === undefined ? path : `${path}/${name}`, query })
  if (isRefusal(answer)) return answer
  return name === undefined ? listAt(answer, 'items') : [answer]
}

const MEASURED = ['cpu', 'memory'] as const
type Measured = (typeof MEASURED)[number]

const NONE: Quantity = quantityOf('0')

const usedBy = (usage: TreeMap, resource: string): Quantity => quantityOf(textAt(usage, resource) || '0')

const usageText = (resource: Measured, used: Quantity): string =>
  resource === 'cpu' ? `${milliValueOfQuantity(used)}m` : `${Math.trunc(valueOfQuantity(used) / 2 ** 20)}Mi`

const row = (cells: readonly string[]): string => cells.map((cell) => `${cell}\t`).join('')

const table = (rows: readonly string[]): string => alignText(rows.map((line) => `${line}\n`).join(''), LIST_STYLE)

/** Sorts by descending usage with --sort-by, otherwise by name. */
function sorted<T>(
  items: readonly T[],
  flags: FlagValues,
  amount: (item: T, by: string) => Quantity,
  name: (item: T) => string,
) {
  const by = flags.text('sort-by')
  const byName = (a: T, b: T): number => (name(a) < name(b) ? -1 : name(a) > name(b) ? 1 : 0)
  return [...items].sort(by ? (a, b) => compareQuantities(amount(b, by), amount(a, by)) : byName)
}

function nodeCells(metrics: TreeMap, whole: TreeMap): readonly string[] {
  const usage = mapAt(metrics, 'usage')
  return MEASURED.flatMap((resource) => {
    const used = usedBy(usage, resource)
    const all = milliValueOfQuantity(usedBy(whole, resource))
    const share = all === 0 ? 0 : Math.trunc((milliValueOfQuantity(used) / all) * 100)
    return [usageText(resource, used), `${share}%`]
  })
}

const UNKNOWN = ['<unknown>', '<unknown>']

function topNodes(invocation: Invocation): Ending {
  const { session, flags } = invocation
  const metrics = found(invocation, `${ROOT}/nodes`)
  if (isRefusal(metrics)) return metrics
  if (metrics.length === 0) return refuse('metrics not available yet')
  const nodes = found(invocation, '/api/v1/nodes')
  if (isRefusal(nodes)) return nodes
  const swap = flags.on('show-swap')
  const headers = [
    'NAME',
    'CPU(cores)',
    'CPU(%)',
    'MEMORY(bytes)',
    'MEMORY(%)',
    ...(swap ? ['SWAP(bytes)', 'SWAP(%)'] : []),
  ]
  const wholeOf = (node: TreeMap | undefined): TreeMap =>
    mapAt(node, 'status', flags.on('show-capacity') ? 'capacity' : 'allocatable')
  const lines = sorted(metrics, flags, (one, by) => usedBy(mapAt(one, 'usage'), by), nameOf).map((one) => {
    const node = nodes.find((candidate) => nameOf(candidate) === nameOf(one))
    return row([nameOf(one), ...nodeCells(one, wholeOf(node)), ...(swap ? UNKNOWN : [])])
  })
  const silent = nodes.filter((node) => !metrics.some((one) => nameOf(one) === nameOf(node)))
  const unknown = silent.map((node) => row([nameOf(node), ...UNKNOWN, ...UNKNOWN, ...(swap ? UNKNOWN : [])]))
  say(session, table([...(flags.on('no-headers') ? [] : [row(headers)]), ...lines, ...unknown]))
  return undefined
}

const nameOf = (object: TreeMap): string => textAt(object, 'metadata', 'name')
const homeOf = (object: TreeMap): string => textAt(object, 'metadata', 'namespace')

const usedByPod = (pod: TreeMap, resource: string): Quantity =>
  listAt(pod, 'containers').reduce((sum, one) => addQuantities(sum, usedBy(mapAt(one, 'usage'), resource)), NONE)

/** How long a new Pod can lack metrics before that is reported with its age. */
const PATIENCE = minutes(2)

/** Explains an empty metrics list. Returns undefined if no Pods match. */
function whyEmpty({ session, flags }: Invocation, namespace: string): Refusal | undefined {
  const query = {
    labelSelector: flags.text('selector') || undefined,
    fieldSelector: flags.text('field-selector') || undefined,
  }
  const answer = ask(session, { method: 'GET', path: `/api/v1/namespaces/${namespace}/pods`, query })
  if (isRefusal(answer)) return answer
  const pods = listAt(answer, 'items')
  for (const pod of pods) {
    const age = session.client.now - (instantOf(textAt(pod, 'metadata', 'creationTimestamp')) ?? 0)
    const about = `${homeOf(pod)}/${nameOf(pod)}`
    if (age > PATIENCE) return refuse(`Metrics not available for pod ${about}, age: ${formatDuration(age)}`)
  }
  return pods.length > 0 ? refuse('metrics not available yet') : undefined
}

/** The Metrics API does not support field selectors, so the Pods are listed to filter the metrics. */
function withFields(
  { session, flags }: Invocation,
  path: string,
  metrics: readonly TreeMap[],
): readonly TreeMap[] | Refusal {
  const fieldSelector = flags.text('field-selector')
  if (!fieldSelector || metrics.length === 0) return metrics
  const labelSelector = flags.text('selector') || undefined
  const answer = ask(session, { method: 'GET', path, query: { labelSelector, fieldSelector } })
  if (isRefusal(answer)) return answer
  const names = new Set(listAt(answer, 'items').map((pod) => `${homeOf(pod)}/${nameOf(pod)}`))
  return metrics.filter((one) => names.has(`${homeOf(one)}/${nameOf(one)}`))
}

const amounts = (used: (resource: Measured) => Quantity): readonly string[] =>
  MEASURED.map((resource) => usageText(resource, used(resource)))

function podRows(pod: TreeMap, flags: FlagValues, isEverywhere: boolean): readonly string[] {
  const place = isEverywhere ? [homeOf(pod)] : []
  if (!flags.on('containers')) return [row([...place, nameOf(pod), ...amounts((resource) => usedByPod(pod, resource))])]
  const used = (one: TreeMap, resource: string): Quantity => usedBy(mapAt(one, 'usage'), resource)
  return sorted(listAt(pod, 'containers'), flags, used, (one) => textAt(one, 'name')).map((one) =>
    row([...place, nameOf(pod), textAt(one, 'name'), ...amounts((resource) => used(one, resource))]),
  )
}

/** The separator and total rows of --sum. */
function sumRows(pods: readonly TreeMap[], columns: number): readonly string[] {
  const total = (resource: Measured): Quantity =>
    pods.reduce((sum, pod) => addQuantities(sum, usedByPod(pod, resource)), NONE)
  const before = (count: number): readonly string[] => Array.from({ length: count }, () => '')
  return [row([...before(columns - 2), '________', '________']), row([...before(columns - 2), ...amounts(total)])]
}

function topPods(invocation: Invocation): Ending {
  const { session, flags } = invocation
  const isEverywhere = flags.on('all-namespaces')
  const namespace = namespaceOf(session)
  const place = isEverywhere ? '/pods' : `/namespaces/${namespace}/pods`
  const all = found(invocation, ROOT + place)
  const metrics = isRefusal(all) ? all : withFields(invocation, `/api/v1${place}`, all)
  if (isRefusal(metrics)) return metrics
  if (metrics.length === 0) {
    const why = whyEmpty(invocation, namespace)
    complain(session, why ? '' : `No resources found${isEverywhere ? '' : ` in ${namespace} namespace.`}\n`)
    return why
  }
  const headers = [
    ...(isEverywhere ? ['NAMESPACE'] : []),
    ...(flags.on('containers') ? ['POD'] : []),
    ...['NAME', 'CPU(cores)', 'MEMORY(bytes)'],
  ]
  const pods = sorted(metrics, flags, usedByPod, (pod) => `${homeOf(pod)}/${nameOf(pod)}`)
  const rows = [
    ...(flags.on('no-headers') ? [] : [row(headers)]),
    ...pods.flatMap((pod) => podRows(pod, flags, isEverywhere)),
    ...(flags.on('sum') ? sumRows(pods, headers.length) : []),
  ]
  say(session, table(rows))
  return undefined
}

const runTop =
  (usage: string, selectors: string, show: (invocation: Invocation) => Ending) =>
  (invocation: Invocation): Ending =>
    problemWith(invocation, usage, selectors) ?? hasMetrics(invocation) ?? show(invocation)

const TOP_FLAGS: Flags = {
  'no-headers': { kind: 'bool', help: 'Omit the header row.' },
  ...SELECTOR_FLAG,
  'show-swap': { kind: 'bool', help: 'Show swap as well.' },
  'sort-by': { kind: 'string', help: "The order: 'cpu' or 'memory'." },
  'use-protocol-buffers': { kind: 'bool', default: 'true', help: 'Use protobuf for Metrics API requests.' },
}

const topNode: Command = {
  name: 'node',
  aliases: ['nodes', 'no'],
  usage: '[NAME | -l label]',
  short: 'Display resource (CPU/memory) usage of nodes',
  examples: ['kubectl top node'],
  flags: {
    ...TOP_FLAGS,
    'show-capacity': { kind: 'bool', help: 'Show the capacity of nodes instead of what is allocatable.' },
  },
  run: runTop('node [NAME | -l label]', '--selector', topNodes),
  complete: (invocation) => (invocation.args.length === 0 ? objectNames(invocation, 'nodes') : []),
}

const topPod: Command = {
  name: 'pod',
  aliases: ['pods', 'po'],
  usage: '[NAME | -l label]',
  short: 'Display resource (CPU/memory) usage of pods',
  examples: ['kubectl top pod'],
  flags: {
    ...ALL_NAMESPACES_FLAG,
    containers: { kind: 'bool', help: 'Show each container.' },
    ...FIELD_SELECTOR_FLAG,
    ...TOP_FLAGS,
    sum: { kind: 'bool', help: 'Show the sum.' },
  },
  run: runTop('pod [NAME | -l label]', 'selector', topPods),
  complete: (invocation) => (invocation.args.length === 0 ? objectNames(invocation, 'pods') : []),
}

export const topCommand: Command = {
  name: 'top',
  usage: '[flags]',
  short: 'Display resource (CPU/memory) usage',
  group: 'Cluster Management Commands',
  help: 'Show how much CPU and memory nodes or Pods use. It needs a metrics server.',
  flags: {},
  commands: [topNode, topPod],
}
