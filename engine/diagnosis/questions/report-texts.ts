/** The words around an answer, in both languages. A sentence about no finding claims only what was examined. */
import type { HistorySubject } from '../model/subject.ts'
import { code, type Language, named } from '../text/cause-text.ts'
import type { Topic } from './findings.ts'

const NO_HISTORY: Readonly<Record<HistorySubject['question'], Readonly<Record<Language, string>>>> = {
  restarted: { en: 'a restart', 'zh-cn': '重启' },
  removed: { en: 'an eviction, a preemption or a deletion', 'zh-cn': '被驱逐、抢占或删除' },
  placed: { en: 'the scheduling', 'zh-cn': '调度' },
}

const inNamespace = (namespace: string | undefined): string => (namespace ? ` in the namespace ${code(namespace)}` : '')

function nothingFound(topic: Topic): string {
  switch (topic.type) {
    case 'cluster':
      return `No problem was found in the state of the objects${inNamespace(topic.namespace) || ' in the cluster'}. If a request fails, ask about it: \`why URL --from POD\`.`
    case 'named':
      return `No problem was found in ${topic.objects.map(named).join(', ')}.`
    case 'kind':
      return topic.count === 0
        ? `There is no ${topic.kind}${inNamespace(topic.namespace)}.`
        : `No problem was found in any ${topic.kind}${inNamespace(topic.namespace)}.`
    case 'request':
      return `Nothing was found that stops a request from ${topic.from ? named(topic.from) : 'your workstation'} to ${code(topic.url)}.`
    case 'history':
      return `No record was found of ${NO_HISTORY[topic.question].en} of ${named(topic.pod)}.`
    case 'manifest':
      return `No mistake was found in ${code(topic.path ?? 'the manifest')}. The API server may still refuse it.`
    case 'command':
      return `kubefold found no cause for the exit code ${topic.exitCode}. The cause may be gone by now, so try the command again.`
    default:
      return 'No problem was found.'
  }
}

const inNamespaceInChinese = (namespace: string | undefined): string =>
  namespace ? `命名空间 ${code(namespace)} 中` : '集群中'

function nothingFoundInChinese(topic: Topic): string {
  switch (topic.type) {
    case 'cluster':
      return `在${inNamespaceInChinese(topic.namespace)}各对象的状态里没有发现问题。如果某个请求失败，可以询问：\`why URL --from POD\`。`
    case 'named':
      return `没有发现 ${topic.objects.map(named).join('、')} 有问题。`
    case 'kind':
      return topic.count === 0
        ? `${inNamespaceInChinese(topic.namespace)}没有 ${topic.kind}。`
        : `没有发现${inNamespaceInChinese(topic.namespace)}的 ${topic.kind} 有问题。`
    case 'request':
      return `没有发现什么会阻止从${topic.from ? ` ${named(topic.from)} ` : '你的工作站'}到 ${code(topic.url)} 的请求。`
    case 'history':
      return `没有找到 ${named(topic.pod)} ${NO_HISTORY[topic.question]['zh-cn']}的记录。`
    case 'manifest':
      return `没有在${topic.path ? ` ${code(topic.path)} ` : '清单'}中发现错误。API 服务器仍可能拒绝它。`
    case 'command':
      return `kubefold 没有找到退出码 ${topic.exitCode} 的原因。原因可能已经消失，请再试一次这条命令。`
    default:
      return '没有发现问题。'
  }
}

const EN = {
  nothingFound,
  command: 'Command: ',
  observed: 'No problem was found, but this may be unexpected.',
  failedEarlier: 'No running Pod shows a problem, but a Pod has failed.',
  cause: 'Cause: ',
  sameCause: (object: string) => `The same holds for ${object}.`,
  chain: 'How it shows:',
  evidence: 'See for yourself:',
  lookFor: 'look for: ',
  lesson: 'Lesson: ',
  fix: 'Fix: ',
  cured: ' This solved the problem in a copy of the cluster:',
  causeRemoved: ' This removed the cause in a copy of the cluster. Another problem remained, so ask again afterwards:',
  suggestion: 'Suggestion (not tried): ',
  triedInVain: 'kubefold has no fix. What it tried in a copy of the cluster did not help, or did harm.',
  askForFix: 'To see the fix, run `why --fix`.',
  noFix: 'kubefold has no fix to suggest.',
  also: 'Also:',
  askAgain: 'There is more. Deal with this first, and then ask again.',
  inFiles: 'Compared with your files:',
  inCluster: 'In the cluster, and perhaps unrelated:',
  more: (count: number) => `and ${count} more`,
  usage: `usage: why [SUBJECT] [-n NAMESPACE] [--fix]

  why                          the last command if it failed, or else the cluster
  why pod/web                  an object; also: why pod web, why web, why pods
  why pod/web restarted        a Pod's history; also: evicted, preempted, deleted, placed
  why http://web --from POD    a request; also: HOST:PORT, --from deploy/NAME
  why -f app.yaml              the mistakes in a manifest
  why --fix                    the previous answer, with the fix

Only kubefold has this command. The commands in its answers work on any cluster.
`,
}

const ZH_CN: typeof EN = {
  nothingFound: nothingFoundInChinese,
  command: '命令：',
  observed: '没有发现问题，但以下情况可能出乎意料。',
  failedEarlier: '正在运行的 Pod 没有问题，但有 Pod 已经失败。',
  cause: '原因：',
  sameCause: (object) => `${object} 也是如此。`,
  chain: '它的表现：',
  evidence: '自己验证：',
  lookFor: '留意：',
  lesson: '课程：',
  fix: '修复方法：',
  cured: '以下命令在集群的副本中解决了这个问题：',
  causeRemoved: '以下命令在集群的副本中消除了这个原因。之后仍有其他问题，请在运行后再次询问：',
  suggestion: '建议（未经验证）：',
  triedInVain: 'kubefold 没有修复方法。它在集群的副本中尝试过的修改没有效果，或者会造成损害。',
  askForFix: '运行 `why --fix` 可以查看修复方法。',
  noFix: 'kubefold 没有可以建议的修复方法。',
  also: '此外：',
  askAgain: '还有其他情况。先处理这一项，然后再次询问。',
  inFiles: '与你的文件相比：',
  inCluster: '集群中还有以下情况（可能与此无关）：',
  more: (count) => `还有 ${count} 项`,
  usage: `用法：why [对象] [-n 命名空间] [--fix]

  why                          上一条命令（如果失败了），否则是整个集群
  why pod/web                  一个对象；也可以写成 why pod web、why web、why pods
  why pod/web restarted        Pod 的历史；还有 evicted、preempted、deleted、placed
  why http://web --from POD    一个请求；也可以用 HOST:PORT、--from deploy/NAME
  why -f app.yaml              清单中的错误
  why --fix                    上一个回答，并给出修复方法

只有 kubefold 有这条命令。回答中的命令在任何集群上都能用。
`,
}

export type ReportTexts = typeof EN

export const REPORT_TEXTS: Readonly<Record<Language, ReportTexts>> = { en: EN, 'zh-cn': ZH_CN }
