/** The lane names of the causal timeline, and a sentence for each kind of step. */

import type { Actor } from '#engine/cluster/acts/act.ts'
import { shortKey } from '#shared/format.ts'
import type { Action, Step } from './step.ts'

const CONTROLLERS: Readonly<Record<string, string>> = {
  'deployment-controller': 'Deployment',
  'replicaset-controller': 'ReplicaSet',
  'statefulset-controller': 'StatefulSet',
  'daemon-set-controller': 'DaemonSet',
  'job-controller': 'Job',
  'cronjob-controller': 'CronJob',
  'endpointslice-controller': 'EndpointSlice',
  'horizontal-pod-autoscaler': 'Autoscaler',
  'service-account-controller': 'ServiceAccount',
}

/** The name of a controller without the word "controller". */
export const controllerName = (name: string): string =>
  CONTROLLERS[name] ?? name.replace(/^generic-|[-_]controller$/g, '')

interface TimelineStrings {
  readonly who: string
  readonly object: string
  readonly detail: string
}

const EN = {
  title: 'Steps after the command',
  time: 'Time',
  step: 'What happens',
  cause: 'Caused by',
  controller: 'controller',
  apiServer: 'kube-apiserver',
  scheduler: 'kube-scheduler',
  stores: 'stores in etcd',
  stopped: 'stopped',
  groups: { client: 'Client', control: 'Control plane', nodes: 'Nodes' },
  write: 'API request',
  watch: 'Watch event',
  omitted: (count: number) => `${count} later steps are not shown.`,
  stored: (revision: number) => `The API server stores the change in etcd as revision ${revision}.`,
  saw: (kind: string) => `A watch event reports the change to the ${kind}.`,
  /** A sentence for each kind that the reader may not know. */
  definitions: {} as Readonly<Record<string, string>>,
  who: ({ role, name }: Actor): string =>
    ({
      user: 'Your command',
      client: `The client \`${name}\``,
      controller: `The ${controllerName(name)} controller`,
      scheduler: 'The scheduler',
      kubelet: `The kubelet on ${name}`,
      proxy: 'kube-proxy',
    })[role],
  actions: {
    create: ({ who, object }) => `${who} creates ${object}.`,
    update: ({ who, object }) => `${who} updates ${object}.`,
    scale: ({ who, object, detail }) => `${who} changes the desired replicas of ${object}: ${detail}.`,
    terminate: ({ who, object }) => `${who} requests the deletion of ${object}, which is now terminating.`,
    remove: ({ who, object }) => `${who} deletes ${object}.`,
    bind: ({ who, object, detail }) => `${who} selects ${detail} for ${object} and binds the Pod to it.`,
    readyReplicas: ({ who, object, detail }) =>
      `${who} reports in the status of ${object} that ${detail} replicas are ready.`,
    podReady: ({ who, object }) => `${who} reports that ${object} is running and ready.`,
    podUnready: ({ who, object }) => `${who} reports that ${object} is not ready.`,
    podStatus: ({ who, object, detail }) => `${who} reports the status \`${detail}\` for ${object}.`,
    nodeStatus: ({ who, object, detail }) => `${who} marks ${object} as ${detail}.`,
    taint: ({ who, object, detail }) => `${who} adds the taint \`${detail}\` to ${object}.`,
    endpoints: ({ who, object, detail }) => `${who} updates ${object}. Ready endpoints: ${detail}.`,
    sandbox: ({ who, object }) => `${who} has the container runtime create the sandbox of ${object}, with its network.`,
    pull: ({ who, object, detail }) => `${who} pulls the image \`${detail}\` for ${object}.`,
    start: ({ who, object, detail }) => `${who} starts the container \`${detail}\` of ${object}.`,
    kill: ({ who, object, detail }) => `${who} stops the container \`${detail}\` of ${object}.`,
    warning: ({ who, object, detail }) => `${who} records a warning for ${object}. ${detail}`,
    rules: ({ who, object, detail }) =>
      `${who} updates the rules for ${object} on every node. Ready endpoints: ${detail}.`,
    fault: ({ who, detail }) => `${who} ${detail === 'down' ? 'stops running' : 'runs again'}.`,
  } as Record<Action, (words: TimelineStrings) => string>,
}

export type TimelineWording = typeof EN

const ZH_CN: typeof EN = {
  title: '命令之后的各个步骤',
  time: '时间',
  step: '发生了什么',
  cause: '起因',
  controller: '控制器',
  apiServer: 'kube-apiserver',
  scheduler: 'kube-scheduler',
  stores: '存入 etcd',
  stopped: '已停止',
  groups: { client: '客户端', control: '控制平面', nodes: '节点' },
  write: 'API 请求',
  watch: 'watch 事件',
  omitted: (count) => `之后的 ${count} 个步骤未显示。`,
  stored: (revision) => `API 服务器将这一变更存入 etcd，修订版本为 ${revision}。`,
  saw: (kind) => `watch 事件通知了 ${kind} 的变更。`,
  definitions: {},
  who: ({ role, name }) =>
    ({
      user: '你的命令',
      client: `客户端 \`${name}\` `,
      controller: `${controllerName(name)} 控制器`,
      scheduler: '调度器',
      kubelet: `${name} 上的 kubelet `,
      proxy: 'kube-proxy ',
    })[role],
  actions: {
    create: ({ who, object }) => `${who}创建 ${object}。`,
    update: ({ who, object }) => `${who}更新 ${object}。`,
    scale: ({ who, object, detail }) => `${who}修改 ${object} 的期望副本数：${detail}。`,
    terminate: ({ who, object }) => `${who}请求删除 ${object}，该对象进入终止过程。`,
    remove: ({ who, object }) => `${who}删除 ${object}。`,
    bind: ({ who, object, detail }) => `${who}为 ${object} 选定节点 ${detail} 并完成绑定。`,
    readyReplicas: ({ who, object, detail }) => `${who}在 ${object} 的状态中报告 ${detail} 个副本已就绪。`,
    podReady: ({ who, object }) => `${who}报告 ${object} 正在运行且已就绪。`,
    podUnready: ({ who, object }) => `${who}报告 ${object} 未就绪。`,
    podStatus: ({ who, object, detail }) => `${who}报告 ${object} 的状态为 \`${detail}\`。`,
    nodeStatus: ({ who, object, detail }) => `${who}将 ${object} 标记为 ${detail}。`,
    taint: ({ who, object, detail }) => `${who}为 ${object} 添加污点 \`${detail}\`。`,
    endpoints: ({ who, object, detail }) => `${who}更新 ${object}，现有 ${detail} 个就绪端点。`,
    sandbox: ({ who, object }) => `${who}通过容器运行时为 ${object} 创建沙箱及其网络。`,
    pull: ({ who, object, detail }) => `${who}为 ${object} 拉取镜像 \`${detail}\`。`,
    start: ({ who, object, detail }) => `${who}启动 ${object} 的容器 \`${detail}\`。`,
    kill: ({ who, object, detail }) => `${who}停止 ${object} 的容器 \`${detail}\`。`,
    warning: ({ who, object, detail }) => `${who}为 ${object} 记录一条警告。${detail}`,
    rules: ({ who, object, detail }) => `${who}在每个节点上更新 ${object} 的转发规则，现有 ${detail} 个就绪端点。`,
    fault: ({ who, detail }) => `${who}${detail === 'down' ? '停止运行' : '恢复运行'}。`,
  },
}

export const TIMELINE_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

export function sentenceOf({ action, actor, kind, key, detail = '' }: Step, strings: TimelineWording): string {
  return strings.actions[action]({ who: strings.who(actor), object: `${kind} \`${shortKey(key)}\``, detail })
}
