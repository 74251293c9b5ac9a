/**
 * In which versions of Kubernetes an API, a field or a value is available. The table that has this data is in
 * `knowledge/kubernetes-versions.ts`, which the browser course must not download.
 */
import { OLDEST_MINOR } from './kubernetes-version.ts'

/** `-`: absent. `g`: off by default. `+`: available. `d`: available and deprecated. */
export type Availability = '-' | 'g' | '+' | 'd'

/** A history: one `Availability` for each minor version, from the oldest on, such as `--gg++++d`. */
export type AvailabilityByVersion = string

export const availabilityIn = (history: AvailabilityByVersion, minor: number): Availability =>
  (history[minor - OLDEST_MINOR] ?? '+') as Availability

export const isAvailableIn = (history: AvailabilityByVersion, minor: number): boolean =>
  '+d'.includes(availabilityIn(history, minor))

/** The minor versions in which the history has one of the characters of `states`. */
export const minorsWith = (history: AvailabilityByVersion, states: string): readonly number[] =>
  [...history].flatMap((state, index) => (states.includes(state) ? [OLDEST_MINOR + index] : []))

export interface KindAvailability {
  readonly apiVersion: string
  readonly kind: string
  readonly history: AvailabilityByVersion
  /** The name of its type in the version table. */
  readonly type: string
  /** Minor versions. */
  readonly deprecated: number | undefined
  readonly removed: number | undefined
}
