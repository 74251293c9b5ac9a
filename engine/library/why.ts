/** `why`: the diagnosis of the terminal's command, as data. */

import type { World } from '../cluster/world.ts'
import { isTransient } from '../diagnosis/causes/lookup.ts'
import { type Chain, rootOf } from '../diagnosis/model/chain.ts'
import { questionErrorText } from '../diagnosis/questions/error-texts.ts'
import { isKnown } from '../diagnosis/questions/findings.ts'
import { investigate } from '../diagnosis/questions/investigate.ts'
import { isQuestionError, parseQuestion } from '../diagnosis/questions/question.ts'
import { type Remedy, remedyFinder } from '../diagnosis/remedies/remedy.ts'
import { answerOf } from '../diagnosis/text/answer.ts'
import type { Language } from '../diagnosis/text/cause-text.ts'
import { actionsText } from '../diagnosis/text/remedy.ts'
import { BOOLEAN, fail, NAME, oneOf, optional, requireOptions, requireType, STRING } from './arguments.ts'
import type { Explanation, WhyOptions } from './why-types.ts'

function adviceOf(chain: Chain, language: Language, remedy?: Remedy): Pick<Explanation, 'fix' | 'commands'> {
  if (remedy?.verdict === 'failed') return {}
  if (remedy && remedy.commands.length > 0)
    return { fix: actionsText(remedy, language), commands: remedy.commands.map(({ line }) => line) }
  const { fix } = answerOf(chain, language)
  return fix === undefined ? {} : { fix }
}

function explanationOf(chain: Chain, language: Language, remedy?: Remedy): Explanation {
  const { cause, steps } = answerOf(chain, language)
  const { cause: root, object, field } = rootOf(chain)
  return {
    cause,
    type: root.type,
    isKnown: isKnown(chain),
    isTransient: isTransient(root),
    ...(object && {
      object: { kind: object.kind, name: object.name, ...(object.namespace && { namespace: object.namespace }) },
    }),
    ...(field && { field: [...field] }),
    steps,
    ...adviceOf(chain, language, remedy),
  }
}

export function explain(world: World, text = '', options: WhyOptions = {}): Explanation[] {
  requireType('why: the question', text, optional(STRING))
  requireOptions('why', options, { namespace: NAME, from: NAME, language: oneOf('en', 'zh-cn'), tryFixes: BOOLEAN })
  const { namespace, from, language = 'en', tryFixes } = options
  const words = text.trim().split(/\s+/)
  const flag = words.find((word) => word.startsWith('-'))
  if (flag) fail(`why: the question takes no flag such as "${flag}". Use the options "namespace" and "from".`)
  const question = parseQuestion(words)
  const findings = isQuestionError(question)
    ? question
    : investigate(
        world,
        { ...question, ...(namespace && { namespace }), ...(from && { from }) },
        { namespace: 'default' },
      )
  if (isQuestionError(findings)) return fail(`why: ${questionErrorText(findings, 'en')}`)
  const remedyOf = tryFixes ? remedyFinder(world, findings.topic) : undefined
  return findings.chains.map((chain) => explanationOf(chain, language, remedyOf?.(chain)))
}
