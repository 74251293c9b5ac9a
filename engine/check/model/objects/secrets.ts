/** What the stages of the checker need to keep the values of Secrets out of reports. */
import type { Chart } from '../../../helm/chart/chart.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import type { Manifest } from './manifest.ts'

export interface Secrets {
  /** The text with each copy of a secret masked. Its lines keep their numbers. */
  readonly mask: (text: string) => string
  /** Whether a value that is given to a chart is known to end up outside Secrets, and only there. */
  readonly isPublicValue: (text: string) => boolean
  /** Whether Flux reads the values of a chart, or variables, from a ConfigMap with this name. */
  readonly isValuesSource: (name: string) => boolean
  /** For the key of a cached result: the data that determines `mask`, including the secret values. */
  readonly maskInputs?: () => unknown
}

export interface ChartInput {
  readonly chart: Chart
  /** The values that the user supplies. */
  readonly values: ValueMap
}

/** A Helm release, with the objects that it renders. They are absent if the chart fails to render. */
export interface ReleaseOrigin extends ChartInput {
  readonly manifests?: readonly Manifest[]
}

export const MASK = '***'

/** A shorter part of a secret counts only under a key such as `password`. */
export const MIN_PART_LENGTH = 6
const MAX_WORD_LENGTH = 9

/** `admin`, `Staging`, `5432`, `a-b`. Inside a sentence, such a text is more likely a coincidence than a copy. */
export const isShortWord = (text: string): boolean =>
  text.length < MIN_PART_LENGTH || (text.length <= MAX_WORD_LENGTH && /^(?:[A-Z]?[a-z]+|[A-Z]+|[\d.]+)$/.test(text))

/** All that masking takes from a Helm release that has no secrets. */
export interface PublicWords {
  /** The keys of the chart's default values. */
  readonly keys: readonly string[]
  /** The values that the templates use. */
  readonly values: readonly string[]
}
