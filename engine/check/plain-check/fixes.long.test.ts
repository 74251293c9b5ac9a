/** A finding points to the line to edit, and its fix names what the input has instead. */
import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { check } from '../../library/check.ts'
import { deployment } from '../load/discovery/fixtures.ts'

const findingsIn = (...documents) =>
  check({ files: { 'app.yaml': documents.join('\n---\n') } }, { static: true }).findings
const fixesOf = (findings, name) => findings.filter(({ rule, lint }) => (rule ?? lint) === name).map(({ fix }) => fix)

const mounting = (name, secret) =>
  `${deployment(name, 'nginx:1.27', 'volumeMounts: [{name: v, mountPath: /v}]')}      volumes: [{name: v, secret: {secretName: ${secret}}}]`
const CERTIFICATE =
  '{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: a, namespace: default}, spec: {secretName: hook-cert, dnsNames: [a], issuerRef: {name: a}}}'

test.each([
  [
    [mounting('web', 'hook-tls')],
    [
      'Did you mean "hook-cert"? Certificate default/a creates that Secret, and nothing uses it. If it is created elsewhere, add "Secret default/hook-tls" to cluster.assume in kubefold.yaml.',
    ],
  ],
  [[mounting('web', 'hook-tls'), mounting('other', 'hook-cert')], []],
  [[mounting('web', 'db-tls')], []],
])('an unused generated Secret with the stem of a missing one is evidence, case %#', (documents, fixes) =>
  expect(fixesOf(findingsIn(CERTIFICATE, ...documents), 'missing-object')).toEqual(fixes),
)

test.each([
  ['default', 'StatefulSet', 'has a Deployment of that name'],
  ['kube-public', 'Deployment', 'has it in namespace "default"'],
])('an autoscaler in %s for a %s is told of the workload with that name', (namespace, kind, fix) => {
  const autoscaler = `{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a, namespace: ${namespace}}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: ${kind}, name: web}}}`
  const other = deployment('other').replace('name: other', `name: other\n  namespace: ${namespace}`)
  expect(fixesOf(findingsIn(deployment('web'), other, autoscaler), 'missing-object')).toEqual([
    expect.stringContaining(fix),
  ])
})

test.each([
  ['name: metrics, containerPort: 8081', 'Use the name "metrics"'],
  ['containerPort: 8081', 'Give the port a name and use that, or write portNumber: 8081.'],
  ['containerPort: 80', 'Declare the port with a name'],
])('a PodMonitor with the number of a port is told to use a name, given {%s}', (port, fix) => {
  const findings = findingsIn(
    deployment('web', 'nginx:1.27', `ports: [{${port}}]`),
    `{apiVersion: monitoring.coreos.com/v1, kind: PodMonitor, metadata: {name: a}, spec: {selector: {matchLabels: {app: web}}, podMetricsEndpoints: [{port: "8081"}]}}`,
  )
  expect(fixesOf(findings, 'unknown-monitor-port')).toEqual([expect.stringContaining(fix)])
})

test('a Namespace with an invalid name is not blamed for the label that the API server adds', () => {
  const findings = findingsIn('{apiVersion: v1, kind: Namespace, metadata: {name: team a}}')
  expect(findings.map(({ message }) => message)).toEqual([expect.stringContaining('metadata.name')])
})

test('a value that no template reads is not the place of a field that contains it', () => {
  const files = {
    'Chart.yaml': '{apiVersion: v2, name: registry, version: 1.0.0}',
    'values.yaml': 'service: {name: registry, port: 80}',
    'templates/a.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: A-{{ .Chart.Name }}\ndata: {a: "{{ .Values.service.port }}"}',
  }
  const errors = check({ files }, { static: true }).findings.filter(({ severity }) => severity === 'error')
  expect(errors).toMatchObject([{ file: 'templates/a.yaml', line: 4 }])
})

test.each([
  ['get', 'resources: [secrets], verbs: [get], resourceNames: [tls]}'],
  ['create', 'resources: [secrets], verbs: [create]}'],
])('a denied %s of one Secret gets the narrowest rule that works, and is no outage', (verb, rule) => {
  const files = {
    'app.yaml': '{apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}',
    'check.yaml': `apiVersion: kubefold/v1
kind: Check
metadata: {name: a}
spec:
  manifests: [app.yaml]
  expect:
  - always: "can('serviceaccount:default/a', '${verb}', 'secrets', {'name': 'tls'})"`,
  }
  const { fix, because } = check({ files }).findings.find((one) => one.ruleName === 'check-broken')
  expect(fix).toContain(rule)
  expect(because).toContainEqual(expect.stringContaining('The violation had not ended'))
})
