/** The server side of `kubefold ctl why`. */

import type { Status } from '../../../engine/api/status.ts'
import { badRequest } from '../../../engine/apiserver/status-errors.ts'
import { helpWidthOf } from '../../../engine/cluster/terminal/help-state.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { questionErrorText } from '../../../engine/diagnosis/questions/error-texts.ts'
import { investigate } from '../../../engine/diagnosis/questions/investigate.ts'
import { isQuestionError, parseQuestion } from '../../../engine/diagnosis/questions/question.ts'
import { reportText } from '../../../engine/diagnosis/questions/report.ts'
import { remedyFinder } from '../../../engine/diagnosis/remedies/remedy.ts'

/**
 * For the question, the namespace and `from`. It leaves room for a kind and a name, which has at most 253 characters.
 */
const MAX_LENGTH = 600

/**
 * Explains what is wrong with the subject of the question. Returns the JSON `{"text": …}`, or a Status for an invalid
 * question.
 */
export function answerWhy(world: World, query: URLSearchParams): Status | string {
  const text = query.get('question') ?? ''
  const namespace = query.get('namespace')
  const from = query.get('from')
  if ([text, namespace, from].some((value) => value && value.length > MAX_LENGTH))
    return badRequest(`the question is too long. Each part may have ${MAX_LENGTH} characters`)
  const flags = [...(namespace ? [`--namespace=${namespace}`] : []), ...(from ? [`--from=${from}`] : [])]
  const question = parseQuestion([...text.split(' '), ...flags])
  const findings = isQuestionError(question) ? question : investigate(world, question, { namespace: 'default' })
  if (isQuestionError(findings)) return badRequest(questionErrorText(findings, 'en'))
  const remedyOf = query.has('fix') ? remedyFinder(world, findings.topic) : undefined
  const layout = { language: 'en', width: helpWidthOf({}), remedyOf } as const
  return JSON.stringify({ text: reportText(findings, { ...layout, askForFix: 'To see the fix, add `--fix`.' }) })
}
