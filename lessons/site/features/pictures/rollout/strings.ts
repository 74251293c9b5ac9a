/** The text of the rollout chart. */
import { shortDuration } from '#shared/format.ts'
import type { RolloutData, RolloutState, Traffic } from './data.ts'

export const percent = (share: number): string => `${Math.round(share * 100)}%`

export const totalOf = (state: RolloutState): number =>
  state.oldReady + state.oldUnready + state.newReady + state.newUnready

const EN = {
  title: 'Pods during the rollout',
  revision: 'Revision',
  time: 'Time',
  oldReady: 'Old, ready',
  oldUnready: 'Old, not ready',
  newReady: 'New, ready',
  newUnready: 'New, not ready',
  terminating: 'Terminating',
  failing: 'Failing connections',
  failingNow: 'Requests to the Service are failing now.',
  requests: (service: string) => `Connections to Service ${service}`,
  max: 'max',
  min: 'min',
  limits: ({ replicas, maxSurge, maxUnavailable }: RolloutState) =>
    `At most ${replicas} + ${maxSurge} (maxSurge) Pods exist, not counting terminating ones. At least ${replicas} − ${maxUnavailable} (maxUnavailable) stay available.`,
  howToStart: 'Change the Pod template to start a rollout.',
  recreate: 'The strategy Recreate stops all old Pods before it creates new ones.',
  noService: 'No Service selects these Pods, so no requests are shown.',
  state: (state: RolloutState) =>
    `Ready Pods: ${state.oldReady + state.newReady} of ${totalOf(state)}, with ${state.replicas} desired.`,
  traffic: ({ endpoints, refusing, failing }: Traffic) =>
    endpoints === 0
      ? 'The Service has no endpoints, so every request fails.'
      : refusing === 0
        ? 'Every endpoint accepts connections.'
        : `kube-proxy sends ${percent(failing)} of the requests to a Pod that does not accept connections: it has not started listening, or has already stopped.`,
  progress: ({ revision, completedAt }: RolloutData) =>
    completedAt === undefined
      ? `Revision ${revision} is not complete.`
      : completedAt === 0
        ? `Revision ${revision} is complete.`
        : `Revision ${revision} took ${shortDuration(completedAt)}.`,
  losses: ({ failingFor, lostRequests }: RolloutData) =>
    failingFor === 0
      ? 'No connection failed during this rollout.'
      : `Requests failed for ${shortDuration(failingFor)}: at 100 per second, about ${Math.max(1, lostRequests)} would be lost.`,
}

const ZH_CN: typeof EN = {
  title: '滚动更新期间的 Pod',
  revision: '修订版本',
  time: '时间',
  oldReady: '旧，就绪',
  oldUnready: '旧，未就绪',
  newReady: '新，就绪',
  newUnready: '新，未就绪',
  terminating: '正在终止',
  failing: '失败的连接',
  failingNow: '发往 Service 的请求现在正在失败。',
  requests: (service) => `发往 Service ${service} 的连接`,
  max: '上限',
  min: '下限',
  limits: ({ replicas, maxSurge, maxUnavailable }) =>
    `Pod 总数（不含正在终止的）最多为 ${replicas} + ${maxSurge}（maxSurge），可用 Pod 至少为 ${replicas} − ${maxUnavailable}（maxUnavailable）。`,
  howToStart: '修改 Pod 模板即可触发滚动更新。',
  recreate: 'Recreate 策略先停止所有旧 Pod，再创建新 Pod。',
  noService: '没有 Service 选中这些 Pod，因此不显示请求。',
  state: (state) =>
    `${totalOf(state)} 个 Pod 中有 ${state.oldReady + state.newReady} 个就绪，期望副本数为 ${state.replicas}。`,
  traffic: ({ endpoints, refusing, failing }) =>
    endpoints === 0
      ? 'Service 没有端点，所有请求都会失败。'
      : refusing === 0
        ? '所有端点都能接受连接。'
        : `kube-proxy 将 ${percent(failing)} 的请求转发给不接受连接的 Pod：它尚未开始监听，或者已经停止。`,
  progress: ({ revision, completedAt }) =>
    completedAt === undefined
      ? `修订版本 ${revision} 尚未完成。`
      : completedAt === 0
        ? `修订版本 ${revision} 已完成。`
        : `修订版本 ${revision} 用时 ${shortDuration(completedAt)}。`,
  losses: ({ failingFor, lostRequests }) =>
    failingFor === 0
      ? '这次滚动更新期间没有连接失败。'
      : `有 ${shortDuration(failingFor)} 出现请求失败：按每秒 100 个请求计算，约 ${Math.max(1, lostRequests)} 个会失败。`,
}

export const ROLLOUT_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
