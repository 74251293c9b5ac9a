/** Turns the periods in which a workload failed into harm. */
import type { FaultKind } from '../../../search/faults/kinds.ts'
import { sum } from '../../../std/lists.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { Harm } from '../../model/risks/risk-report.ts'
import { TICK } from '../../model/runs/simulated-time.ts'
import type { Aspect } from '../experiment/experiment.ts'
import { lengthText } from '../experiment/watches.ts'
import { type Allowance, isCovered, type Period } from './unavoidable.ts'

export interface FailureSpan extends Period {
  /** `calls`: its requests fail at a dependency. */
  readonly aspect: Aspect | 'calls'
  /** The highest share of its Pods that failed at once. */
  share: number
  isRace: boolean
  /** When a Pod that it needed had no node. */
  wait?: Period
  /** The fault that had to end before it could. */
  endedBy?: FaultKind
}

export const lengthOf = ({ from, until }: Period, end: Millis): Millis => (until ?? end) - from

/** As in a scenario, one tick is within the error of measurement, unless no replica was left. */
export function isHarmful(span: FailureSpan, workload: string, allowances: readonly Allowance[]): boolean {
  if (span.aspect !== 'down') return lengthOf(span, Infinity) > TICK && !isCovered(span, allowances)
  const own = allowances.filter(({ interrupted }) => interrupted.includes(workload))
  return !isCovered(span, own)
}

/** The monitor follows the slowest proxy, and clients may keep an old DNS record. */
export const asSeenByClients = ({ from, until }: Period): Period => ({
  from: from - seconds(3),
  ...(until !== undefined && { until: until + seconds(35) }),
})

const ENDINGS: Readonly<Partial<Record<FaultKind, string>>> = {
  NodeCrash: 'until the node returns',
  NodeDrain: 'until the node is uncordoned',
  ContainerHang: 'until the hang ends',
  RegistryOutage: 'until the registry is back',
  DnsOutage: 'until the DNS is back',
}

/** The parentheses set it apart from the "when …" that follows. */
export const endingText = (fault: FaultKind): string => `(${ENDINGS[fault] ?? 'until the fault ends'})`

/** No real program is back this soon, so the length of such an outage is not stated. */
const INSTANT: Millis = seconds(3)
const FOR_A_RESTART = 'for the length of a restart'

const leastText = (least: Millis): string => (least < INSTANT ? FOR_A_RESTART : `${lengthText(least)} or longer`)

export interface Circumstances {
  /** The end of the run. */
  readonly end: Millis
  /** Its Pods lack a node only under an assumption, so the time for which they wait does not count. */
  readonly waitsByGuess: boolean
  /** At the end, a Pod has no node while a drained one is still cordoned. */
  readonly waitsForDrainedNode: boolean
}

const waitingTimeOf = (spans: readonly FailureSpan[], end: Millis): Millis =>
  sum(spans.map(({ wait }) => (wait ? lengthOf(wait, end) : 0)))

const outageOfSpans = (spans: readonly FailureSpan[], end: Millis): Harm & { readonly duration: Millis } => ({
  type: 'outage',
  ...(spans[0]!.aspect !== 'down' && { share: Math.max(...spans.map(({ share }) => share)) }),
  duration: sum(spans.map((span) => lengthOf(span, end))),
  ...(spans.every(({ isRace }) => isRace) && { mayFail: true }),
})

/** @param spans Those of one aspect. There is at least one. */
export function harmOfSpans(
  spans: readonly FailureSpan[],
  { end, waitsByGuess, waitsForDrainedNode }: Circumstances,
): { readonly harm: Harm; readonly length: string } {
  const harm = outageOfSpans(spans, end)
  const { duration } = harm
  const isDown = spans[0]!.aspect === 'down'
  const ongoing = spans.find(({ until }) => until === undefined)
  const isWaiting = ongoing?.wait !== undefined && ongoing.wait.until === undefined
  if (ongoing && !(isWaiting && (waitsByGuess || waitsForDrainedNode)))
    return { harm: { ...harm, type: 'stuck' }, length: isDown ? 'and does not recover' : 'and do not recover' }
  const guessed = waitsByGuess ? waitingTimeOf(spans, end) : 0
  if (guessed > 0) {
    const least = duration - guessed
    const length = ongoing ? FOR_A_RESTART : leastText(least)
    return { harm: { ...harm, duration: least }, length }
  }
  const fault = ongoing ? 'NodeDrain' : spans.find(({ endedBy }) => endedBy)?.endedBy
  if (fault) return { harm: { ...harm, endsWithFault: true }, length: endingText(fault) }
  return { harm, length: isDown && duration < INSTANT ? FOR_A_RESTART : lengthText(duration) }
}
