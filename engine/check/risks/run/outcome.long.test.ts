import { expect, test } from 'vitest'
import { risksIn } from '../../../../tests/risks/fixtures.ts'
import {
  deployment,
  filesOf,
  object,
  riskOfType,
  SERVER,
  service,
} from '../../../../tests/risks/operations-fixtures.ts'
import { podDeletions } from '../operations/pod-faults.ts'

test('it is the workload that has a single replica, although its autoscaler is to change', async () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  const scaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'scaler', {
    spec: { scaleTargetRef, maxReplicas: 4 },
  })
  const web = deployment('web', { replicas: 1, container: { ...SERVER, resources: { requests: { cpu: '100m' } } } })
  const found = await risksIn(filesOf(web, service('web'), scaler), { families: [podDeletions], skipsFixTrials: true })
  expect(riskOfType(found, 'single-replica')?.instances).toMatchObject([
    { object: 'HorizontalPodAutoscaler default/scaler', name: 'web' },
  ])
})
