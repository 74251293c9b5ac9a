/** Every field of a Pod, a Service and a volume has an observed effect, produces a warning, is dropped, or is listed as an exception. */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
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

const SUITES = { CONFIGURATION, PROCESSES, LIFECYCLE, SCHEDULING, STORAGE, SERVICES }

const projecting = (source: string) => pod('true', '', `volumes: [{name: v, projected: {sources: [{${source}}]}}]`)

/** Fields whose feature gates are off, each with a Pod that sets it. */
const DROPPED_FIELDS = {
  'PodSpec.schedulingGroup': pod('true', '', 'schedulingGroup: {podGroupName: a}'),
  'Lifecycle.stopSignal': pod('true', 'lifecycle: {stopSignal: SIGUSR1}', 'os: {name: linux}'),
  'VolumeProjection.clusterTrustBundle': projecting('clusterTrustBundle: {name: a, path: a}'),
  'VolumeProjection.podCertificate': projecting(
    'podCertificate: {signerName: example.com/a, keyType: ED25519, credentialBundlePath: a}',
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
