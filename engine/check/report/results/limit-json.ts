/**
 * Converts the limit of a Check to JSON: the values of `spec.vary` that were tried, and the boundary at which the Check
 * stops holding. Durations are in seconds, and rates in requests per second. Programs rely on these fields.
 */
import type { Counterexample } from '../../model/results/check-result.ts'
import type { Limit } from '../../model/results/limit.ts'

const UNITS = { integer: 'integer', duration: 'seconds', rate: 'requestsPerSecond' } as const

export function limitJson<Converted>(limit: Limit, counterexampleJson: (counterexample: Counterexample) => Converted) {
  const { subject, unit, written, boundary, failure, programTrials } = limit
  const amount = (value: number): number => (unit === 'duration' ? value / 1000 : value)
  return {
    /** The number that was varied. Its `type` is `replicas`, `value` (a Helm value), `startup`, `rate` or `field`. */
    subject,
    unit: UNITS[unit],
    /** The lowest and the highest value of the search, and the distance between two neighbouring values. */
    from: amount(limit.from),
    to: amount(limit.to),
    step: amount(limit.step),
    /** The value that the user's files have. */
    written: written === undefined ? null : amount(written),
    /**
     * With the `type` `from`, the Check holds for `value` and above, and with `up-to`, for `value` and below. The other
     * types are `everywhere`, `nowhere`, `not-monotonic` and `partly-decided`.
     */
    boundary: 'value' in boundary ? { type: boundary.type, value: amount(boundary.value) } : boundary,
    everyValueTried: limit.isEveryValueTried,
    /** Whether `--time` ended the search. */
    outOfTime: limit.isOutOfTime === true,
    /** Each `verdict` is `held`, `broken`, `not ready`, `step failed` or `undecided`. See `LimitTrial`. */
    trials: limit.trials.map((trial) => ({ ...trial, value: amount(trial.value) })),
    /** The `trials` run the plain stand-ins. These repeat the values at the boundary with every ordinary program, and may have `onlyIf`. */
    ...(programTrials && { programTrials: programTrials.map((trial) => ({ ...trial, value: amount(trial.value) })) }),
    ...(failure && {
      failure: {
        value: amount(failure.value),
        message: failure.message,
        because: failure.details,
        ...(failure.counterexample && { counterexample: counterexampleJson(failure.counterexample) }),
      },
    }),
  }
}
