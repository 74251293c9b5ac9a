import { expect, test } from 'vitest'
import { aManifest, aWorkload } from '../fixtures.ts'
import { indexManifests } from './inventory.ts'
import { isBatchWorkload } from './workload.ts'

const autoscaler = (name) =>
  aManifest(
    'autoscaling/v2 HorizontalPodAutoscaler',
    `spec: {scaleTargetRef: {kind: Deployment, name: ${name}}, minReplicas: 2, maxReplicas: 5}`,
  )

test.each([
  [[aWorkload(), autoscaler('web')], ['2 to 5']],
  [[aWorkload(), autoscaler('api')], ['1 to 1']],
  [[aWorkload({ spec: 'replicas: -1' })], ['0 to 0']],
  [[aWorkload({ kind: 'Job', spec: 'parallelism: 3' })], ['3 to 3']],
  [[aManifest('apps/v1 Deployment', 'spec: {template: {}}')], ['1 to 1']],
])('the replicas range from the spec to the maximum of the autoscaler (case %#)', (manifests, expected) => {
  expect(
    indexManifests(manifests).workloads.map(({ replicas, maxReplicas }) => `${replicas} to ${maxReplicas}`),
  ).toEqual(expected)
})

test.each([
  ['Job', true],
  ['CronJob', true],
  ['Pod', false],
])('Jobs and CronJobs are batch workloads (case %#)', (kind, expected) => {
  expect(isBatchWorkload({ kind })).toEqual(expected)
})
