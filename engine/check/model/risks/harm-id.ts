/** The `id` that a baseline has for a risk, such as `stuck`, `outage-40s` or `conditional-data-loss`. */
import { type Millis, seconds } from '../../../std/time.ts'
import { HARM_TYPES, type Harm } from './risk-report.ts'

/** Two runs of the same manifests differ by this much, because probes and endpoints are updated at other moments. */
const OUTAGE_JITTER: Millis = seconds(5)

export const isClearlyLonger = (outage: Millis, old: Millis): boolean =>
  outage >= 2 * old && outage > old + OUTAGE_JITTER

const harmLabelOf = ({ type, duration = 0 }: Harm): string =>
  type === 'outage' ? `outage-${Math.round(duration / 1000)}s` : type

export const harmIdOf = (harm: Harm, hasCondition: boolean): string =>
  `${hasCondition ? 'conditional-' : ''}${harmLabelOf(harm)}`

interface ListedHarm {
  readonly hasCondition: boolean
  /** Lower is worse. */
  readonly rank: number
  readonly duration: Millis
}

function parseHarmId(id: string): ListedHarm | undefined {
  const [, conditional, type, length = 0] = /^(conditional-)?(.+?)(?:-(\d+)s)?$/.exec(id) ?? []
  const rank = (HARM_TYPES as readonly unknown[]).indexOf(type)
  return rank < 0 ? undefined : { hasCondition: conditional !== undefined, rank, duration: seconds(Number(length)) }
}

/** Measurements vary, so an entry accepts all harm that is not clearly worse. Like `--fail-on`, it compares outages by their length. */
export function coversHarm(acceptedId: string, foundId: string): boolean {
  const accepted = parseHarmId(acceptedId)
  const found = parseHarmId(foundId)
  if (!accepted || !found || accepted.hasCondition !== found.hasCondition) return false
  if (found.rank !== accepted.rank) return found.rank > accepted.rank
  return !isClearlyLonger(found.duration, accepted.duration)
}
