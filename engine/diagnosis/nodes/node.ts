/** Why a node is not ready, is under pressure, or does not carry the traffic of its Pods. */

import type { Node, Pod } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { recordsIn } from '../../node/kubelet/compact-pod.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import type { Machine } from '../../node/machine-state.ts'
import { forwardsPackets, IP_FORWARD } from '../../node/network/kernel-settings.ts'
import { isNetworkReady, NETWORK_NOT_READY } from '../../node/node-status.ts'
import { CSI_MOUNTS, freeDisk, podDiskBytes } from '../../node/runtime/node-usage.ts'
import { podMemory } from '../../node/runtime/usage.ts'
import { getSorted, hasSorted, sortedEntries } from '../../std/sorted.ts'
import { minutes } from '../../std/time.ts'
import { podSpecField } from '../lookup/pod-origin.ts'
import { fieldShows } from '../lookup/recorded-events.ts'
import { type Chain, explainedBy, followObject, type Inquiry, type Link } from '../model/chain.ts'
import { describeShows, getShows, kubectlShows } from '../model/evidence.ts'
import { referenceTo } from '../model/subject.ts'
import { controlPlaneChains, withoutUnusableEvidence } from './control-plane.ts'
import { machineLinks, nodeLink, nodeReference, sshShows } from './machine.ts'

const STARTUP_TIME = minutes(1)
const PRESSURE_CONDITIONS = ['DiskPressure', 'MemoryPressure', 'PIDPressure']

/** A single file or Pod is named as the cause of pressure from this share of the node. */
const LARGE_SHARE = 0.25

/** Well above the kubelet's default eviction thresholds of 10% and 15%. */
const AMPLE_DISK_SHARE = 0.25

function podNetworkLinks(machine: Machine, isReady: boolean): readonly Link[] {
  const { name, kubelet } = machine
  const notInitialized = describeShows(nodeReference(name), 'cni plugin not initialized')
  const reported = isReady ? [] : [notInitialized]
  if (!isNetworkReady(machine)) return isReady ? [] : [nodeLink(name, { type: 'no-network-add-on' }, ...reported)]
  if (kubelet.notReady?.message !== NETWORK_NOT_READY) return []
  return [nodeLink(name, { type: 'cni-config-missing' }, ...reported)]
}

function forwardingLinks({ name, network, files }: Machine): readonly Link[] {
  if (forwardsPackets(network)) return []
  const [file] =
    sortedEntries(files).findLast(
      ([path, { text }]) => path.startsWith('/etc/sysctl.') && /^\s*net[./]ipv4[./]ip_forward\s*=\s*0/m.test(text),
    ) ?? []
  const evidence = [sshShows(name, ['sysctl', IP_FORWARD], `${IP_FORWARD} = 0`)]
  if (file) evidence.push(sshShows(name, ['grep', '-r', 'ip_forward', '/etc/sysctl.d', '/etc/sysctl.conf'], file))
  return [nodeLink(name, { type: 'ip-forwarding-off', node: name, file }, ...evidence)]
}

function largestPodLinks(world: World, machine: Machine, resource: 'memory' | 'disk'): readonly Link[] {
  const { name, capacity } = machine
  const shareOf = (record: PodRecord): number =>
    resource === 'memory'
      ? podMemory(record) / capacity.memoryBytes
      : podDiskBytes(machine, record) / capacity.ephemeralBytes
  const [largest] = recordsIn(machine).toSorted((one, other) => shareOf(other) - shareOf(one))
  if (!largest || shareOf(largest) < LARGE_SHARE) return []
  const cause = { type: 'pod-fills-node', node: name, resource, percent: Math.round(shareOf(largest) * 100) } as const
  return [{ cause, ...podSpecField(world, largest.pod, 'containers'), evidence: [] }]
}

function diskLinks(world: World, machine: Machine): readonly Link[] {
  const { name, files, capacity, kubelet } = machine
  if (!kubelet.resources && freeDisk(machine) > capacity.ephemeralBytes * AMPLE_DISK_SHARE)
    return [nodeLink(name, { type: 'node-pressure-ending', condition: 'DiskPressure' })]
  const [largest] = sortedEntries(files)
    .filter(([path]) => !path.startsWith(CSI_MOUNTS))
    .map(([path, { size, text }]) => ({ path, share: (size ?? text.length) / capacity.ephemeralBytes }))
    .sort((one, other) => other.share - one.share)
  if (!largest || largest.share < LARGE_SHARE) return largestPodLinks(world, machine, 'disk')
  const { path, share } = largest
  const evidence = sshShows(name, ['find', '/var', '/tmp', '/root', '/home', '/opt', '-xdev', '-size', '+1G'], path)
  const listing = /^\/(var|tmp|root|home|opt)\//.test(path) && share * capacity.ephemeralBytes > 2 ** 31
  return [
    nodeLink(name, { type: 'file-fills-disk', path, percent: Math.round(share * 100) }, ...(listing ? [evidence] : [])),
  ]
}

export const pressureLinks = (node: Node): readonly Link[] =>
  PRESSURE_CONDITIONS.filter((type) => conditionOf(node, type)?.status === 'True').map((condition) => {
    const { name } = node.metadata
    const shown = fieldShows(nodeReference(name), `.status.conditions[?(@.type=="${condition}")].status`, 'True')
    return nodeLink(name, { type: 'node-under-pressure', condition }, shown)
  })

const pressureChains = (world: World, node: Node, machine: Machine): readonly Chain[] =>
  pressureLinks(node).map((pressure) => {
    const condition = 'condition' in pressure.cause && pressure.cause.condition
    if (condition === 'MemoryPressure') return [pressure, ...largestPodLinks(world, machine, 'memory')]
    return [pressure, ...(condition === 'DiskPressure' ? diskLinks(world, machine) : [])]
  })

function kubeProxyChains(inquiry: Inquiry, name: string): readonly Chain[] {
  const stopped = inquiry.world.controlPlane?.stoppedProxies
  if (!stopped || !hasSorted(stopped, name)) return []
  const pod = (listObjects(storeOf(inquiry.world), 'pods', 'kube-system') as readonly Pod[]).find(
    ({ metadata, spec }) => metadata.labels?.['k8s-app'] === 'kube-proxy' && spec.nodeName === name,
  )
  const selectors = ['-l', 'k8s-app=kube-proxy', '--field-selector', `spec.nodeName=${name}`]
  const shown = kubectlShows(
    ['get', 'pods', '-n', 'kube-system', ...selectors],
    pod?.metadata.name ?? 'No resources found',
  )
  const link = nodeLink(name, { type: 'kube-proxy-not-running' }, shown)
  return pod ? explainedBy(link, followObject(inquiry, referenceTo('pods', pod))) : [[link]]
}

function unexplainedLink(world: World, { name, kubelet, services }: Machine): Link {
  const changedAt = Math.max(kubelet.startedAt, services?.history.at(-1)?.at ?? 0, kubelet.readyAt ?? 0)
  const isStarting = world.now - changedAt < STARTUP_TIME
  return nodeLink(name, { type: isStarting ? 'node-starting' : 'unknown' })
}

/** A cordon is deliberate, and has no chain. A fault has one before the Node's conditions show it. */
export function nodeChains(inquiry: Inquiry, node: Node): readonly Chain[] {
  const { world } = inquiry
  const { name } = node.metadata
  const status = conditionOf(node, 'Ready')?.status
  const isReady = status === 'True'
  const shown = getShows(nodeReference(name), [], status ? 'NotReady' : 'Unknown')
  const symptoms = isReady ? [] : [nodeLink(name, { type: 'node-not-ready' }, shown)]
  const machine = getSorted(world.machines, name)
  if (!machine) return isReady ? [] : [[...symptoms, nodeLink(name, { type: 'node-without-machine' })]]

  const faults = machineLinks(world, machine)
  const roots = faults.length > 0 ? faults : podNetworkLinks(machine, isReady)
  const chains: Chain[] = roots.map((root) => [...symptoms, root])
  if (!isReady && roots.length === 0) chains.push([...symptoms, unexplainedLink(world, machine)])
  if (!hasSorted(world.faults.down, name)) {
    chains.push(...pressureChains(world, node, machine), ...forwardingLinks(machine).map((link) => [link]))
    if (faults.length === 0) chains.push(...kubeProxyChains(inquiry, name))
  }
  return chains.map((chain) => withoutUnusableEvidence(world, chain))
}

/** Everything that is wrong with the control plane and the nodes, in that order. */
export const infrastructureChains = (inquiry: Inquiry): readonly Chain[] => [
  ...controlPlaneChains(inquiry),
  ...(listObjects(storeOf(inquiry.world), 'nodes') as readonly Node[]).flatMap((node) =>
    followObject(inquiry, referenceTo('nodes', node)),
  ),
]
