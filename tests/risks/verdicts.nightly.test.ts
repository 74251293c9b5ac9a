/** The verdict follows what was measured: with or without traffic, and whether or not a cause is known. */
import { expect, test } from 'vitest'
import type { OperationName } from '../../engine/check/model/risks/risk-operations.ts'
import { risksText } from '../../engine/check/report/risks/text.ts'
import type { Experiment, ExperimentFamily } from '../../engine/check/risks/experiment/experiment.ts'
import { drains, nodeUpgrades } from '../../engine/check/risks/operations/drains.ts'
import { nodeLosses } from '../../engine/check/risks/operations/node-faults.ts'
import { dnsOutages, podDeletions } from '../../engine/check/risks/operations/pod-faults.ts'
import { registryOutages } from '../../engine/check/risks/operations/registry-outages.ts'
import { rollouts } from '../../engine/check/risks/operations/rollouts.ts'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'
import { expectSavedCheckToProve, risksIn } from './fixtures.ts'
import { budget, deployment, filesOf, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

const measure = (files: Record<string, string>, ...families: ExperimentFamily[]): Promise<FoundRisks> =>
  risksIn(files, { families, skipsFixTrials: true })

const cellOf = ({ report }: FoundRisks, operation: OperationName) =>
  report.table.find(({ name }) => name === 'web')!.cells[operation]

const web = (container: object = {}, more: object = {}): readonly object[] => [
  deployment('web', { container: { ...SERVER, ...container }, ...more }),
  service('web'),
]

/** One experiment on web, in the column of restarts. */
const familyOf =
  (steps: Experiment['steps']): ExperimentFamily =>
  () => [
    {
      trigger: 'it is disturbed',
      category: 'a disturbance',
      operation: 'restart',
      targets: ['Deployment default/web'],
      steps,
      watches: [],
    },
  ]

test('a hardened application has no certain risk', async () => {
  const { report } = await risksIn(filesOf(...web(), budget('web')), { skipsFixTrials: true })
  expect(report.risks.filter(({ condition }) => !condition)).toEqual([])
  expect(report.survives).toEqual(expect.arrayContaining(['a rollout', 'a drain', 'the loss of any node']))
})

const closed = object('networking.k8s.io/v1', 'NetworkPolicy', 'closed', { spec: { podSelector: {} } })

test('a workload that gets no requests is watched, also beside one that cannot start', async () => {
  const broken = deployment('broken', {
    container: { image: 'nginx:1.27', readinessProbe: { tcpSocket: { port: 81 } } },
  })
  const found = await measure(filesOf(...web({}, { replicas: 1 }), closed, broken), nodeLosses, drains)
  expect(found.report.model.setup.traffic).toEqual([])
  expect([cellOf(found, 'node-loss').verdict, cellOf(found, 'drain').verdict]).toEqual(['harmed', 'harmed'])
  expect(cellOf(found, 'node-loss').harm?.endsWithFault).toBeUndefined()
  expect(found.report.table.find(({ name }) => name === 'broken')!.cells.drain.verdict).toBe('not-tested')
})

test('an experiment starts after the autoscaler has raised the replicas to its minimum', async () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  const spec = { scaleTargetRef, minReplicas: 2, maxReplicas: 3 }
  const autoscaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { spec })
  const found = await measure(filesOf(...web({}, { replicas: 1 }), autoscaler), podDeletions)
  expect(cellOf(found, 'restart').verdict).toBe('survived')
})

test('the outage of a StatefulSet ends only with the fault of its node', async () => {
  const found = await measure(filesOf({ ...deployment('web', { replicas: 1 }), kind: 'StatefulSet' }), nodeLosses)
  expect(cellOf(found, 'node-loss').harm).toMatchObject({ type: 'outage', endsWithFault: true })
})

test('harm that nothing explains is a risk, and one replica does not explain a lasting failure', async () => {
  const steps = [{ run: 'kubectl delete service web' }, { fault: 'PodDeletion', target: 'app=web', after: '0s' }]
  const { report } = await measure(filesOf(...web({}, { replicas: 1 })), familyOf(steps))
  expect(report.risks).toMatchObject([{ type: 'unknown-cause', instances: [{ name: 'web', harm: { type: 'stuck' } }] }])
})

test.each([
  [undefined, ['no-readiness-probe']],
  [{ tcpSocket: { port: 8080 } }, []],
])('behind a headless Service, replacements with the probe %j have the risks %j', async (readinessProbe, types) => {
  const container = { ports: [{ containerPort: 8080 }], readinessProbe }
  const headless = service('web', { clusterIP: 'None', ports: [{ port: 8080 }] })
  const { report } = await measure(filesOf(deployment('web', { container, replicas: 5 }), headless), nodeLosses)
  expect(report.risks.map(({ type }) => type)).toEqual(types)
})

test('a workload whose ConfigMap is in another namespace survives nothing', async () => {
  const settings = object('v1', 'ConfigMap', 'settings', {}, 'kube-public')
  const found = await measure(
    filesOf(...web({ envFrom: [{ configMapRef: { name: 'settings' } }] }), settings),
    rollouts,
  )
  expect(cellOf(found, 'rollout')).toMatchObject({
    verdict: 'not-tested',
    reason: 'it has an error even without a fault',
  })
})

test('a caller whose requests fail without DNS has not survived, whatever else it survives', async () => {
  const caller = web({ env: [{ name: 'API_URL', value: 'http://api' }] })
  const found = await measure(filesOf(...caller, deployment('api'), service('api')), dnsOutages, registryOutages)
  const reason = expect.stringContaining('while the DNS is down')
  expect(cellOf(found, 'cluster-outage')).toMatchObject({ verdict: 'not-tested', reason, wasUnharmed: true })
})

test.each([
  ['Recreate', true],
  ['RollingUpdate', false],
])('with the strategy %s, a fix of the Pod template warns of its own outage: %s', async (type, warns) => {
  const always = deployment('web', { container: { ...SERVER, imagePullPolicy: 'Always' } })
  const files = filesOf({ ...always, spec: { ...always.spec, strategy: { type } } }, service('web'))
  const text = risksText((await risksIn(files, { families: [registryOutages] })).report, { rows: 30 })
  expect(text).toContain('Fix (tried): Set imagePullPolicy')
  expect(text.includes('When the edit is deployed, Deployment default/web would be down')).toBe(warns)
})

test('the note on a source that overloads its server says so', async () => {
  const { report } = await measure(filesOf(...web({ resources: { limits: { cpu: '2m' } } }, { replicas: 1 })))
  expect(report.model.notes).toEqual([expect.stringMatching(/even without a fault\. .*CPU.*kubefold\.yaml/)])
})

const claim = object('v1', 'PersistentVolumeClaim', 'data', {
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
})
const pod = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }

test('a claim that is shared only by assumption leaves the other workloads decided', async () => {
  const { report } = await measure(filesOf(...web(), deployment('files', { pod }), claim), podDeletions)
  const verdicts = Object.fromEntries(report.table.map(({ name, cells }) => [name, cells.restart.verdict]))
  expect(verdicts).toEqual({ web: 'survived', files: 'not-tested' })
})

test('a volume that cannot move only by assumption makes nothing stuck', async () => {
  const found = await measure(filesOf(...web({}, { replicas: 1, pod }), claim), drains, nodeUpgrades)
  expect(cellOf(found, 'drain').harm?.type).toBe('outage')
  expect(cellOf(found, 'drain').harm?.duration).toBeLessThan(60_000)
})

test('a server without a readiness probe fails while it starts, and its saved Check shows that', async () => {
  const files = filesOf(...web({ readinessProbe: undefined }))
  const found = await risksIn(files, { families: [rollouts] })
  await expectSavedCheckToProve(files, found, riskOfType(found, 'no-readiness-probe')!)
})

test('after the loss of a node, only the start of the replacement is blamed on a missing probe', async () => {
  const { report } = await measure(filesOf(...web({ readinessProbe: undefined })), nodeLosses)
  expect(report.risks.map(({ type }) => type)).toEqual(['no-readiness-probe'])
})

test('a saved Check counts neither the requests to a lost node nor those that a policy blocks', async () => {
  const files = filesOf(...web({ readinessProbe: undefined }), closed)
  const found = await risksIn(files, { families: [nodeLosses] })
  await expectSavedCheckToProve(files, found, riskOfType(found, 'no-readiness-probe')!)
})

const STATED = {
  'kubefold.yaml': "{apiVersion: kubefold/v1, kind: Config, images: [{match: 'ghcr.io/*', startup: 0s}]}",
}
const NGINX = { image: 'nginx:1.27', lifecycle: SERVER.lifecycle }

test.each([
  ['a stated instant start', { ...filesOf(...web({ readinessProbe: undefined })), ...STATED }, 'survived'],
  [
    'an impatient liveness probe',
    filesOf(...web({ livenessProbe: { ...SERVER.readinessProbe, periodSeconds: 2 } })),
    'survived',
  ],
  [
    'a modelled program without a probe',
    filesOf(deployment('web', { container: NGINX }), service('web', { ports: [{ port: 80 }] })),
    'not-tested',
  ],
])('the rollout with %s', async (_title, files, verdict) => {
  expect(cellOf(await measure(files, rollouts), 'rollout').verdict).toBe(verdict)
})

test('a hang that no probe notices ends only with the fault', async () => {
  const hang = familyOf([{ fault: 'ContainerHang', target: 'app=web', duration: '2m' }])
  const found = await measure(filesOf(...web({ readinessProbe: undefined, livenessProbe: undefined })), hang)
  expect(cellOf(found, 'restart').harm).toMatchObject({ type: 'outage', endsWithFault: true })
})

test('requests that fail during an outage are a risk of their own only if a family watches them', async () => {
  const deletion = familyOf([{ fault: 'PodDeletion', target: 'app=web' }])
  const watching: ExperimentFamily = (subject) => {
    const suspect = {
      type: 'slow-start',
      manifest: subject.index.workloads[0]!.manifest,
      field: [],
      cause: 'it is slow',
      fixes: [],
    }
    return deletion(subject).map((one) => ({ ...one, watches: [{ type: 'requests', suspects: () => [suspect] }] }))
  }
  const files = filesOf(
    ...web({ readinessProbe: { ...SERVER.readinessProbe, initialDelaySeconds: 20 } }, { replicas: 1 }),
  )
  const typesWith = async (family: ExperimentFamily) =>
    (await measure(files, family)).report.risks.map(({ type }) => type)
  expect(await typesWith(deletion)).toEqual(['single-replica'])
  expect(await typesWith(watching)).toContain('slow-start')
})

test('beside a shared claim, a failed step leaves the other workloads undecided too', async () => {
  const family = familyOf([{ fault: 'PodDeletion', target: 'app=web' }, { run: 'kubectl delete service absent' }])
  const found = await measure(filesOf(...web(), deployment('files', { pod }), claim), family)
  expect(cellOf(found, 'restart')).toMatchObject({
    verdict: 'not-tested',
    reason: expect.stringContaining('exit code 1'),
  })
})
