import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { chartFiles, documentsOf } from '../../../../tests/helpers/rule-cases.ts'
import { allFindings } from '../../report/results/findings.ts'

const template = (container = {}, spec = {}) => ({
  spec: { containers: [{ name: 'web', image: 'example.com/web:1', ...container }], ...spec },
})
const object = (apiVersion, kind, spec) => ({ apiVersion, kind, metadata: { name: 'web' }, spec })
const deploymentConfig = (pod) => object('apps.openshift.io/v1', 'DeploymentConfig', { template: pod })
const rollout = (pod) => object('argoproj.io/v1alpha1', 'Rollout', { template: pod })
const knativeService = (pod) => object('serving.knative.dev/v1', 'Service', { template: pod })
const scaledJob = (pod) =>
  object('keda.sh/v1alpha1', 'ScaledJob', {
    jobTargetRef: { template: pod },
    triggers: [{ type: 'cron', metadata: {} }],
  })
const cloneSet = (pod, spec = {}) => object('apps.kruise.io/v1alpha1', 'CloneSet', { template: pod, ...spec })
const SETTINGS = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { mode: 'a' } }
const MOUNT = { volumeMounts: [{ name: 'data', mountPath: '/data' }] }
const reading = (name, key) => ({ env: [{ name: 'MODE', valueFrom: { configMapKeyRef: { name, key } } }] })

const resultsIn = async (files, ...args) =>
  allFindings(await checkFiles(files, ...args))
    .filter(({ isAdvice, severity }) => !isAdvice && severity !== 'note')
    .map(({ severity, rule }) => `${severity} ${rule}`)

const resultsOf = (workload) => resultsIn({ 'app.yaml': documentsOf(SETTINGS, workload) }, '.', '--static')

test.each(Object.entries({ deploymentConfig, rollout, knativeService, scaledJob, cloneSet }))(
  'the Pod template of a %s is checked',
  async (_, workload) => {
    expect(await resultsOf(workload(template(reading('settings', 'mode'))))).toEqual([])
    expect(await resultsOf(workload(template(reading('setings', 'mode'))))).toEqual(['error missing-object'])
    expect(await resultsOf(workload(template(reading('settings', 'mod'))))).toEqual(['error missing-key'])
    expect(await resultsOf(workload(template(MOUNT)))).toEqual(['error invalid-manifest'])
    expect(await resultsOf(workload(template({ env: [{ name: 'A', value: true }] })))).toEqual([
      'error invalid-manifest',
    ])
  },
)

test('an unknown field is a warning', async () =>
  expect(await resultsOf(deploymentConfig(template({ volumeMount: [] })))).toEqual(['warning unknown-field']))

test.each([
  ['an image from a trigger', deploymentConfig(template({ image: ' ' }))],
  [
    "Knative's defaults and fields",
    knativeService(template({ name: undefined, readinessProbe: { httpGet: { path: '/' } } }, { timeoutSeconds: 5 })),
  ],
  ['a claim template', cloneSet(template(MOUNT), { volumeClaimTemplates: [{ metadata: { name: 'data' } }] })],
  ['a Rollout with workloadRef', object('argoproj.io/v1alpha1', 'Rollout', { workloadRef: { name: 'web' } })],
  [
    'the empty template of such a Rollout',
    object('argoproj.io/v1alpha1', 'Rollout', { workloadRef: { name: 'web' }, template: { spec: { containers: [] } } }),
  ],
  ['a Knative probe without a handler', knativeService(template({ readinessProbe: { periodSeconds: 0 } }))],
  ['an account of Cloud Run', knativeService(template({}, { serviceAccountName: 'web@shop.iam.gserviceaccount.com' }))],
  [
    'a secret of Cloud Run',
    knativeService(template({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'API_KEY', key: 'latest' } } }] })),
  ],
  [
    'a Service that is annotated for Cloud Run',
    knativeService({
      metadata: { annotations: { 'run.googleapis.com/cpu-throttling': 'false' } },
      ...template(MOUNT, { volumes: [{ name: 'data', secret: { secretName: 'API_KEY' } }] }),
    }),
  ],
  ['placeholders', rollout(template({ name: '__NAME__', ports: [{ containerPort: '${PORT}' }] }))],
  [
    'a kind whose operator may complete the template',
    object('example.com/v1', 'Rollout', { template: template(MOUNT) }),
  ],
])('%s is no fault', async (_, workload) => expect(await resultsOf(workload)).toEqual([]))

test('a simulation reports a missing object too', async () => {
  const files = { 'app.yaml': documentsOf(SETTINGS, rollout(template(reading('setings', 'mode')))) }
  expect(await resultsIn(files, '.')).toEqual(['error missing-object'])
})

test("a name that lacks the release's is a near miss", async () => {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'web-{{ .Release.Name }}-login' } }
  const files = chartFiles(
    documentsOf(secret, deploymentConfig(template({ envFrom: [{ secretRef: { name: 'web-login' } }] }))),
  )
  expect(await resultsIn(files, 'web', '--static', '--release', 'shop')).toEqual(['warning missing-object'])
})
