/**
 * Groups the errors in a CRD by mistake. The API server rejects one mistake with many errors: for each version that repeats the schema, each
 * field that is defaulted from the wrong one, and each CEL rule that it affects.
 */
import { groupBy } from '../../../std/group-by.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import { parseCelProblem } from './parse-api-error.ts'

/** If all versions have the same schema, the API server names these fields of its internal type, which no manifest has. */
export const writtenField = (field: string): string =>
  field
    .replace(/^spec\.validation\b/, 'spec.versions[0].schema')
    .replace(/^spec\.(subresources|additionalPrinterColumns|selectableFields)\b/, 'spec.versions[0].$1')
    .replace(/^spec\.version$/, 'spec.versions[0].name')

/** The fields that are defaulted from others, or must agree with them. */
const DERIVED_FROM: ReadonlyMap<string, readonly string[]> = new Map([
  ['metadata.name', ['spec.names.plural', 'spec.group']],
  ['spec.names.singular', ['spec.names.kind']],
  ['spec.names.listKind', ['spec.names.kind']],
  ['spec.version', ['spec.versions[0].name']],
  ['status.storedVersions', ['spec.versions']],
])

/** The error of the field from which the field of this error is derived. */
const underlyingError = (error: ApiError, all: readonly ApiError[]): ApiError | undefined =>
  all.find(({ field }) => DERIVED_FROM.get(error.field)?.includes(field))

/** `SCHEMA.x-kubernetes-validations[0].rule` */
const RULE_FIELD = /^(.*)\.x-kubernetes-validations\[\d+]\.\w+$/

/** The path within a version, so that the same mistake in two versions has the same path. */
const inAnyVersion = (field: string): string => writtenField(field).replace(/^spec\.versions\[\d+]\.(?!name)/, '')

/** The path of the schema that has the CEL rule, or undefined for an error that is not about a rule. */
const schemaOfRule = ({ field }: ApiError): string | undefined => RULE_FIELD.exec(inAnyVersion(field))?.[1]

/** A rule reads only its own schema and what is below it. So rules share a mistake only if one's schema contains the other's. */
function outermostSchema(schema: string, candidates: readonly string[]): string {
  const containing = candidates.filter((candidate) => schema.startsWith(`${candidate}.`))
  return containing.toSorted((left, right) => left.length - right.length)[0] ?? schema
}

/** A rule within a list or map runs once for each item, so its cost also depends on the bound of that list or map. */
const costScopeOf = (error: ApiError): string =>
  (schemaOfRule(error) ?? '').replace(/\.(?:items|additionalProperties)(?:\..*)?$/, '')

/** One list or string without a bound makes every rule that reads it too costly, and then the whole schema. */
function costMistakeKey(error: ApiError, all: readonly ApiError[]): string {
  const costlyRules = all.filter((candidate) => parseCelProblem(candidate)?.type === 'rule-cost')
  const rule = costlyRules.find(({ field }) => field === error.field) ?? costlyRules[0]
  return rule ? `cost in ${outermostSchema(costScopeOf(rule), costlyRules.map(costScopeOf))}` : 'total cost'
}

function readsUndefinedField(error: ApiError, name: string): boolean {
  const problem = parseCelProblem(error)
  return problem?.type === 'undefined-fields' && problem.names.includes(name)
}

/** The same for all errors that one correction removes. */
function mistakeKey(error: ApiError, all: readonly ApiError[]): string {
  const underlying = underlyingError(error, all)
  if (underlying) return mistakeKey(underlying, all)
  const { field } = error
  if (field.startsWith('spec.names.') && error.type === 'required') return 'missing names'
  const problem = parseCelProblem(error)
  if (problem?.type === 'rule-cost' || problem?.type === 'total-cost') return costMistakeKey(error, all)
  const schema = schemaOfRule(error)
  if (schema === undefined) return inAnyVersion(field)
  if (problem?.type === 'undefined-fields') {
    const name = problem.names[0]!
    const readers = all.filter((candidate) => readsUndefinedField(candidate, name))
    const schemas = readers.flatMap((reader) => schemaOfRule(reader) ?? [])
    return `undefined ${name} in ${outermostSchema(schema, schemas)}`
  }
  if (problem?.type === 'mismatched-types') return `types in ${schema}`
  // `optionalOldSelf` is rejected whenever its rule does not compile.
  const ruleField = field.replace(/\.optionalOldSelf$/, '.rule')
  const ruleError = ruleField === field ? undefined : all.find((candidate) => candidate.field === ruleField)
  return ruleError ? mistakeKey(ruleError, all) : inAnyVersion(field)
}

interface CrdMistake {
  readonly error: ApiError
  /** The other errors that correcting it removes. */
  readonly related: readonly ApiError[]
}

export function groupByMistake(errors: readonly ApiError[]): readonly CrdMistake[] {
  return [...groupBy(errors, (error) => mistakeKey(error, errors)).values()].map((group) => {
    const root = group.find((error) => !underlyingError(error, errors))!
    return { error: root, related: group.filter((error) => error !== root) }
  })
}
