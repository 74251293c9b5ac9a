/** Valid manifests on which a search must neither stop nor claim too much. */
import { expect, test } from 'vitest'
import { risksIn } from './fixtures.ts'
import { deployment, filesOf, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

test('a CronJob with an invalid image name does not stop the search', async () => {
  const pod = '{restartPolicy: Never, containers: [{name: main, image: "ghcr.io/Acme/backup:1"}]}'
  const spec = `{schedule: "* * * * *", jobTemplate: {spec: {template: {spec: ${pod}}}}}`
  const { report } = await risksIn({
    'app.yaml': `{apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: ${spec}}`,
  })
  expect(report.risks).toEqual([])
})

const untriedRisksIn = (...objects) => risksIn(filesOf(...objects), { skipsFixTrials: true })

const withVolume = (mountPath, volume) =>
  deployment('web', {
    replicas: 1,
    container: { ...SERVER, volumeMounts: [{ name: 'data', mountPath }] },
    pod: { volumes: [{ name: 'data', ...volume }] },
  })

test('a drain costs a restart, but not the wait that only the assumed StorageClass causes', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const { report } = await untriedRisksIn(
    withVolume('/data', { persistentVolumeClaim: { claimName: 'data' } }),
    object('v1', 'PersistentVolumeClaim', 'data', { spec }),
    service('web'),
  )
  expect(report.experiments.filter(({ trigger }) => trigger === 'a node is drained')).toMatchObject([
    { verdict: 'harmed', harm: { type: 'outage', duration: 0 }, effect: 'web is down for the length of a restart' },
  ])
})

test.each([
  ['/usr/local/etc/proxy', 0],
  ['/srv/proxy', 1],
])('a volume named data at %s gives %i stores', async (path, count) => {
  const { report } = await risksIn(filesOf(withVolume(path, { emptyDir: {} })), { families: [] })
  expect(report.model.stores).toHaveLength(count)
})

test('spec.replicas overrides an autoscaler whatever a request costs', async () => {
  const metrics = [
    { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 70 } } },
  ]
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  const found = await untriedRisksIn(
    deployment('web', { replicas: 1, container: { ...SERVER, resources: { requests: { cpu: '100m' } } } }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
      spec: { scaleTargetRef, minReplicas: 4, maxReplicas: 8, metrics },
    }),
    service('web'),
  )
  expect(riskOfType(found, 'replicas-and-autoscaler')?.effect).toMatch(/^web drops from \d replicas to 1$/)
})
