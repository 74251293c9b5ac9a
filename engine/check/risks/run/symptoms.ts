/**
 * Decides what becomes of each harm of one run. Several watches see one incident, so a harm is either a symptom of a risk, a consequence
 * of such a symptom, or a doubt that the table states.
 */
import type { Harm } from '../../model/risks/risk-report.ts'
import { isClearlySmaller } from './harm.ts'

export interface Sighting {
  readonly harm: Harm
  readonly workload: string
  /** Its likeliest cause and the object that has it. Undefined if the cause is unknown. */
  readonly cause: string | undefined
  readonly isGeneral: boolean
  readonly isOfRequests: boolean
  /** It lies within an outage that another watch reports. */
  readonly isCovered: boolean
  /** The assumption on which it rests, as a clause. */
  readonly guess: string | undefined
}

export type Role = 'symptom' | 'consequence' | 'doubt'

function accountsFor(other: Sighting, one: Sighting, isConditional: boolean): boolean {
  if (other === one || other.isCovered || other.guess !== undefined) return false
  // The family has set up the condition, so its own watch says best what follows from it.
  if (isConditional && one.isGeneral && !other.isGeneral) return true
  if (isClearlySmaller(other.harm, one.harm) || other.cause === undefined) return false
  if (one.cause === undefined) return one.isOfRequests || other.workload === one.workload
  return one.cause === other.cause && one.isGeneral && (!other.isGeneral || other.isOfRequests)
}

export function roleOf(one: Sighting, all: readonly Sighting[], isConditional: boolean): Role {
  if (one.isCovered || all.some((other) => accountsFor(other, one, isConditional))) return 'consequence'
  return one.guess === undefined ? 'symptom' : 'doubt'
}
