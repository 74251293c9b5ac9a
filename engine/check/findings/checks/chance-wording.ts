/**
 * The text for an expectation that allows no failed request, and that held although a real request may fail by chance.
 *
 * For example, a Pod without a preStop hook stops while kube-proxy still sends requests to it. No simulated request happened to arrive in
 * that moment, but a real one can. So the expectation "held only if no request of web loses a race with a Pod that starts or stops".
 */
import { onlyIfText } from '../../model/results/check-result.ts'
import type { TrafficResult } from '../../model/runs/run-metrics.ts'
import type { FindingText } from '../rule.ts'
import { expectationTitle } from './check-wording.ts'

export interface ChanceDependentVerdict {
  readonly type: 'depends-on-chance'
  readonly expectationName: string | undefined
  readonly expectationText: string
  /** The name of the source of traffic. */
  readonly source: string
  readonly chance: NonNullable<TrafficResult['mayFail']>
  readonly keepsConnections: boolean
}

/** Completes "only if …". */
export const chanceClause = ({ source, chance }: ChanceDependentVerdict): string =>
  chance === 'race'
    ? `no request of ${source} loses a race with a Pod that starts or stops`
    : `no kept connection of ${source} is on a Pod that does not answer`

function explanationOf({ chance, keepsConnections }: ChanceDependentVerdict): string {
  if (chance === 'connections')
    return 'The kept connections of the simulation have missed the Pods that failed, but real ones can land on them.'
  return keepsConnections
    ? 'A kept connection stays on its Pod until the server closes it, and a request can be sent on it at just that moment.'
    : 'A real kube-proxy can take up to 1.3s to follow a change, and a Pod that stops may be handling a request.'
}

export function describeChance(cause: ChanceDependentVerdict): FindingText {
  const { expectationName, expectationText, keepsConnections } = cause
  const details = [explanationOf(cause)]
  const retry = 'If the real client repeats a failed request, give the traffic "retries".'
  const tolerate = 'Otherwise, allow a few failures in the expectation.'
  const hook = keepsConnections ? '' : 'Give the container a preStop sleep of at least 2s, and a readiness probe. '
  return {
    message: `${expectationTitle(expectationName)} held ${onlyIfText([chanceClause(cause)])}: ${expectationText}`,
    because: details,
    brief: details,
    fix: `${hook}${retry} ${tolerate}`,
  }
}
