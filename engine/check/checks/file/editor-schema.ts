/**
 * Builds the JSON Schema of a Check file, for editors. It starts from the zod schema, and adds the rules that kubefold otherwise checks
 * after parsing, such as that an expectation with `when` needs `then`. It takes them from the same tables as that code.
 *
 * A `Rule` is a piece of JSON Schema. A form is one of the alternative shapes of a mapping, such as a step with `run` or one with `wait`.
 * To offer a field means that an editor suggests it.
 *
 * The schema does not validate conditions, scripts, names that refer to other fields, or limits on parsed values, such as the longest
 * duration. The manifests beside a Check in the same file are not validated either (see `MANIFEST`).
 */
import { defaultTargetOf, FAULT_ALIASES } from '../../../search/faults/catalogue.ts'
import { FAULT_KINDS, type FaultKind } from '../../../search/faults/kinds.ts'
import { DURATION_UNITS } from '../../../std/duration.ts'
import { groupBy } from '../../../std/group-by.ts'
import { getOwn } from '../../../std/own.ts'
import { CHART_ONLY_FIELDS } from '../../config/sources-schema.ts'
import { HOST_AND_PORT, HTTP_URL, RATE } from '../../config/traffic-schema.ts'
import {
  fieldIsOneOf,
  forbids,
  implies,
  offeringOnly,
  offers,
  oneFormOf,
  type Rule,
  requires,
  requiresAny,
} from '../../schema/forms.ts'
import { type JsonSchema, jsonSchemaOf } from '../../schema/json-schema.ts'
import { aliasesAt, KIND_FIELDS } from './aliases.ts'
import { COMMON_EXPECTATION_FIELDS, EXPECTATION_FORMS } from './read-expectations.ts'
import { canHitWorkload, subjectsOf } from './read-for-each.ts'
import { GENERATE_FIELDS } from './read-generated.ts'
import { COMMON_STEP_FIELDS, faultFieldsOf, STEP_FORMS } from './read-steps.ts'
import { checkSchema } from './schema.ts'
import { SUBJECT_FIELDS } from './vary-schema.ts'

type Path = readonly string[]

const spellingsOf = (path: Path, field: string): readonly string[] => [
  field,
  ...[...aliasesAt(path)].flatMap(([alias, name]) => (name === field ? alias : [])),
]

function expectationRules(schema: JsonSchema): readonly Rule[] {
  const forms: Readonly<Record<string, readonly string[]>> = { ...EXPECTATION_FORMS, generate: GENERATE_FIELDS }
  const ofGenerate = [...COMMON_EXPECTATION_FIELDS, 'generate', ...GENERATE_FIELDS]
  const generateRules = [
    forbids(Object.keys(schema.properties!).filter((name) => !ofGenerate.includes(name))),
    oneFormOf(schema, ['refused', 'admitted'], () => ({ fields: [] })),
  ]
  return [
    oneFormOf(schema, Object.keys(forms), (form) => ({
      fields: forms[form]!,
      rules: form === 'generate' ? generateRules : [forbids(GENERATE_FIELDS)],
    })),
    implies(requires('when'), requires('then')),
  ]
}

function faultRules(schema: JsonSchema, path: Path): readonly Rule[] {
  const targets = spellingsOf(path, 'target')
  // A target is taken for a selector if it has `=` or `(`, as in `app=web` or `app in (web)`.
  const selector = { type: 'string', pattern: '[=(]' }
  const hasSelector = { patternProperties: { [`^(${targets.join('|')})$`]: selector } }
  function rulesOf(fault: FaultKind): readonly Rule[] {
    const fields = faultFieldsOf(fault)
    const subjects = subjectsOf(fault)
    return [
      offers(schema, canHitWorkload(fault) ? [...fields, 'owner'] : fields),
      { properties: { forEach: subjects.length > 0 && { ...schema.properties!.forEach, enum: subjects } } },
      ...(defaultTargetOf(fault) === undefined ? [requiresAny([...targets, 'forEach'])] : []),
      ...(fields.includes('all') ? [implies(fieldIsOneOf('all', [true]), hasSelector)] : []),
    ]
  }
  const alike = groupBy(FAULT_KINDS, (fault) => JSON.stringify(rulesOf(fault)))
  const byKind = [...alike.values()].map((faults) => {
    const aliases = Object.keys(FAULT_ALIASES).filter((alias) => faults.includes(FAULT_ALIASES[alias]!))
    return implies(fieldIsOneOf('fault', [...faults, ...aliases]), ...rulesOf(faults[0]!))
  })
  return [...byKind, implies(requires('forEach'), forbids(targets))]
}

function stepRules(schema: JsonSchema, path: Path): readonly Rule[] {
  const rules: Readonly<Record<keyof typeof STEP_FORMS, readonly Rule[]>> = {
    run: [
      offers(schema, ['forEach', 'refused']),
      { properties: { refused: { type: 'string', pattern: '\\S' } } },
      implies(fieldIsOneOf('mayFail', [true]), forbids(['refused'])),
    ],
    wait: [forbids(['forEach', 'refused', 'at'])],
    fault: [forbids(['refused']), ...faultRules(schema, path)],
    traffic: [forbids(['forEach', 'refused']), requires('rate')],
    image: [forbids(['forEach', 'refused']), requiresAny(STEP_FORMS.image)],
  }
  const actions = Object.keys(STEP_FORMS) as readonly (keyof typeof STEP_FORMS)[]
  return [
    oneFormOf(schema, actions, (action) => ({ fields: STEP_FORMS[action], rules: rules[action] })),
    { if: requiresAny(['after', 'wait']), else: offers(schema, ['at']) },
    implies(requires('after'), forbids(['at'])),
  ]
}

/** Requires `expect`, unless a step is itself an expectation: one with `refused`, or a `wait` without `mayFail`. */
function specRules(): readonly Rule[] {
  const wait = { ...requires('wait'), not: fieldIsOneOf('mayFail', [true]) }
  const steps = { type: 'array', contains: { type: 'object', anyOf: [requires('refused'), wait] } }
  return [{ if: { ...requires('steps'), patternProperties: { '^steps$': steps } }, else: requires('expect') }]
}

const sourceRules = (schema: JsonSchema): readonly Rule[] => [
  oneFormOf(schema, ['path', 'chart'], (form) =>
    form === 'chart' ? { fields: CHART_ONLY_FIELDS } : { fields: [], rules: [forbids(CHART_ONLY_FIELDS)] },
  ),
]

const varyRules = (schema: JsonSchema): readonly Rule[] => [
  oneFormOf(schema, SUBJECT_FIELDS, (subject) =>
    subject === 'object'
      ? { fields: ['field'], rules: [requires('field')] }
      : { fields: [], rules: [forbids(['field'])] },
  ),
]

const budgetRules = (_schema: JsonSchema, path: Path): readonly Rule[] => [
  implies(
    { allOf: [fieldIsOneOf('search', ['exhaustive']), requires('durations')] },
    forbids(spellingsOf(path, 'maxDuration')),
  ),
]

interface Mapping {
  readonly rules: (schema: JsonSchema, path: Path) => readonly Rule[]
  /** The fields that are offered in every form. By default, all that are not deprecated. */
  readonly common?: readonly string[]
}

const MAPPINGS: Readonly<Record<string, Mapping>> = {
  spec: { rules: specRules },
  'spec.expect': { rules: expectationRules, common: COMMON_EXPECTATION_FIELDS },
  'spec.steps': { rules: stepRules, common: COMMON_STEP_FIELDS },
  'spec.faults': { rules: budgetRules },
  'spec.manifests': { rules: sourceRules, common: ['namespace'] },
  'spec.vary': { rules: varyRules, common: ['from', 'to', 'step'] },
}

/** Requires a string that matches the pattern, or the number 0, which needs no unit. */
const withUnit = (pattern: string): Rule => ({
  if: { type: 'number', minimum: 0, maximum: 0 },
  else: { type: 'string', pattern },
})

/** The syntax of scalars, such as `1m30s` for a duration and `500Mi` for a quantity. The key is the `title` of a schema, or its path. */
const SCALARS: Readonly<Record<string, Rule>> = {
  duration: withUnit(`^\\+?(0|((\\d+(\\.\\d*)?|\\.\\d+)(${DURATION_UNITS.join('|')}))+)$`),
  rate: withUnit(RATE.source),
  quantity: { pattern: '^\\+?[\\d.]*([numkMGTPE]|[KMGTPE]i|[eE][-+]?\\d+)?$', minimum: 0 },
  'spec.traffic.url': { pattern: `${HTTP_URL.source}|${HOST_AND_PORT.source}` },
}

function mappingSchema(schema: JsonSchema, path: Path): Rule {
  const names = Object.keys(schema.properties!)
  const properties = Object.fromEntries(
    names.map((name) => [name, refined(schema.properties![name]!, [...path, name])]),
  )
  const aliases = [...aliasesAt(path)]
  for (const [alias, name] of aliases)
    properties[alias] = { ...properties[name], deprecated: true, description: `An earlier name of "${name}".` }
  const complete = { ...schema, properties }
  const mapping = getOwn(MAPPINGS, path.join('.'))
  if (!mapping) return complete
  const oneSpelling = aliases.map(([alias, name]) => implies(requires(name), forbids([alias])))
  return {
    ...offeringOnly(complete, mapping.common ?? names),
    allOf: [...mapping.rules(complete, path), ...oneSpelling],
  }
}

/** Adds the rules of this file to a schema and to everything in it. `path` has no list indexes, as in `spec.steps.wait`. */
function refined(schema: JsonSchema, path: Path): Rule {
  const { items, anyOf, additionalProperties, title } = schema
  const syntax = getOwn(SCALARS, title ?? path.join('.'))
  if (syntax) return { ...schema, ...syntax }
  if (items) return { ...schema, items: refined(items, path) }
  if (anyOf) return { ...schema, anyOf: anyOf.map((branch) => refined(branch, path)) }
  if (schema.properties) return mappingSchema(schema, path)
  if (KIND_FIELDS.includes(path.join('.'))) return { ...schema, enum: [...schema.enum!, ...Object.keys(FAULT_ALIASES)] }
  if (typeof additionalProperties !== 'object') return { ...schema }
  // A condition that is a mapping is a partial object.
  const isCondition = /^spec\.(expect\.\w+|steps\.wait)$/.test(path.join('.'))
  return {
    ...schema,
    additionalProperties: refined(additionalProperties, [...path, '*']),
    ...(isCondition && requires('kind')),
  }
}

const fieldMatches = (name: string, pattern: string): Rule => ({
  patternProperties: { [`^${name}$`]: { type: 'string', pattern } },
})

/**
 * Matches a document that is a Kubernetes manifest, and no Check. Another project may have a kind `Check` too, but then its API group has
 * a domain.
 */
const MANIFEST: Rule = {
  ...requires('apiVersion', 'kind'),
  not: fieldMatches('apiVersion', '^kubefold'),
  anyOf: [{ not: fieldMatches('kind', '^Check$') }, fieldMatches('apiVersion', '\\.')],
}

/**
 * An editor applies it to each document of a file, so it accepts manifests and empty documents too.
 * @internal A test writes it to cli/schemas.
 */
export function checkJsonSchema(): Rule {
  const { $schema, title, description, ...check } = refined(jsonSchemaOf(checkSchema), [])
  return { $schema, title, description, if: { anyOf: [MANIFEST, { type: 'null' }] }, else: check }
}
