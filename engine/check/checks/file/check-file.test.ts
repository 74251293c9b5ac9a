import { expect, test } from 'vitest'
import { readManifests } from '../../load/files/read-manifests.ts'
import { checkWith } from '../fixtures.ts'
import { durationOf, START_POINTS } from './check-file.ts'
import { readCheckFile } from './read-check.ts'

function read(spec: string) {
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: ${spec}`
  return readCheckFile(readManifests(text, 'check.yaml').manifests[0]!.object)
}

const READY = 'expect: [{always: ready}]'

test('fields that are left out get their defaults', () => {
  const check = read(`{${READY}}`).check!
  expect(check).toMatchObject({ name: 'a', preset: 'three-nodes', faults: undefined, runs: undefined })
  expect(check.expect).toMatchObject([{ is: 'always', text: 'always ready', appliesFrom: 'deployed' }])
  expect(durationOf(check)).toBe(120_000)
})

test.each(['on', "'on'", 'target'])('the target of a fault can be written as %s', (key) => {
  const { check } = read(`{${READY}, steps: [{fault: NodeCrash, ${key}: node-1}]}`)
  expect(check?.steps).toMatchObject([{ at: 10_000, fault: 'NodeCrash', target: 'node-1', duration: 30_000 }])
})

test('earlier names mean the same as the standard names', () => {
  const { check, warnings } = read(`
  lasts: 1m
  steps: [{fault: LinkCut, on: node-1 node-2, lasts: 5s}]
  faults: {kinds: [LateNews], most: 2, apart: 3s, longest: 4s}
  expect: [{eventually: ready, lasting: 6s}]`)
  expect(warnings).toEqual([])
  expect(check).toMatchObject({
    duration: 60_000,
    steps: [{ fault: 'NetworkPartition', duration: 5000 }],
    faults: { kinds: ['WatchDelay'], max: 2, minInterval: 3000, maxDuration: 4000 },
    expect: [{ for: 6000 }],
  })
})

test('times are whole milliseconds', () => {
  expect(read(`{${READY}, duration: 1.1s}`).check?.duration).toBe(1100)
})

test('an error in an alias points at the alias', () => {
  expect(read(`{${READY}, lasts: soon}`).errors).toMatchObject([{ path: ['spec', 'lasts'] }])
})

test.each([
  ['{}', 'spec: missing required field "expect"'],
  ['[]', 'spec: must be a mapping'],
  [`{expects: [], ${READY}}`, 'unknown field "expects" Did you mean "expect"?'],
  ['{expect: [{always: ready, never: ready}]}', 'spec.expect[0]: must have exactly one of always, never'],
  ['{expect: [{always: 3}]}', 'spec.expect[0].always: must be a string'],
  ['{expect: [{always: pods.size()}]}', 'must be true or false, but has the type int'],
  ['{expect: [{always: "pods.all(p, p.fase == 1)"}]}', "undefined field 'fase' at column 14"],
  ['{expect: [{steady: ready}]}', 'must be an integer, but has the type bool'],
  [`{${READY}, overload: {for: 1m}}`, 'missing required field "cpuPercent"'],
  ['{expect: [{always: redy}]}', 'Did you mean "ready"?'],
  ['{expect: [{eventually: ready, within: soon}]}', 'spec.expect[0].within: "soon" is not a duration'],
  ['{expect: [{when: ready}]}', 'spec.expect[0].then: is required with "when"'],
  ['{steps: [{name: upgrade, run: ls}], expect: [{always: ready, after: upgarde}]}', 'Did you mean "upgrade"?'],
  [`{${READY}, steps: [{name: a, run: ls}, {name: a, run: ls}]}`, 'the name "a" is already in use'],
  [`{${READY}, steps: [{run: "echo 'a"}]}`, 'spec.steps[0].run: invalid shell syntax'],
  [`{${READY}, steps: [{after: 1s}]}`, 'spec.steps[0]: the step has no action'],
  [`{${READY}, steps: [{fault: NodeCrash}]}`, 'missing required field "target"'],
  [`{${READY}, faults: {kinds: [NodeCrahs]}}`, 'Did you mean "NodeCrash"?'],
  [`{${READY}, addOns: [metric-server]}`, 'Did you mean "metrics-server"?'],
  [`{${READY}, cluster: mine}`, 'one-node, two-nodes'],
  [`{${READY}, runs: 0}`, 'spec.runs: must be at least 1'],
  [`{${READY}, lints: {tidy: on}}`, 'spec.lints.tidy: there is no lint'],
])('%s is an error', (spec, expected) => {
  const { check, errors } = read(spec)
  expect(errors.map(({ message, fix }) => `${message} ${fix}`).join('\n')).toContain(expected)
  expect(check).toBeUndefined()
})

test.each([
  ['{expect: [{always: ready, within: 1m}]}', 'spec.expect[0].within: has no effect with "always"'],
  [`{${READY}, steps: [{run: ls, fault: NodeCrash}]}`, 'spec.steps[0].fault: has no effect with "run"'],
])('%s is accepted with a warning', (spec, message) => {
  expect(read(spec)).toMatchObject({ check: { name: 'a' }, errors: [], warnings: [{ message }] })
})

test.each([
  ['eventually: ready', { within: 300_000, for: 0, appliesFrom: '' }],
  ['stable: ready', { is: 'eventually', for: 120_000 }],
  ['converges: true', { for: 360_000, appliesFrom: '' }],
  ['when: ready, then: ready', { appliesFrom: 'deployed' }],
])('the expectation {%s} has the defaults %j', (expectation, defaults) => {
  expect(read(`{expect: [{${expectation}}]}`).check.expect).toMatchObject([defaults])
})

test.each([
  ['run: date, target: a', 'target'],
  ['fault: PodDeletion, target: a, duration: 1s', 'duration'],
  ['image: a, startup: 1s, mayFail: true', 'mayFail'],
])('in the step {%s}, "%s" has no effect', (step, field) => {
  expect(read(`{${READY}, steps: [{${step}}]}`).warnings).toMatchObject([
    { path: ['spec', 'steps', '0', field], fix: expect.any(String) },
  ])
})

test.each([
  ['image: a', 'image-without-change'],
  ['image: a, request: {}', 'image-without-change'],
  ['name: a', 'step-without-action'],
  ['name: start, run: date', 'duplicate-name'],
])('the step {%s} is rejected as %s', (step, type) => {
  expect(read(`{${READY}, steps: [{${step}}]}`).errors).toMatchObject([{ cause: { mistake: { type } } }])
})

test('an instant fault has no duration, and an empty list of controllers is none', () => {
  const { check } = read(`{${READY}, controllers: [], steps: [{fault: PodDeletion, target: a}]}`)
  expect(check.steps).toStrictEqual([
    { at: 10_000, fault: 'PodDeletion', target: 'a', duration: 0, path: ['spec', 'steps', '0'] },
  ])
  expect(check.controllers).toBeUndefined()
})

test('a step named installStart takes precedence over the start of the installation', () => {
  const startWith = (name) =>
    checkWith(`steps: [{name: ${name}, run: ls}], expect: [{always: ready, after: installStart}]`).expect[0].appliesFrom
  expect(startWith('other')).toBe(START_POINTS.installStart)
  expect(startWith('installStart')).not.toBe(START_POINTS.installStart)
})
