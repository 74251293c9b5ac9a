/** The words on the Pods, nodes and faults in the drawing of a run. The texts of other boxes, such as a Service, are in the recording. */
import type { FaultKind } from '#engine/search/faults/kinds.ts'
import { counted } from '#engine/std/plural.ts'

type FaultWords = Readonly<Partial<Record<FaultKind, string>>>

type Version = 'old' | 'new'

const EN = {
  /** For a Pod that no longer exists, whose outline stays for a while. The words for the states of a Pod are in `pod-states.ts`. */
  endings: { deleted: 'Deleted', evicted: 'Evicted', preempted: 'Preempted' },
  /** What the word for a Pod's state does not tell. */
  remarks: {
    crashed: 'crashed',
    unreachable: 'unreachable',
    hung: 'hangs',
    overloaded: 'overloaded',
    unlisted: 'still runs',
    failsRequests: 'fails',
    slow: 'slow',
  },
  but: (state: string, remark: string): string => `${state}, but ${remark}`,
  restarted: 'restarted',
  outdated: 'record is out of date',
  replicaSet: (version: Version | undefined): string => (version ? `the ${version} ReplicaSet` : 'a ReplicaSet'),
  versions: { old: 'old', new: 'new' },
  nodes: { down: 'down', rebooted: 'rebooted', notReady: 'NotReady', cordoned: 'cordoned', absent: 'does not exist' },
  zone: (name: string): string => `zone ${name}`,
  unscheduled: 'Without a node',
  faults: {
    NodeDrain: 'drained',
    NetworkPartition: 'cut',
    NetworkDelay: 'slow network',
    NodeIsolation: 'cut off',
    LeaderPartition: 'leader cut off',
    LeaderCrash: 'leader crashed',
    KubeletCrash: 'kubelet down',
    StaleKubeletRestart: 'stale data',
    StaleControllerRestart: 'stale data',
    WatchDelay: 'gets no updates',
    WatchDrop: 'gets no updates',
    RequestLoss: 'write lost',
    ResponseLoss: 'response lost',
    LoadBalancerDelay: 'slow',
    SpotReclaim: 'reclaimed',
  } as FaultWords,
  targets: { DnsOutage: 'Cluster DNS', RegistryOutage: 'Image registry' } as FaultWords,
  works: 'works',
  notShown: 'Not shown',
  objects: (count: number): string => counted(count, 'more object'),
  changes: (count: number): string => counted(count, 'more change'),
  acts: (count: number): string => counted(count, 'more act'),
}

export type DrawingStrings = typeof EN

const ZH_CN: typeof EN = {
  endings: { deleted: '已删除', evicted: '已被驱逐', preempted: '已被抢占' },
  remarks: {
    crashed: '已崩溃',
    unreachable: '无法访问',
    hung: '失去响应',
    overloaded: '过载',
    unlisted: '仍在运行',
    failsRequests: '请求失败',
    slow: '响应缓慢',
  },
  but: (state, remark) => `${state}，但${remark}`,
  restarted: '已重启',
  outdated: '记录已过时',
  replicaSet: (version) => (version ? `${version === 'old' ? '旧版' : '新版'} ReplicaSet` : 'ReplicaSet'),
  versions: { old: '旧版', new: '新版' },
  nodes: { down: '宕机', rebooted: '已重启', notReady: 'NotReady', cordoned: '已封锁', absent: '不存在' },
  zone: (name) => `可用区 ${name}`,
  unscheduled: '未调度',
  faults: {
    NodeDrain: '已腾空',
    NetworkPartition: '中断',
    NetworkDelay: '网络缓慢',
    NodeIsolation: '失联',
    LeaderPartition: '领导者失联',
    LeaderCrash: '领导者崩溃',
    KubeletCrash: 'kubelet 停止',
    StaleKubeletRestart: '数据过期',
    StaleControllerRestart: '数据过期',
    WatchDelay: '收不到更新',
    WatchDrop: '收不到更新',
    RequestLoss: '写请求丢失',
    ResponseLoss: '响应丢失',
    LoadBalancerDelay: '缓慢',
    SpotReclaim: '被回收',
  },
  targets: { DnsOutage: '集群 DNS', RegistryOutage: '镜像仓库' },
  works: '正常',
  notShown: '未显示',
  objects: (count) => `另外 ${count} 个对象`,
  changes: (count) => `另外 ${count} 次变化`,
  acts: (count) => `另外 ${count} 个动作`,
}

export const DRAWING_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
