import { expect, test } from 'vitest'
import { isAnswered, newContext } from '../questions.ts'
import '../../parts/index.ts'
import { object, pod, readyStatus, snapshotWith, worldWith } from '../../check/checks/fixtures.ts'
import { compileCondition } from '../expression.ts'
import { createCelEnvironment, kindNamed } from './library.ts'

const WIDGETS = "objects('widgets.example.com')"
const HAS_STATUS = `${WIDGETS}.all(w, has(w.status))`
const widget = (name: string, ready?: string) => object('Widget', name, ready && { status: readyStatus(ready) })
const resultOf = (text: string, ...objects) => compileCondition(text).evaluate(snapshotWith(...objects))

test.each([
  "pods.labelled('app=web').size() == 1",
  `${WIDGETS}.ready().map(w, w.metadata.name) == ['up']`,
  '!ready(1)',
  "!ready({'kind': 'Pod'})",
  "!ready({'metadata': {}})",
  "rolledOut('deploy/idle')",
  'rolledOut(deployments[0])',
  '!rolledOut(deployments)',
  '!rolledOut()',
  "!rolledOut('deploy/missing')",
  `${WIDGETS}.exists(w, has(w.empty) && w.empty == null && !has(w.absent))`,
])('%s holds', (text) => {
  const workloads = [object('Deployment', 'idle', { spec: { replicas: 0 } }), object('Deployment', 'web')]
  const widgets = [widget('up', 'True'), { ...widget('down', 'False'), empty: null, absent: undefined }]
  expect(resultOf(text, pod('web'), pod('db'), ...workloads, ...widgets)).toStrictEqual({
    mustHold: true,
    mayHold: true,
  })
})

test.each([
  ["pods.labelled('a in b').size() == 0", "expected: '('"],
  ["['alice'].all(name, can(name, 'get', 'pods'))", 'alice'],
])('%s cannot be evaluated', (text, error) => {
  expect(resultOf(text)).toEqual({ mustHold: false, mayHold: false, error: expect.stringContaining(error) })
})

test.each([
  ['the readiness of a custom resource', 'readiness', `ready(${WIDGETS}[0])`, [widget('a')]],
  ['a status that nothing writes', 'custom-status', HAS_STATUS, [widget('a'), pod('web')]],
  ['a status that is set', undefined, HAS_STATUS, [widget('a', 'True')]],
  [
    'a status that a script may write',
    undefined,
    HAS_STATUS,
    [widget('a'), pod('operator', { containers: [{ command: ['kubectl'] }] })],
  ],
  ['the status of a built-in kind', undefined, "objects('services').all(s, has(s.status))", [object('Service', 'a')]],
  ['the number of custom resources', undefined, `${WIDGETS}.size() == 1`, [widget('a')]],
  ['an external host', 'external-host', "answers('example.com:443')", []],
  [
    'a NetworkPolicy without a plugin',
    'unenforced-policy',
    "answers('web:80')",
    [object('NetworkPolicy', 'deny', { spec: { podSelector: {} } })],
  ],
])('a condition about %s has the unmodelled dependency %s', (_, type, text, objects) => {
  expect(resultOf(text, ...objects).unmodelled?.type).toBe(type)
})

test.each([
  ['configmaps', 'object-without-controller'],
  ['jobs.batch', undefined],
])('"ready" with a custom resource and %s has the unmodelled dependency %s', (resource, type) => {
  const snapshot = {
    world: worldWith(),
    applied: [{ resource, key: 'default/a' }],
    objectWithUnknownReadiness: 'Widget a',
  }
  expect(compileCondition('ready').evaluate(snapshot).unmodelled?.type).toBe(type)
  expect(compileCondition('true').evaluate(snapshot).unmodelled).toBeUndefined()
})

test('only a resource that can be listed is a variable', () => {
  expect(['pods', 'tokenreviews'].map((name) => kindNamed(name)?.kind)).toEqual(['Pod', undefined])
})

test.each([
  [1, 1, true],
  [0, 1, false],
  [1, 0, false],
])('%i successes and %i failures are a partial result: %s', (successes, failures, expected) => {
  const probe = { destination: 'web:80', test: () => ({ successes, failures: Array(failures).fill({}) }) }
  const answerIn = (reading) => isAnswered(newContext(snapshotWith(), reading), probe)
  expect(answerIn('certain') !== answerIn('possible')).toBe(expected)
})

test('each client and destination keeps its own probe', () => {
  const { probes } = createCelEnvironment({ kinds: [] })
  expect(probes('web:80')).toBe(probes('web:80'))
  expect(probes('web:80', { selector: 'app=a' })).not.toBe(probes('web:80'))
})
