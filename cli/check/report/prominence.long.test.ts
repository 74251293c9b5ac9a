/** Which warnings are shown in full, which take one line, and which look-alikes are no findings. */

import { expect, test } from 'vitest'
import { awaitsAnswer } from '../../../engine/check/model/findings/grade.ts'
import { allFindings } from '../../../engine/check/report/results/findings.ts'
import { withAdviceApart } from '../../../engine/check/report/wording/advice.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'

async function prominence(rule: string, files: Record<string, string>, args = ['.', '--static']) {
  const report = withAdviceApart(await checkFiles(files, ...args), 0, {})
  const lists = {
    awaiting: allFindings(report).filter(awaitsAnswer),
    full: allFindings(report),
    advice: report.advice,
    unconfirmed: report.unconfirmed,
  }
  return Object.entries(lists).find(([, findings]) => findings?.some((finding) => finding.rule === rule))?.[0]
}

const object = (apiVersion: string, kind: string, name: string, body: string) =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: default}\n${body}\n`

const configMap = (body: string) => object('v1', 'ConfigMap', 'settings', body)

const workload = (kind: string, name: string, { spec = '', pod = '', container = '' } = {}) =>
  object(
    'apps/v1',
    kind,
    name,
    `spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: "shop/app:1", ${container}}], ${pod}}`,
  )

const mounting = (claim: string) => ({
  pod: `volumes: [{name: data, persistentVolumeClaim: {claimName: ${claim}}}]`,
  container: 'volumeMounts: [{name: data, mountPath: /data}]',
})

const CLAIM_SPEC = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}'

const FLUX = {
  'clusters/prod/sync.yaml':
    object(
      'source.toolkit.fluxcd.io/v1',
      'GitRepository',
      'flux-system',
      'spec: {interval: 1m, url: "https://git.example.com/a"}',
    ) +
    object(
      'kustomize.toolkit.fluxcd.io/v1',
      'Kustomization',
      'web',
      'spec: {interval: 1m, prune: true, path: ./web, sourceRef: {kind: GitRepository, name: flux-system}}',
    ),
}

test.each([
  ['', 'advice'],
  ['{a: b}', 'advice'],
  ['{a: c}', 'full'],
  ['{c: d}', 'full'],
])('a duplicate key that drops "%s": %s', async (lost, expected) => {
  expect(await prominence('duplicate-key', { 'a.yaml': configMap(`data: ${lost}\ndata: {a: b}`) })).toBe(expected)
})

test.each([
  ['examples', '.', 'unconfirmed'],
  ['vendor', '.', 'unconfirmed'],
  ['examples', 'examples', 'full'],
  ['overlays/test', '.', 'full'],
])('a warning in %s, when checking %s: %s', async (folder, path, expected) => {
  const files = {
    [`${folder}/a.yaml`]: configMap('data: {a: b, a: c}'),
    'web/a.yaml': configMap(''),
    'web/kustomization.yaml': 'resources: [a.yaml]',
  }
  expect(await prominence('duplicate-key', files, [path, '--static'])).toBe(expected)
})

test.each([
  ['hostPort: {enabled: false}', 'advice'],
  ['restartPolicy: Always', 'unconfirmed'],
  ['rbac: {enabled: false}', 'full'],
])('the unread value %s: %s', async (values, expected) => {
  const files = {
    'web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
    'web/values.yaml': 'rbac: {create: true}',
    'web/templates/a.yaml': configMap('data: {a: "{{ .Values.rbac.create }}"}'),
    'prod.yaml': values,
  }
  expect(await prominence('unread-value', files, ['web', '--values', 'prod.yaml', '--static'])).toBe(expected)
})

test.each([
  ['Ignore', 'advice'],
  ['Fail', 'full'],
])('an unreachable webhook with the policy %s: %s', async (policy, expected) => {
  const webhooks = `webhooks:
- {name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], failurePolicy: ${policy},
   clientConfig: {service: {name: web, namespace: default}}}`
  const text =
    object('v1', 'Service', 'web', 'spec: {ports: [{port: 80}]}') +
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'web', webhooks)
  expect(await prominence('missing-webhook-service', { 'a.yaml': text })).toBe(expected)
})

test.each([
  ['kube-flannel.yml', 'unconfirmed'],
  ['kube-flannel.yml and Calico', 'full'],
])('blocked DNS with %s: %s', async (readme, expected) => {
  const policy = object(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    'web',
    'spec: {podSelector: {}, egress: [{ports: [{port: 80}]}]}',
  )
  expect(
    await prominence('blocked-dns', { 'a.yaml': workload('Deployment', 'web') + policy, 'README.md': readme }),
  ).toBe(expected)
})

test.each([
  ['nfs-client', undefined],
  ['fast', 'unconfirmed'],
])('a rollout with the class %s: %s', async (name, expected) => {
  const claim = object('v1', 'PersistentVolumeClaim', 'data', `spec: {storageClassName: ${name}, ${CLAIM_SPEC}}`)
  expect(
    await prominence('stuck-rollout', { 'a.yaml': claim + workload('Deployment', 'web', mounting('data')) }, ['.']),
  ).toBe(expected)
})

test.each([
  ['data-db-0', undefined],
  ['data-db-1', 'awaiting'],
])('the claim %s of a StatefulSet with one replica: %s', async (name, expected) => {
  const set = workload('StatefulSet', 'db', {
    spec: `volumeClaimTemplates: [{metadata: {name: data}, spec: {${CLAIM_SPEC}}}]`,
  })
  expect(
    await prominence('missing-object', { ...FLUX, 'web/a.yaml': set + workload('Deployment', 'web', mounting(name)) }),
  ).toBe(expected)
})

test.each([
  ['db:5432', 'full'],
  ['db.default.svc:5432', 'full'],
  ['db-0.db.default.svc.cluster.local:5432', 'full'],
  ['db.other.svc:5432', 'advice'],
  ['db', 'advice'],
])('a missing governing Service, and the setting %s: %s', async (value, expected) => {
  const text = workload('StatefulSet', 'db', { spec: 'serviceName: db' }) + configMap(`data: {a: "${value}"}`)
  expect(await prominence('missing-service', { ...FLUX, 'web/a.yaml': text })).toBe(expected)
})

test.each([
  ['secret.yaml', undefined],
  ['other.yaml', 'unconfirmed'],
])('secret.yaml beside a generator of %s: %s', async (listed, expected) => {
  const files = {
    ...FLUX,
    'web/kustomization.yaml': 'generators: [./ksops.yaml]',
    'web/ksops.yaml': object('viaduct.ai/v1', 'ksops', 'web', `files: [./${listed}]`),
    'web/secret.yaml': object('v1', 'Secret', 'web', ''),
  }
  expect(await prominence('unlisted-file', files)).toBe(expected)
})

const autoscaled = (replicas: number) =>
  workload('Deployment', 'web', { spec: `replicas: ${replicas}` }) +
  object(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    'web',
    'spec: {minReplicas: 2, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
  )

const namespace = (team: string) =>
  `---\n{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: ${team}}}}\n`

test.each([
  ['replicas-and-autoscaler', 'unconfirmed', autoscaled(2)],
  ['replicas-and-autoscaler', 'full', autoscaled(3)],
  ['duplicate-object', 'advice', namespace('a') + namespace('a')],
  ['duplicate-object', 'full', namespace('a') + namespace('b')],
])('a finding of %s can be %s', async (rule, expected, text) => {
  expect(await prominence(rule, { 'a.yaml': text })).toBe(expected)
})
