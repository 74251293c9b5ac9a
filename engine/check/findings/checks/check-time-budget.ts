/** The rule `check-time-budget`: how many runs were made within `--time`, and the flags that repeat them. */
import { counted } from '../../../std/plural.ts'
import type { FindingText, Rule } from '../rule.ts'

/** `time` is the argument of `--time`. */
export type TimeBudgetCause = { readonly runs: number; readonly time: string } & (
  | { readonly type: 'check-runs'; readonly maxRuns: number }
  | { readonly type: 'values-search-runs'; readonly searchName: string }
)

function describeTimeBudget(cause: TimeBudgetCause): FindingText {
  const { runs, time } = cause
  if (cause.type === 'values-search-runs')
    return {
      message: `the search of ${cause.searchName} made ${counted(runs, 'run')} with a time budget of ${time}`,
      because: [`To repeat them, replace --time with: --runs ${runs}`],
    }
  const subject = runs === 1 ? '1 run was' : `${runs} runs were`
  const stopAfter = Math.min(runs, cause.maxRuns)
  return {
    message: `${subject} done with a time budget of ${time}`,
    because: [`To repeat them, replace --time with: --runs ${cause.maxRuns} --stop-after ${stopAfter}`],
  }
}

export const checkTimeBudgetRule: Rule<TimeBudgetCause> = {
  name: 'check-time-budget',
  severity: 'note',
  description: 'A Check, or --search-values, made as many runs as fitted into the time given with --time.',
  why: 'The number of runs depends on the speed of the computer, so the same command may give another result next time.',
  fix: 'To repeat exactly these runs, replace --time with the flags in the note.',
  describe: describeTimeBudget,
}
