/** Every field of a Pod, a Service and a volume has an observed effect, produces a warning, is dropped, or is listed as an exception. */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { CERTIFICATES } from './observations/certificates.ts'
import { CONFIGURATION } from './observations/configuration.ts'
import { pod, type Result, runSuite, variedFields } from './observations/experiment.ts'
import { LIFECYCLE } from './observations/lifecycle.ts'
import { PROCESSES } from './observations/processes.ts'
import { SCHEDULING } from './observations/scheduling.ts'
import { SERVICES } from './observations/services.ts'
import { STORAGE } from './observations/storage.ts'
import { fieldsSetIn, schemaFields } from './schema.ts'
import { UNVERIFIED_FIELDS } from './unverified-fields.ts'
import { WARNED_FIELDS } from './warned-fields.ts'

const SUITES = { CONFIGURATION, CERTIFICATES, PROCESSES, LIFECYCLE, SCHEDULING, STORAGE, SERVICES }

const withVolume = (source: string) => pod('true', '', `volumes: [{name: v, ${source}}]`)

const projecting = (source: string) => withVolume(`projected: {sources: [{${source}}]}`)

/** Fields whose feature gates are off, each with a Pod that sets it. */
const DROPPED_FIELDS = {
  'PodSpec.schedulingGroup': pod('true', '', 'schedulingGroup: {podGroupName: a}'),
  'Lifecycle.stopSignal': pod('true', 'lifecycle: {stopSignal: SIGUSR1}', 'os: {name: linux}'),
  'PodSpec.evictionResponders': pod('true', '', 'evictionResponders: [{name: example.com/a}]'),
  'HTTPGetAction.protocol': pod('true', 'livenessProbe: {httpGet: {port: 80, protocol: HTTP2}}'),
  'GRPCAction.mode': pod('true', 'livenessProbe: {grpc: {port: 80, mode: TLS}}'),
  'VolumeMount.bindMountOptions': pod(
    'true',
    'volumeMounts: [{name: v, mountPath: /v, bindMountOptions: [noexec]}]',
    'volumes: [{name: v}]',
  ),
  'EmptyDirVolumeSource.mode': withVolume('emptyDir: {mode: 448}'),
  'SecretVolumeSource.defaultUser': withVolume('secret: {secretName: a, defaultUser: 5}'),
  'ConfigMapVolumeSource.defaultUser': withVolume('configMap: {name: a, defaultUser: 5}'),
  'DownwardAPIVolumeSource.defaultUser': withVolume('downwardAPI: {defaultUser: 5}'),
  'ProjectedVolumeSource.defaultUser': withVolume('projected: {defaultUser: 5, sources: [{configMap: {name: a}}]}'),
  'KeyToPath.user': withVolume('configMap: {name: a, items: [{key: a, path: a, user: 5}]}'),
  'DownwardAPIVolumeFile.user': withVolume(
    'downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}, user: 5}]}',
  ),
  'ServiceAccountTokenProjection.user': projecting('serviceAccountToken: {path: a, user: 5}'),
  'ClusterTrustBundleProjection.user': projecting('clusterTrustBundle: {name: a, path: a, user: 5}'),
  'PodCertificateProjection.user': projecting(
    'podCertificate: {signerName: example.com/a, keyType: ED25519, credentialBundlePath: a, user: 5}',
  ),
}

/** Only a subresource can set these, so they have their own test. */
const EPHEMERAL_FIELDS = ['PodSpec.ephemeralContainers', 'EphemeralContainer.targetContainerName']

const varied = Object.values(SUITES).flatMap(({ experiments }) => experiments.flatMap(variedFields))
const observed = [...new Set(varied), ...EPHEMERAL_FIELDS]
const warned = Object.keys(WARNED_FIELDS)
const dropped = Object.keys(DROPPED_FIELDS)

test('each field of the schema is in exactly one group', () => {
  const listed = [...observed, ...warned, ...dropped, ...UNVERIFIED_FIELDS]
  expect(listed.sort()).toEqual(schemaFields([...warned, ...dropped]).sort())
})

test('the manual has the size of each group', () => {
  const manual = readFileSync(new URL('../../docs/limitations.md', import.meta.url), 'utf8')
  const groups = {
    Observed: observed,
    'Warned about': warned,
    Dropped: dropped,
    'Not verified': UNVERIFIED_FIELDS,
  }
  for (const [title, { length }] of Object.entries(groups)) expect(manual).toContain(`| ${title} | ${length} |`)
})

describe.each(Object.entries(SUITES))('%s', (_title, suite) => {
  let results: Result[]
  beforeAll(() => {
    results = runSuite(suite)
  })

  test.each(suite.experiments.map((experiment) => [experiment.vary, experiment] as const))(
    '%s',
    (_vary, experiment) => {
      const copies = results.filter((result) => result.experiment === experiment)
      const unchanged = copies.filter(({ change }) => !change).map((copy) => copy.observed)
      expect(new Set(unchanged)).toEqual(new Set([experiment.expected]))
      const withoutEffect = copies.filter((copy) => copy.change && copy.observed === experiment.expected)
      expect(withoutEffect.map(({ change }) => change)).toEqual([])
    },
  )
})

const shared = cluster()

test('an ephemeral container runs, and sees the processes of its target', () => {
  const { run, advance, logs } = shared.fork()
  run('kubectl run web --image=nginx')
  advance('30s')
  run('kubectl debug web --image=busybox --container=targeted --target=web -- ps')
  run('kubectl debug web --image=busybox --container=separate -- ps')
  advance('30s')
  expect(logs('web', { container: 'targeted' })).toContain('nginx')
  expect(logs('web', { container: 'separate' })).toContain('PID')
  expect(logs('web', { container: 'separate' })).not.toContain('nginx')
})

const dryRun = (text: string) => shared.run(`echo '${text}' | kubectl create --dry-run=server -o json -f -`)

test.each(Object.entries(DROPPED_FIELDS))('the API server drops %s', (field, object) => {
  const { out, code } = dryRun(JSON.stringify(object).replace('SELF', 'a'))
  expect(code).toBe(0)
  expect(fieldsSetIn(object).map(({ name }) => name)).toContain(field)
  expect(fieldsSetIn(JSON.parse(out)).map(({ name }) => name)).not.toContain(field)
})

test.each(Object.entries(WARNED_FIELDS))('kubectl warns about %s', (_name, { object, path }) => {
  const { code, err } = dryRun(JSON.stringify(object))
  expect(err).toContain(`Warning: kubefold does not model ${path}: `)
  expect(code).toBe(0)
})
