import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { object, readyStatus, worldWith } from '../../check/checks/fixtures.ts'
import { objectReadiness, pendingRollout, readinessAt, shortTitle, workloadsNamed } from './objects.ts'

const DONE = { observedGeneration: 2, replicas: 3, updatedReplicas: 3, availableReplicas: 3 }

test.each([
  [{}, undefined],
  [{ observedGeneration: 1 }, 'its controller has not observed the latest spec'],
  [{ updatedReplicas: 2 }, '2 of 3 replicas are updated'],
  [{ replicas: 4 }, '1 of 4 replicas are still to be terminated'],
  [{ availableReplicas: undefined }, '0 of 3 replicas are available'],
])('the rollout of a Deployment with the status %j waits because: %s', (status, reason) => {
  expect(
    pendingRollout(
      object('Deployment', 'web', { spec: { replicas: 3 }, status: { ...DONE, ...status } }, { generation: 2 }),
    ),
  ).toBe(reason)
})

test('a StatefulSet updates only the replicas from its partition on', () => {
  const spec = { replicas: 3, updateStrategy: { rollingUpdate: { partition: 2 } } }
  expect(pendingRollout(object('StatefulSet', 'db', { spec }))).toBe('0 of 1 replicas are updated')
})

test('a DaemonSet counts its nodes', () => {
  const status = { desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 1 }
  expect(pendingRollout(object('DaemonSet', 'agent', { status }))).toBe('1 of 2 replicas are available')
})

test.each([
  ['deploy/web', ['Deployment web', 'Deployment shop/web']],
  ['shop/Deployment.apps/web', ['Deployment shop/web']],
  ['kube-system/deploy/web', ['Deployment kube-system/web']],
  ['sts/web', []],
  ['deploy/db', []],
  ['web', []],
])('%s names the workloads %j', (reference, titles) => {
  const world = worldWith(...['web', 'shop/web', 'kube-system/web'].map((key) => object('Deployment', key)))
  expect(workloadsNamed({ world }, reference).map(shortTitle)).toEqual(titles)
})

test.each([
  [readyStatus('True'), 'ready'],
  [readyStatus('False'), 'not ready'],
  [{ conditions: [null, { type: 'Synced', status: 'True' }] }, 'unjudged'],
  [{ conditions: 'Ready' }, 'unjudged'],
])('a custom resource with the status %j is %s', (status, readiness) => {
  expect(objectReadiness(worldWith(), object('Widget', 'a', { status })).status).toBe(readiness)
})

test.each([
  ['Job', 'ready', { resource: 'jobs.batch' }],
  ['Pod', 'not ready', { resource: 'pods' }],
  ['Pod of a Helm release', 'ready', { resource: 'pods', isRemovable: true }],
])('a deleted %s is %s', (_, status, ref) => {
  expect(readinessAt(worldWith(), { ...ref, key: 'default/a' }).status).toBe(status)
})
