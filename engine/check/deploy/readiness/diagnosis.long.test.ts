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

test('a client that waits for a broken server is not reported again', async () => {
  const server = deployment({ main: { ...NGINX, readinessProbe: CLOSED } })
  const client = job({ name: 'client', main: shell('wget -T 2 http://web') })
  expect(await notReadyIn({ 'app.yaml': documentsOf(server, service(), client) })).toMatchObject([
    { object: 'Deployment default/web' },
  ])
})

test('a text that the diagnosis cuts shows no half of a secret', async () => {
  const password = 'Sw0rd-f15h-0f-the-deep'
  const secret = { ...object('v1', 'Secret', 'login'), stringData: { password } }
  const split = pod({ image: 'busybox:1.36', command: ['sh', '-c', 'echo', 'x'.repeat(180), password] })
  const findings = await notReadyIn({ 'app.yaml': documentsOf(secret, split) })
  expect(findings).toMatchObject([{ rootCause: { type: 'container-script-split' } }])
  expect(JSON.stringify(findings)).not.toContain('Sw0rd')
})
