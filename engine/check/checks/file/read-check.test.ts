import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkWith, HOLDS } from '../fixtures.ts'
import { stepsText } from '../verdicts/counterexample.ts'
import { durationOf } from './check-file.ts'

const TRAFFIC = "traffic: [{name: shop, url: 'http://web/', rate: 1/s}]"

test.each([
  'traffic: shop, rate: 2.5/s',
  'traffic: shop, rate: 10/m, over: 5s',
  'traffic: shop, rate: 7/h',
  'image: web, startup: 20s',
  'image: web, request: {cpu: 5ms, memory: 2Mi}',
  'image: web, request: {memory: 3Ki}',
  'image: web, request: {memory: 1000}',
  "image: web, paths: {'/a': {status: 500, calls: [{url: 'db:80', timeout: 2s}]}}",
  'fault: NetworkDelay, target: app=web, all: true, delay: 2s, duration: 5s',
  'fault: ContainerCrash, target: app=web, container: "no"',
])('the step {%s} is printed as it was written', (step) => {
  const written = `{after: 1s, ${step}}`
  const [printed] = stepsText(checkWith(`${TRAFFIC}, steps: [${written}], ${HOLDS}`).steps)
  expect(printed).toBe(written)
})

const RAMP = 'steps: [{after: 10s, traffic: shop, rate: 2/s, over: 1m}]'
const OUTAGE = 'steps: [{after: 10s, fault: DnsOutage, duration: 30s}]'
const WINDOW = `always: "errorRate('shop', '5m') == 0"`

test.each([
  [`${OUTAGE}, ${HOLDS}`, 130],
  [`${TRAFFIC}, ${OUTAGE}, ${HOLDS}`, 160],
  [`${TRAFFIC}, ${RAMP}, ${HOLDS}`, 190],
  [`${TRAFFIC}, steps: [{after: 10s, run: date}], ${HOLDS}`, 130],
  [`${TRAFFIC}, ${RAMP}, expect: [{${WINDOW}}]`, 300],
  [`${TRAFFIC}, ${RAMP}, expect: [{${WINDOW}, after: lastFault}]`, 370],
  [`duration: 5s, ${OUTAGE}, ${HOLDS}`, 5],
])('a run with {%s} lasts %i seconds, and longer by the time of its waits', (spec, seconds) => {
  const check = checkWith(spec)
  expect([durationOf(check), durationOf({ ...check, waitingTime: 7 })]).toEqual([seconds * 1000, seconds * 1000 + 7])
})

test.each([
  ['replicas: deploy/web, from: 0, to: 500', { unit: 'integer', step: 1, subject: { type: 'replicas' } }],
  [
    'object: hpa/web, field: spec.maxReplicas, from: 1, to: 9, step: 2',
    { step: 2, subject: { type: 'field', name: 'hpa/web' } },
  ],
  ['startup: web, from: 10s, to: 29s', { unit: 'duration', from: 10_000, to: 29_000, step: 100 }],
  ['startup: web, from: 1.1s, to: 1.105s', { from: 1100, step: 1 }],
  ['rate: shop, from: 30/m, to: 2.5/s', { unit: 'rate', from: 0.5, to: 2.5, step: 0.1 }],
  ['value: wait, from: 0s, to: 1m', { unit: 'duration', step: 1000 }],
  ['value: count, from: 1, to: 2', { unit: 'integer' }],
])('"vary: {%s}" has the range %j', (fields, expected) => {
  expect(checkWith(`vary: {${fields}}, ${HOLDS}`).vary).toMatchObject(expected)
})
