/** The timeline's wording for the first lessons, which have not explained watches, revisions, bindings or sandboxes. */
import { TIMELINE_STRINGS, type TimelineWording } from './strings.ts'

const EN: TimelineWording = {
  ...TIMELINE_STRINGS.en,
  apiServer: 'API server',
  scheduler: 'Scheduler',
  stores: 'keeps the records',
  groups: { ...TIMELINE_STRINGS.en.groups, client: 'You' },
  write: 'Makes a change',
  watch: 'Notices a change',
  stored: () => '',
  saw: () => '',
  definitions: {
    ReplicaSet: 'A ReplicaSet keeps a number of identical Pods running.',
    EndpointSlice: 'An EndpointSlice lists the Pods behind a Service.',
  },
  actions: {
    ...TIMELINE_STRINGS.en.actions,
    scale: ({ who, object, detail }) => `${who} changes how many Pods ${object} should have: ${detail}.`,
    terminate: ({ who, object }) => `${who} asks for ${object} to be deleted.`,
    bind: ({ who, object, detail }) => `${who} assigns ${object} to ${detail}.`,
    readyReplicas: ({ who, object, detail }) => `${who} reports that ${detail} Pods of ${object} are ready.`,
    taint: ({ who, object }) => `${who} marks ${object}, to keep Pods away from it.`,
    endpoints: ({ who, object, detail }) => `${who} updates ${object}. Ready Pods: ${detail}.`,
    sandbox: ({ who, object }) => `${who} has the network of ${object} set up.`,
    rules: ({ who, object, detail }) =>
      `${who} tells every node where to send traffic for ${object}. Ready Pods: ${detail}.`,
  },
}

const ZH_CN: typeof EN = {
  ...TIMELINE_STRINGS['zh-cn'],
  apiServer: 'API 服务器',
  scheduler: '调度器',
  stores: '保存记录',
  groups: { ...TIMELINE_STRINGS['zh-cn'].groups, client: '你' },
  write: '做出变更',
  watch: '发现变更',
  stored: () => '',
  saw: () => '',
  definitions: {
    ReplicaSet: 'ReplicaSet 负责让指定数量的相同 Pod 保持运行。',
    EndpointSlice: 'EndpointSlice 列出 Service 背后的 Pod。',
  },
  actions: {
    ...TIMELINE_STRINGS['zh-cn'].actions,
    scale: ({ who, object, detail }) => `${who}修改 ${object} 应有的 Pod 数量：${detail}。`,
    terminate: ({ who, object }) => `${who}请求删除 ${object}。`,
    bind: ({ who, object, detail }) => `${who}将 ${object} 分配到 ${detail}。`,
    readyReplicas: ({ who, object, detail }) => `${who}报告 ${object} 有 ${detail} 个 Pod 已就绪。`,
    taint: ({ who, object }) => `${who}标记 ${object}，让 Pod 避开它。`,
    endpoints: ({ who, object, detail }) => `${who}更新 ${object}，现有 ${detail} 个就绪的 Pod。`,
    sandbox: ({ who, object }) => `${who}为 ${object} 准备网络。`,
    rules: ({ who, object, detail }) => `${who}告知每个节点如何转发 ${object} 的流量，现有 ${detail} 个就绪的 Pod。`,
  },
}

export const PLAIN_TIMELINE_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
