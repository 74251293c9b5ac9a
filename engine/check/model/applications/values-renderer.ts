/** Declares the interface through which `kubefold check --search-values` renders one Helm chart many times. */
import type { Chart } from '../../../helm/chart/chart.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import type { Place } from '../findings/finding.ts'
import type { Candidate, ValuePath } from '../findings/values-candidate.ts'
import type { SourceLoadResult } from './application.ts'
import type { RenderedRelease } from './helm-revision.ts'

/** One way through an `if`, `with` or `range` of a template. */
export interface Branch {
  /** The id is the same in every worker thread and every `--shard` job. */
  readonly id: number
  readonly place: Place
  /** Whether this is the branch that skips the body. */
  readonly isElse: boolean
}

export interface RenderedCandidate extends SourceLoadResult {
  /** The chart refused the values, by `required`, `fail` or its schema. Then there are no manifests and no findings. */
  readonly rejection?: string
  /** The release with the candidate's values, before any post-processing. It is absent if the chart refused them. */
  readonly release?: RenderedRelease
  /** The ids of the branches that were taken. */
  readonly branches: ReadonlySet<number>
  /** Custom APIs that the templates asked `.Capabilities` for and did not find. */
  readonly missedApiVersions: readonly string[]
}

export interface ChartRenderer {
  readonly chart: Chart
  /** The chart's defaults, including those of its dependencies, with the user's values applied. */
  readonly values: ValueMap
  readonly branches: readonly Branch[]
  /** The line that sets a value, if the user can edit one. */
  readonly placeOfValue: (path: ValuePath) => Place | undefined
  /** A manifest whose text equals that of an earlier render has the identical `object`, so results can be cached by identity. */
  readonly render: (candidate: Candidate) => RenderedCandidate
}
