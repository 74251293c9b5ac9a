/** The advice of a broken Check, after its candidates were tried, and its text. */

import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { capitalize } from '../../../std/sentences.ts'
import { onlyIfText } from '../../model/results/check-result.ts'
import type { ProgramCondition } from '../../model/runs/ordinary-program.ts'
import { type ChanceDependentVerdict, chanceClause } from './chance-wording.ts'
import { conditionClause, type FailingPrograms } from './program-wording.ts'

/** A remedy of the catalogue, or an edit that the cause calls for. */
export interface AdvisedChange {
  readonly workload?: string | undefined
  readonly summary: string
  /** The field and its value, if the summary does not name them: `lifecycle.preStop.sleep.seconds: 5`. */
  readonly field?: string | undefined
  readonly caveat?: string | undefined
}

export interface ViolationAdvice {
  /** The replay of the counterexample with these changes violates no expectation. */
  readonly passed?: readonly AdvisedChange[]
  /** That replay passes only with programs that meet this condition. */
  readonly onlyIf?: ProgramCondition | undefined
  /** That replay loses no request, but a real run can. */
  readonly chance?: ChanceDependentVerdict | undefined
  /** The files of the objects that they change, unless one needs the user's decision. */
  readonly files?: readonly string[] | undefined
  /** That replay left out other expectations, which are broken without the changes too. */
  readonly leavesOthers?: boolean | undefined
  /** The files that a step applies, and that got the same changes for that replay. */
  readonly stepFiles?: readonly string[]
  /** The likeliest changes with which the counterexample could not be replayed. */
  readonly untried?: readonly AdvisedChange[]
  /** The changes with which the replay still failed. */
  readonly failed?: readonly AdvisedChange[]
  /** Why the catalogue withholds remedies that the cause calls for. */
  readonly declined?: readonly string[]
  /** The cause that remains although the replay passes with more replicas. Empty if it is the cause of the violation. */
  readonly hiddenCause?: string
  readonly suggestion?: string | undefined
  /** Which programs the violation hits. A change of the program may be a fix too. */
  readonly programs?: FailingPrograms | undefined
}

const summaryWithField = ({ summary, field }: AdvisedChange): string => (field ? `${summary} (\`${field}\`)` : summary)

const changesText = (changes: readonly AdvisedChange[], textOf = summaryWithField): string =>
  [...groupBy(changes, ({ workload = '' }) => workload)]
    .map(([workload, own]) => {
      const summaries = own.map(textOf).join('; ')
      return workload ? `${workload}: ${summaries}.` : `${capitalize(summaries)}.`
    })
    .join(' ')

const caveatsOf = (changes: readonly AdvisedChange[]): readonly string[] =>
  unique(changes.flatMap(({ caveat }) => caveat ?? []))

/** A program that meets its condition usually ends the race too, but not that on a kept connection. */
function conditionsOfTrial({ onlyIf, chance }: ViolationAdvice): readonly string[] {
  const ofProgram = onlyIf ? [conditionClause(onlyIf)] : []
  return chance && (!onlyIf || chance.keepsConnections) ? [...ofProgram, chanceClause(chance)] : ofProgram
}

/** @param unconditional Ends the sentence on the trial if the change has cured the run for every program. */
export function adviceText(advice: ViolationAdvice, unconditional = ''): string | undefined {
  const { passed, leavesOthers, stepFiles = [], untried = [], suggestion } = advice
  if (!passed) {
    const sentences = untried.length > 0 ? [changesText(untried), ...caveatsOf(untried)] : []
    return [...sentences, ...(suggestion ? [suggestion] : [])].join(' ') || undefined
  }
  const inSteps = stepFiles.length > 0 ? [`Do the same in ${stepFiles.join(', ')}, which a step applies.`] : []
  const outcome = leavesOthers ? 'this expectation holds in the same run' : 'the same run violates no expectation'
  const conditions = conditionsOfTrial(advice)
  const condition = conditions.length > 0 ? `, but ${onlyIfText(conditions)}` : unconditional
  const result = `With ${passed.length > 1 ? 'these changes' : 'this change'}, ${outcome}${condition}.`
  return [changesText(passed), ...inSteps, result, ...caveatsOf(passed)].join(' ')
}

/** Why there is no fix. */
export function withoutFixLines({
  passed,
  failed = [],
  declined = [],
  hiddenCause,
}: ViolationAdvice): readonly string[] {
  if (passed) return []
  const tried =
    failed.length > 0 ? [`Tried, but the run still fails: ${changesText(failed, ({ summary }) => summary)}`] : []
  const hidden =
    hiddenCause === undefined
      ? []
      : [`More replicas let this run pass, but only hide the cause. ${hiddenCause}`.trimEnd()]
  return [...hidden, ...tried, ...declined.map((reason) => `${reason}.`)]
}
