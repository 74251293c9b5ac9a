/**
 * A detail is a sentence that a run adds before or after the statement of a cause, and is no cause by itself. For example, the diagnosis says
 * that a webhook refuses new Pods because it does not answer. The run adds: "Those Pods serve that webhook, so it never comes back."
 */

import { code, fullCode, named } from '../../text/cause-text.ts'
import type { Definitions, NamedObject } from './definition.ts'
import { chineseParagraph, englishParagraph } from './phrases.ts'

export type Detail = Readonly<
  | { type: 'changed-by-step' }
  | { type: 'outlasts-rollout' }
  | { type: 'exits-after-each-restart' }
  | {
      type: 'stuck-after-restart'
      container: string
      port: number
      runningSeconds: number
      logLine: string | undefined
    }
  | { type: 'probe-never-runs' }
  | { type: 'drain-cannot-evict'; pod: string }
  | { type: 'pods-serve-webhook' }
  /** `setting` is a `nodeSelector` or an affinity, with its value. */
  | { type: 'placement-rule'; setting: string }
  | { type: 'scheduler-report'; message: string }
  | { type: 'evictions-unguarded'; workload: NamedObject; labels: string; namespace: string }
  /** Both numbers are percentages. Each of `requests` is that of one container, such as `web: 100m`. */
  | { type: 'utilization-below-target'; resource: string; highest: number; target: number; requests: readonly string[] }
>

export const DETAILS = {
  'changed-by-step': {
    en: () => ({ statement: 'A step has changed that field.' }),
    'zh-cn': () => ({ statement: '该字段是被一个步骤修改的。' }),
  },
  'outlasts-rollout': {
    en: () => ({ statement: 'The failure will outlast the rollout.' }),
    'zh-cn': () => ({ statement: '滚动更新结束后，故障仍会持续。' }),
  },
  'exits-after-each-restart': {
    en: () => ({ statement: 'The container exits again after each restart.' }),
    'zh-cn': () => ({ statement: '容器每次重启后都会再次退出。' }),
  },
  'stuck-after-restart': {
    en: ({ container, port, runningSeconds, logLine }) => ({
      statement: englishParagraph(
        `Container ${code(container)} was restarted after the crash, but ${runningSeconds} seconds later its program still does not listen on port ${port}.`,
        logLine !== undefined && `Its log ends with ${code(logLine)}.`,
      ),
    }),
    'zh-cn': ({ container, port, runningSeconds, logLine }) => ({
      statement: chineseParagraph(
        `容器${code(container)}崩溃后已被重启，但${runningSeconds}秒之后，它的程序仍未监听端口${port}。`,
        logLine !== undefined && `它的最后一行日志是${code(logLine)}。`,
      ),
    }),
  },
  'probe-never-runs': {
    en: () => ({ statement: 'The kubelet therefore never runs that probe, and does not notice the hang.' }),
    'zh-cn': () => ({ statement: '因此kubelet从不执行该探针，也就发现不了容器已经卡住。' }),
  },
  'drain-cannot-evict': {
    en: ({ pod }) => ({ statement: `The drain cannot evict ${code(pod)}.` }),
    'zh-cn': ({ pod }) => ({ statement: `腾空操作无法驱逐${code(pod)}。` }),
  },
  'pods-serve-webhook': {
    en: () => ({ statement: 'Those Pods serve that webhook, so it never comes back.' }),
    'zh-cn': () => ({ statement: '这些Pod正是该Webhook的后端，因此它永远无法恢复。' }),
  },
  'placement-rule': {
    en: ({ setting }) => ({ statement: `It has ${code(setting)}.` }),
    'zh-cn': ({ setting }) => ({ statement: `它设置了${code(setting)}。` }),
  },
  'scheduler-report': {
    en: ({ message }) => ({ statement: `The scheduler reports ${fullCode(message)}.` }),
    'zh-cn': ({ message }) => ({ statement: `调度器报告：${fullCode(message)}。` }),
  },
  'evictions-unguarded': {
    en: ({ workload, labels, namespace }) => ({
      statement: `So no budget holds back the evictions of ${named(workload)}, whose Pods have ${code(labels)} and are in the namespace ${code(namespace)}.`,
    }),
    'zh-cn': ({ workload, labels, namespace }) => ({
      statement: `${named(workload)}的Pod带有${code(labels)}，位于命名空间${code(namespace)}，对它们的驱逐因此不受任何预算限制。`,
    }),
  },
  'utilization-below-target': {
    en: ({ resource, highest, target, requests }) => ({
      statement: englishParagraph(
        `The use of ${code(resource)} peaks at ${highest}% of the requests, and the target is ${target}%.`,
        requests.length > 1 &&
          `The requests of all containers count, even of idle ones: ${requests.map(code).join(', ')}.`,
      ),
    }),
    'zh-cn': ({ resource, highest, target, requests }) => ({
      statement: chineseParagraph(
        `${code(resource)}用量最高为请求量的${highest}%，而目标值是${target}%。`,
        requests.length > 1 && `所有容器的请求量都会计入，空闲的容器也不例外：${requests.map(code).join('、')}。`,
      ),
    }),
  },
} satisfies Definitions<Detail>
