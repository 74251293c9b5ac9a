/** The text that `node scripts/differential/main.ts` prints. */
import type { Difference, Suite, Trial, Verdict } from './suite.ts'

const SHOWN_DIFFERENCES = 6

const describeDifference = ({ field, real = '(none)', simulated = '(none)' }: Difference): string =>
  `  ${field}\n    real:     ${real}\n    kubefold: ${simulated}`

/** The history, and the differences of the first step that has any. */
export function describeTrial(suite: Suite, title: string, trial: Trial): string {
  const { recording, verdict } = trial
  const differences = verdict.differences.filter(({ step }) => step === verdict.differences[0]!.step)
  const hidden = differences.length - SHOWN_DIFFERENCES
  return [
    `${title}: ${verdict.outcome} (real runs: ${recording.runs.length})`,
    ...suite.describe(trial).map((line) => `  ${line}`),
    ...differences.slice(0, SHOWN_DIFFERENCES).map(describeDifference),
    ...(hidden > 0 ? [`  and ${hidden} more`] : []),
  ].join('\n')
}

export function summarize(suite: Suite, trials: readonly Trial[]): string {
  const count = (outcome: Verdict['outcome']): number =>
    trials.filter(({ verdict }) => verdict.outcome === outcome).length
  const agreeing = trials.length - count('different')
  const share = ((100 * agreeing) / trials.length).toFixed(1)
  return [
    `${agreeing} of ${trials.length} ${suite.plural} agree (${share} %): ${count('identical')} equal a real run, and ${count('varying')} differ only where the real runs do.`,
    ...(suite.summarize?.(trials) ?? []),
  ].join('\n')
}
