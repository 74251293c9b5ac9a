import { expect, test } from 'vitest'
import { deploymentHarmOf } from './deployment-harm.ts'
import { autoscaler, targetOf, workload } from './fixtures.ts'

const harmOf = (before, after, ...others) =>
  deploymentHarmOf({
    before: targetOf([workload(before), ...others]),
    after: targetOf([workload(after), ...others]),
  }) ?? 'none'

test.each([
  [6, 'from 6 replicas to 1'],
  [1, 'none'],
])('removing replicas: %i beside an autoscaler', (replicas, expected) => {
  expect(harmOf({ spec: { replicas } }, {}, autoscaler({ minReplicas: 2 }))).toContain(expected)
})

test.each([
  ['Deployment', { replicas: 1 }, 'none'],
  ['Deployment', { replicas: 2, strategy: { type: 'Recreate' } }, 'down'],
  ['Deployment', { replicas: 0, strategy: { type: 'Recreate' } }, 'none'],
  ['Deployment', { replicas: 1, strategy: { rollingUpdate: { maxSurge: 0 } } }, 'down'],
  ['Deployment', { replicas: 2, strategy: { rollingUpdate: { maxUnavailable: '100%' } } }, 'down'],
  ['Deployment', { replicas: 2, strategy: { rollingUpdate: { maxUnavailable: 1 } } }, 'none'],
  ['StatefulSet', { replicas: 1 }, 'down'],
  ['StatefulSet', { replicas: 1, updateStrategy: { type: 'OnDelete' } }, 'none'],
  ['StatefulSet', { replicas: 2 }, 'none'],
])('editing the Pods of a %s with %j', (kind, spec, expected) => {
  expect(harmOf({ kind, spec }, { kind, spec, pod: { terminationGracePeriodSeconds: 60 } })).toContain(expected)
  expect(harmOf({ kind, spec }, { kind, spec: { ...spec, minReadySeconds: 5 } })).toBe('none')
})
