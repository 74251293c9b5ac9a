/** A candidate of `--search-values`: the few settings by which one render of a chart differs from the user's own. */
import type { JsonValue } from '../../std/json-value.ts'

/** The keys from the top of a chart's values down to one value. */
export type ValuePath = readonly string[]

/**
 * Where a value comes from, which decides who is to blame if it fails. `switch`: a boolean that is turned over. `chart`: the chart
 * names it, in a comparison, its schema or a commented example. `generated`: kubefold made it up to fit the type that is expected.
 */
export type ValueOrigin = 'switch' | 'chart' | 'generated'

export interface Setting {
  readonly path: ValuePath
  readonly value: JsonValue
  readonly origin: ValueOrigin
  /** Other values that are just as plausible. A failure that one of them avoids is caused by the generated value. */
  readonly alternatives?: readonly JsonValue[]
}

export interface Candidate {
  /** They apply after the user's values. */
  readonly settings: readonly Setting[]
  /** Replaces the name of the release. */
  readonly releaseName?: string
  /** Custom APIs that `.Capabilities` lists in addition. */
  readonly apiVersions?: readonly string[]
}

/** The user's own values. */
export const UNCHANGED: Candidate = { settings: [] }
