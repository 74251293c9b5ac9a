/** Gives an expectation a title: its name, or else what it requires, in words. */
import { bodyOf } from '../../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import { chineseDuration } from '../../../../std/chinese-duration.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'
import { asCode, claimPhrase, phrase, quantityPhrase, roundDuration, untranslated } from './phrases.ts'

function conditionPhrase({ source, text }: CelCondition): Sentence {
  const body = 'root' in source ? bodyOf(source) : undefined
  return (body && (claimPhrase(body) ?? quantityPhrase(body))) ?? untranslated(asCode(text))
}

function requirementPhrase(expectation: Expectation): Sentence {
  const [first = untranslated(''), second = first] = conditionsOf(expectation).map(conditionPhrase)
  const { en, 'zh-cn': chinese } = first
  const within = 'within' in expectation ? roundDuration(expectation.within) : ''
  const chineseWithin = chineseDuration(within)
  switch (expectation.is) {
    case 'always':
      return phrase(`Always: ${en}`, `始终：${chinese}`)
    case 'never':
      return phrase(`Never: ${en}`, `绝不允许：${chinese}`)
    case 'sometimes':
      return phrase(`At some time: ${en}`, `至少出现一次：${chinese}`)
    case 'eventually': {
      if (expectation.for === 0) return phrase(`Within ${within}: ${en}`, `${chineseWithin}内：${chinese}`)
      const time = roundDuration(expectation.for)
      return phrase(
        `Within ${within}, and then for ${time}: ${en}`,
        `${chineseWithin}内达到并保持 ${chineseDuration(time)}：${chinese}`,
      )
    }
    case 'when':
      return phrase(
        `When ${en}, then within ${within}: ${second.en}`,
        `一旦 ${chinese}，则 ${chineseWithin}内：${second['zh-cn']}`,
      )
    case 'steady':
      return phrase(`Does not oscillate: ${en}`, `不振荡：${chinese}`)
    case 'converges':
      return phrase(`Within ${within}: the objects stop changing`, `${chineseWithin}内：对象不再变化`)
    case 'refused': {
      const reason = asCode(expectation.reason)
      return phrase(`The API server refuses the step with ${reason}`, `API 服务器以 ${reason} 为由拒绝该步骤`)
    }
  }
}

/** `titles` are those that a caller has for the entries of `spec.expect`. */
export function propertyTitle(expectation: Expectation, titles: readonly Sentence[] = []): Sentence {
  const [, list, index] = expectation.path
  const given = list === 'expect' && titles[Number(index)]
  if (given) return given
  if (expectation.name) return untranslated(expectation.name)
  const title = requirementPhrase(expectation)
  const isForEach = conditionsOf(expectation).some(({ listText }) => listText !== undefined)
  return isForEach ? phrase(`${title.en} (for each item)`, `${title['zh-cn']}（针对每一项）`) : title
}
