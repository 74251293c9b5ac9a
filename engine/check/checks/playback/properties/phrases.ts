/** Puts the common forms of a CEL condition into words. Any other form has no phrase, and is shown as code. */

import { pluralOfKind } from '../../../../api/plural-of-kind.ts'
import { kindNamed } from '../../../../conditions/functions/library.ts'
import {
  ALLOW_LIST_METHODS,
  isCallOf,
  literalArgumentOf,
  stringLiteral,
} from '../../../../conditions/functions/syntax.ts'
import { isTrafficMetric, type TrafficQuery, trafficCallsIn } from '../../../../conditions/functions/traffic-queries.ts'
import type { Call, Node } from '../../../../lang/cel/parser.ts'
import { chineseDuration } from '../../../../std/chinese-duration.ts'
import { formatDuration } from '../../../../std/duration.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { percentileName } from '../../causes/words/requests.ts'

/** A space separates Chinese from Latin text. A part may begin or end with either, so the spaces within Chinese are removed here. */
export const phrase = (en: string, chinese: string): Sentence => ({
  en,
  'zh-cn': chinese.replace(/(?<=[\p{sc=Han}）]) (?=\p{sc=Han})/gu, ''),
})

/** Code, or the user's own words. */
export const untranslated = (text: string): Sentence => ({ en: text, 'zh-cn': text })

export const asCode = (text: string): string => `\`${text.trim()}\``

/** `5m`, as it is written in a Check, in place of `5m0s`. */
export const roundDuration = (time: Millis): string => formatDuration(time).replace(/(?<=[hm])(0m)?0s$/, '')

/** Reports round a share further, which could change a limit or hide that a value exceeds it. */
export const precisePercentText = (share: number): string => `${Number((100 * share).toPrecision(3))}%`

/** `ready Pods with app=web` */
export function listPhrase(node: Node | undefined, isSingular = false): Sentence | undefined {
  if (node?.kind === 'name') {
    const kind = kindNamed(node.name)?.kind
    return kind === undefined ? undefined : phrase(isSingular ? kind : pluralOfKind(kind), kind)
  }
  if (node?.kind !== 'call') return undefined
  if (node.name === 'runningPods') return phrase(isSingular ? 'running Pod' : 'running Pods', '运行中的 Pod')
  const list = listPhrase(node.target, isSingular)
  if (!list) return undefined
  if (node.name === 'ready') return phrase(`ready ${list.en}`, `就绪的 ${list['zh-cn']}`)
  const selector = literalArgumentOf(node, 'labelled')
  if (selector === undefined) return undefined
  return phrase(`${list.en} with ${asCode(selector)}`, `${list['zh-cn']}（${asCode(selector)}）`)
}

export const trafficQueryAt = (node: Node): TrafficQuery | undefined =>
  node.kind === 'call' && isTrafficMetric(node.name) ? (trafficCallsIn(node)[0] as TrafficQuery) : undefined

function metricPhrase(query: TrafficQuery): Sentence {
  const { metric, source, window = 0 } = query
  const name = asCode(source)
  const time = roundDuration(window)
  const percentile = percentileName(query)
  switch (metric) {
    case 'failedRequests':
      return phrase(`failed requests of ${name}`, `${name} 的失败请求数`)
    case 'errorRate':
      return phrase(`error rate of ${name} over ${time}`, `${name} 在 ${chineseDuration(time)}内的错误率`)
    case 'latency':
      return phrase(
        `${percentile} latency of ${name} over ${time}`,
        `${name} 在 ${chineseDuration(time)}内的 ${percentile} 延迟`,
      )
    case 'throughput':
      return phrase(`throughput of ${name} over ${time}`, `${name} 在 ${chineseDuration(time)}内的吞吐量`)
  }
}

export const countedList = (node: Node): Node | undefined =>
  node.kind === 'call' && node.name === 'size' ? (node.target ?? node.args[0]) : undefined

/** The name of a count or of a measurement of traffic. */
export function quantityPhrase(node: Node): Sentence | undefined {
  const query = trafficQueryAt(node)
  return query ? metricPhrase(query) : listPhrase(countedList(node))
}

/** For each comparison, its words before a count, and before a measurement. */
const RELATIONS: ReadonlyMap<string, readonly [Sentence, Sentence]> = new Map([
  ['_>=_', [phrase('at least', '至少有'), phrase('is at least', '不低于')]],
  ['_<=_', [phrase('at most', '至多有'), phrase('is at most', '不超过')]],
  ['_>_', [phrase('more than', '有多于'), phrase('is above', '高于')]],
  ['_<_', [phrase('fewer than', '有少于'), phrase('is below', '低于')]],
  ['_==_', [phrase('exactly', '恰好有'), phrase('is', '等于')]],
])

const limitOf = (node: Node): string | undefined =>
  node.kind === 'literal' && typeof node.value !== 'object' ? String(node.value) : literalArgumentOf(node, 'duration')

function comparisonPhrase({ name, args: [left, right] }: Call): Sentence | undefined {
  const [ofCount, ofMeasurement] = RELATIONS.get(name)!
  const limit = limitOf(right!)
  if (limit === undefined) return undefined
  const isNone = name === '_==_' && limit === '0'
  const isAny = name === '_>_' && limit === '0'
  const list = listPhrase(countedList(left!), limit === '1')
  if (list && isAny) return phrase(`there are ${list.en}`, `存在 ${list['zh-cn']}`)
  if (list && isNone) return phrase(`no ${list.en}`, `没有 ${list['zh-cn']}`)
  if (list) return phrase(`${ofCount.en} ${limit} ${list.en}`, `${ofCount['zh-cn']} ${limit} 个 ${list['zh-cn']}`)
  const query = trafficQueryAt(left!)
  if (!query) return undefined
  const isCount = query.metric === 'failedRequests'
  if (isCount && isNone)
    return phrase(`no request of ${asCode(query.source)} fails`, `${asCode(query.source)} 没有请求失败`)
  const metric = metricPhrase(query)
  const amount = query.metric === 'errorRate' ? precisePercentText(Number(limit)) : limit
  return phrase(
    `the ${isCount ? 'number of ' : ''}${metric.en} ${ofMeasurement.en} ${amount}`,
    `${metric['zh-cn']}${ofMeasurement['zh-cn']} ${amount}`,
  )
}

function functionPhrase({ name, args }: Call, isTrue: boolean): Sentence | undefined {
  const texts = args.flatMap((argument) => stringLiteral(argument) ?? [])
  if (texts.length < args.length) return undefined
  const [first, second, third] = texts.map(asCode)
  const can = isTrue ? phrase('can', '能') : phrase('cannot', '不能')
  switch (name) {
    case 'answers':
      return isTrue
        ? phrase(`${first} answers`, `${first} 有响应`)
        : phrase(`${first} does not answer`, `${first} 无响应`)
    case 'reaches':
      return phrase(`${first} ${can.en} reach ${second}`, `${first} ${can['zh-cn']}访问 ${second}`)
    case 'can':
      return phrase(`${first} ${can.en} ${second} ${third}`, `${first} ${can['zh-cn']}对 ${third} 执行 ${second}`)
    case 'lostData':
      return isTrue
        ? phrase(`${first} has lost its data in ${third}`, `${first} 丢失了 ${third} 中的数据`)
        : phrase(`${first} keeps its data in ${third}`, `${first} 保有 ${third} 中的数据`)
    case 'rolledOut':
      return isTrue
        ? phrase(`${first ?? 'every workload'} is rolled out`, `${first ?? '所有工作负载'} 已完成上线`)
        : undefined
    default:
      return undefined
  }
}

const LISTED: ReadonlyMap<string, string> = new Map([
  ['permissions', '权限'],
  ['clients', '客户端'],
  ['destinations', '访问目标'],
])

function allowListPhrase({ name, target }: Call): Sentence | undefined {
  if (target?.kind !== 'call' || !LISTED.has(target.name)) return undefined
  const owner = stringLiteral(target.args[0])
  if (!owner) return undefined
  const extent = name === 'exactly' ? phrase('exactly', '恰好是') : phrase('at most', '不超出')
  return phrase(
    `${asCode(owner)} has ${extent.en} the listed ${target.name}`,
    `${asCode(owner)} 的${LISTED.get(target.name)}${extent['zh-cn']}所列的范围`,
  )
}

function conjunctionPhrase({ args }: Call): Sentence | undefined {
  const [left, right] = args.map(claimPhrase)
  return left && right && phrase(`${left.en}, and ${right.en}`, `${left['zh-cn']}，且 ${right['zh-cn']}`)
}

/** What a condition says if it is true. */
export function claimPhrase(node: Node): Sentence | undefined {
  if (node.kind === 'name' && node.name === 'ready') return phrase('every object is ready', '所有对象均已就绪')
  if (node.kind !== 'call') return undefined
  if (RELATIONS.has(node.name)) return comparisonPhrase(node)
  if (isCallOf(node, '_&&_')) return conjunctionPhrase(node)
  if (isCallOf(node, ...ALLOW_LIST_METHODS)) return allowListPhrase(node)
  const [operand] = node.args
  return isCallOf(node, '!_') && operand?.kind === 'call' ? functionPhrase(operand, false) : functionPhrase(node, true)
}

function chineseQuestion(node: Node): string | undefined {
  if (node.kind !== 'call') return '所有对象是否均已就绪'
  const [first, second, third] = node.args.map((argument) => asCode(stringLiteral(argument) ?? ''))
  switch (node.name) {
    case 'answers':
      return `${first} 是否可访问`
    case 'reaches':
      return `${first} 能否访问 ${second}`
    case 'can':
      return `${first} 能否对 ${third} 执行 ${second}`
    case 'lostData':
      return `${first} 是否丢失了 ${third} 中的数据`
    case 'rolledOut':
      return `${first ?? '所有工作负载'} 是否已完成上线`
    default:
      return undefined
  }
}

/** The label before a yes or a no. English can answer a claim in that way, but Chinese needs a question. */
export function questionPhrase(node: Node): Sentence | undefined {
  const claim = claimPhrase(node)
  return claim && phrase(claim.en, chineseQuestion(node) ?? `是否满足“${claim['zh-cn']}”`)
}
