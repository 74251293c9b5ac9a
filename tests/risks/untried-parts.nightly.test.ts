import { expect, test } from 'vitest'
import type { ExperimentFamily } from '../../engine/check/risks/experiment/experiment.ts'
import { badReleases } from '../../engine/check/risks/operations/bad-releases.ts'
import { crowdedNodeLosses, nodeLosses } from '../../engine/check/risks/operations/node-faults.ts'
import { podDeletions } from '../../engine/check/risks/operations/pod-faults.ts'
import { registryOutages } from '../../engine/check/risks/operations/registry-outages.ts'
import { dataLoss } from '../../engine/check/risks/state/data.ts'
import { expectSavedCheckToProve, risksIn } from './fixtures.ts'
import { deployment, filesOf, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

const storeWith = (replicas: number, pod: object = {}, spec: object = {}) =>
  filesOf(service('store'), {
    ...deployment('store', {
      replicas,
      container: { ...SERVER, volumeMounts: [{ name: 'data', mountPath: '/data' }] },
      pod: { topologySpreadConstraints: undefined, ...pod },
      spec: { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }], ...spec },
    }),
    kind: 'StatefulSet',
  })

const reportOf = async (files: Record<string, string>, ...families: readonly ExperimentFamily[]) =>
  (await risksIn(files, { families, skipsFixTrials: true })).report

test('replicas with claims of their own are put on one node too', async () => {
  const files = storeWith(3)
  const found = await risksIn(files, { families: [crowdedNodeLosses] })
  expect(found.report.table[0]!.cells['node-loss'].verdict).toBe('harmed')
  expect(riskOfType(found, 'replicas-on-one-node')!.instances[0]!.fix!.caveat).toContain('can outweigh')
  await expectSavedCheckToProve(files, found, riskOfType(found, 'replicas-on-one-node')!)
})

test('replicas that were not put on one node have not survived its loss', async () => {
  const { table } = await reportOf(
    storeWith(2, {}, { updateStrategy: { type: 'OnDelete' } }),
    nodeLosses,
    crowdedNodeLosses,
  )
  expect(table[0]!.cells['node-loss']).toMatchObject({
    verdict: 'not-tested',
    reason: expect.stringContaining('no rule'),
  })
})

test('a database without a probe or a volume survives neither a bad release nor a crash', async () => {
  const db = deployment('db', { replicas: 1, container: { ports: [{ containerPort: 5432 }] } })
  const { table, risks } = await reportOf(
    filesOf(db, service('db', { ports: [{ port: 5432 }] })),
    badReleases,
    registryOutages,
  )
  expect(risks.map(({ type }) => type)).not.toContain('single-replica')
  expect(table[0]!.cells).toMatchObject({
    'bad-release': { verdict: 'harmed' },
    'cluster-outage': { verdict: 'not-tested', reason: expect.stringContaining('loses its data') },
  })
})

test('a workload behind a Service that is not watched has not survived', async () => {
  const files = filesOf(deployment('web', { container: SERVER }), service('web', { publishNotReadyAddresses: true }))
  expect((await reportOf(files, badReleases)).table[0]!.cells['bad-release']).toMatchObject({
    verdict: 'not-tested',
    reason: expect.stringContaining('publishNotReadyAddresses'),
  })
})

const postgresWith = (spec: object) =>
  filesOf(
    object('v1', 'PersistentVolumeClaim', 'data', { spec: CLAIM }),
    service('db', { ports: [{ port: 5432 }] }),
    deployment('db', {
      replicas: 1,
      spec,
      container: {
        image: 'postgres:17',
        env: [{ name: 'POSTGRES_PASSWORD', value: 'example' }],
        ports: [{ containerPort: 5432, hostPort: 5432 }],
        volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
      },
      pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    }),
  )

test('a bad release that never ran was not tested', async () => {
  expect((await reportOf(postgresWith({}), badReleases)).table[0]!.cells['bad-release']).toMatchObject({
    verdict: 'not-tested',
    reason: expect.stringContaining('never ran'),
  })
})

test('the cause of a bad release names Recreate', async () => {
  const { risks } = await reportOf(postgresWith({ strategy: { type: 'Recreate' } }), badReleases)
  expect(risks[0]!.instances[0]!.cause).toContain('the Recreate strategy')
})

test('a claim template keeps data in a crash, and replaces the volume of its name', async () => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'replaced' } }]
  const { table, risks } = await reportOf(storeWith(1, { volumes }), registryOutages, podDeletions)
  expect(table[0]!.cells['cluster-outage']).toMatchObject({
    verdict: 'survived',
    reason: expect.stringContaining('it recovers'),
  })
  expect(risks[0]!.instances[0]!.suggestion).toContain('keeps data in /data')
})

test('no volume is tried for a directory that is not known', async () => {
  const files = filesOf({ ...deployment('notes', { replicas: 1 }), kind: 'StatefulSet' })
  const { condition, instances } = riskOfType(await risksIn(files, { families: [dataLoss] }), 'data-not-persistent')!
  expect([condition?.evidence, instances[0]!.fix]).toEqual(['it is a StatefulSet without storage', undefined])
})
