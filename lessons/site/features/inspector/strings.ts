/** The inspector's texts that the first load does not need. */
import { pageLanguage } from '../../platform/language.ts'

const EN = {
  events: 'Events',
  logs: 'Logs',
  openInBrowser: 'Open in browser',
  sameCommand: 'In the terminal:',
  noEvents: 'This object has no Events. The cluster keeps an Event for one hour.',
  noPods: 'This workload has no Pods, so there is no log. Its Events may say why.',
  notInDump: 'not in the dump',
  emptyLog: 'The log is empty.',
  removedLog:
    'This container has exited and has not restarted yet, so its log is still the current one. Clear this option to read it.',
  container: 'Container',
  allPods: 'All Pods',
  allContainers: 'All containers',
  previous: 'Before the last restart',
}

const ZH_CN: typeof EN = {
  events: '事件',
  logs: '日志',
  openInBrowser: '在浏览器中打开',
  sameCommand: '对应的命令：',
  noEvents: '该对象没有事件（Event）。集群只保留最近一小时的事件。',
  noPods: '该工作负载没有 Pod，因此没有日志。可以在它的事件中查找原因。',
  notInDump: '不在转储中',
  emptyLog: '日志为空。',
  removedLog: '这个容器已经退出，但还没有重启，所以它的日志仍是当前日志。取消勾选此选项即可查看。',
  container: '容器',
  allPods: '所有 Pod',
  allContainers: '所有容器',
  previous: '上次重启之前',
}

const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

export const inspectorStrings = (): typeof EN => STRINGS[pageLanguage()]
