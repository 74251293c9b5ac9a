import '../../../parts/index.ts'
import { expect, test } from 'vitest'
import { verdictDetailLines } from '../../model/results/check-result.ts'
import { checkOptionsFor, runBriefly, workload } from '../exhaustive-fixtures.ts'
import { runCheck } from '../run-check.ts'

/** Eleven lines. The replicas are in the fifth, and the container in the tenth. */
const deployment = (name, replicas, limits) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: main, image: nginx, resources: {limits: ${limits}}}]
---
`
const APP = deployment('a', 1, '{memory: 64Mi}') + deployment('b', 2, '{}') + deployment('c', 1, '{cpu: 1}')
const REPLICAS = ['Deployment a 5', 'Deployment c 27']
const LIMITS = ['Deployment b 21', 'Deployment c 32']

test.each([
  [{ always: 'deployments.all(d, d.spec.replicas >= 2)' }, REPLICAS],
  [{ always: 'deployments.filter(d, d.spec.replicas < 2).size() == 0' }, REPLICAS],
  [{ forEach: 'workload', never: 'object.spec.replicas == 1' }, REPLICAS],
  [{ never: 'pods.exists(p, p.spec.containers.exists(c, !c.resources.?limits.memory.hasValue()))' }, LIMITS],
  [{ forEach: 'pods', always: "object.spec.containers.all(c, c.resources.limits.memory == '64Mi')" }, LIMITS],
  [{ never: { kind: 'Deployment', spec: { replicas: 1 } } }, ['Deployment a 1', 'Deployment c 23']],
])('%j names every object at its line', (expectation, expected) => {
  const spec = { cluster: 'one-node', manifests: ['app.yaml'], expect: [expectation] }
  const { expectations, findings } = runCheck(checkOptionsFor(spec, [], { 'app.yaml': APP }))
  expect(expectations[0].violations.map(({ title, line }) => `${title} ${line}`)).toEqual(expected)
  expect(findings.at(-1).because.filter((line) => line.startsWith('  app.yaml:'))).toHaveLength(2)
})

test('every client that gets through is named', () => {
  const objects = [...workload('db', { replicas: 1 }), ...workload('web'), ...workload('idle', { replicas: 0 })]
  const [{ violations }] = runBriefly({ expect: [{ never: "reaches('app!=db', 'db:80')" }] }, objects).expectations
  expect(violations.map(({ title }) => title)).toEqual(['Deployment web', 'Deployment idle'])
})

test('a verdict that holds counts what it saw', () => {
  const template = {
    spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command: ['true'] }] },
  }
  const cronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'a' },
    spec: { schedule: '* * * * *', jobTemplate: { spec: { template } } },
  }
  const conditions = [
    'jobs.filter(j, has(j.status.active)).size() <= 1',
    "runningPods().labelled('app=web').size() == 2",
  ]
  const { expectations } = runBriefly({ duration: '3m', expect: conditions.map((always) => ({ always })) }, [
    cronJob,
    ...workload('web'),
  ])
  expect(expectations.flatMap(verdictDetailLines)).toEqual(['held for 3 Jobs and 3 schedules', 'held for 2 Pods'])
})
