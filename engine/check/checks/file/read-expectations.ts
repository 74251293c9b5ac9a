/** Reads `spec.expect` of a Check: it fills in the defaults of each form, and compiles the conditions. */

import { ZONE_LABEL } from '../../../api/well-known-names.ts'
import {
  type CelCondition,
  type ConditionOptions,
  compileCondition,
  parseItemList,
} from '../../../conditions/expression.ts'
import { compilePartialObject } from '../../../conditions/partial/partial-object.ts'
import type { ConditionMistake } from '../../../conditions/problems/invalid-condition.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import type { Millis } from '../../../std/time.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import { partialObjectText } from '../explain/explain-partial-object.ts'
import {
  type CheckFieldPath,
  conditionsOf,
  defaultMillis,
  type Expectation,
  type Property,
  START_POINTS,
} from './check-file.ts'
import { addFieldError, type ProblemCollector, warnUnused } from './field-problems.ts'
import { CHECK_DEFAULTS, type ExpectationFields, type StepFields } from './schema.ts'

/** What the `after` of an expectation can name besides a step. `start` is another name for `deployed`. */
export const START_POINT_NAMES = [START_POINTS.deployed, 'start', START_POINTS.lastFault]

export function requireSource(
  collector: ProblemCollector,
  name: string,
  sources: readonly TrafficSource[],
  path: CheckFieldPath,
): void {
  const names = sources.map((source) => source.name)
  if (!names.includes(name))
    addFieldError(collector, path, { type: 'unknown-traffic', name, names, suggestion: closestName(name, names) })
}

function readPartialObject(
  collector: ProblemCollector,
  written: JsonObject,
  path: CheckFieldPath,
  { expected, forEach }: ConditionOptions,
): CelCondition | undefined {
  if (forEach !== undefined) return addFieldError(collector, path, { type: 'partial-object-for-each' })
  const compiled = compilePartialObject(written, partialObjectText(written), expected)
  if ('evaluate' in compiled) return compiled
  for (const { path: field, mistake } of compiled)
    addFieldError(collector, [...path, ...field], { type: 'invalid-partial-object', mistake })
  return undefined
}

/** The other fields, such as `when` and `wait`, only describe a situation, and so ban nothing. */
const EXPECTED_VALUES: ReadonlyMap<string, boolean> = new Map([
  ['always', true],
  ['eventually', true],
  ['stable', true],
  ['then', true],
  ['never', false],
])

const WORKLOAD_LISTS = ['deployments', 'statefulsets', 'daemonsets']
const ALL_WORKLOADS = WORKLOAD_LISTS.map((list) => `dyn(${list})`).join(' + ')

/** The items of a mixed list have no type. A call that suits none of its kinds would fail only during the run. */
function mistakeForEveryWorkload(text: string, type: 'bool' | 'int'): ConditionMistake | undefined {
  const [first, ...others] = WORKLOAD_LISTS.map((forEach) => compileCondition(text, type, { forEach }))
  return first && 'type' in first && others.every((other) => jsonEquals(other, first)) ? first : undefined
}

const LISTS_BY_WORD: ReadonlyMap<string, string> = new Map([
  ['workload', ALL_WORKLOADS],
  ['node', 'nodes'],
  ['zone', `nodes.labelled('${ZONE_LABEL}').map(n, n.metadata.labels['${ZONE_LABEL}']).distinct()`],
])

export function readCondition(
  collector: ProblemCollector,
  written: ExpectationFields['always'],
  path: CheckFieldPath,
  forEach?: string,
): CelCondition | undefined {
  const options = { expected: EXPECTED_VALUES.get(path.at(-1)!), forEach }
  if (written === undefined) return addFieldError(collector, path, { type: 'when-without-then' })
  if (typeof written !== 'string') return readPartialObject(collector, written as JsonObject, path, options)
  const type = path.at(-1) === 'steady' ? 'int' : 'bool'
  const compiled =
    (forEach === ALL_WORKLOADS && mistakeForEveryWorkload(written, type)) || compileCondition(written, type, options)
  return 'evaluate' in compiled ? compiled : addFieldError(collector, path, compiled)
}

/** The forms of an expectation, and the further fields that each one uses. */
export const EXPECTATION_FORMS = {
  always: ['forEach'],
  never: ['forEach'],
  sometimes: ['forEach'],
  eventually: ['forEach', 'within', 'for'],
  stable: ['forEach', 'within', 'for'],
  when: ['forEach', 'then', 'within'],
  converges: ['within', 'for'],
  steady: ['forEach', 'maxReversals'],
} as const

type Form = keyof typeof EXPECTATION_FORMS

export const COMMON_EXPECTATION_FIELDS = ['name', 'because', 'after']

function readProperty(
  collector: ProblemCollector,
  fields: ExpectationFields,
  form: Form,
  path: CheckFieldPath,
): Property | undefined {
  const within = fields.within ?? defaultMillis(CHECK_DEFAULTS.within)
  if (form === 'converges') return { is: form, within, for: fields.for ?? defaultMillis(CHECK_DEFAULTS.convergesFor) }
  const forEach = fields.forEach && (LISTS_BY_WORD.get(fields.forEach) ?? fields.forEach)
  const list = forEach === undefined ? undefined : parseItemList(forEach)
  if (list && 'type' in list) return addFieldError(collector, [...path, 'forEach'], list)
  return readConditions(collector, { ...fields, forEach, within }, form, path)
}

function readConditions(
  collector: ProblemCollector,
  fields: ExpectationFields & { readonly within: Millis },
  form: Exclude<Form, 'converges'>,
  path: CheckFieldPath,
): Property | undefined {
  const { forEach, within } = fields
  const condition = readCondition(collector, fields[form], [...path, form], forEach)
  if (form === 'steady')
    return condition && { is: form, condition, maxReversals: fields.maxReversals ?? CHECK_DEFAULTS.maxReversals }
  if (form === 'when') {
    const consequence = readCondition(collector, fields.then, [...path, 'then'], forEach)
    return condition && consequence && { is: form, condition, consequence, within }
  }
  if (form !== 'eventually' && form !== 'stable') return condition && { is: form, condition }
  const holdsFor = fields.for ?? (form === 'stable' ? defaultMillis(CHECK_DEFAULTS.stableFor) : 0)
  return condition && { is: 'eventually', condition, within, for: holdsFor }
}

/** The fields that expectations depend on. */
interface ExpectFields {
  readonly steps?: readonly Pick<StepFields, 'name'>[] | undefined
  readonly traffic?: readonly TrafficSource[] | undefined
  readonly duration?: Millis | undefined
  readonly expect: readonly ExpectationFields[]
}

function readStartPoint(collector: ProblemCollector, after: string, path: CheckFieldPath, spec: ExpectFields): string {
  // An Exploration has its expectations at the top level, and no recorded installation.
  const points = path[0] === 'spec' ? [...START_POINT_NAMES, 'installStart'] : START_POINT_NAMES
  const steps = (spec.steps ?? []).flatMap(({ name }) => name ?? [])
  const names = [...points, ...steps]
  if (!names.includes(after))
    addFieldError(collector, [...path, 'after'], {
      type: 'unknown-step',
      name: after,
      suggestion: closestName(after, names),
    })
  if (after === 'installStart' && !steps.includes(after)) return START_POINTS.installStart
  return after === 'start' ? START_POINTS.deployed : after
}

function expectationAsWritten(property: Property, form: Form, forEach?: string): string {
  if (!('condition' in property)) return form
  if (forEach)
    return `for each ${LISTS_BY_WORD.has(forEach) ? '' : 'of '}${forEach}, ${expectationAsWritten(property, form)}`
  const { text } = property.condition
  return property.is === 'when' ? `when ${text}, then ${property.consequence.text}` : `${form} ${text}`
}

export function validateTrafficQueries(
  collector: ProblemCollector,
  property: Property,
  { traffic = [], duration = Number.POSITIVE_INFINITY }: Pick<ExpectFields, 'traffic' | 'duration'>,
  firstPath: CheckFieldPath,
): void {
  for (const [position, { trafficQueries }] of conditionsOf(property).entries()) {
    const path = position === 0 ? firstPath : firstPath.with(-1, 'then')
    for (const source of new Set(trafficQueries.map((query) => query.source)))
      requireSource(collector, source, traffic, path)
    const window = Math.max(0, ...trafficQueries.map((query) => query.window ?? 0))
    if (window > duration) addFieldError(collector, path, { type: 'window-exceeds-run', window })
  }
}

function readExpectation(
  collector: ProblemCollector,
  spec: ExpectFields,
  index: number,
  parent: CheckFieldPath,
): Expectation | undefined {
  const fields = spec.expect[index]!
  if ('generate' in fields) return undefined
  const path = [...parent, 'expect', String(index)]
  const forms = Object.keys(EXPECTATION_FORMS) as readonly Form[]
  const [form, second] = forms.filter((name) => name in fields)
  if (!form || second) return addFieldError(collector, path, { type: 'not-exactly-one-form', forms })
  warnUnused(collector, fields, path, form, [...COMMON_EXPECTATION_FIELDS, form, ...EXPECTATION_FORMS[form]])
  const { name, because, after } = fields
  const property = readProperty(collector, fields, form, path)
  if (property) validateTrafficQueries(collector, property, spec, [...path, form])
  // `eventually`, `stable` and `converges`, which have `for`, start at the end by default.
  const defaultStartPoint = property && 'for' in property ? START_POINTS.end : START_POINTS.deployed
  const appliesFrom = after === undefined ? defaultStartPoint : readStartPoint(collector, after, path, spec)
  if (!property) return undefined
  const description = {
    text: expectationAsWritten(property, form, fields.forEach),
    ...(name && { name }),
    ...(because && { because }),
  }
  const deadline = form === 'eventually' && fields.within === undefined && { hasDefaultDeadline: true as const }
  const length = fields.for !== undefined && { hasExplicitFor: true as const }
  return { ...property, ...description, ...deadline, ...length, appliesFrom, path: [...path, form] }
}

/** `parent` is the path of the object that has the field `expect`. */
export const readExpectations = (
  collector: ProblemCollector,
  spec: ExpectFields,
  parent: CheckFieldPath,
): readonly Expectation[] =>
  spec.expect.flatMap((_fields, index) => readExpectation(collector, spec, index, parent) ?? [])
