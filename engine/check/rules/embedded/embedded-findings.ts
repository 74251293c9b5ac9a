/** Reports the files and queries inside manifests that do not parse. */
import { memoize } from '../../../std/cache.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { Position } from '../../../std/yaml/problem.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { tooLargeRule } from '../../findings/cluster/too-large.ts'
import { type FileFormat, invalidEmbeddedFileRule } from '../../findings/manifests/invalid-embedded-file.ts'
import { invalidPromqlRule, querySubject } from '../../findings/manifests/invalid-promql.ts'
import { createFinding } from '../../findings/rule.ts'
import { hasString } from '../../load/files/strings.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import { stableTitle } from '../../model/findings/stable-text.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { fileSyntaxError, formatOfContent, formatOfName } from './formats.ts'
import type { QueryError } from './parsers/promql.ts'
import { isUnparsed, positionAtOffset, type Unparsed } from './parsers/syntax-error.ts'
import { placeInValue, type StringField } from './places.ts'
import { type EmbeddedQuery, queriesInPrometheusRule, queriesInValue } from './queries.ts'
import { queryErrorOf } from './query-errors.ts'
import { type EmbeddedValue, embeddedValuesOf } from './values.ts'

interface EmbeddedScope {
  readonly application: Application
  readonly options: ApplicationOptions
}

/** Undefined if a variable was substituted in the line: its value may be the checker's dummy value, and cause the error. */
function errorLocation({ options }: EmbeddedScope, field: StringField, at: Position): FindingLocation | undefined {
  const { place, variables } = placeInValue(options.inputFiles, field, at)
  return variables.length > 0 ? undefined : { place, object: titleOf(field.manifest) }
}

/** @param subject What was not parsed: `key "app.yaml"`. */
function unparsedFinding(
  { options }: EmbeddedScope,
  field: StringField,
  subject: string,
  { exceeded }: Unparsed,
): Finding {
  const { place } = placeInValue(options.inputFiles, field, { line: 1, column: 1 })
  const location = { place, object: titleOf(field.manifest) }
  return createFinding(tooLargeRule, location, { type: 'parser-limit', subject, limit: exceeded })
}

function invalidFileFindings(
  scope: EmbeddedScope,
  value: EmbeddedValue,
  format: FileFormat | undefined,
  old?: EmbeddedValue,
): readonly Finding[] {
  if (!format) return []
  const error = fileSyntaxError(value, format, old)
  if (isUnparsed(error)) return [unparsedFinding(scope, value, `${value.holder} "${value.name}"`, error)]
  const location = error && errorLocation(scope, value, error)
  if (!error || !location) return []
  const type = old ? 'stopped-parsing' : 'not-named-format'
  const { holder, name } = value
  const { line, reason } = error
  return [createFinding(invalidEmbeddedFileRule, location, { type, holder, name, format, line, reason })]
}

const namesVictoriaMetrics = memoize((object: JsonObject): boolean =>
  hasString(object, (text) => /victoria-?metrics|vmalert|metricsql/i.test(text)),
)

/** VictoriaMetrics reads the same rule files, PrometheusRules and dashboards, and its MetricsQL accepts much more. */
function mayUseMetricsQl({ application, options }: EmbeddedScope): boolean {
  const others = options.neighbours?.allManifests() ?? []
  return [application.manifests, others, options.environment.existing].some((manifests) =>
    manifests.some(({ object }) => namesVictoriaMetrics(object)),
  )
}

function locatedQueryFindings(
  scope: EmbeddedScope,
  query: EmbeddedQuery,
  error: QueryError | Unparsed,
): readonly Finding[] {
  if (isUnparsed(error)) return [unparsedFinding(scope, query.field, querySubject(query), error)]
  const position = positionAtOffset(query.text, error.offset)
  const location = errorLocation(scope, query.field, query.positionInField(position))
  if (!location) return []
  const { owner, name, key } = query
  return [createFinding(invalidPromqlRule, location, { type: error.type, owner, name, key, ...position })]
}

/** Locating an error reads its whole file. */
const MAX_INVALID_QUERIES = 50

/** @param queries Those of one file or PrometheusRule. */
function invalidQueryFindings(scope: EmbeddedScope, queries: readonly EmbeddedQuery[]): readonly Finding[] {
  const invalid = queries.flatMap((query) => {
    const error = queryErrorOf(query, () => mayUseMetricsQl(scope))
    return error ? { query, error } : []
  })
  return invalid.slice(0, MAX_INVALID_QUERIES).flatMap(({ query, error }) => locatedQueryFindings(scope, query, error))
}

/**
 * Parses the files and queries inside the manifests of an application.
 *
 * Only the first syntax error of a value is reported. Encrypted values are skipped, and the contents of a Secret are
 * never quoted.
 *
 * Queries are checked against the grammar of Prometheus 3. Only the balance of brackets and quotes is checked if a
 * query has a variable, if a dashboard does not state the type of its data source, or if the manifests mention
 * VictoriaMetrics.
 */
export function embeddedFindings(application: Application, options: ApplicationOptions): readonly Finding[] {
  const scope = { application, options }
  const values = application.manifests.flatMap(embeddedValuesOf)
  const queriesByFile = [...application.manifests.map(queriesInPrometheusRule), ...values.map(queriesInValue)]
  return [
    ...values.flatMap((value) => invalidFileFindings(scope, value, formatOfName(value.name))),
    ...queriesByFile.flatMap((queries) => invalidQueryFindings(scope, queries)),
  ]
}

/** The same in both revisions, although the hash in a generated name changes with the data. */
const embeddedValueId = ({ manifest, name }: EmbeddedValue): string =>
  `${stableTitle(titleOf(manifest)).replace(/-[0-9a-f]{8,}$/, '')} ${name}`

/** The format that the new value should still have. Undefined if `embeddedFindings` reports it, or it is rewritten in another format. */
function formatToKeep(old: EmbeddedValue, value: EmbeddedValue): FileFormat | undefined {
  const named = formatOfName(value.name)
  if (named) return fileSyntaxError(value, named) ? undefined : named
  const format = formatOfContent(old)
  return format && (formatOfContent(value) ?? format) === format ? format : undefined
}

/** The values that parsed in the base and no longer do, whatever their names. */
export function stoppedParsingFindings(
  before: Application,
  application: Application,
  options: ApplicationOptions,
): readonly Finding[] {
  const oldValues = new Map(before.manifests.flatMap(embeddedValuesOf).map((value) => [embeddedValueId(value), value]))
  return application.manifests.flatMap(embeddedValuesOf).flatMap((value) => {
    const old = oldValues.get(embeddedValueId(value))
    if (!old || old.text === value.text) return []
    return invalidFileFindings({ application, options }, value, formatToKeep(old, value), old)
  })
}
