/**
 * Validates the default values in a CRD schema against that schema.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go
 */
import { equalJson } from '../equal.ts'
import type { Problem } from '../problem.ts'
import { invalid, required } from '../validate/problems.ts'
import { isJsonMap, type Schema } from './inside.ts'
import { fieldOf, schemaProblems } from './match.ts'
import { pruned } from './prune.ts'

const WHOLE = fieldOf('')

function ownProblems(schema: Schema, path: string, isRoot: boolean): readonly Problem[] {
  const value = schema.default
  if (value === undefined || value === null) return []
  const at = `${path}.default`
  const isResource = isJsonMap(value) && (isRoot || schema['x-kubernetes-embedded-resource'])
  const missing = isResource ? ['apiVersion', 'kind'].filter((name) => !value[name]) : []
  const needed = missing.map((name) => required(`${at}.${name}`))
  if (isJsonMap(value) && !equalJson(pruned(value, schema), value))
    return [invalid(at, value, 'must not have unknown fields'), ...needed]
  if (needed.length > 0) return needed
  return schemaProblems(value, schema).map((problem) => ({
    ...problem,
    field: ['', WHOLE].includes(problem.field) ? at : `${at}.${problem.field}`,
  }))
}

const isSchema = (value: unknown): value is Schema => typeof value === 'object' && value !== null

export function defaultProblems(schema: Schema, path: string, isRoot = false): readonly Problem[] {
  const { properties = {}, additionalProperties, items } = schema
  return [
    ...ownProblems(schema, path, isRoot),
    ...(isSchema(items) ? defaultProblems(items, `${path}.items`) : []),
    ...Object.entries(properties ?? {}).flatMap(([name, one]) => defaultProblems(one, `${path}.properties[${name}]`)),
    ...(isSchema(additionalProperties) ? defaultProblems(additionalProperties, `${path}.additionalProperties`) : []),
  ]
}
