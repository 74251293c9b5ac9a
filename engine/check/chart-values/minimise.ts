/**
 * Reduces a failing candidate to the fewest changes that cause one of its failures. Most failures show in one template, so the search
 * renders only that, and the whole chart confirms the result.
 */
import { type Fails, fewest, withBudget } from '../../search/shrink.ts'
import type { CandidateFailure } from './evaluate/failure.ts'
import { type Changes, changeKey, failureIdOf, isValueOverride, type Trial, type TrialRunner } from './trials.ts'

export const MAX_TRIALS_PER_SHRINK = 150

export const failureIn = ({ failures }: Trial, id: number): CandidateFailure | undefined =>
  failures.find((failure) => failureIdOf(failure) === id)

const lowerCaseLetters = (text: string): string => text.toLowerCase().replace(/[^a-z]/g, '')

/** The changes of the components that the failure names: `server.*` for `templates/argocd-server/service.yaml`. */
function namedChanges(changes: Changes, { finding, template }: CandidateFailure): Changes {
  const names = lowerCaseLetters(`global ${template ?? finding.place.file} ${finding.object}`)
  return changes.filter((change) => !isValueOverride(change) || names.includes(lowerCaseLetters(change.path[0] ?? '')))
}

/**
 * Shrinks the changes in the order of their paths, so that those of one component can be removed together. The result
 * keeps the original order.
 */
function fewestChanges(changes: Changes, fails: (changes: Changes) => boolean): Changes {
  const paths = changes.map((change) => (isValueOverride(change) ? change.path.join('\0') : ''))
  const changesAt = (positions: readonly number[]): Changes => changes.filter((_, at) => positions.includes(at))
  const byPath = [...changes.keys()].sort((a, b) => Number(paths[a]! > paths[b]!) - Number(paths[a]! < paths[b]!))
  return changesAt(fewest(byPath, (positions) => fails(changesAt(positions))))
}

/** A template, and then its folder, which usually has the objects that it refers to. */
const partsAround = (template = ''): readonly string[] =>
  [template, template.slice(0, template.lastIndexOf('/') + 1)].filter(Boolean)

export interface FailureToMinimise {
  readonly changes: Changes
  readonly failure: CandidateFailure
  /** Subsets of `changes` that are tried first. */
  readonly likelyCauses: readonly Changes[]
  /** The chart refuses to render without these. */
  readonly required: Changes
}

function fewestFailing({ changes, failure, likelyCauses }: FailureToMinimise, fails: Fails<Changes>): Changes {
  const start = likelyCauses.find(fails) ?? changes
  const named = namedChanges(start, failure)
  return fewestChanges(fails(named) ? named : start, withBudget(fails, MAX_TRIALS_PER_SHRINK))
}

export function minimalCause({ trialOf }: TrialRunner, task: FailureToMinimise): Changes {
  const { changes, failure, required } = task
  const id = failureIdOf(failure)
  const skipsSimulation = !failure.needsSimulation
  const failsIn =
    (onlyTemplates?: string): Fails<Changes> =>
    (some) =>
      failureIn(trialOf(some, { skipsSimulation, onlyTemplates }), id) !== undefined
  const failsInChart = failsIn()
  const template = trialOf(changes, { skipsSimulation }).failedTemplate ?? failure.template
  for (const part of skipsSimulation ? partsAround(template) : []) {
    const failsInPart = failsIn(part)
    // A part that fails without any change only lacks the objects of other templates.
    if (failsInPart(required) || !failsInPart(changes)) continue
    const keys = new Set([...required, ...fewestFailing(task, failsInPart)].map(changeKey))
    const cause = changes.filter((change) => keys.has(changeKey(change)))
    if (failsInChart(cause)) return fewestChanges(cause, withBudget(failsInChart, MAX_TRIALS_PER_SHRINK))
  }
  return fewestFailing(task, failsInChart)
}
