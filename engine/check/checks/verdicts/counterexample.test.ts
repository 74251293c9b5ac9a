import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkWith, HOLDS, snapshotWith } from '../fixtures.ts'
import { runOnce } from '../run/run.ts'
import { reproduce, stepsText, violationLengthOf } from './counterexample.ts'

test('steps are printed as YAML that reads back the same', () => {
  const steps = [
    '{after: 5s, name: "no", run: "date", mayFail: true}',
    '{after: 2s, image: "web:*", startup: 20s}',
    '{after: 0s, fault: NodeCrash, target: node-1, duration: 30s}',
    '{after: 1s, fault: PodDeletion, target: app=web}',
  ]
  expect(stepsText(checkWith(`${HOLDS}, steps: [${steps}]`).steps)).toEqual(steps)
})

test.each([
  ['always: ready', 'false-condition'],
  ['never: ready', 'forbidden-state'],
  ['eventually: ready', 'missed-deadline'],
  [`always: "!can('user:a', 'get', 'pods')"`, 'forbidden-state'],
])('a violation of {%s} is reported as %s', (text, type) => {
  const violation = { monitor: { expectation: checkWith(`expect: [{${text}}]`).expect[0] } }
  expect(violationLengthOf({ counterexample: { outage: { duration: 5 } }, violation })).toEqual({ type, duration: 5 })
  expect(violationLengthOf({ counterexample: {}, violation })).toBeUndefined()
})

test.each([
  ['always: "secrets.size() == 0"', 1000, { duration: 2000, hasEnded: true, view: 'api' }],
  ['steady: "1 / (1 - secrets.size())"', 1000, undefined],
  ['converges: true, after: deployed, within: 2s', 3000, undefined],
])('a Secret that exists from 1s to 3s violates {%s} at %i ms', (expectation, at, outage) => {
  const check = checkWith(
    `expect: [{${expectation}}], steps: [{after: 1s, run: kubectl create secret generic a}, {after: 2s, run: kubectl delete secret a}]`,
  )
  const run = runOnce(check, { ...snapshotWith(), replayRecording: { actions: [] } }, [])
  const { timeline, steps, ...counterexample } = reproduce({ seed: 1, run }).counterexample
  expect(counterexample).toStrictEqual({ seed: 1, at, pods: [], ...(outage && { outage }) })
  expect(steps).toHaveLength(2)
  expect(timeline.at(-1)).toMatchObject({ at, isViolation: true })
  expect(timeline.slice(0, 2).map(({ message }) => message)).toEqual([
    'kubectl create secret generic a',
    'Secret a is created',
  ])
})

test.each([
  ['always: "secrets.size() == 0"', '', 900],
  ['always: "secrets.size() == 0"', 'duration: 5m,', 299],
  ['always: "secrets.size() == 0"', 'duration: 5s,', 120],
  ['eventually: "secrets.size() == 0", within: 1s', 'duration: 5m,', 900],
])('a lasting violation of {%s} with {%s} is followed for %i seconds', (expectation, duration, seconds) => {
  const steps = 'steps: [{after: 1s, run: kubectl create secret generic a}]'
  const check = checkWith(`${duration} expect: [{${expectation}}], ${steps}`)
  const run = runOnce(check, { ...snapshotWith(), replayRecording: { actions: [] } }, [])
  expect(reproduce({ seed: 1, run }).counterexample.outage).toMatchObject({ duration: seconds * 1000, hasEnded: false })
})
