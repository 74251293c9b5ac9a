/** Why the simulated traffic fails, and why the customer of the course's Tea Shop, who visits the Service `web`, does not get its page. */

import { code, named } from '../../text/cause-text.ts'
import type { CauseDefinitions, Of } from '../definition.ts'

export const SERVER_LIMITS = ['cpu-saturated', 'workers-busy', 'too-many-connections', 'hung', 'slow-server'] as const

export type ClientCause =
  | Of<'traffic-fails', { url: string; percent: number }>
  | Of<'server-cannot-keep-up', { limit: (typeof SERVER_LIMITS)[number] }>
  | Of<'shop-visit-fails'>
  | Of<'shop-without-cluster-ip', { alias: string | undefined }>
  | Of<'shop-runs-other-program', { pod: string; image: string }>

/** For each limit, the words that complete "The Pods of Deployment `web` …", and the fix. */
const LIMITS = {
  'cpu-saturated': {
    en: [
      'get more requests than their CPU can serve, so requests queue until they fail',
      'Add replicas, or give each Pod more CPU.',
    ],
    'zh-cn': ['收到的请求超出了其 CPU 的处理能力，请求不断排队，直到失败', '请增加副本，或给每个 Pod 更多 CPU。'],
  },
  'workers-busy': {
    en: [
      'have no free worker, so requests queue until they fail',
      'Add replicas, or speed up what the workers wait for.',
    ],
    'zh-cn': ['没有空闲的工作线程，请求不断排队，直到失败', '请增加副本，或加快工作线程所等待的操作。'],
  },
  'too-many-connections': {
    en: ['have reached their limit of connections', 'Raise the limit, or let the clients keep fewer connections open.'],
    'zh-cn': ['的连接数已达上限', '请调高上限，或让客户端少保持一些连接。'],
  },
  hung: {
    en: [
      'include one whose program hangs and still gets requests',
      'Restart that container. A liveness probe can do so.',
    ],
    'zh-cn': ['中有程序已挂起，但仍在接收请求', '请重启该容器。存活探针可以自动完成这件事。'],
  },
  'slow-server': {
    en: ['take longer for a request than the client waits', "Raise the client's timeout, or make the request cheaper."],
    'zh-cn': ['处理一个请求的时间超过了客户端的等待时间', '请调高客户端的超时，或降低请求的开销。'],
  },
} as const

export const CLIENT_CAUSES: CauseDefinitions<ClientCause> = {
  'traffic-fails': {
    lesson: 'networking/services',
    en: ({ url, percent }) => ({ statement: `${percent}% of the requests to ${code(url)} fail.` }),
    'zh-cn': ({ url, percent }) => ({ statement: `发往 ${code(url)} 的请求有 ${percent}% 失败。` }),
  },
  'server-cannot-keep-up': {
    lesson: 'scheduling/autoscaling',
    en: ({ limit }, { object }) => {
      const [state, fix] = LIMITS[limit].en
      return { statement: `The Pods of ${named(object!)} ${state}.`, fix }
    },
    'zh-cn': ({ limit }, { object }) => {
      const [state, fix] = LIMITS[limit]['zh-cn']
      return { statement: `${named(object!)} 的 Pod ${state}。`, fix }
    },
  },
  'shop-visit-fails': {
    lesson: 'networking/services',
    en: () => ({
      statement: 'A customer, who counts as a Pod in another namespace, does not get the shop from Service `web`.',
    }),
    'zh-cn': () => ({ statement: '顾客（视为另一个命名空间中的 Pod）无法通过 Service `web` 打开网店。' }),
  },
  'shop-without-cluster-ip': {
    lesson: 'networking/services',
    en: ({ alias }) => ({
      statement: `Service \`web\` is ${alias ? `of type \`ExternalName\`: a DNS alias of ${code(alias)}` : 'headless'}, without a cluster IP. The customer's window needs one.`,
      fix: 'Create the Service again with the type `ClusterIP`, and without the field `clusterIP`.',
    }),
    'zh-cn': ({ alias }) => ({
      statement: `Service \`web\` ${alias ? `的类型是 \`ExternalName\`：它是 ${code(alias)} 的 DNS 别名` : '是无头服务'}，没有集群 IP，而顾客的窗口需要集群 IP。`,
      fix: '请以 `ClusterIP` 类型重新创建该 Service，并且不要写 `clusterIP` 字段。',
    }),
  },
  'shop-runs-other-program': {
    lesson: 'networking/services',
    en: ({ pod, image }) => ({
      statement: `Service \`web\` sends customers to Pod ${code(pod)}, which runs ${code(image)} and not the shop.`,
      fix: 'Use the image `wordpress`, or let the Service select the Pods that run it.',
    }),
    'zh-cn': ({ pod, image }) => ({
      statement: `Service \`web\` 把顾客的请求发给 Pod ${code(pod)}，而它运行的是 ${code(image)}，不是网店。`,
      fix: '请使用 `wordpress` 镜像，或让 Service 选择运行该镜像的 Pod。',
    }),
  },
}
