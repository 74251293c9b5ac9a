/**
 * The headings and summaries in the answer of `kubefold why` about a real cluster or a dump. If no problem was found, the summary says what
 * was examined, and does not claim that the cluster is healthy.
 */
import { counted } from '../../std/plural.ts'
import type { Language } from '../text/cause-text.ts'

const EN = {
  cluster: 'The cluster',
  inNamespace: (namespace: string) => ` in the namespace ${namespace}`,
  atField: (field: string) => `, field ${field}`,
  label: (object: string) => `${object}: `,
  problems: (count: number) => `Found ${counted(count, 'problem')}.`,
  moreProblems: (count: number) =>
    `To see ${counted(count, 'further problem')}, ask about one namespace or one object.`,
  noProblem(examined: number, isPartial: boolean): string {
    const caveat = isPartial ? ' What was not read may hide a problem.' : ''
    if (examined === 0) return `There was no object to examine.${caveat}`
    return `No problem was found in the status of ${counted(examined, 'object')}.${caveat} No request was sent to an application.`
  },
  suspects: 'Possible causes:',
  logsNotRead: ' The log of a container that fails usually tells why, and `kubefold why --logs` reads it.',
  inProgress: 'In progress:',
  remarks: 'Not failing now, but worth a look:',
  unread: 'Not read:',
  inPart: (kinds: string) => `further ${kinds}, if there are any`,
}

const ZH_CN: typeof EN = {
  cluster: '集群',
  inNamespace: (namespace) => `（命名空间 ${namespace}）`,
  atField: (field) => `，字段 ${field}`,
  label: (object) => `${object}：`,
  problems: (count) => `发现了 ${count} 个问题。`,
  moreProblems: (count) => `要查看其余 ${count} 个问题，请只询问一个命名空间或一个对象。`,
  noProblem(examined, isPartial) {
    const caveat = isPartial ? '未读取的内容中可能存在问题。' : ''
    if (examined === 0) return `没有可以检查的对象。${caveat}`
    return `在 ${examined} 个对象的状态中没有发现问题。${caveat}没有向任何应用发送请求。`
  },
  suspects: '可能的原因：',
  logsNotRead: '出故障的容器的日志通常会说明原因，`kubefold why --logs` 会读取日志。',
  inProgress: '正在进行：',
  remarks: '目前没有故障，但值得留意：',
  unread: '未读取：',
  inPart: (kinds) => `其余的 ${kinds}（如果有）`,
}

export const OBSERVED_TEXTS: Readonly<Record<Language, typeof EN>> = { en: EN, 'zh-cn': ZH_CN }
