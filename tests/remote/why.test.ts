/** `kubefold why` on a real control plane, whose audit log shows that it only reads. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { deploymentOf, nodeOf, objectOf } from '../../cli/cluster/fixtures.ts'
import { why } from '../../cli/subcommands/why.ts'
import { dumpText } from '../diagnosis/dumps.ts'
import { runCommand } from '../helpers/run-command.ts'
import { type ControlPlane, startControlPlane } from './control-plane.ts'
import { writeFiles } from './programs.ts'

const PASSWORD = 'correct-horse-battery'
const AUDIT_POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  rules: [{ level: 'Metadata', users: ['reader', 'unprivileged'] }],
}

const everything = { apiGroups: ['*'], resources: ['*'], verbs: ['*'] }
const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'everything' }

/** Both users could write. `reader` has its rights in the whole cluster, and `unprivileged` in one namespace. */
const LIVE = [
  ...['shop', 'full'].map((name) => objectOf('Namespace', name)),
  objectOf('ClusterRole', 'everything', { rules: [everything] }),
  objectOf('ClusterRoleBinding', 'reader', { roleRef, subjects: [{ kind: 'User', name: 'reader' }] }),
  objectOf('RoleBinding', 'shop/team', { roleRef, subjects: [{ kind: 'User', name: 'unprivileged' }] }),
  nodeOf('a', '2'),
  objectOf('Secret', 'shop/db', { stringData: { password: PASSWORD } }),
  objectOf('ResourceQuota', 'full/q', { spec: { hard: { 'requests.cpu': '100m' } } }),
  objectOf('APIService', 'v1.dead.example.com', {
    spec: {
      group: 'dead.example.com',
      version: 'v1',
      groupPriorityMinimum: 1,
      versionPriority: 1,
      service: { namespace: 'shop', name: 'gone' },
    },
  }),
  deploymentOf('shop/large', { cpu: '3', container: { envFrom: [{ secretRef: { name: 'db' } }] } }),
  deploymentOf('full/web', { cpu: '200m' }),
]

const home = mkdtempSync(join(tmpdir(), 'kubefold-why-'))
let cluster: ControlPlane

async function causesFor(...argv) {
  const { code, text } = await runCommand(why, ...argv, '--format=json')
  expect(text).not.toContain(PASSWORD)
  const { problems, unread } = JSON.parse(text)
  return { code, causes: problems.map(({ cause }) => cause).sort(), unread, text }
}

beforeAll(async () => {
  writeFiles(home, { 'policy.json': JSON.stringify(AUDIT_POLICY), 'live.json': dumpText(LIVE) })
  cluster = await startControlPlane(home, ['--audit-policy-file=policy.json', '--audit-log-path=audit.log'])
  await cluster.kubectl('create', '--filename=live.json')
  const states = () => cluster.kubectl('get', 'pods,replicasets', '--all-namespaces', '--output=json')
  await vi.waitFor(async () => expect(await states()).toMatch(/Unschedulable.*exceeded quota/s), {
    timeout: 120_000,
    interval: 500,
  })
  vi.stubEnv('KUBECONFIG', cluster.kubeconfig)
  vi.stubEnv('KUBECACHEDIR', join(home, 'cache'))
}, 300_000)

afterAll(async () => {
  vi.unstubAllEnvs()
  await cluster?.stop()
  rmSync(home, { recursive: true })
})

test('it names the causes in a cluster with a dead aggregated API, and in a dump of it', async () => {
  const causes = ['quota-exceeded', 'reported', 'request-does-not-fit']
  const live = await causesFor('--context=reader', '-A', '--logs')
  expect(live).toMatchObject({ code: 1, causes, unread: [] })
  expect(live.text).toContain('APIService `v1.dead.example.com` reports `ServiceNotFound')
  const kinds = 'apiservices,nodes,deployments,replicasets,pods,events,resourcequotas,secrets'
  writeFiles(home, { 'dump.yaml': await cluster.kubectl('get', kinds, '--all-namespaces', '--output=yaml') })
  // A dump cannot show that the namespace with the quota has no Pods, but the refusal explains the Deployment without them.
  const dumped = await causesFor('--dump', join(home, 'dump.yaml'))
  expect(dumped).toMatchObject({ code: 1, causes })
  expect(dumped.text).toContain('ResourceQuota `q`')
  expect(dumped.unread).toContainEqual({ resource: 'pods' })
})

test('with the rights to one namespace, it quotes the scheduler, and says what was denied', async () => {
  const own = await causesFor('--context=unprivileged', '-n', 'shop')
  expect(own).toMatchObject({ code: 1, causes: ['reported'], unread: [{ resource: 'nodes', failure: 'denied' }] })
  expect(own.text).toContain('1 Insufficient cpu')
  expect(await causesFor('--context=unprivileged', '-n', 'full')).toMatchObject({ code: 4, causes: [] })
})

test('the audit log has only reads, and no list of Secrets', () => {
  const entries = readFileSync(join(home, 'audit.log'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(new Set(entries.map(({ verb }) => verb))).toEqual(new Set(['get', 'list']))
  const secrets = entries.filter(({ objectRef }) => objectRef?.resource === 'secrets')
  expect(new Set(secrets.map(({ verb, objectRef }) => `${verb} ${objectRef.name}`))).toEqual(new Set(['get db']))
})
