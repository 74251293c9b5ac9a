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
}
