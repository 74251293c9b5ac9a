/**
 * Validates unique items in set and map lists, and the TypeMeta and metadata of embedded resources.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{listtype,objectmeta}/validation.go
 */
import { metadataProblems } from '../meta-validation.ts'
import { pathSegment } from '../path-segment.ts'
import type { Problem } from '../problem.ts'
import { dns1035Label } from '../validate/formats.ts'
import { duplicate, invalid, required } from '../validate/problems.ts'
import { eachInside, isJsonMap, isResource, type JsonMap, type Schema } from './inside.ts'

/** An item's identity: its value, or its list-map keys. */
function nameOf(item: unknown, schema: Schema): unknown {
  if (schema['x-kubernetes-list-type'] !== 'map') return item
  const map = isJsonMap(item) ? item : {}
  const keys = (schema['x-kubernetes-list-map-keys'] ?? []).filter((key) => key in map)
  return Object.fromEntries(keys.map((key) => [key, map[key]]))
}

/** Only the second occurrence is reported. */
function repeated(list: readonly unknown[], schema: Schema, place: string): readonly Problem[] {
  const counts = new Map<string, number>()
  return list.flatMap((item, index) => {
    const name = nameOf(item, schema)
    const text = JSON.stringify(name)
    const count = (counts.get(text) ?? 0) + 1
    counts.set(text, count)
    return count === 2 ? [duplicate(`${place}[${index}]`, name)] : []
  })
}

function listsIn(value: unknown, schema: Schema, place: string, problems: Problem[]): void {
  const type = schema['x-kubernetes-list-type']
  if (Array.isArray(value) && (type === 'set' || type === 'map')) problems.push(...repeated(value, schema, place))
  eachInside(value, schema, place, (inner, known, there) => listsIn(inner, known, there, problems))
}

export function listProblems(object: JsonMap, schema: Schema): readonly Problem[] {
  const problems: Problem[] = []
  listsIn(object, schema, '', problems)
  return problems
}

function kindProblems(kind: unknown, field: string): readonly Problem[] {
  if (kind === undefined) return [required(field)]
  if (kind === '') return [invalid(field, kind, 'must not be empty')]
  const details = dns1035Label(String(kind).toLowerCase())
  const text = `may have mixed case, but should otherwise match: ${details.join()}`
  return details.length > 0 ? [invalid(field, kind, text)] : []
}

function versionProblems(apiVersion: unknown, field: string): readonly Problem[] {
  if (apiVersion === undefined) return [required(field)]
  return apiVersion === '' ? [invalid(field, apiVersion, 'must not be empty')] : []
}

function metadataIn({ metadata }: JsonMap, place: string): readonly Problem[] {
  if (!isJsonMap(metadata)) return []
  const rules = { namespaced: Boolean(metadata.namespace), name: pathSegment, plainFinalizers: true }
  const problems = metadataProblems({ ...metadata, name: String(metadata.name ?? 'unnamed') }, rules)
  return problems.map((problem) => ({ ...problem, field: `${place}.${problem.field}` }))
}

function objectsIn(value: unknown, schema: Schema, place: string, problems: Problem[]): void {
  if (place !== '' && isResource(schema) && isJsonMap(value))
    problems.push(
      ...versionProblems(value.apiVersion, `${place}.apiVersion`),
      ...kindProblems(value.kind, `${place}.kind`),
      ...metadataIn(value, place),
    )
  eachInside(value, schema, place, (inner, known, there) => objectsIn(inner, known, there, problems))
}

export function embeddedProblems(object: JsonMap, schema: Schema): readonly Problem[] {
  const problems: Problem[] = []
  objectsIn(object, schema, '', problems)
  return problems
}
