/**
 * The estimated cost limits for a CRD's CEL rules. Each rule's worst-case cost is multiplied by its maximum
 * cardinality, which maxItems and maxProperties reduce.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/{validation,cel_validation}.go
 */
import { capped } from '../../lang/cel/cost.ts'
import type { Problem } from '../problem.ts'
import { forbidden } from '../validate/problems.ts'
import { itemSchema, othersSchema, type Schema } from './inside.ts'
import { type Beside, type ReadExpression, readRules } from './rules.ts'
import { mostTimes } from './sizes.ts'

const EXPRESSION_LIMIT = 10_000_000
const SCHEMA_LIMIT = 100_000_000

function overrun(what: string, cost: number, limit: number): string {
  const times = cost / limit
  const factor = times > 100 ? 'more than 100' : times.toFixed(times < 1.5 ? 6 : 1)
  return `${what} exceeds budget by factor of ${factor}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`
}

/** Undefined means unbounded. */
type Times = number | undefined

const times = (outside: Times, most: number | undefined): Times =>
  outside === undefined || most === undefined ? undefined : outside * Math.max(most, 0)

/** All rules in a schema, innermost first, with their total costs. */
function rulesIn(beside: Beside, often: Times): readonly ReadExpression[] {
  const { schema, path, lost } = beside
  const { properties = {}, maxItems, maxProperties } = schema
  const [items, others] = [itemSchema(schema), othersSchema(schema)]
  const isKeyed = schema['x-kubernetes-list-type'] === 'map'
  const inner = (of: Schema, step: string, how: Times, apart: string | undefined) =>
    rulesIn({ schema: of, path: `${path}.${step}`, lost: apart }, how)
  return [
    ...(items ? inner(items, 'items', times(often, maxItems), lost ?? (isKeyed ? undefined : path)) : []),
    ...Object.keys(properties)
      .sort()
      .flatMap((name) => inner(properties[name]!, `properties[${name}]`, often, lost)),
    ...(others ? inner(others, 'additionalProperties', times(often, maxProperties), lost) : []),
    ...readRules(beside).map((read) =>
      read.is === 'rule' ? { ...read, cost: capped(read.cost * (often ?? mostTimes(schema))) } : read,
    ),
  ]
}

const tooDear = ({ at, is, cost }: ReadExpression): readonly Problem[] =>
  cost > EXPRESSION_LIMIT
    ? [
        forbidden(
          at,
          overrun(is === 'rule' ? 'estimated rule cost' : 'estimated messageExpression cost', cost, EXPRESSION_LIMIT),
        ),
      ]
    : []

const SHOWN = 4

function tooDearTogether(rules: readonly ReadExpression[], path: string): readonly Problem[] {
  const total = rules.reduce((sum, { cost }) => sum + cost, 0)
  if (total <= SCHEMA_LIMIT) return []
  const dearest = rules
    .filter(({ cost }) => cost >= SCHEMA_LIMIT / 100)
    .sort((one, other) => other.cost - one.cost)
    .slice(0, SHOWN)
  const words = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
  return [
    ...dearest.map(({ at }) => forbidden(at, words)),
    forbidden(
      path,
      overrun('x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema', total, SCHEMA_LIMIT),
    ),
  ]
}

/** Checks that rules compile, have the right type and fit the cost limits. */
export function unfitRules(schema: Schema, path: string): readonly Problem[] {
  const rules = rulesIn({ schema, path, isWhole: true }, 1)
  return [...rules.flatMap((rule) => [...tooDear(rule), ...rule.problems]), ...tooDearTogether(rules, path)]
}
