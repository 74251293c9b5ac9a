/**
 * The reasons that controllers, the scheduler and kubelets give in a drawing for what they do, in English and Chinese. A message starts
 * with its reason, as in "had 3, wants 4: creates web D".
 */
import type { AdmissionCheck } from '#engine/apiserver/admission/refusal-phrases.ts'
import type { Duty, EndpointCause, EvictionCause, Obstacle, PodCount, ScaleCause } from '#engine/cluster/acts/act.ts'

interface Reasons {
  readonly count: (count: PodCount) => string
  /** Why a controller creates or deletes an object, if the reason is not a count of Pods. */
  readonly duties: Readonly<Record<Duty, string>>
  readonly refusals: Readonly<Record<AdmissionCheck, string>>
  readonly scale: (cause: ScaleCause) => string
  /** Why no node fits a Pod. */
  readonly obstacles: Readonly<Record<Obstacle, string>>
  readonly evictions: Readonly<Record<EvictionCause, string>>
  /** Why a Pod is removed from the endpoints of a Service. */
  readonly unlistings: Readonly<Record<Exclude<EndpointCause, 'readiness'>, string>>
  /** Why a kubelet stops or restarts a container. The key is the probe that has failed, the reason of an exit, `image` or `deletion`. */
  readonly stops: Readonly<Record<string, string>>
}

const EN: Reasons = {
  count: ({ found, wanted }) => `had ${found}, wants ${wanted}`,
  duties: {
    completions: 'the Job is not done',
    schedule: 'it is time',
    ordinal: 'it is missing',
    'claim-template': 'each Pod gets a claim',
    'bare-node': 'each node needs one',
    namespace: 'namespace was deleted',
    owner: 'owner was deleted',
  },
  refusals: {
    quota: 'against the quota',
    'limit-range': 'outside the LimitRange',
    'pod-security': 'against Pod Security',
    'service-account': 'no such ServiceAccount',
  },
  scale(cause) {
    if (cause.type === 'replicas') return `wants ${cause.replicas}`
    if (cause.type === 'recreate') return 'old Pods go first'
    if (cause.type === 'unready') return 'unready Pods go first'
    return cause.type === 'room'
      ? `had room for ${cause.most - cause.found} more`
      : `had ${cause.ready} ready, needs ${cause.least}`
  },
  obstacles: {
    cpu: 'too little CPU left for the request',
    memory: 'too little memory left for the request',
    volume: 'its volume is out of reach',
    claim: 'its claim has no volume',
    spread: 'Pods must stay apart',
    selector: 'no labels match',
    cordon: 'nodes are cordoned',
    taint: 'nodes are tainted',
  },
  evictions: {
    taint: 'time is up',
    untolerated: 'taint is not tolerated',
    preemption: 'needs the room',
    'node-gone': 'its node is gone',
  },
  unlistings: { selector: 'labels do not match', deletion: 'Pod was deleted' },
  stops: {
    liveness: 'liveness failed',
    startup: 'startup probe failed',
    deletion: 'marked for deletion',
    image: 'new image',
    Error: 'it crashed',
    OOMKilled: 'it ran out of memory',
    Completed: 'it exited',
  },
}

const ZH_CN: typeof EN = {
  count: ({ found, wanted }) => `原有 ${found} 个，应有 ${wanted} 个`,
  duties: {
    completions: 'Job 尚未完成',
    schedule: '时间已到',
    ordinal: '缺少这个序号',
    'claim-template': '每个 Pod 各有一个 PVC',
    'bare-node': '每个节点都需要一个',
    namespace: '命名空间已被删除',
    owner: '属主已被删除',
  },
  refusals: {
    quota: '不符合配额',
    'limit-range': '超出 LimitRange',
    'pod-security': '违反 Pod 安全性标准',
    'service-account': 'ServiceAccount 不存在',
  },
  scale(cause) {
    if (cause.type === 'replicas') return `应有 ${cause.replicas} 个`
    if (cause.type === 'recreate') return '先停掉旧 Pod'
    if (cause.type === 'unready') return '先停掉未就绪的 Pod'
    return cause.type === 'room'
      ? `还能再加 ${cause.most - cause.found} 个`
      : `原有 ${cause.ready} 个就绪，只需 ${cause.least} 个`
  },
  obstacles: {
    cpu: '剩余 CPU 少于请求值',
    memory: '剩余内存少于请求值',
    volume: '访问不到它的卷',
    claim: '它的 PVC 还没有卷',
    spread: 'Pod 必须分散',
    selector: '标签都不匹配',
    cordon: '节点已封锁',
    taint: '节点有污点',
  },
  evictions: {
    taint: '等待时间已到',
    untolerated: '不容忍该污点',
    preemption: '需要腾出位置',
    'node-gone': '节点已不存在',
  },
  unlistings: { selector: '标签不匹配', deletion: 'Pod 已被删除' },
  stops: {
    liveness: '存活探测失败',
    startup: '启动探测失败',
    deletion: 'Pod 已被删除',
    image: '镜像已更改',
    Error: '容器崩溃',
    OOMKilled: '内存耗尽',
    Completed: '容器已退出',
  },
}

export const REASONS = { en: EN, 'zh-cn': ZH_CN } as const
