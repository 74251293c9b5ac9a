/** `--kubernetes-version 1.36` checks for v1.36, although a later version is simulated. */
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'

const HINT = '--kubernetes-version 1.36'

const run = (files, kubernetesVersion?, options = {}) =>
  check({ files }, { static: true, lints: { all: false }, kubernetesVersion, ...options })
const checkObjects = (objects, ...rest) =>
  run({ 'app.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n') }, ...rest)
const rulesIn = ({ findings }) => findings.map(({ severity, rule }) => `${severity} ${rule}`)

const object = (apiVersion, kind, fields, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name: 'web', ...metadata },
  ...fields,
})
const containers = [{ name: 'web', image: 'nginx:1.29' }]
const workload = (kind, pod = {}, spec = {}) =>
  object('apps/v1', kind, {
    spec: {
      selector: { matchLabels: { app: 'web' } },
      template: { metadata: { labels: { app: 'web' } }, spec: { containers, ...pod } },
      ...spec,
    },
  })
const rolling = (maxUnavailable) =>
  workload('StatefulSet', {}, { updateStrategy: { rollingUpdate: { maxUnavailable } } })
const projecting = (clusterTrustBundle) =>
  workload('Deployment', { volumes: [{ name: 'roots', projected: { sources: [{ clusterTrustBundle }] } }] })
const webhooks = (resources, name = 'web') =>
  object(
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    {
      webhooks: [
        {
          name: 'a.example.com',
          admissionReviewVersions: ['v1'],
          sideEffects: 'None',
          clientConfig: { url: 'https://a.example.com' },
          rules: [{ apiGroups: ['authentication.k8s.io'], apiVersions: ['v1'], operations: ['CREATE'], resources }],
        },
      ],
    },
    { name },
  )

const TO_ZERO = object('autoscaling/v2', 'HorizontalPodAutoscaler', {
  spec: {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas: 0,
    maxReplicas: 3,
    metrics: [{ type: 'External', external: { metric: { name: 'queue' }, target: { type: 'Value', value: '1' } } }],
  },
})
const BASELINE = object('v1', 'Namespace', {}, { labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } })
const securityContext = { sysctls: [{ name: 'net.ipv4.tcp_notsent_lowat', value: '16384' }] }
const TUNED = object('v1', 'Pod', { spec: { containers, securityContext } }, { namespace: 'web' })

test.each([
  ['an autoscaler that scales to zero', [workload('Deployment'), TO_ZERO], 'error not-in-version'],
  ['maxUnavailable of a StatefulSet', [rolling(2)], 'warning feature-gate'],
  [
    'a projected trust bundle',
    [projecting({ signerName: 'example.com/a', labelSelector: {}, optional: true, path: 'ca.pem' })],
    'warning feature-gate',
  ],
  ['a new safe sysctl', [BASELINE, TUNED], 'error invalid-manifest'],
  [
    'seLinuxChangePolicy: MountOption',
    [workload('Deployment', { securityContext: { seLinuxChangePolicy: 'MountOption' } })],
    'error not-in-version',
  ],
])('%s passes by default, and is reported for v1.36', (_, objects, finding) => {
  expect(rulesIn(checkObjects(objects))).toEqual([])
  expect(rulesIn(checkObjects(objects, '1.36'))).toContain(finding)
})

test.each([
  ['maxUnavailable: 0 in a StatefulSet', rolling(0)],
  ['a projected trust bundle without a path', projecting({ name: 'a' })],
  [
    'two projected sources of one file',
    workload('Deployment', {
      volumes: [
        {
          name: 'a',
          projected: { sources: [1, 2].map(() => ({ clusterTrustBundle: { name: 'a', path: 'ca.pem' } })) },
        },
      ],
    }),
  ],
  ['a reserved name', webhooks(['a'], 'a.static.k8s.io')],
])('%s passes for v1.36, and is told so otherwise', (_, rejected) => {
  expect(checkObjects([rejected]).findings).toMatchObject([{ severity: 'error', fix: expect.stringContaining(HINT) }])
  expect(checkObjects([rejected], '1.36').exit).toBe(0)
})

test.each([undefined, '1.36'])('an image volume without a reference starts no Pod in version %s', (version) => {
  const { findings } = checkObjects([workload('Deployment', { volumes: [{ name: 'a', image: {} }] })], version)
  expect(findings).toMatchObject([{ severity: 'error', message: expect.stringContaining('image.reference: Required') }])
  expect(findings[0].fix).toBeUndefined()
})

test('an init container that restarts for a resize passes for v1.35, and is told so otherwise', () => {
  const resizePolicy = [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }]
  const deployment = workload('Deployment', { initContainers: [{ name: 'init', image: 'busybox:1.36', resizePolicy }] })
  const error = { severity: 'error', fix: expect.stringContaining('--kubernetes-version 1.35') }
  expect(checkObjects([deployment]).findings).toMatchObject([error])
  expect(checkObjects([deployment], '1.36').exit).toBe(1)
  expect(checkObjects([deployment], '1.35').exit).toBe(0)
})

test('an object with a reserved name is still validated for v1.36', () =>
  expect(rulesIn(checkObjects([webhooks([], 'a.static.k8s.io')], '1.36'))).toContain('error invalid-manifest'))

test('the kubelet of v1.36 is only assumed to allow a new safe sysctl', () => {
  const assumesUnsafe = (version) =>
    checkObjects([workload('Deployment', { securityContext })], version, { static: false }).assumptions.some(
      ({ message }) => message.includes('unsafe sysctls'),
    )
  expect([undefined, '1.36'].map(assumesUnsafe)).toEqual([false, true])
})

test('a mistake that both versions reject is not told of the flag', () => {
  const set = rolling(2)
  const { findings } = checkObjects([{ ...set, spec: { ...set.spec, replicas: -1 } }])
  expect(findings.map(({ fix = '' }) => fix.includes(HINT))).toEqual([false])
})

test('a warning that v1.37 added is not given for v1.36', () => {
  expect(rulesIn(checkObjects([webhooks(['tokenreviews'])]))).toEqual(['warning api-warning'])
  expect(rulesIn(checkObjects([webhooks(['tokenreviews'])], '1.36'))).toEqual([])
})

describe('a chart', () => {
  const chart = (kubeVersion) => ({
    'c/Chart.yaml': `{apiVersion: v2, name: c, version: 1.0.0, kubeVersion: '${kubeVersion}'}`,
    'c/templates/a.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: has-{{ .Capabilities.APIVersions.Has "certificates.k8s.io/v1/ClusterTrustBundle" }}
`,
  })

  test('sees the APIs of the version', () => {
    expect(run(chart('>=1.30.0')).objects).toMatchObject([{ object: 'ConfigMap default/has-true' }])
    expect(run(chart('>=1.30.0'), '1.36').objects).toMatchObject([{ object: 'ConfigMap default/has-false' }])
  })

  test('whose kubeVersion ends at v1.36 is told of the flag', () => {
    expect(run(chart('<1.37.0')).findings).toMatchObject([{ fix: expect.stringContaining(HINT) }])
    expect(run(chart('<1.37.0'), '1.36').exit).toBe(0)
  })
})
