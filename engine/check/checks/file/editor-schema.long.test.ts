import { Ajv } from 'ajv'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import '../../../parts/index.ts'
import { FAULT_ALIASES } from '../../../search/faults/catalogue.ts'
import { FAULT_KINDS } from '../../../search/faults/kinds.ts'
import { jsonSchemaOf, schemasAt } from '../../schema/json-schema.ts'
import { checkJsonSchema } from './editor-schema.ts'
import { readCheckFile } from './read-check.ts'
import { STEP_FORMS } from './read-steps.ts'
import { checkSchema } from './schema.ts'

const isValid = new Ajv({ allowUnionTypes: true, strictTypes: true }).compile(checkJsonSchema())

const BASE = { expect: [{ converges: true }], traffic: [{ name: 'shop', url: 'http://web/', rate: '1/s' }] }
const checkOf = (spec) => ({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'a' }, spec })
const isRead = (spec) => readCheckFile(checkOf(spec)).errors.length === 0
const disagreements = (specs) =>
  specs
    .filter((spec) => isValid(checkOf({ ...BASE, ...spec })) !== isRead({ ...BASE, ...spec }))
    .map((spec) => JSON.stringify(spec))

/** Every mapping with one or two of the fields at a path, with their documented examples as values. */
function pairsAt(path, values = {}) {
  const { properties } = schemasAt(jsonSchemaOf(checkSchema), ['spec', ...path])[0]
  const examples = Object.entries(properties).map(([name, field]) => [name, field.examples[0]])
  const fields = Object.entries({ ...Object.fromEntries(examples), ...values })
  return fields.flatMap((one, index) => fields.slice(index).map((other) => Object.fromEntries([one, other])))
}

test.each([{}, { generate: 'Pod' }, { when: 'ready' }])(
  'the reader and the schema agree on expectations with %j',
  (form) => {
    const pairs = pairsAt(['expect', 0], { after: 'deployed', lasting: '1m' })
    expect(disagreements(pairs.map((pair) => ({ expect: [{ ...form, ...pair }] })))).toEqual([])
  },
)

test.each([{}, { run: 'echo $zone' }, { wait: 'true' }, { fault: 'NodeCrash' }, { traffic: 'shop' }, { image: 'web' }])(
  'the reader and the schema agree on steps with %j',
  (form) => {
    const steps = pairsAt(['steps', 0], { run: 'echo $zone', on: 'app=web' }).map((pair) => ({ ...pair, ...form }))
    const hasTwoActions = (step) => Object.keys(STEP_FORMS).filter((action) => action in step).length > 1
    expect(disagreements(steps.filter((step) => !hasTwoActions(step)).map((step) => ({ steps: [step] })))).toEqual([])
    // The reader may only warn that it ignores a second action, and JSON Schema has no warnings.
    for (const step of steps.filter(hasTwoActions)) {
      const check = checkOf({ ...BASE, steps: [step] })
      const { errors, warnings } = readCheckFile(check)
      expect([isValid(check), errors.length + warnings.length > 0]).toEqual([false, true])
    }
  },
)

test('the reader and the schema agree on the target of each fault', () => {
  const choices = [{}, { target: 'a' }, { target: 'a', all: true }, { forEach: 'zone' }, { forEach: 'workload' }]
  const faults = [...FAULT_KINDS, ...Object.keys(FAULT_ALIASES)]
  expect(disagreements(faults.flatMap((fault) => choices.map((one) => ({ steps: [{ fault, ...one }] }))))).toEqual([])
})

test('the reader and the schema agree on the other fields', () => {
  const specs = [
    ...pairsAt([]),
    ...pairsAt(['faults'], { longest: '1m' }).map((pair) => ({ faults: { search: 'exhaustive', ...pair } })),
    ...[0, '0', 30, '30', '1m30s', '.5h', '1.s', '+1s', '-1s', '5 m', '5min', '1d', ''].map((lasts) => ({ lasts })),
    ...[0, 5, '5/s', '5 / min', '5rps'].map((rate) => ({ steps: [{ traffic: 'shop', rate }] })),
    ...['8Gi', '8G', '8e9', 8e9, '8GB', 'lots', -1].map((memory) => ({ nodes: [{ count: 1, memory }] })),
    ...['web', 'web:80', 'https://web/a'].map((url) => ({ traffic: [{ name: 'a', rate: '1/s', url }] })),
    ...parse('[a, {}, {path: a, chart: b}, {path: a, values: [b]}, {chart: a, values: [b]}]').map((source) => ({
      manifests: [source],
    })),
    ...parse('[{}, {object: a/b}, {object: a/b, field: c}, {value: a, replicas: a/b}, {value: a, field: c}]').map(
      (subject) => ({ vary: { from: 1, to: 2, ...subject } }),
    ),
  ]
  expect(disagreements(specs)).toEqual([])
})

test.each([
  ['{}', false],
  ['steps: [{run: ls}]', false],
  ['steps: [{wait: ready, mayFail: true}]', false],
  ['steps: [{run: ls}, {wait: ready}]', true],
  ['steps: [{run: ls, refused: denied}]', true],
  ['expect: [{never: {metadata: {name: a}}}]', false],
  ['expect: [{never: {kind: Pod}}]', true],
])('both say that the spec %s is valid: %s', (text, expected) => {
  expect([isValid(checkOf(parse(text))), isRead(parse(text))]).toEqual([expected, expected])
})

test.each([
  ['{apiVersion: apps/v1, kind: Deployment, spec: {replicas: 1}}', true],
  ['{apiVersion: example.com/v1, kind: Check}', true],
  ['', true],
  ['{apiVersion: kubefold/v1, kind: Chek}', false],
  ['{apiVersion: v1, kind: Check}', false],
  ['{spec: {}}', false],
])('the document %j may be beside a Check: %s', (text, expected) => {
  expect(isValid(parse(text))).toBe(expected)
})
