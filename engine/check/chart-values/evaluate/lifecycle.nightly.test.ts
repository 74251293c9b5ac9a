import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { webRepository } from '../../load/charts/fixtures.ts'
import { allFindings } from '../../report/results/findings.ts'

const on = (text, otherwise = '') => `{{ if .Values.feature }}${text}{{ else }}${otherwise}{{ end }}`
const object = (apiVersion, kind, name, annotations, body) =>
  `\n---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, annotations: { ${annotations} } }\n${body}\n`
const podSpec = ({ pod = '', container = '', image = 'ghcr.io/acme/app:1' }) =>
  `spec: { containers: [{name: app, image: "${image}", ${container} }], ${pod} }`
function deployment({ name = 'web', spec = '', labels = '', ...rest } = {}) {
  const all = `{app: ${name}, ${labels} }`
  const template = `{metadata: {labels: ${all} }, ${podSpec(rest)} }`
  return object(
    'apps/v1',
    'Deployment',
    name,
    '',
    `spec: {selector: {matchLabels: ${all} }, template: ${template}, ${spec} }`,
  )
}
const job = (annotations, more = {}) =>
  object(
    'batch/v1',
    'Job',
    'migrate',
    annotations,
    `spec: {template: { ${podSpec({ pod: 'restartPolicy: Never', ...more })} } }`,
  )
const config = (annotations = '') => object('v1', 'ConfigMap', 'config', annotations, 'data: {A: b}')

const PRE = 'helm.sh/hook: pre-install'
const POST = 'helm.sh/hook: post-install'
const USES_CONFIG = 'envFrom: [{configMapRef: {name: config} }]'
const CLAIM = object(
  'v1',
  'PersistentVolumeClaim',
  'data',
  '',
  'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi} } }',
)
const MOUNT = 'volumeMounts: [{name: data, mountPath: /data}]'
const VOLUME = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data} }]'
const VERSION = 'version: "{{ .Chart.Version }}"'
const WAIT = 'initContainers: [{name: wait, image: "ghcr.io/acme/k8s-wait-for:2", args: [job, migrate]}]'

const check = (template, ...flags) =>
  checkFiles(webRepository('feature: false', template), 'web', '--jobs', '1', ...flags)
const messages = (report, rule) =>
  allFindings(report)
    .filter((one) => one.rule === rule)
    .map(({ message }) => message)

test.each([
  ['a new hook', 'hook-failed', config() + on(job(PRE, { container: USES_CONFIG }))],
  ['a new reference of a hook', 'hook-failed', config() + job(PRE, { container: on(USES_CONFIG) })],
  ['an earlier hook', 'hook-failed', config() + job(on(PRE, POST), { container: USES_CONFIG })],
  [
    'a deleted hook',
    'hook-failed',
    config(on(`${PRE}, helm.sh/hook-delete-policy: hook-succeeded`)) + deployment({ container: USES_CONFIG }),
  ],
  ['an awaited hook', 'hook-failed', job(on(POST)) + deployment({ pod: WAIT })],
  ['a version in a selector', 'not-upgradable', deployment({ labels: on(VERSION) })],
  [
    'a Job that is no hook',
    'not-upgradable',
    config() + job(on('', POST), { image: 'ghcr.io/acme/app:{{ .Chart.Version }}' }),
  ],
  ['an invalid upgrade hook', 'invalid-manifest', config() + on(job('helm.sh/hook: pre-upgrade', { pod: '' }))],
  ['a new claim', 'stuck-rollout', on(CLAIM) + deployment({ container: on(MOUNT), pod: on(VOLUME) })],
  [
    'another strategy',
    'stuck-rollout',
    CLAIM + deployment({ container: MOUNT, pod: VOLUME, spec: on('', 'strategy: {type: Recreate}') }),
  ],
  [
    'another command',
    'not-ready',
    deployment({ image: 'busybox:1.36', container: `command: [sh, -c, ${on('exit 1', 'sleep 99999')}]` }),
  ],
])('the search reports %s as %s, like a plain check', async (_title, rule, template) => {
  expect(messages(await check(template), rule)).toEqual([])
  const expected = messages(await check(template, '--set', 'feature=true'), rule)
  expect(expected).toHaveLength(1)
  const searched = await check(template, '--search-values')
  expect(messages(searched, rule)).toEqual(expected)
  expect(findingsText(searched, rule)).toContain('kubefold check web --set feature=true')
})

test('a failure of the own values is not repeated', async () => {
  const report = await check(deployment({ labels: `${VERSION}, ${on('zone: a')}` }), '--search-values')
  expect(messages(report, 'not-upgradable')).toHaveLength(1)
})

test('a new workload may wait for an unchanged one', async () => {
  const service = object('v1', 'Service', 'db', '', 'spec: {selector: {app: db}, ports: [{port: 80}]}')
  const pod = 'initContainers: [{name: wait, image: "busybox:1.36", command: [nc, -z, db, "80"]}]'
  const template = service + deployment({ name: 'db', image: 'nginx:1.27' }) + on(deployment({ pod }))
  expect(messages(await check(template, '--search-values'), 'not-ready')).toEqual([])
})

test.each([PRE, 'helm.sh/hook: "pre-install,post-install"'])('a Pod may wait for a Job with %s', async (hook) => {
  expect(messages(await check(job(hook) + deployment({ pod: WAIT })), 'hook-failed')).toEqual([])
})

test.each(['readinessProbe', 'startupProbe'])('the initial delay of a %s is named as the cause', async (probe) => {
  const container = `ports: [{containerPort: 80}], ${probe}: {tcpSocket: {port: 80}, initialDelaySeconds: 3000}`
  expect(findingsText(await check(deployment({ container })), 'not-ready')).toContain(
    `${probe.replace('Probe', ' probe')} of container "app" has not run yet, because it has an initial delay of 3000 seconds`,
  )
})

test('says when a setting gives too many Pods to simulate', async () => {
  const report = await check(config() + on(deployment({ spec: 'replicas: 20000' })), '--search-values')
  expect(JSON.stringify(report)).toContain('has 20000 Pods')
})
