import { beforeAll, expect, test } from 'vitest'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'
import { expectSavedCheckToProve, risksIn } from './fixtures.ts'
import { budget, deployment, filesOf, fixesOfType, object, riskOfType, selectorOf } from './operations-fixtures.ts'

const ALONE = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'kubernetes.io/hostname', labelSelector: selectorOf('alone') },
    ],
  },
}

const FILES = filesOf(
  object('v1', 'Namespace', 'tight', {}),
  object('v1', 'ResourceQuota', 'pods', { spec: { hard: { pods: '2' } } }, 'tight'),
  deployment('api', { namespace: 'tight' }),
  object('v1', 'PersistentVolumeClaim', 'files', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }),
  deployment('files', {
    replicas: 1,
    container: { volumeMounts: [{ name: 'data', mountPath: '/files' }] },
    pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'files' } }] },
  }),
  deployment('web', {
    spec: { strategy: { type: 'Recreate' } },
    container: { imagePullPolicy: 'Always', resources: { requests: { cpu: '100m' } } },
  }),
  budget('web'),
  object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 2,
      maxReplicas: 8,
    },
  }),
  deployment('alone', { pod: { affinity: ALONE } }),
  budget('alone'),
)

let found: FoundRisks
beforeAll(async () => {
  found = await risksIn(FILES, { showsAll: true })
})

test.each([
  ['quota-blocks-pods', { pods: 'set maxUnavailable: 1 in the strategy of api' }],
  ['volume-blocks-rollout', { files: undefined }],
  ['no-room-for-surge', { alone: 'set maxUnavailable: 1 in the strategy of alone' }],
  ['rollout-strategy', { web: 'use the RollingUpdate strategy' }],
  ['pull-policy', { web: 'set imagePullPolicy: IfNotPresent' }],
  ['replicas-and-autoscaler', { web: 'leave spec.replicas to its HorizontalPodAutoscaler' }],
  ['no-budget', { api: 'add a PodDisruptionBudget with maxUnavailable: 1' }],
  // Nothing depends on files.
  ['single-replica', {}],
])('%s is found only where it applies, with its fix', (type, fixes) => {
  expect(fixesOfType(found, type)).toEqual(fixes)
})

test('Recreate is only suggested for a volume, because it causes an outage', () => {
  expect(riskOfType(found, 'volume-blocks-rollout')!.suggestion).toContain('Recreate')
})

test('whether there is a spare node is a question', () => {
  expect(riskOfType(found, 'no-room-for-surge')!.condition!.question!.text).toBe(
    'Does alone have only 2 nodes to run on?',
  )
})

test.each(['pull-policy', 'replicas-and-autoscaler'])('the saved Check proves %s', async (type) => {
  await expectSavedCheckToProve(FILES, found, riskOfType(found, type)!)
})
