/** The texts of the live cluster, in English and Chinese. */
import type { Language } from '../page/strings.ts'
import type { PodDisplayState } from '../worker/scene.ts'
import type { DemoFrame, Phase } from './protocol.ts'

const EN = {
  title: 'A simulated Kubernetes cluster',
  states: { still: 'Not started', loading: 'Starting…', live: 'Live cluster', paused: 'Paused', broken: 'Stopped' },
  broken: 'The simulator could not be loaded or has stopped. Reload the page to try again.',
  play: 'Play',
  pause: 'Pause',
  served: 'served',
  failed: 'failed',
  client: 'Client',
  hint: 'Try deleting one',
  endpoints: (count: number) => `${count} ready endpoint${count === 1 ? '' : 's'}`,
  fast: (speed: number) => `Clock sped up ${speed}×`,
  sinceCut: (time: string) => `${time} since the cut`,
  deleteAny: 'Delete a Pod',
  disconnectAny: 'Cut off a node',
  rollOut: 'Start a rollout',
  deletePod: (name: string) => `Delete Pod ${name}`,
  disconnect: (node: string) => `Cut off ${node}`,
  reconnect: (node: string) => `Reconnect ${node}`,
  health: {
    waiting: 'Pending',
    starting: 'Starting',
    ready: 'Ready',
    unready: 'Not ready',
    failing: 'Failed',
    done: 'Stopped',
    leaving: 'Terminating',
  } satisfies Record<PodDisplayState, string>,
  phases: ({ node, tag }: DemoFrame): Record<Phase, string> => ({
    steady: 'A Service spreads requests over three Pods. Break something, and watch Kubernetes repair it.',
    replacing: 'The ReplicaSet has created a replacement Pod, which gets requests once its readiness probe passes.',
    replaced: 'The replacement is ready, and the Service sends requests to three Pods again.',
    undetected: `Requests sent to ${node} fail, because Kubernetes waits 50 seconds for a heartbeat before it reacts.`,
    tolerating: `${node} is NotReady, so its Pods get no requests, and Kubernetes waits five minutes before it evicts them.`,
    evicted: `The Pods on ${node} are evicted, and their replacements are starting on the other nodes.`,
    recovered: `Three Pods are ready on the other nodes. Reconnect ${node} to let its kubelet catch up.`,
    reconnecting: `The kubelet on ${node} reports to the API server again, and stops any Pods that were deleted.`,
    reconnected: `${node} is Ready and can take new Pods, but Kubernetes does not move running Pods to it.`,
    rolling: `The Deployment starts one nginx:${tag} Pod at a time, and stops an old Pod when the new one is ready.`,
    rolledOut: `The rollout is complete: all three Pods run nginx:${tag}.`,
  }),
}

export type HomeStrings = typeof EN

const ZH: HomeStrings = {
  title: '模拟的 Kubernetes 集群',
  states: { still: '尚未启动', loading: '正在启动…', live: '集群运行中', paused: '已暂停', broken: '已停止' },
  broken: '模拟器加载失败或已停止运行。请刷新页面后重试。',
  play: '运行',
  pause: '暂停',
  served: '成功',
  failed: '失败',
  client: '客户端',
  hint: '删掉一个试试',
  endpoints: (count) => `${count} 个就绪端点`,
  fast: (speed) => `时钟已加速 ${speed} 倍`,
  sinceCut: (time) => `已断开 ${time}`,
  deleteAny: '删除 Pod',
  disconnectAny: '断开节点',
  rollOut: '滚动更新',
  deletePod: (name) => `删除 Pod ${name}`,
  disconnect: (node) => `断开 ${node}`,
  reconnect: (node) => `重连 ${node}`,
  health: {
    waiting: '等待中',
    starting: '启动中',
    ready: '就绪',
    unready: '未就绪',
    failing: '失败',
    done: '已停止',
    leaving: '终止中',
  },
  phases: ({ node, tag }) => ({
    steady: 'Service 把请求分发给三个 Pod。制造一个故障，看看 Kubernetes 如何修复。',
    replacing: 'ReplicaSet 已创建替代的 Pod，它通过就绪探针（readiness probe）后才会收到请求。',
    replaced: '替代的 Pod 已就绪，Service 重新把请求分发给三个 Pod。',
    undetected: `发往 ${node} 的请求会失败，因为 Kubernetes 要连续 50 秒收不到心跳才会采取措施。`,
    tolerating: `${node} 已变为 NotReady，其上的 Pod 不再收到请求；Kubernetes 等待五分钟后才会驱逐（evict）它们。`,
    evicted: `${node} 上的 Pod 已被驱逐，替代的 Pod 正在其他节点上启动。`,
    recovered: `三个 Pod 已在其他节点上就绪。重连 ${node}，让它的 kubelet 同步最新状态。`,
    reconnecting: `${node} 上的 kubelet 恢复向 API 服务器上报状态，并停止已被删除的 Pod。`,
    reconnected: `${node} 已处于 Ready 状态，可以接收新的 Pod，但 Kubernetes 不会把运行中的 Pod 迁移过来。`,
    rolling: `Deployment 每次启动一个 nginx:${tag} Pod，等它就绪后再停止一个旧 Pod。`,
    rolledOut: `滚动更新已完成：三个 Pod 都在运行 nginx:${tag}。`,
  }),
}

export const HOME_STRINGS: Readonly<Record<Language, HomeStrings>> = { en: EN, 'zh-cn': ZH }
