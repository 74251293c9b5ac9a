/** Conditions whose arguments come from the items of a list. */
import '../../parts/index.ts'
import { expect, test } from 'vitest'
import { compileCondition } from '../../conditions/expression.ts'
import { runCheckOf, workload } from './exhaustive-fixtures.ts'

const verdictOf = (expectation, objects, duration = '1s') =>
  runCheckOf({ cluster: 'one-node', runs: 1, duration, expect: [expectation] }, objects).expectations[0]?.verdict

const policy = (spec) => ({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'p' }, spec })
const POD_SPEC = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox', command: ['sleep', '600'] }] }
const cronJob = (name) => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name },
  spec: { schedule: '* * * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: { template: { spec: POD_SPEC } } } },
})
const OPEN = [
  ...workload('db', { replicas: 1 }),
  ...workload('web', { replicas: 1 }),
  cronJob('report'),
  cronJob('report-2'),
  { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'debug' }, spec: POD_SPEC },
]
const CLOSED = [
  ...OPEN,
  policy({ podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: { app: 'web' } } }] }] }),
]

test.each(['cronjobs', "pods.filter(p, p.metadata.name == 'debug')"])(
  'without labels, %s stand only for their own Pods',
  (forEach) => {
    const ban = { forEach, never: "reaches(object, 'db:80')" }
    expect([verdictOf(ban, CLOSED), verdictOf(ban, OPEN)]).toEqual(['held', 'broken'])
    expect(verdictOf({ forEach, eventually: 'pods.labelled(object).size() == 1' }, OPEN, '3m')).toBe('held')
  },
)

test.each([
  [{ forEach: "['web:80']", never: "reaches('app=db', object)" }, 'held'],
  [{ forEach: "['web:80', 'wbe:80']", never: "reaches('app=db', object)" }, 'not reached'],
  [{ never: "pods.filter(p, has(p.spec.hostPID)).exists(p, can(p, 'get', 'secrets'))" }, 'held'],
  [{ forEach: 'workload', never: 'object.spec.replicas' }, 'broken'],
  [{ forEach: 'workload', never: 'object.spec.?paused.orValue(false)' }, 'held'],
  [
    {
      forEach: "[1, 2].map(n, {'kind': dyn('Pod'), 'metadata': dyn({'name': 'a'}), 'n': dyn(n)})",
      always: 'object.n == 2',
    },
    'broken',
  ],
  [
    {
      forEach: "[dyn(1), dyn(null), dyn(duration('1s')), dyn(b'a'), dyn(9223372036854775807), dyn(quantity('1'))]",
      always: 'object == 1',
    },
    'broken',
  ],
])('%j is %s', (expectation, verdict) => {
  expect(verdictOf(expectation, CLOSED)).toBe(verdict)
})

test.each([
  [{}, 'held'],
  [{ matchLabels: { app: 'web' } }, 'broken'],
])('a ban on the egress of a Namespace, with a policy for %j, is %s', (podSelector, verdict) => {
  const ban = {
    forEach: "namespaces.filter(n, n.metadata.name == 'default')",
    never: "reaches(object, '192.0.2.9:80')",
  }
  expect(verdictOf(ban, [...workload('web', { replicas: 1 }), policy({ podSelector, policyTypes: ['Egress'] })])).toBe(
    verdict,
  )
})

test.each([
  ['http://web/', true],
  ['web:80', false],
])('the item %s is known as a destination', (destination, testsRequests) => {
  expect(compileCondition('answers(object)', 'bool', { forEach: `['${destination}']` })).toMatchObject({
    connectionTests: [{ destination }],
    view: 'requests',
    testsRequests,
  })
})
