/** The suspects of causes that are given as data. Nothing is simulated. */
import { expect, test } from 'vitest'
import { outageWordingOf } from '../../../../diagnosis/causes/outages/wording.ts'
import { RISK_GROUP } from '../../../findings/risks/risk-rules.ts'
import { manifestsOf, objectOf, service, workload } from '../../../fixes/remedies/fixtures.ts'
import { riskRuleName } from '../../../model/findings/risk-rule.ts'
import { titleOf } from '../../../model/objects/identity.ts'
import { indexManifests } from '../../../model/objects/inventory.ts'
import { workloadsOf } from '../targets.ts'
import { blameOf, suspectsOfCause } from './of-cause.ts'

const WEB = { kind: 'Deployment', namespace: 'default', name: 'web' }

/** No entry point leads to the workloads. */
function suspectsOf(cause, objects = [workload(), service()], { config = {}, object = WEB, field = [] } = {}) {
  const index = indexManifests(manifestsOf(objects))
  const workloads = index.workloads.map(({ manifest, name }) => ({
    workload: titleOf(manifest),
    name,
    containers: [{}],
  }))
  const subject = { index, config, remedySettings: {}, model: { workloads, entryPoints: [], calls: [] } }
  return suspectsOfCause(blameOf(subject, workloadsOf(subject)[0]), { cause, object, field })
}

const DETAILS = {
  container: 'main',
  sidecar: 'proxy',
  probe: 'liveness',
  port: 80,
  preStop: 'none',
  hasReadinessProbe: true,
  timeUntilKill: 30_000,
  domain: { type: 'node', name: 'a' },
  replicas: 2,
  expectedPods: 2,
  claim: 'a',
  accessMode: 'ReadWriteOnce',
  confinement: { by: 'podAffinity' },
  budget: 'a',
  budgets: ['a', 'b'],
  quota: 'a',
  obstacle: 'other',
  webhook: 'a',
  request: 'creation',
  policy: 'internalTrafficPolicy',
  autoscaler: 'a',
  maxReplicas: 3,
  from: 3,
  to: 1,
  caller: 'a',
  dependency: 'db',
}

const CAUSE_TYPES = `
  early-shutdown ready-too-early killed-by-probe sidecar-exits-first sidecar-starts-late undetected-hang restart-needs-registry
  depends-on-dns single-replica confined-replicas unspread-replicas overlapping-budgets strict-budget missing-budget recreate-strategy
  all-may-be-unavailable replicas-reset quota-exceeded exclusive-volume unschedulable-pod webhook-unavailable local-traffic-policy
  pods-refused preempted image-not-pulled out-of-memory scaled-down probe-calls-dependency probe-waits-for-workers autoscaler-at-maximum
  autoscaler-inactive autoscaler-idle cpu-limit cpu-request scaled-up-late warming-up overloaded-dependency too-many-connections
  optional-call-hangs sticky-connections retry-storm`

test.each(CAUSE_TYPES.trim().split(/\s+/))('%s has a suspect with a rule, a clause and advice', (type) => {
  const [suspect, ...others] = suspectsOf({ ...DETAILS, type })
  expect(others).toEqual([])
  expect(RISK_GROUP.rules.map(({ name }) => name)).toContain(riskRuleName(suspect.type))
  expect(suspect.cause).toContain('web')
  expect(`${suspect.cause} ${suspect.suggestion ?? suspect.fixes[0].summary}`).not.toContain('undefined')
  const chinese = outageWordingOf({ cause: { ...DETAILS, type }, subject: 'Deployment default/web' }, 'zh-cn')
  expect(chinese.statement).toMatch(/Deployment `web`.*。$/)
  expect(chinese.statement + chinese.fix).not.toContain('undefined')
})

test.each(['unexplained-outage', 'replacements-not-ready'])('%s names no cause', (type) => {
  expect(suspectsOf({ type })).toEqual([])
})

test.each([
  [{ type: 'unschedulable-pod' }, {}, true],
  [{ type: 'unschedulable-pod' }, { nodes: [{}] }, false],
  [{ type: 'confined-replicas', confinement: { by: 'nodeSelector' } }, {}, true],
  [{ type: 'confined-replicas', confinement: { by: 'nodeSelector' } }, { nodes: [{}] }, false],
  [{ type: 'confined-replicas' }, {}, false],
  [{ type: 'early-shutdown', preStop: 'runs-in-image' }, {}, true],
  [{ type: 'early-shutdown' }, {}, false],
])('%j with the configuration %j rests on a guess: %s', (cause, config, isGuess) => {
  expect('guess' in suspectsOf({ ...DETAILS, ...cause }, undefined, { config })[0]).toBe(isGuess)
})

test('a database that stops early is blamed on its single replica', () => {
  expect(
    suspectsOf({ ...DETAILS, type: 'early-shutdown' }, [workload({ container: { image: 'redis' } })]),
  ).toMatchObject([{ type: 'single-replica', field: ['spec', 'replicas'], fixes: [] }])
})

const mounting = (claimName, fields) =>
  workload({ pod: { volumes: [{ name: 'a', persistentVolumeClaim: { claimName } }] }, ...fields })

test.each([
  ['shared-claim', false, mounting('files', { name: 'api' })],
  ['shared-claim', true, mounting('files', { name: 'api' })],
  ['volume-blocks-rollout', true, mounting('other', { name: 'api' })],
  ['volume-blocks-replacement', false, mounting('files', { metadata: { namespace: 'other' } })],
  ['volume-blocks-replacement', false, mounting('files', { kind: 'Job' })],
])('a volume that is in use gives %s (in a rollout: %s)', (type, isRollout, other) => {
  expect(suspectsOf({ type: 'exclusive-volume', claim: 'files', isRollout }, [mounting('files'), other])).toMatchObject(
    [{ type, cause: expect.stringMatching(/the claim files|PersistentVolumeClaim "files"/) }],
  )
})

test.each([
  ['web', 'webhook-deadlock'],
  ['other', 'webhook-unavailable'],
])('a webhook behind the Service %s gives %s', (name, type) => {
  const kind = 'ValidatingWebhookConfiguration'
  const webhooks = [{ name: 'a', clientConfig: { service: { namespace: 'default', name } } }]
  const configuration = { ...objectOf(kind), apiVersion: 'admissionregistration.k8s.io/v1', webhooks }
  const at = { object: { kind, name: 'web' }, field: ['webhooks', 0, 'failurePolicy'] }
  expect(
    suspectsOf({ ...DETAILS, type: 'webhook-unavailable' }, [workload(), service(), configuration], at),
  ).toMatchObject([{ type }])
})
