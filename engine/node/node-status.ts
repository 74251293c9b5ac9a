/**
 * Builds the NodeStatus: capacity, allocatable, conditions, addresses, node info and images. The CSI disk driver
 * maintains volumesInUse.
 *
 * Upstream: pkg/kubelet/nodestatus/setters.go
 * Left out: memory, disk and PID pressure (always false), huge pages.
 */

import { cpuQuantity } from '../api/quantity-units.ts'
import type { Node } from '../api/types.generated.ts'
import { UNINITIALIZED } from '../kinds/core/node/node.ts'
import { memoize } from '../std/cache.ts'
import type { Millis } from '../std/time.ts'
import { timestamp } from '../std/time.ts'
import type { Machine } from './machine-state.ts'
import { type ImageOnDisk, imagesBySize } from './runtime/image-store.ts'
import { RUNTIMES } from './runtime/runtimes.ts'

export type NodeStatus = NonNullable<Node['status']>
type NodeCondition = NonNullable<NodeStatus['conditions']>[number]

/** The hard eviction threshold for memory, which is subtracted from allocatable. For disk it is 10%. */
const MEMORY_EVICTION_THRESHOLD = 100 * 1024 ** 2

const KIB = 1024

const kibibytes = (bytes: number): string => `${Math.floor(bytes / KIB)}Ki`

export const allocatableMemory = ({ capacity }: Machine): number => capacity.memoryBytes - MEMORY_EVICTION_THRESHOLD

export const allocatableEphemeral = ({ capacity }: Machine): number => Math.floor(capacity.ephemeralBytes * 0.9)

const resourceList = (machine: Machine, memory: string, ephemeral: string): Readonly<Record<string, string>> => ({
  cpu: cpuQuantity(machine.capacity.milliCpu),
  'ephemeral-storage': ephemeral,
  'hugepages-1Gi': '0',
  'hugepages-2Mi': '0',
  memory,
  pods: String(machine.capacity.pods),
  ...machine.capacity.extended,
})

const condition = (
  type: string,
  status: 'True' | 'False',
  reason: string,
  message: string,
  changedAt: Millis,
  heartbeat: Millis,
): NodeCondition =>
  ({
    type,
    status,
    lastHeartbeatTime: timestamp(heartbeat),
    lastTransitionTime: timestamp(changedAt),
    reason,
    message,
  }) as NodeCondition

export const NETWORK_NOT_READY =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'

export const isNetworkReady = ({ network }: Machine): boolean => network.overlay || network.calico !== undefined

export function nodeConditions(machine: Machine, now: Millis): readonly NodeCondition[] {
  const { startedAt, readyAt, trouble } = machine.kubelet
  const noPressure = (type: string, reason: string, message: string) =>
    condition(type, 'False', reason, message, startedAt, now)
  return [
    noPressure('MemoryPressure', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'),
    noPressure('DiskPressure', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    noPressure('PIDPressure', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    readyAt !== null && !trouble
      ? condition('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status', readyAt, now)
      : condition(
          'Ready',
          'False',
          'KubeletNotReady',
          trouble?.message ?? NETWORK_NOT_READY,
          trouble?.since ?? startedAt,
          now,
        ),
  ]
}

const handler = (name: string) => ({ name, features: { recursiveReadOnlyMounts: true, userNamespaces: false } })

/** Shared by all Nodes. */
const NODE_FEATURES = {
  runtimeHandlers: [handler(''), handler('runc')],
  features: { supplementalGroupsPolicy: true },
  declaredFeatures: [
    'ExtendWebSocketsToKubelet',
    'InPlacePodLevelResourcesVerticalScaling',
    'InPlacePodVerticalScalingInitContainers',
    'RestartAllContainersOnContainerExits',
  ],
}

/** With an external cloud provider, the cloud controller manager sets the IP address. */
const internalAddresses = ({ taints, identity: { address } }: Machine) =>
  taints.some(({ key }) => key === UNINITIALIZED) ? [] : [{ type: 'InternalIP', address }]

const imageStatus = memoize(({ repository, digest, names, sizeBytes }: ImageOnDisk) => ({
  names: [`${repository}@${digest}`, ...names],
  sizeBytes,
}))

/** The status fields, other than conditions, that can change between updates. */
export const mutableStatus = ({ identity, kubelet, images, labels, runtime = 'containerd' }: Machine): NodeStatus => ({
  nodeInfo: {
    machineID: identity.machineId,
    systemUUID: identity.machineId,
    bootID: identity.bootId,
    kernelVersion: identity.kernelVersion,
    osImage: identity.osImage,
    containerRuntimeVersion: `${runtime}://${RUNTIMES[runtime].version}`,
    kubeletVersion: kubelet.version ?? 'v1.36.3',
    kubeProxyVersion: '',
    operatingSystem: labels['kubernetes.io/os'] ?? 'linux',
    architecture: labels['kubernetes.io/arch'] ?? 'amd64',
  },
  ...(images.size > 0 && { images: imagesBySize(images).map(imageStatus) }),
})

export function nodeStatus(machine: Machine, now: Millis): NodeStatus {
  const { ephemeralBytes, memoryBytes } = machine.capacity
  return {
    capacity: resourceList(machine, kibibytes(memoryBytes), kibibytes(ephemeralBytes)),
    allocatable: resourceList(machine, kibibytes(allocatableMemory(machine)), String(allocatableEphemeral(machine))),
    conditions: nodeConditions(machine, now),
    addresses: [...internalAddresses(machine), { type: 'Hostname', address: machine.name }],
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    ...mutableStatus(machine),
    ...NODE_FEATURES,
  } as NodeStatus
}
