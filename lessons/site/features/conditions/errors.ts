/** Words the mistakes of a condition for the field in which it was typed. The CEL compiler's own words stay in English. */
import { type ConditionMistake, describeConditionMistake } from '#engine/conditions/problems/invalid-condition.ts'
import type { NameMismatch } from '#engine/conditions/problems/name-mismatch.ts'
import type { Language } from '../../platform/language.ts'

export interface ConditionError {
  /** Backticks mark code. */
  readonly message: string
  /** From 1. */
  readonly column?: number | undefined
}

const EN = {
  syntax:
    'The condition is incomplete, or has an unexpected character. Check its quotes and parentheses, and compare with `==`.',
  atColumn: (column: number) => `Column ${column}: `,
  invalid: (reason: string) => `${reason}.`,
  suggest: (name: string) => ` Did you mean \`${name}\`?`,
  unknownName:
    " A condition starts from a list of objects, and reads the fields of each, as in `pods.exists(p, p.status.phase == 'Failed')`.",
  list: 'This is a list, but a condition must be true or false. Count it, as in `.size() >= 1`.',
  value: (type: string) =>
    `This has the type \`${type}\`, but a condition must be true or false. Add a comparison, such as \`>= 1\`.`,
  unmatched: (name: string) => `Nothing in the cluster matches \`${name}\`.`,
  noEndpoint: (service: string) => `${service} has no ready endpoint.`,
}

const ZH_CN: typeof EN = {
  syntax: '条件不完整，或含有多余的字符。请检查引号和括号，比较相等时请用 `==`。',
  atColumn: (column) => `第 ${column} 列：`,
  invalid: (reason) => `条件无效（${reason}）。`,
  suggest: (name) => `你是想写 \`${name}\` 吗？`,
  unknownName:
    "条件要从一个对象列表写起，再读取其中每个对象的字段，例如 `pods.exists(p, p.status.phase == 'Failed')`。",
  list: '这是一个列表，而条件的值必须是真或假。请统计个数，例如加上 `.size() >= 1`。',
  value: (type) => `它的类型是 \`${type}\`，而条件的值必须是真或假。请加上比较，例如 \`>= 1\`。`,
  unmatched: (name) => `集群中没有与 \`${name}\` 匹配的对象。`,
  noEndpoint: (service) => `${service} 没有就绪的端点。`,
}

const WORDS = { en: EN, 'zh-cn': ZH_CN } as const

export function conditionErrorOf(mistake: ConditionMistake, language: Language): ConditionError {
  const words = WORDS[language]
  if (mistake.type === 'invalid-cel') {
    const { column, compilerError, suggestion, advice } = mistake
    const place = column === undefined ? '' : words.atColumn(column)
    const reason = advice.type === 'syntax' ? words.syntax : words.invalid(compilerError)
    const help = advice.type === 'unknown-variable' && advice.hasLists ? words.unknownName : ''
    return { message: place + reason + (suggestion ? words.suggest(suggestion) : help), column }
  }
  if (mistake.type === 'wrong-result-type' && mistake.expected === 'bool')
    return { message: mistake.actual.startsWith('list') ? words.list : words.value(mistake.actual) }
  const { message, fix = '' } = describeConditionMistake(mistake)
  if (mistake.type !== 'impossible-value') return { message: `${words.invalid(message)} ${fix}` }
  const { suggestion } = mistake.mistake
  return {
    message: words.invalid(message) + (suggestion ? words.suggest(suggestion) : ` ${fix}`),
    column: mistake.column,
  }
}

function unmatchedName(mismatch: NameMismatch): string {
  if ('selector' in mismatch) return mismatch.selector
  if ('host' in mismatch) return mismatch.host
  if ('port' in mismatch) return `${mismatch.service}:${mismatch.port}`
  if ('resource' in mismatch) return mismatch.resource
  if ('workload' in mismatch) return mismatch.workload ?? 'rolledOut()'
  if ('value' in mismatch) return mismatch.value
  if ('list' in mismatch) return mismatch.list
  if ('key' in mismatch) return mismatch.key
  if ('name' in mismatch) return mismatch.name
  if ('namespace' in mismatch) return mismatch.namespace
  if ('selection' in mismatch) return mismatch.selection
  return 'kind' in mismatch ? mismatch.kind : 'ready'
}

/** Says which name of a condition matches nothing at present. */
export function mismatchText(mismatch: NameMismatch, language: Language): string {
  const words = WORDS[language]
  if (mismatch.type === 'service-without-endpoint') return words.noEndpoint(mismatch.service)
  return words.unmatched(unmatchedName(mismatch)) + (mismatch.suggestion ? words.suggest(mismatch.suggestion) : '')
}
