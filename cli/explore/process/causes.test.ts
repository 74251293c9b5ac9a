/** Which differences between the conditions of two runs count, and how they are grouped and ranked. */
import { expect, test } from 'vitest'
import { cluster } from '../../../engine/index.ts'
import { failureOf } from './failure.ts'
import { missesEvents, noteConditions } from './missed-conditions.ts'
import { differencesFrom, referenceOf } from './reference.ts'
import { reportOf } from './report.ts'

const base = cluster({ nodes: 0 })
const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
base.apply({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Cluster',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
})
base.advance('5s')

/** A step in which the operator gives the condition these statuses, one after another. */
function stepWith(statuses, fields = {}) {
  const { apply, world } = base.fork()
  const step = { name: 'create', writes: [], deletions: [], ...fields }
  for (const conditions of [[], ...statuses.map((status) => [{ type: 'Degraded', status }])]) {
    const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, status: { conditions } }
    apply(widget)
    noteConditions(step, 'widgets.example.com', widget)
  }
  return { ...step, end: world() }
}

function problemsOf(step, usual = ['True', 'False']) {
  const reference = referenceOf({ ignore: [{ paths: ['metadata.annotations'] }] }, [{ steps: [stepWith(usual)] }])
  return differencesFrom(reference, step.end, [step])
}

test('a condition is excused only if it came and went while the operator missed events', () => {
  const down = { hasMissedEvents: true }
  expect(problemsOf(stepWith([], down))).toEqual([])
  expect(problemsOf(stepWith([]))).toHaveLength(1)
  expect(problemsOf(stepWith(['True'], down))).toHaveLength(1)
  expect(problemsOf(stepWith([], down), ['True'])).toHaveLength(1)
  expect(problemsOf(stepWith([], down), ['False'])).toHaveLength(1)
})

test('failures with one symptom and different values are reported apart, after a deletion', () => {
  const point = { fault: 'WatchDrop', step: 'create', resource: 'pods' }
  const deleting = stepWith(['False'], { deletions: [['widgets.example.com', 'a']] })
  const failures = [stepWith(['Unknown']), stepWith(['True']), stepWith(['True']), deleting].map((step) =>
    failureOf(
      { point, firedAt: 1, steps: [step], problems: problemsOf(step), earlierPoints: [], timeline: [], log: [] },
      3,
      3,
    ),
  )
  expect(failures[0].symptom).toBe(failures[1].symptom)
  const part = { runs: 9, seconds: 1, points: [], failures, unconfirmed: [], masks: [], notes: [] }
  expect(reportOf([part], () => '').failures.map(({ harm }) => harm)).toEqual([
    'deletion',
    'wrong-status',
    'wrong-status',
  ])
})

test('after a dropped watch, the operator misses events until it has listed again', () => {
  const session = { isRunning: () => true }
  const awaiting = (resources) => ({ session, process: { isReady: true, expiredWatches: { resources } } })
  expect(missesEvents(awaiting(['pods']))).toBe(true)
  expect(missesEvents(awaiting([]))).toBe(false)
})
