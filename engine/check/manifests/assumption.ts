/** Something that the checker had to guess, because the input does not specify it. */
import type { Place } from './finding.ts'

/** Assumptions are grouped by topic in reports. */
export type AssumptionTopic = 'images' | 'nodes' | 'objects' | 'custom-resources' | 'add-ons' | 'input' | 'behavior'

export interface Assumption {
  readonly topic: AssumptionTopic
  /** What it is about, short enough for a list: `ghcr.io/acme/web:1.4`, `Secret shop/db`. */
  readonly subject: string
  /** What was assumed, without the subject. Reports list subjects with the same message together. */
  readonly message: string
  /** The first place in the input that needed it. */
  readonly place: Place
  /** For a placeholder, every field that got a stand-in for it. A finding at one of them rests on a guess. */
  readonly standInPlaces?: readonly Place[]
}

/** Records that a field got a stand-in. `assumptions` has one entry for each placeholder. */
export function addStandIn(assumptions: Map<string, Assumption>, assumption: Assumption): void {
  const first = assumptions.get(assumption.subject) ?? assumption
  assumptions.set(assumption.subject, { ...first, standInPlaces: [...(first.standInPlaces ?? []), assumption.place] })
}
