/** Tells the steps of a trial as the moments and the markers of the player. */
import type { Marker, Moment, MomentSubject, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import type { RunFrames } from '#engine/check/model/runs/run-frames.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { distinctBy } from '#engine/std/lists.ts'
import { fillMessage, HARMFUL_STEPS, REASONS, STEPS, type StepKey } from '#exercises/project/messages.ts'
import { causeText, type TrialFailure, type TrialStep } from '#exercises/project/result.ts'
import type { Language } from '../../../platform/language.ts'

const POD_CHANGES: readonly StepKey[] = ['created', 'scheduled', 'ready', 'unready', 'terminating', 'deleted']
const FAULTS: readonly StepKey[] = [
  'delete-pod',
  'broken-release',
  'drain',
  'zone-fails',
  'database-slows',
  'pod-hangs',
]
const ACTIONS: readonly StepKey[] = [
  'applied',
  'release',
  'database-update',
  'order-stored',
  'client-starts',
  'sale-starts',
  'sale-ends',
]

const BEFORE: Sentence = { en: 'Before the trial starts.', 'zh-cn': '考验开始之前。' }

const inBoth = (sentencesIn: (language: Language) => readonly string[]): Sentence => ({
  en: sentencesIn('en').join(' '),
  'zh-cn': sentencesIn('zh-cn').join(''),
})

const sentenceOf = (steps: readonly TrialStep[]): Sentence =>
  inBoth((language) => steps.map(({ says, values }) => fillMessage(STEPS[says][language], values)))

const reasonOf = ({ reason, values }: TrialFailure): Sentence =>
  inBoth((language) => [fillMessage(REASONS[reason][language], values)])

export function causeOf(failure: TrialFailure): Sentence {
  const { causes = [] } = failure
  return causes.length > 0 ? inBoth((language) => causes.map((cause) => causeText(cause, language))) : reasonOf(failure)
}

/** What the trial did and saw, and those changes of Pods that its timeline has chosen. */
export const toldSteps = (recorded: readonly TrialStep[], timeline: readonly TrialStep[]): readonly TrialStep[] =>
  distinctBy([...timeline, ...recorded.filter(({ says }) => !POD_CHANGES.includes(says))], (step) =>
    JSON.stringify(step),
  ).toSorted((one, other) => one.at - other.at)

function typeOf({ says }: TrialStep): Moment['type'] {
  if (FAULTS.includes(says)) return 'fault'
  if (ACTIONS.includes(says)) return 'step'
  return says === 'recovered' ? 'recovery' : 'effect'
}

export const markersOf = (steps: readonly TrialStep[]): readonly Marker[] =>
  steps.flatMap((step) => {
    const type = typeOf(step)
    return type === 'fault' || type === 'step' ? { type, at: step.at, label: sentenceOf([step]) } : []
  })

function podsNamedIn(named: readonly Pick<TrialStep, 'values'>[], { pods }: RunFrames): readonly MomentSubject[] {
  const names = named.flatMap(({ values }) => [values?.pod, values?.old])
  return pods
    .filter(({ label }) => names.includes(label.split('/').at(-1)))
    .map(({ label }) => ({ kind: 'Pod', key: label }))
}

export function momentsOf(
  steps: readonly TrialStep[],
  frames: RunFrames,
  failure: TrialFailure | undefined,
): readonly Moment[] {
  const { times, violationFrame = -1 } = frames
  const failedAt = times[violationFrame]
  const harms = steps.filter(({ at, says }) => at === failedAt && HARMFUL_STEPS.includes(says))
  const others = groupBy(
    steps.filter((step) => !harms.includes(step)),
    (step) => `${step.at} ${typeOf(step)}`,
  )
  const moments = [...others.values()].map((together): Moment => {
    const { at } = together[0]!
    const frame =
      at === failedAt
        ? violationFrame
        : Math.max(
            0,
            times.findLastIndex((time) => time <= at),
          )
    return {
      type: typeOf(together[0]!),
      frame,
      sentence: sentenceOf(together),
      subjects: podsNamedIn(together, frames),
    }
  })
  if (failure) {
    const subjects = podsNamedIn([...harms, failure], frames)
    moments.push({
      type: 'violation',
      frame: violationFrame,
      sentence: harms.length > 0 ? sentenceOf(harms) : reasonOf(failure),
      subjects,
    })
  }
  return [
    { type: 'start', frame: 0, sentence: BEFORE, subjects: [] },
    ...moments.sort((one, other) => one.frame - other.frame),
  ]
}
