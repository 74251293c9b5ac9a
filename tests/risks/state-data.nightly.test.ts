import { expect, test } from 'vitest'
import { expectSavedCheckToProve } from './fixtures.ts'
import { appOf, fixedByName, risksOfType, stateRisksIn, workload } from './state-fixtures.ts'

const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: CLAIM }]

const postgres = (mountPath?: string) => ({
  image: 'postgres:17',
  env: [{ name: 'POSTGRES_PASSWORD', value: 'example' }],
  ...(mountPath && { volumeMounts: [{ name: 'data', mountPath, subPath: 'pg' }] }),
})

const DATA = '/var/lib/postgresql/data'

const withVolume = (name: string, volume: object) =>
  workload('Deployment', name, { container: postgres(DATA), pod: { volumes: [{ name: 'data', ...volume }] } })

const withClaim = (name: string, mountPath: string, more = {}) =>
  workload('StatefulSet', name, { container: postgres(mountPath), spec: { volumeClaimTemplates, ...more } })

test('finds each place that does not keep data, and passes over a claim', async () => {
  const files = appOf(
    workload('Deployment', 'bare', { container: postgres() }),
    withVolume('scratch', { emptyDir: {} }),
    withVolume('host', { hostPath: { path: '/mnt/pg', type: 'DirectoryOrCreate' } }),
    withClaim('above', '/var/lib/postgresql'),
    withClaim('scaled', DATA, { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } }),
    withClaim('safe', DATA),
  )
  const found = await stateRisksIn(files)
  expect(fixedByName(found, 'data-not-persistent')).toEqual({ bare: true, scratch: true, host: true, above: true })
  expect(fixedByName(found, 'claims-deleted')).toEqual({ scaled: true })
  await expectSavedCheckToProve(files, found, risksOfType(found, 'data-not-persistent')[0]!)
})

test('asks whether a cache keeps data, and accepts either answer', async () => {
  const container = { image: 'redis:7', volumeMounts: [{ name: 'data', mountPath: '/data' }] }
  const files = appOf(
    workload('Deployment', 'cache', { container, pod: { volumes: [{ name: 'data', emptyDir: {} }] } }),
  )
  const { yes, no } = risksOfType(await stateRisksIn(files), 'data-not-persistent')[0]!.condition!.question!
  const conditionsWith = async (lines: string) => {
    const found = await stateRisksIn({ ...files, 'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\n${lines}` })
    return risksOfType(found, 'data-not-persistent').map(({ condition }) => condition)
  }
  expect(await conditionsWith(yes)).toEqual([undefined])
  expect(await conditionsWith(no)).toEqual([])
})
