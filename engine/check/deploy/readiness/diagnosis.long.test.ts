import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { documentsOf } from '../../../../tests/helpers/rule-cases.ts'
import { allFindings } from '../../report/results/findings.ts'
import { deployment, job, object, pod, service } from '../../rules/fixtures.ts'

const NGINX = { image: 'nginx:1.27' }
const CLOSED = { tcpSocket: { port: 81 }, periodSeconds: 2 }
const shell = (script) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] })

async function notReadyIn(files, ...flags) {
  const report = await checkFiles(files, '.', '--timeout', '90s', '--nodes', '1', ...flags)
  return allFindings(report).filter(({ rule }) => rule === 'not-ready')
}

test.each([
  ['container-runs-as-root', 'securityContext', { ...NGINX, securityContext: { runAsNonRoot: true } }],
  ['probe-ends-slow-start', 'startupProbe', { ...shell('sleep 1d'), startupProbe: CLOSED }],
  ['probe-wrong-port', 'livenessProbe.tcpSocket.port', { ...NGINX, livenessProbe: { ...CLOSED, periodSeconds: 20 } }],
  ['probe-wrong-port', 'readinessProbe.tcpSocket.port', { ...NGINX, readinessProbe: CLOSED }],
  ['container-crashes', 'command', { ...shell('exit 1'), livenessProbe: CLOSED }],
  ['container-crashes', 'command', shell('sleep 50; exit 1')],
  ['container-has-nothing-to-do', 'command', shell('true')],
  ['request-does-not-fit', 'resources.requests.cpu', { resources: { requests: { cpu: 64 } } }],
])('%s is blamed on the container field %s', async (type, field, container) => {
  expect(await notReadyIn({ 'app.yaml': documentsOf(pod(container)) })).toMatchObject([
    { rootCause: { type, object: 'Pod default/web', field: `spec.containers[0].${field}` } },
  ])
})

test('a crash for a missing verb is reported in the Role', async () => {
  const api = 'rbac.authorization.k8s.io'
  const role = {
    ...object(`${api}/v1`, 'Role', 'web'),
    rules: [{ apiGroups: [''], resources: ['configmaps'], verbs: ['watch'] }],
  }
  const binding = {
    ...object(`${api}/v1`, 'RoleBinding', 'web'),
    roleRef: { apiGroup: api, kind: 'Role', name: 'web' },
    subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
  }
  const refusal =
    'configmaps "flags" is forbidden: User "system:serviceaccount:default:default" cannot get resource "configmaps" in API group "" in the namespace "default"'
  const files = {
    'app.yaml': documentsOf(pod(shell(`echo '${refusal}'; exit 1`)), binding),
    'role.yaml': documentsOf(role),
  }
  expect(await notReadyIn(files)).toMatchObject([
    {
      object: 'Pod default/web',
      place: { file: 'role.yaml' },
      rootCause: { type: 'rbac-rule-lacks', object: 'Role default/web', field: 'rules[0].verbs' },
    },
  ])
})

const ignoring = (entry) => ({
  'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\nignore: [{rule: not-ready, ${entry}, reason: Known.}]`,
})

test('a client that waits for a broken server is not reported again, and neither is an ignore for it', async () => {
  const server = deployment({ main: { ...NGINX, readinessProbe: CLOSED } })
  const client = job({ name: 'client', main: shell('wget -T 2 http://web') })
  const files = { 'app.yaml': documentsOf(server, service(), client) }
  expect(await notReadyIn(files)).toMatchObject([{ object: 'Deployment default/web' }])
  const report = await checkFiles({ ...files, ...ignoring('object: Job default/client') }, '.', '--timeout', '90s')
  expect(allFindings(report).map(({ rule }) => rule)).not.toContain('unused-ignore')
})

test.each([
  ['path: app.yaml', []],
  ['path: patch.yaml', []],
  ['path: quota.yaml', []],
  ['object: Deployment default/web', []],
  ['path: other.yaml', [{ place: { file: 'quota.yaml' } }]],
])('a root cause in another object, with an ignore for %s', async (entry, expected) => {
  const files = {
    'kustomization.yaml': 'resources: [quota.yaml, app.yaml]\npatches: [{path: patch.yaml}]',
    'app.yaml': documentsOf(deployment()),
    'patch.yaml': documentsOf({ ...object('apps/v1', 'Deployment', 'web'), spec: { replicas: 5 } }),
    'quota.yaml': documentsOf({ ...object('v1', 'ResourceQuota', 'q'), spec: { hard: { pods: '0' } } }),
  }
  expect(await notReadyIn({ ...files, ...ignoring(entry) })).toMatchObject(expected)
})

test('a failing probe is named after a short timeout too', async () => {
  const files = { 'app.yaml': documentsOf(pod({ ...shell('sleep 1d'), readinessProbe: CLOSED })) }
  const findings = allFindings(await checkFiles(files, '.', '--timeout', '20s'))
  expect(findings.find(({ rule }) => rule === 'not-ready')?.rootCause?.type).toBe('probe-finds-no-listener')
})

test('a Job that only seems endless is no error', async () => {
  const main = shell('while true; do sleep 200; exec true; done')
  expect(await notReadyIn({ 'app.yaml': documentsOf(job({ main })) }, '--self-contained')).toMatchObject([
    { rootCause: { type: 'job-never-ends' }, isInconclusive: true },
  ])
})

test('a nodeSelector that no node matches is blamed', async () => {
  const files = { 'app.yaml': documentsOf(deployment({ podSpec: { nodeSelector: { a: 'b' } } })) }
  expect(await notReadyIn(files)).toMatchObject([{ rootCause: { field: expect.stringContaining('nodeSelector') } }])
})

test.each([
  ['is cut', 180, 'Sw0rd-f15h-0f-the-deep'],
  ['has backticks', 1, 'Sw0rd`f15h`0f`the-deep'],
  ['has runs of spaces', 1, 'Sw0rd  f15h-0f-the-deep'],
])('a quoted secret that %s is not shown', async (_name, padding, password) => {
  const secret = { ...object('v1', 'Secret', 'login'), stringData: { password } }
  const split = pod({ image: 'busybox:1.36', command: ['sh', '-c', 'echo', 'x'.repeat(padding), password] })
  const findings = await notReadyIn({ 'app.yaml': documentsOf(secret, split) })
  expect(findings).toMatchObject([{ rootCause: { type: 'container-script-split' } }])
  expect(JSON.stringify(findings)).not.toContain('Sw0rd')
})
