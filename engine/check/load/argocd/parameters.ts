/** What the generators of an ApplicationSet produce: one set of parameters for each Application. */
import { printed } from '../../../lang/go-template/values.ts'
import type { Budget } from '../../../std/budget.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { type GeneratorProblem, invalidGeneratorRule } from '../../findings/gitops/invalid-generator.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type LocatedField, locationOfField } from './field.ts'
import type { ArgoContext } from './repositories.ts'
import type { Renderer } from './templates.ts'

export interface TemplateParameters {
  /** Nested for Go templates. Otherwise flat, with dots in the keys. */
  readonly values: JsonObject
  /** The list elements and files that supplied them, strongest first. */
  readonly origins: readonly LocatedField[]
}

export interface GeneratorContext extends ArgoContext {
  readonly isGoTemplate: boolean
  /** A template reads the labels or annotations of a cluster. */
  readonly readsClusterMetadata: boolean
  readonly render: Renderer
  /** Counts the work of all generators, also for combinations that yield nothing. */
  readonly budget: Budget
  readonly findings: Finding[]
  /** They apply to all Applications of the ApplicationSet. */
  readonly doubts: Doubt[]
}

/** Reports a generator that Argo CD rejects. It produces nothing. */
export function rejectGenerator(
  { findings, title }: GeneratorContext,
  field: LocatedField,
  problem: GeneratorProblem,
): readonly never[] {
  findings.push(createFinding(invalidGeneratorRule, locationOfField(field), { ...problem, applicationSet: title }))
  return []
}

function flatEntriesOf(value: JsonValue, key: string): readonly (readonly [string, string])[] {
  // Every number is a float64 in Argo CD, so a large one is printed with an exponent.
  if (typeof value === 'number' || typeof value === 'bigint') return [[key, printed(Number(value))]]
  if (!isMap(value) && !isList(value)) return [[key, value === null ? '<nil>' : String(value)]]
  return Object.entries(value).flatMap(([name, child]) => flatEntriesOf(child, key === '' ? name : `${key}.${name}`))
}

/** `{a: {b: 1}}` as `{'a.b': '1'}`. */
export const flattened = (values: JsonObject): Readonly<Record<string, string>> =>
  Object.fromEntries(flatEntriesOf(values, ''))

/** Merges mappings at every depth. */
export function overridden(base: JsonObject, overrides: JsonObject): JsonObject {
  const merged = Object.entries(overrides).map(([key, value]) => {
    const earlier = getOwn(base, key)
    return [key, isMap(earlier) && isMap(value) ? overridden(earlier, value) : value]
  })
  return { ...base, ...Object.fromEntries(merged) }
}
