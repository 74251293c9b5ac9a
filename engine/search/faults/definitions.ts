/**
 * Defines each fault that can be injected into a simulated cluster: its type of target, and the facts that start and end it.
 * docs/faults.md follows from this table.
 */
import type { Component } from '../../cluster/control-plane/state.ts'
import type { CloudOperation, Fact } from '../../cluster/fact.ts'
import { poolStartupOf } from '../../cluster/node-pools/state.ts'
import type { World } from '../../cluster/world.ts'
import type { Millis } from '../../std/time.ts'
import {
  ALL_REGISTRIES,
  CLUSTER_DNS,
  FAULT_DEFAULTS,
  type FaultParameter,
  type FaultSettings,
  type TargetType,
} from './fault.ts'
import type { FaultKind } from './kinds.ts'
import { ALL_NODES, replaceableNodes } from './node-sets.ts'
import { delayNetwork, deletePod, hangContainers, killContainers } from './pod-faults.ts'

export interface FaultDefinition {
  /** One line, for help texts and tables. */
  readonly description: string
  /** The same line in Chinese, for the course. */
  readonly chinese: string
  /** What the reference adds to the description: when to use the fault, and what it leaves out. */
  readonly details?: string
  /** The other fields of a step that injects it, in YAML. */
  readonly example: string
  readonly targetType: TargetType
  /** A target of that type to which the fault does not apply. */
  readonly excludedTarget?: string
  /** The target of a Check's step that names none. */
  readonly defaultTarget?: string
  readonly parameters?: readonly Exclude<FaultParameter, 'all'>[]
  /** It interrupts a program, so a search injects it right after each write of that program. */
  readonly interruptsWrites?: true
  /** A search injects it only if the user names it. */
  readonly isOptIn?: true
  /** Earlier names that Check files still accept. */
  readonly aliases?: readonly string[]
  /** The fault points at which `explore` tries it on a controller under test. `faultTypes` also accepts these names. */
  readonly explorePoints?: readonly string[]
  /** Library methods and commands that are shorthands for it. */
  readonly shorthands?: readonly string[]
  /** The time that the target needs to recover, however short the fault is. */
  readonly minDuration?: (target: string, world: World) => Millis
  readonly inject: (fault: FaultSettings, world: World) => readonly Fact[]
  /** Absent if the fault is instant or ends by itself. */
  readonly recover?: (fault: FaultSettings) => readonly Fact[]
}

const command = (line: string): Fact => ({ type: 'line/entered', terminal: 'main', line })

const cloudFact = (operation: CloudOperation): Fact => ({ type: 'cloud/changed', operation })

const nodePair = (target: string): readonly [string, string] => target.split(' ') as [string, string]

const crashComponent = ({ target, duration }: FaultSettings): readonly Fact[] => [
  { type: 'component/crashed', client: target, restartAfter: duration },
]

const stallWatch = ({ target }: FaultSettings): readonly Fact[] => [{ type: 'watch/stalled', client: target }]

const resumeWatch = ({ target }: FaultSettings): readonly Fact[] => [{ type: 'watch/resumed', client: target }]

/** A new fault must be opt-in, because it would otherwise change the faults that a seed chooses. */
export const FAULT_DEFINITIONS: Readonly<Record<FaultKind, FaultDefinition>> = {
  NodeCrash: {
    description: 'A node loses power, and boots again later.',
    chinese: '节点断电，稍后重新启动。',
    details:
      'Its Pods stop at once, but they stay Ready in the API until Kubernetes notices that the node is gone. Requests that are sent to them in that time fail.',
    example: 'target: node-1, duration: 1m',
    targetType: 'node',
    shorthands: ['crashNode()', 'restartNode()', 'kubefold ctl crash-node', 'kubefold ctl restart-node'],
    inject: ({ target }) => [{ type: 'machine/crashed', machine: target }],
    recover: ({ target }) => [{ type: 'machine/booted', machine: target }],
  },
  NodeDrain: {
    description: 'A node is drained with kubectl drain, and uncordoned later.',
    chinese: '用 kubectl drain 腾空节点，稍后恢复调度。',
    details:
      'The drain evicts Pods, so it respects PodDisruptionBudgets. It runs with `--ignore-daemonsets`, `--delete-emptydir-data` and `--force`. The example drains the node on which the database runs.',
    example: 'target: app=db, duration: 1m',
    targetType: 'node',
    shorthands: ['drain()', 'uncordon()'],
    inject: ({ target }) => [command(`kubectl drain ${target} --ignore-daemonsets --delete-emptydir-data --force &`)],
    recover: ({ target }) => [command(`kubectl uncordon ${target}`)],
  },
  PodDeletion: {
    description: 'A Pod is deleted, with its grace period.',
    chinese: '删除一个 Pod，并遵守其终止宽限期。',
    details: 'This is what `kubectl delete pod` does, so a PodDisruptionBudget does not prevent it.',
    example: 'target: app=web',
    targetType: 'Pod',
    inject: deletePod,
  },
  ContainerCrash: {
    description: 'The containers of a Pod are killed, and the kubelet restarts them.',
    chinese: '杀死一个 Pod 的所有容器，随后由 kubelet 重启。',
    details: 'The containers get no SIGTERM and no preStop hook. With `container`, only that container is killed.',
    example: 'target: app=web, container: web',
    targetType: 'Pod',
    interruptsWrites: true,
    parameters: ['container'],
    shorthands: ['crashContainer()'],
    inject: killContainers,
  },
  NetworkPartition: {
    description: 'All packets between two nodes are dropped.',
    chinese: '网络分区：两个节点之间的所有数据包都被丢弃。',
    details:
      'Both nodes keep running, but the Pods of one cannot reach the Pods of the other. Both still reach the API server, unless it runs on one of them, so Kubernetes replaces no Pod. To cut a node off from the control plane too, use `NodeIsolation`.',
    example: 'target: node-1 node-2, duration: 1m',
    targetType: 'pair of nodes',
    aliases: ['LinkCut'],
    shorthands: ['partition()', 'heal()'],
    inject: ({ target }) => [{ type: 'link/cut', between: nodePair(target) }],
    recover: ({ target }) => [{ type: 'link/healed', between: nodePair(target) }],
  },
  ControllerCrash: {
    description: 'A controller or the scheduler crashes, and restarts with an empty cache.',
    chinese: '控制器或调度器崩溃，重启后缓存为空。',
    details: 'It does nothing until the fault ends, and then lists its objects again.',
    example: 'target: deployment-controller, duration: 20s',
    targetType: 'controller',
    interruptsWrites: true,
    explorePoints: ['crash', 'downtime'],
    shorthands: ['crashController()'],
    inject: crashComponent,
  },
  KubeletCrash: {
    description: 'The kubelet of a node stops and restarts. Its containers keep running.',
    chinese: '节点上的 kubelet 停止后重启，容器继续运行。',
    details: 'While the kubelet is down, it runs no probes, restarts no containers and reports no status.',
    example: 'target: node-1, duration: 1m',
    targetType: 'node',
    shorthands: ['crashKubelet()'],
    inject: crashComponent,
  },
  WatchDelay: {
    description: 'A controller or the scheduler receives no watch events, so its cache is stale.',
    chinese: '控制器或调度器收不到监视（watch）事件，缓存因此过期。',
    details: 'It keeps acting on the old state, and receives the events when the fault ends.',
    example: 'target: replicaset-controller, duration: 20s',
    targetType: 'controller',
    aliases: ['LateNews'],
    explorePoints: ['staleCache'],
    shorthands: ['delayWatch()'],
    inject: stallWatch,
    recover: resumeWatch,
  },
  StaleKubeletRestart: {
    description:
      'An API server stops updating its cache. When the fault ends, a kubelet restarts and lists its Pods from that cache.',
    chinese: '一个 API 服务器的缓存停止更新。故障结束时，kubelet 重启并从该缓存列出自己的 Pod。',
    details:
      'This models a kubelet before v1.35, or one that has the feature gate `WatchListClient` turned off. For 30 seconds, it runs the Pods that were deleted during the fault. Other effects of a stale list are not modelled.',
    example: 'target: node-1, duration: 1m',
    targetType: 'node',
    isOptIn: true,
    inject: ({ target }) => [{ type: 'apiserver/stalled', node: target }],
    recover: ({ target }) => [{ type: 'apiserver/listed', node: target }],
  },
  WatchDrop: {
    description: 'A controller or the scheduler loses its watch. It relists later, and misses the states in between.',
    chinese: '控制器或调度器的监视连接中断，稍后重新列举（relist），因此错过中间状态。',
    details: 'For example, it never sees an object that was both created and deleted during the fault.',
    example: 'target: replicaset-controller, duration: 20s',
    targetType: 'controller',
    isOptIn: true,
    explorePoints: ['missedEvents'],
    inject: stallWatch,
    recover: (fault) => [{ type: 'watch/dropped', client: fault.target }, ...resumeWatch(fault)],
  },
  RequestLoss: {
    description: 'The next write of a controller or the scheduler times out without reaching the API server.',
    chinese: '控制器或调度器的下一次写请求未到达 API 服务器，最终超时。',
    details: 'The write has no effect, so the controller has to repeat it.',
    example: 'target: replicaset-controller',
    targetType: 'controller',
    interruptsWrites: true,
    isOptIn: true,
    inject: ({ target }) => [{ type: 'requests/lost', client: target, count: 1 }],
  },
  ResponseLoss: {
    description: 'The next write of a controller or the scheduler takes effect, but the client sees a timeout.',
    chinese: '控制器或调度器的下一次写请求已生效，但客户端看到的是超时。',
    details: 'A controller that simply repeats the write may do the same thing twice.',
    example: 'target: replicaset-controller',
    targetType: 'controller',
    interruptsWrites: true,
    isOptIn: true,
    explorePoints: ['lostResponse'],
    inject: ({ target }) => [{ type: 'requests/lost', client: target, count: 1, responseOnly: true }],
  },
  StaleControllerRestart: {
    description: 'A controller restarts and lists from an API server whose cache is stale, until the fault ends.',
    chinese: '控制器重启，并从缓存过期的 API 服务器列举对象，直到故障结束。',
    details:
      'The controller sees the cluster as it was before the latest creation or deletion of an object that it watches. This fault does not apply to the scheduler.',
    example: 'target: replicaset-controller, duration: 20s',
    targetType: 'controller',
    excludedTarget: 'kube-scheduler',
    isOptIn: true,
    explorePoints: ['restartOnOldCache'],
    inject: ({ target }) => [{ type: 'cache/rewound', client: target }],
    recover: resumeWatch,
  },
  LeaderCrash: {
    description: 'The leader of a control plane component is killed, and the kubelet restarts it.',
    chinese: '杀死某个控制平面组件的领导者（leader），随后由 kubelet 重启。',
    example: 'target: etcd',
    targetType: 'control plane component',
    isOptIn: true,
    inject: ({ target }) => [
      { type: 'control-plane/event', event: { type: 'member/killed', component: target as Component } },
    ],
  },
  LeaderPartition: {
    description: 'The node that runs the leader of a component cannot reach the other control plane nodes.',
    chinese: '某个组件的领导者所在的节点无法连接其他控制平面节点。',
    example: 'target: kube-controller-manager, duration: 1m',
    targetType: 'control plane component',
    isOptIn: true,
    inject: ({ target, duration }) => [
      { type: 'control-plane/event', event: { type: 'member/isolated', component: target as Component, duration } },
    ],
  },
  CloudApiOutage: {
    description: "Every request to the cloud provider's API fails.",
    chinese: '发往云提供商 API 的所有请求都失败。',
    details: 'If it overlaps with a `LoadBalancerDelay`, both faults end together.',
    example: 'target: cloud, duration: 2m',
    targetType: 'cloud provider',
    isOptIn: true,
    inject: () => [cloudFact({ do: 'fail', message: 'the service is unavailable' })],
    recover: () => [cloudFact({ do: 'recover' })],
  },
  LoadBalancerDelay: {
    description: 'The cloud provider takes as long to provision a new load balancer as the fault lasts.',
    chinese: '云提供商制备新负载均衡器所需的时间等于故障的持续时间。',
    details: 'If it overlaps with a `CloudApiOutage`, both faults end together.',
    example: 'target: cloud, duration: 2m',
    targetType: 'cloud provider',
    isOptIn: true,
    inject: ({ duration }) => [cloudFact({ do: 'slowDown', to: duration })],
    recover: () => [cloudFact({ do: 'recover' })],
  },
  InstanceDeletion: {
    description: 'The cloud provider deletes the instance of a node, which never returns.',
    chinese: '云提供商删除节点的实例，该节点不再恢复。',
    example: 'target: node-1',
    targetType: 'cloud instance',
    isOptIn: true,
    inject: ({ target }) => [cloudFact({ do: 'delete', machine: target })],
  },
  ContainerHang: {
    description:
      'The containers of a Pod accept connections but do nothing, until the fault ends or they are restarted.',
    chinese: 'Pod 的容器仍接受连接，但不做任何处理，直到故障结束或容器重启。',
    details:
      'Use it to imitate a deadlock. TCP connections and `tcpSocket` probes still succeed. Requests, SIGTERM, and probes that need an answer from the server wait until the hang ends. kubefold assumes that the exec probe of a stand-in needs such an answer, unless the probe only looks for a file, a process or a port.\n\nThe hang is not complete for commands that you run in a step. The simulated clients of Redis and SQL do not wait for it, except in a probe. A single request, such as one from `curl`, takes effect at once, and only its response is late.',
    example: 'target: app=db, duration: 1m',
    targetType: 'Pod',
    isOptIn: true,
    parameters: ['container'],
    inject: hangContainers,
  },
  NetworkDelay: {
    description: 'Every request to or from a Pod or a node takes longer.',
    chinese: '进出某个 Pod 或节点的每个请求都变慢。',
    details:
      'The `delay` is added once to each request, so include the time of the DNS lookup and of handshakes in it. The delay of a Pod also applies to its probes. The delay of a node does not apply to probes, to its kubelet, or to requests between its own Pods.',
    example: 'target: app=db, delay: 2s, duration: 1m',
    targetType: 'Pod or node',
    isOptIn: true,
    parameters: ['delay'],
    inject: delayNetwork,
  },
  DnsOutage: {
    description: 'The cluster DNS does not answer, so lookups in Pods time out.',
    chinese: '集群 DNS 不再应答，Pod 中的域名解析因此超时。',
    details:
      'The Pods of CoreDNS stay Ready, and each lookup fails after 10 seconds. To stop only one replica of CoreDNS, use `{fault: ContainerHang, target: k8s-app=kube-dns}` instead.',
    example: 'duration: 1m',
    targetType: 'cluster DNS',
    defaultTarget: CLUSTER_DNS,
    isOptIn: true,
    inject: ({ duration }) => [{ type: 'dns/failed', duration }],
  },
  RegistryOutage: {
    description: 'Every image pull from one registry, or from all of them, fails.',
    chinese: '从某个或所有镜像仓库拉取镜像都失败。',
    details:
      'Running containers are not affected, and a node keeps the images that it has already pulled. The outage therefore matters only together with something that starts a container. Make it a step, and let the search add a drain or a crash. To model a mirror, put the host name of the mirror into the image reference.',
    example: 'target: docker.io, duration: 10m',
    targetType: 'registry',
    defaultTarget: ALL_REGISTRIES,
    isOptIn: true,
    inject: ({ target, duration }) => [
      { type: 'registry/failed', ...(target !== ALL_REGISTRIES && { registry: target }), duration },
    ],
  },
  NodeUpgrade: {
    description: 'Nodes are replaced one after another: a new node joins, and the old one is drained and deleted.',
    chinese: '逐个替换节点：新节点加入集群，然后腾空并删除旧节点。',
    details:
      'This is how a cloud provider upgrades a node pool. Later steps do not wait for the upgrade to finish. It does not work in the presets whose control plane runs on nodes.',
    example: 'target: all',
    targetType: 'set of managed nodes',
    defaultTarget: ALL_NODES,
    isOptIn: true,
    inject: ({ target }, world) => [{ type: 'nodeUpgrade/requested', nodes: replaceableNodes(world, target) }],
  },
  SpotReclaim: {
    description: 'A spot node is drained, and is removed when its notice ends. A new node replaces it later.',
    chinese: '竞价（spot）节点被腾空，并在通知期结束时被移除，随后由新节点替换。',
    details:
      'A termination handler drains the node during the `notice`, so `notice: 0s` stands for a cluster that has no such handler. The `duration` is the time from the end of the notice until the replacement joins.',
    example: 'target: node-1, notice: 30s, duration: 2m',
    targetType: 'worker node',
    isOptIn: true,
    parameters: ['notice'],
    minDuration: (node, { autoscaler }) => poolStartupOf(autoscaler, node) ?? 0,
    inject: ({ target, duration, notice = FAULT_DEFAULTS.notice }) => [
      { type: 'machine/reclaimed', machine: target, notice, replacedAfter: duration },
    ],
  },
  NodeIsolation: {
    description: 'A node is cut off from the control plane and from all other nodes. Its containers keep running.',
    chinese: '节点与控制平面及其他所有节点断开连接，其上的容器继续运行。',
    details:
      'Kubernetes cannot tell this from a crash. By default, it evicts the Pods of the node after about six minutes, and a Deployment replaces them while the old ones still run. To test that a program never runs twice, let the fault last longer than that, and count `runningPods()`. Unlike a real kubelet, the simulated one runs no probes and restarts no containers while it is cut off.',
    example: 'target: app=db, duration: 10m',
    targetType: 'node',
    isOptIn: true,
    inject: ({ target, duration }) => [{ type: 'faults/isolated', machine: target, duration }],
  },
}

export interface Fault extends FaultSettings {
  readonly fault: FaultKind
}
