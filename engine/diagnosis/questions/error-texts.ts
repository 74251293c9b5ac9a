/** Says why a question cannot be answered. */
import { code, type Language } from '../text/cause-text.ts'
import type { QuestionError } from './question.ts'

const didYouMean = (similar: string | undefined): string => (similar ? ` Did you mean ${code(similar)}?` : '')

function english(problem: QuestionError): string {
  switch (problem.error) {
    case 'unknown-flag':
      return `unknown flag ${code(problem.word)}. \`why --help\` lists the flags.`
    case 'missing-value':
      return `the flag ${code(problem.word)} needs a value.`
    case 'extra-word':
      return `unexpected word ${code(problem.word)}. Ask about one thing, such as \`pod/web\` or \`http://web\`.`
    case 'unreadable-file':
      return `cannot read the file ${code(problem.word)}.`
    case 'invalid-sender':
      return `${code(problem.word)} cannot send a request. Name a Pod, a workload as \`deployment/NAME\`, or a node as \`node/NAME\`.`
    case 'sender-without-pod':
      return `${code(problem.word)} has no Pod that could send a request.`
    case 'unknown-kind':
      return `the cluster has no resource type ${code(problem.word)}.${didYouMean(problem.similar)}`
    case 'unknown-namespace':
      return `the cluster has no namespace ${code(problem.word)}.${didYouMean(problem.similar)}`
    case 'from-without-address':
      return 'a sender needs a URL or HOST:PORT, such as `http://web`.'
    case 'needs-simulation':
      return 'the objects of a real cluster do not answer this question. Ask about an object, such as `service/web` or `pod/web`.'
    case 'event-without-pod':
      return 'only a Pod has a history. Name one, as in `pod/web restarted`.'
    case 'not-found': {
      const { kind = 'object', name, namespace, elsewhere, similar } = problem
      const advice = elsewhere ? ` The namespace ${code(elsewhere)} has one.` : didYouMean(similar)
      return `there is no ${kind} named ${code(name)}${namespace ? ` in the namespace ${code(namespace)}` : ''}.${advice}`
    }
  }
}

const didYouMeanInChinese = (similar: string | undefined): string => (similar ? `是不是 ${code(similar)}？` : '')

function chinese(problem: QuestionError): string {
  switch (problem.error) {
    case 'unknown-flag':
      return `未知选项 ${code(problem.word)}。\`why --help\` 会列出所有选项。`
    case 'missing-value':
      return `选项 ${code(problem.word)} 需要一个值。`
    case 'extra-word':
      return `多余的参数 ${code(problem.word)}。每次只能询问一项，例如 \`pod/web\` 或 \`http://web\`。`
    case 'unreadable-file':
      return `无法读取文件 ${code(problem.word)}。`
    case 'invalid-sender':
      return `${code(problem.word)} 不能发送请求。请指定一个 Pod，用 \`deployment/NAME\` 指定工作负载，或用 \`node/NAME\` 指定节点。`
    case 'sender-without-pod':
      return `${code(problem.word)} 没有可以发送请求的 Pod。`
    case 'unknown-kind':
      return `集群中没有资源类型 ${code(problem.word)}。${didYouMeanInChinese(problem.similar)}`
    case 'unknown-namespace':
      return `集群中没有命名空间 ${code(problem.word)}。${didYouMeanInChinese(problem.similar)}`
    case 'from-without-address':
      return '指定发送方时，还需要 URL 或 HOST:PORT，例如 `http://web`。'
    case 'needs-simulation':
      return '真实集群的对象无法回答这个问题。请询问某个对象，例如 `service/web` 或 `pod/web`。'
    case 'event-without-pod':
      return '只能询问 Pod 的历史。请指定一个 Pod，例如 `pod/web restarted`。'
    case 'not-found': {
      const { kind, name, namespace, elsewhere, similar } = problem
      const advice = elsewhere ? `命名空间 ${code(elsewhere)} 中有一个。` : didYouMeanInChinese(similar)
      const place = namespace ? `命名空间 ${code(namespace)} 中` : '集群中'
      return `${place}没有名为 ${code(name)} 的${kind ? ` ${kind}` : '对象'}。${advice}`
    }
  }
}

export const questionErrorText = (problem: QuestionError, language: Language): string =>
  language === 'en' ? english(problem) : chinese(problem)
