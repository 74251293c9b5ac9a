/**
 * Defines the candidates of `kubefold check --search-values`, which renders a Helm chart with many different values to
 * find bugs in it. A candidate is a set of changes to the user's Helm values, like a few `--set` flags. An override
 * sets one value, as one `--set` flag does.
 */
import type { JsonValue } from '../../../std/json-value.ts'

/** The keys from the top of a chart's values down to one value. */
export type ValuePath = readonly string[]

/** The path of a key of `--set`, such as `hosts[0].name`. */
export const pathOfSetKey = (key: string): ValuePath => key.split(/[.[\]]/).filter(Boolean)

/**
 * The source of a value. `switch` is a boolean that was flipped. `chart`
 * is a value that the chart names in a comparison, its schema or a commented example. `generated` is a value that
 * kubefold invented to fit the expected type.
 */
export type ValueOrigin = 'switch' | 'chart' | 'generated'

/**
 * A finer form of `ValueOrigin`. Three kinds of value come from the chart: a `switch`, a `word` that a template, a schema or a comment
 * offers, and an `example`. An invented value is `typed` if the schema or its Kubernetes field gives its type, and otherwise a
 * `guess`. A `removal` empties a default.
 */
export type Provenance = 'switch' | 'word' | 'example' | 'typed' | 'guess' | 'removal'

const PROVENANCE_BY_ORIGIN = { switch: 'switch', chart: 'word', generated: 'guess' } as const

export const provenanceOf = ({ provenance, origin }: ValueOverride): Provenance =>
  provenance ?? PROVENANCE_BY_ORIGIN[origin]

export interface ValueOverride {
  readonly path: ValuePath
  readonly value: JsonValue
  readonly origin: ValueOrigin
  /** Refines `origin`. Read it with `provenanceOf`. */
  readonly provenance?: Provenance
  /** Other values that are just as plausible. A failure that one of them avoids is caused by the generated value. */
  readonly alternatives?: readonly JsonValue[]
}

export interface Candidate {
  /** The overrides are applied on top of the user's values. */
  readonly overrides: readonly ValueOverride[]
  /** Replaces the name of the release. */
  readonly releaseName?: string
  /** Custom APIs that `.Capabilities` lists in addition. */
  readonly apiVersions?: readonly string[]
  /**
   * Renders only the templates whose `templateNameOf` starts with this. That is fast, but the result is only a hint,
   * because templates and objects can depend on each other.
   */
  readonly onlyTemplates?: string
}

/** `server/service.yaml` for `web/templates/server/service.yaml`. It is undefined for a file that is no template. */
export function templateNameOf(path: string): string | undefined {
  const parts = `/${path}`.split('/templates/')
  return parts.length > 1 ? parts.at(-1) : undefined
}

/** The candidate that leaves the user's values as they are. */
export const NO_OVERRIDES: Candidate = { overrides: [] }
