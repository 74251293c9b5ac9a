/** The wording for a field of a Check that its schema accepts, but that is wrong where it is. */

import { type ConditionMistake, describeConditionMistake } from '../../../conditions/problems/invalid-condition.ts'
import { type CheckProblemText, checkProblemText } from '../../../conditions/problems/problem-text.ts'
import { suggestionFix } from '../../../std/did-you-mean.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import { describeGenerateMistake, type GenerateMistake } from './generated-objects.ts'
import { describeStepMistake, isStepMistake, type StepMistake } from './invalid-step.ts'

export type CheckFieldMistake =
  | ConditionMistake
  | { readonly type: 'invalid-generate'; readonly mistake: GenerateMistake }
  | StepMistake
  /** `form` is what the step or the expectation is: `run`, `NodeCrash`, `always`. */
  | { readonly type: 'unused-field'; readonly form: string }
  /** `shellError` is undefined if the script ends too early. */
  | { readonly type: 'invalid-script'; readonly shellError: string | undefined }
  | {
      readonly type:
        | 'fault-without-target'
        | 'step-without-action'
        | 'image-without-change'
        | 'traffic-without-rate'
        | 'when-without-then'
        | 'wait-with-action'
    }
  | { readonly type: 'conflicting-field'; readonly other: string }
  | { readonly type: 'duplicate-name'; readonly name: string }
  | { readonly type: 'unknown-step'; readonly name: string; readonly suggestion: string | undefined }
  | {
      readonly type: 'unknown-traffic'
      readonly name: string
      readonly names: readonly string[]
      readonly suggestion: string | undefined
    }
  | { readonly type: 'window-exceeds-run'; readonly window: Millis }
  | { readonly type: 'step-too-late'; readonly limit: string }
  | { readonly type: 'all-without-selector'; readonly target: string }
  | { readonly type: 'invalid-owner'; readonly owner: string }
  | { readonly type: 'not-exactly-one-form'; readonly forms: readonly string[] }

/** The message does not name the field. */
export function describeFieldMistake(mistake: CheckFieldMistake): CheckProblemText {
  if (isStepMistake(mistake)) return describeStepMistake(mistake)
  switch (mistake.type) {
    case 'unused-field':
      return checkProblemText(`has no effect with "${mistake.form}"`, 'Remove it.')
    case 'invalid-script': {
      const error = mistake.shellError ?? 'a quote, loop or here-document is not closed'
      return checkProblemText(`invalid shell syntax: ${error}`, 'Correct the script.')
    }
    case 'fault-without-target':
      return checkProblemText('missing required field "target"', 'Name a target, or list the kind under "faults".')
    case 'all-without-selector':
      return checkProblemText(
        `needs a label selector, but the target "${mistake.target}" is a name`,
        'Write a target such as `app=web`, or remove "all".',
      )
    case 'invalid-owner':
      return checkProblemText(
        `"${mistake.owner}" does not name a workload`,
        'Write it as `Kind namespace/name`, such as `Deployment default/web`.',
      )
    case 'step-too-late':
      return checkProblemText(
        `the step starts later than the limit of ${mistake.limit} after the start of the run`,
        'Shorten "after" in this step or in earlier ones.',
      )
    case 'step-without-action':
      return checkProblemText('the step has no action', 'Add "run", "wait", "fault", "image" or "traffic".')
    case 'wait-with-action':
      return checkProblemText('the step has another action too', 'Write the wait as a step of its own.')
    case 'conflicting-field':
      return checkProblemText(`cannot be combined with "${mistake.other}"`, 'Remove one of them.')
    case 'image-without-change':
      return checkProblemText(
        'missing required field "startup", "request" or "paths"',
        'For example, write `startup: 20s`.',
      )
    case 'traffic-without-rate':
      return checkProblemText('missing required field "rate"', 'For example, write `rate: 900/s`.')
    case 'window-exceeds-run':
      return checkProblemText(
        `the window of ${formatDuration(mistake.window)} is longer than the run`,
        'Shorten the window, or raise "duration".',
      )
    case 'unknown-traffic': {
      const { name, names, suggestion } = mistake
      const fix =
        names.length > 0 ? `Use one of its names: ${names.join(', ')}.` : 'Add the source to "traffic" in a Check.'
      return checkProblemText(`"traffic" has no source named "${name}"`, suggestionFix(suggestion) ?? fix)
    }
    case 'when-without-then':
      return checkProblemText('is required with "when"', 'Add the condition that must follow.')
    case 'invalid-generate':
      return describeGenerateMistake(mistake.mistake)
    case 'duplicate-name':
      return checkProblemText(`the name "${mistake.name}" is already in use`, 'Choose another name.')
    case 'unknown-step': {
      const fix = suggestionFix(mistake.suggestion) ?? 'Use "deployed", "lastFault" or the name of a step.'
      return checkProblemText(`there is no step named "${mistake.name}"`, fix)
    }
    case 'not-exactly-one-form':
      return checkProblemText(`must have exactly one of ${mistake.forms.join(', ')}`, 'Write one list item for each.')
    default:
      return describeConditionMistake(mistake)
  }
}
