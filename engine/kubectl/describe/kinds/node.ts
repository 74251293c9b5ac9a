/**
 * The Node describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { nodeRoles } from '../../../kinds/core/node/table.ts'
import { type JsonObject, sortedKeysOf, withJsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import {
  milliValueOfQuantity,
  type Quantity,
  quantityOf,
  quantityText,
  valueOfQuantity,
} from '../../../std/quantity.ts'
import type { Millis } from '../../../std/time.ts'
import { isKubectlError, messageOf } from '../../errors.ts'
import { listAt, mapAt, textAt } from '../../object-fields.ts'
import { type DescribeRequest, type Describer, getTyped, itemsIn, searchEvents } from '../describer.ts'
import { annotationsText, eventLines, field, formatRfc1123, labelLines, line, sinceText } from '../format.ts'
import { addResourceList, podResources, type QuantityMap, type ResourceField } from '../pod-resources.ts'

const taintText = (taint: JsonObject): string =>
  `${textAt(taint, 'key')}${taint.value ? `=${textAt(taint, 'value')}` : ''}:${textAt(taint, 'effect')}`

function taintLines(taints: readonly JsonObject[]): string {
  if (taints.length === 0) return 'Taints:\t<none>\n'
  const order = (taint: JsonObject): string => `${textAt(taint, 'effect')},${textAt(taint, 'key')}`
  return `Taints:${taints
    .toSorted((a, b) => (order(a) < order(b) ? -1 : 1))
    .map((taint) => `\t${taintText(taint)}\n`)
    .join('')}`
}

function leaseText({ session, object }: DescribeRequest): string {
  const lease = getTyped(
    session,
    `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${textAt(object, 'metadata', 'name')}`,
  )
  if (isKubectlError(lease)) return field('Lease', `Failed to get lease: ${messageOf(lease)}`)
  const time = (name: string): string =>
    textAt(lease, 'spec', name) ? formatRfc1123(textAt(lease, 'spec', name)) : '<unset>'
  return [
    'Lease:\n',
    line(1, `HolderIdentity:\t${textAt(lease, 'spec', 'holderIdentity') || '<unset>'}`),
    line(1, `AcquireTime:\t${time('acquireTime')}`),
    line(1, `RenewTime:\t${time('renewTime')}`),
  ].join('')
}

function conditionsText(conditions: readonly JsonObject[]): string {
  if (conditions.length === 0) return ''
  const rows = conditions.map((entry) =>
    line(
      1,
      [
        textAt(entry, 'type'),
        textAt(entry, 'status'),
        formatRfc1123(textAt(entry, 'lastHeartbeatTime')),
        formatRfc1123(textAt(entry, 'lastTransitionTime')),
        textAt(entry, 'reason'),
        textAt(entry, 'message'),
      ].join(' \t'),
    ),
  )
  return `Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n  ----\t------\t-----------------\t------------------\t------\t-------\n${rows.join('')}`
}

function resourceListText(title: string, resources: JsonObject): string {
  const names = sortedKeysOf(resources)
  if (names.length === 0) return ''
  return `${title}:\n${names.map((name) => line(1, `${name}:\t${quantityText(quantityOf(String(getOwn(resources, name))))}`)).join('')}`
}

const MAX_POOLS = 10

/** Counts the node-local ResourceSlices and their devices by driver and pool. */
function resourceSlicesText(slices: readonly JsonObject[]): string {
  if (slices.length === 0) return ''
  const keyOf = ({ spec }: JsonObject): string => `${textAt(spec, 'driver')}\t${textAt(spec, 'pool', 'name')}`
  const rows = [...new Set(slices.map(keyOf))].sort().map((key) => {
    const inPool = slices.filter((slice) => keyOf(slice) === key)
    return line(1, `${key}\t${inPool.length}\t${inPool.flatMap((slice) => listAt(slice, 'spec', 'devices')).length}`)
  })
  const more = rows.length > MAX_POOLS ? line(1, `...and ${rows.length - MAX_POOLS} more pools`) : ''
  return [
    'Node-Local ResourceSlices:\n  Driver\tPool\tSlices\tDevices\n  ------\t----\t------\t-------\n',
    ...rows.slice(0, MAX_POOLS),
    more,
  ].join('')
}

const SYSTEM = [
  ['Machine ID', 'machineID'],
  ['System UUID', 'systemUUID'],
  ['Boot ID', 'bootID'],
  ['Kernel Version', 'kernelVersion'],
  ['OS Image', 'osImage'],
  ['Operating System', 'operatingSystem'],
  ['Architecture', 'architecture'],
  ['Container Runtime Version', 'containerRuntimeVersion'],
  ['Kubelet Version', 'kubeletVersion'],
] as const

const systemText = (node: JsonObject): string =>
  `System Info:\n${SYSTEM.map(([title, name]) => line(1, `${title}:\t${textAt(node, 'status', 'nodeInfo', name)}`)).join('')}`

const ZERO = quantityOf('0')

/** Formats a quantity with its percentage of the Node's allocatable resources. */
interface UsageFormatter {
  readonly allocatable: JsonObject
  readonly text: (resources: QuantityMap, name: string) => string
}

function usageFormatterFor(node: JsonObject): UsageFormatter {
  const amounts = mapAt(node, 'status', 'allocatable')
  const allocatable = Object.keys(amounts).length > 0 ? amounts : mapAt(node, 'status', 'capacity')
  const size = (name: string, amount: Quantity): number =>
    name === 'cpu' ? milliValueOfQuantity(amount) : valueOfQuantity(amount)
  return {
    allocatable,
    text: (resources, name) => {
      const amount = resources.get(name) ?? ZERO
      const capacity =
        getOwn(allocatable, name) === undefined ? 0 : size(name, quantityOf(String(getOwn(allocatable, name))))
      return `${quantityText(amount)} (${capacity === 0 ? 0 : Math.trunc((size(name, amount) / capacity) * 100)}%)`
    },
  }
}

function podLine(pod: JsonObject, usage: UsageFormatter, nowUnix: Millis): string {
  const requests = podResources(pod, 'requests')
  const limits = podResources(pod, 'limits')
  const cells = [
    textAt(pod, 'metadata', 'namespace'),
    textAt(pod, 'metadata', 'name'),
    '',
    ...['cpu', 'memory'].flatMap((name) => [usage.text(requests, name), usage.text(limits, name)]),
    sinceText(textAt(pod, 'metadata', 'creationTimestamp'), nowUnix),
  ]
  return line(1, cells.join('\t'))
}

function totalOf(pods: readonly JsonObject[], kind: ResourceField): QuantityMap {
  const total = new Map<string, Quantity>()
  for (const pod of pods) addResourceList(total, podResources(pod, kind))
  return total
}

const isExtendedResource = (name: string): boolean => name.includes('/') && !name.includes('kubernetes.io/')

function podsText(node: JsonObject, pods: readonly JsonObject[], nowUnix: Millis): string {
  const usage = usageFormatterFor(node)
  const requests = totalOf(pods, 'requests')
  const limits = totalOf(pods, 'limits')
  const names = sortedKeysOf(usage.allocatable)
  const rows = ['cpu', 'memory', 'ephemeral-storage', ...names.filter((name) => name.startsWith('hugepages-'))]
  const amount = (resources: QuantityMap, name: string): string => quantityText(resources.get(name) ?? ZERO)
  return [
    `Non-terminated Pods:\t(${pods.length} in total)\n`,
    '  Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge\n',
    '  ---------\t----\t\t------------\t----------\t---------------\t-------------\t---\n',
    ...pods.map((pod) => podLine(pod, usage, nowUnix)),
    'Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)\n',
    '  Resource\tRequests\tLimits\n  --------\t--------\t------\n',
    ...rows.map((name) => line(1, `${name}\t${usage.text(requests, name)}\t${usage.text(limits, name)}`)),
    ...names
      .filter(isExtendedResource)
      .map((name) => line(1, `${name}\t${amount(requests, name)}\t${amount(limits, name)}`)),
  ].join('')
}

/** Some of the kubelet's Events have the Node's name as their UID, so kubectl searches under both. */
function nodeEvents(request: DescribeRequest): readonly JsonObject[] | undefined {
  const byUid = searchEvents(request)
  const renamed = withJsonAtPath(
    request.object,
    ['metadata', 'uid'],
    textAt(request.object, 'metadata', 'name'),
  ) as JsonObject
  const byName = searchEvents({ ...request, object: renamed })
  return byUid && [...byUid, ...(byName ?? [])]
}

export const describeNode: Describer = (request) => {
  const { object: node, session, nowUnix, chunk } = request
  const name = textAt(node, 'metadata', 'name')
  const pods = getTyped(session, '/api/v1/pods', {
    fieldSelector: `spec.nodeName=${name},status.phase!=Succeeded,status.phase!=Failed`,
    limit: chunk,
  })
  const isForbidden = isKubectlError(pods) && pods.origin === 'server' && pods.status.reason === 'Forbidden'
  if (isKubectlError(pods) && !isForbidden) return pods
  const events = nodeEvents(request)
  const slices = getTyped(session, '/apis/resource.k8s.io/v1/resourceslices', {
    fieldSelector: `spec.nodeName=${name}`,
  })
  const cidr = textAt(node, 'spec', 'podCIDR')
  const cidrs = listAt(node, 'spec', 'podCIDRs').join(',')
  const provider = textAt(node, 'spec', 'providerID')
  return [
    field('Name', name),
    field('Roles', nodeRoles(node as never).join(',') || '<none>'),
    labelLines('Labels', mapAt(node, 'metadata', 'labels')),
    annotationsText('Annotations', mapAt(node, 'metadata', 'annotations')),
    field('CreationTimestamp', formatRfc1123(textAt(node, 'metadata', 'creationTimestamp'))),
    taintLines(listAt(node, 'spec', 'taints')),
    field('Unschedulable', mapAt(node, 'spec').unschedulable === true),
    leaseText(request),
    conditionsText(listAt(node, 'status', 'conditions')),
    `Addresses:\n${listAt(node, 'status', 'addresses')
      .map((entry) => line(1, `${textAt(entry, 'type')}:\t${textAt(entry, 'address')}`))
      .join('')}`,
    resourceListText('Capacity', mapAt(node, 'status', 'capacity')),
    resourceListText('Allocatable', mapAt(node, 'status', 'allocatable')),
    isKubectlError(slices) ? '' : resourceSlicesText(itemsIn(slices)),
    systemText(node),
    cidr ? field('PodCIDR', cidr) : '',
    cidrs ? field('PodCIDRs', cidrs) : '',
    provider ? field('ProviderID', provider) : '',
    isKubectlError(pods) ? 'Pods:\tnot authorized\n' : podsText(node, itemsIn(pods), nowUnix),
    eventLines(events, nowUnix),
  ].join('')
}
