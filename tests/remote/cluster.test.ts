/** Compares the verdicts of `kubefold check --context` with what a real control plane does with the same manifests. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import '../../engine/parts/index.ts'
import { deploymentOf, nodeOf, objectOf } from '../../cli/cluster/fixtures.ts'
import { check } from '../../cli/subcommands/check.ts'
import { snapshotCommand } from '../../cli/subcommands/snapshot.ts'
import { runCommand } from '../helpers/run-command.ts'
import { type ControlPlane, startControlPlane } from './control-plane.ts'
import { writeFiles } from './programs.ts'

const ROLE = /```yaml\n([^`]+)```/.exec(readFileSync(new URL('../../docs/cluster.md', import.meta.url), 'utf8'))[1]
const PASSWORD = 'correct-horse-battery'

const deployment = (id, fields = {}, pool = 'large') => deploymentOf(id, { ...fields, pod: { nodeSelector: { pool } } })
const quotaIn = (namespace) =>
  objectOf('ResourceQuota', `${namespace}/q`, { spec: { hard: { 'requests.cpu': '500m' } } })
const widget = (name, size) => objectOf('Widget', `custom/${name}`, { apiVersion: 'example.com/v1', size })

const service = (id, nodePort, clusterIP) =>
  objectOf('Service', id, { spec: { type: 'NodePort', clusterIP, ports: [{ port: 80, nodePort }] } })
const onHost = (id, hostPort) => deployment(id, { container: { ports: [{ containerPort: 80, hostPort }] } })
const withVariableFromPod = (id, name) =>
  deployment(id, { tag: '2', container: { env: [{ name, valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }] } })

/** By application: its manifests, and whether they fail. */
const CHANGES = {
  'pod-security': [[deployment('restricted/web', { tag: '2' })], true],
  'over-quota': [[deployment('full/web', { cpu: '201m' })], true],
  'within-quota': [[deployment('roomy/web', { cpu: '200m' })], false],
  'limit-range': [[deployment('limited/web')], true],
  'denied-by-policy': [[deployment('policed/web', { replicas: 3 })], true],
  'allowed-by-policy': [[deployment('policed/api', { replicas: 2 })], false],
  'invalid-resource': [[widget('large', 6)], true],
  'valid-resource': [[widget('small', 5)], false],
  'missing-crd': [[objectOf('Gadget', 'custom/a', { apiVersion: 'example.org/v1' })], true],
  'too-large': [[deployment('plain/large', { cpu: '501m' }, 'a')], true],
  'exact-fit': [[deployment('plain/exact', { cpu: '500m' }, 'b')], false],
  immutable: [[deployment('plain/web', { labels: { app: 'web', tier: 'front' } })], true],
  'node-port-in-use': [[service('plain/port', 30080)], true],
  'cluster-ip-in-use': [[service('plain/ip', 30081, '10.96.0.80')], true],
  'free-addresses': [[service('plain/free', 30082, '10.96.0.82')], false],
  'host-port-in-use': [[onHost('plain/same-port', 8080)], true],
  'free-host-port': [[onHost('plain/other-port', 8081)], false],
  'terminating-namespace': [[deployment('leaving/web')], true],
  'variable-set-by-hand': [[withVariableFromPod('plain/edited', 'MODE')], true],
  'other-variable': [[withVariableFromPod('plain/also-edited', 'OTHER')], false],
  secret: [[objectOf('Secret', 'plain/db', { stringData: { password: PASSWORD } })], false],
}

const LIVE = [
  ...['restricted', 'full', 'roomy', 'limited', 'policed', 'custom', 'plain', 'others', 'leaving'].map((name) =>
    objectOf('Namespace', name),
  ),
  ...['a', 'b'].map((pool) => nodeOf(pool, '2', { pool })),
  nodeOf('large', '64', { pool: 'large' }),
  quotaIn('full'),
  quotaIn('roomy'),
  objectOf('LimitRange', 'limited/r', { spec: { limits: [{ type: 'Container', min: { cpu: '200m' } }] } }),
  objectOf('ConfigMap', 'plain/limits', { data: { max: '2' } }),
  objectOf('Secret', 'plain/db', { stringData: { password: PASSWORD } }),
  objectOf('ValidatingAdmissionPolicy', 'replicas', {
    spec: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: {
        resourceRules: [
          { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['deployments'] },
        ],
      },
      validations: [{ expression: 'object.spec.replicas <= int(params.data.max)' }],
    },
  }),
  objectOf('ValidatingAdmissionPolicyBinding', 'replicas', {
    spec: {
      policyName: 'replicas',
      validationActions: ['Deny'],
      paramRef: { name: 'limits', namespace: 'plain', parameterNotFoundAction: 'Deny' },
      matchResources: { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'policed' } } },
    },
  }),
  objectOf('CustomResourceDefinition', 'widgets.example.com', {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer', maximum: 5 } } } },
        },
      ],
    },
  }),
  objectOf('ClusterRole', 'widgets', {
    rules: [{ apiGroups: ['example.com'], resources: ['widgets'], verbs: ['get'] }],
  }),
  ...['kubefold-reader', 'widgets'].map((name) =>
    objectOf('ClusterRoleBinding', name, {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
      subjects: [{ kind: 'User', name: 'reader' }],
    }),
  ),
  ...['a', 'b'].map((pool) => deployment(`plain/other-${pool}`, { cpu: '1500m' }, pool)),
  ...['full', 'roomy'].map((namespace) => deployment(`${namespace}/other`, { cpu: '300m' })),
  service('others/holder', 30080, '10.96.0.80'),
  onHost('others/holder', 8080),
  deployment('plain/edited'),
  deployment('plain/also-edited'),
  deployment('restricted/web'),
  deployment('plain/web', { container: { env: [{ name: 'DB_PASSWORD', value: PASSWORD }] } }),
]

const listText = (items) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
const home = mkdtempSync(join(tmpdir(), 'kubefold-cluster-'))
const repository = join(home, 'repository')
let cluster: ControlPlane

/** For each Deployment whose newest Pods are decided, whether all of them were scheduled. */
async function rollouts() {
  const { items } = JSON.parse(await cluster.kubectl('get', 'replicasets,pods', '--all-namespaces', '--output=json'))
  const sets = items.filter(({ kind }) => kind === 'ReplicaSet')
  const decided = sets.flatMap(({ metadata, spec, status }) => {
    const pods = items.filter((pod) => pod.metadata.ownerReferences?.[0].uid === metadata.uid)
    const isStuck = pods.some((pod) => pod.status.conditions?.some(({ reason }) => reason === 'Unschedulable'))
    const fails = isStuck || status.conditions?.some(({ type }) => type === 'ReplicaFailure')
    const isScheduled = spec.replicas > 0 && pods.filter((pod) => pod.spec.nodeName).length === spec.replicas
    const key = `${metadata.namespace}/${metadata.ownerReferences[0].name} ${spec.template.spec.containers[0].image}`
    return fails || isScheduled ? [[key, !fails]] : []
  })
  return new Map(decided)
}

const rolloutKey = ({ metadata, spec }) =>
  `${metadata.namespace}/${metadata.name} ${spec.template.spec.containers[0].image}`

/** Waits until each Deployment has been scheduled, or if that is enough, has failed. */
async function decidedRollouts(objects, { mayFail }) {
  const keys = objects.filter(({ kind }) => kind === 'Deployment').map(rolloutKey)
  let decided = new Map()
  const undecided = async () => {
    decided = await rollouts()
    return keys.filter((key) => (mayFail ? !decided.has(key) : !decided.get(key)))
  }
  await vi.waitFor(async () => expect(await undecided()).toEqual([]), { timeout: 60_000, interval: 500 })
  return decided
}

beforeAll(async () => {
  cluster = await startControlPlane(home)
  vi.stubEnv('KUBECONFIG', cluster.kubeconfig)
  vi.stubEnv('HOME', home)
  writeFiles(home, { 'live.json': listText(LIVE), 'role.yaml': ROLE })
  writeFiles(repository, {
    ...Object.fromEntries(Object.entries(CHANGES).map(([name, [objects]]) => [`${name}/app.json`, listText(objects)])),
    'kubefold.yaml': `sources: [${Object.keys(CHANGES).join(', ')}]`,
  })
  await cluster.kubectl('apply', '--filename=role.yaml,live.json')
  await decidedRollouts(LIVE, { mayFail: false })
  await cluster.kubectl('label', 'namespace', 'restricted', 'pod-security.kubernetes.io/enforce=restricted')
  await cluster.kubectl('set', 'env', '--namespace=plain', 'deployment/edited', 'deployment/also-edited', 'MODE=fast')
  // No namespace controller runs, so it stays Terminating.
  await cluster.kubectl('delete', 'namespace', 'leaving', '--wait=false')
})

afterAll(async () => {
  vi.unstubAllEnvs()
  await cluster?.stop()
  rmSync(home, { recursive: true })
})

async function checkAs(...flags) {
  const report = JSON.parse((await runCommand(check, repository, '--json', '--jobs=1', ...flags)).text)
  const failing = report.findings
    .filter(({ severity }) => severity === 'error')
    .map(({ file }) => file.split('/').at(-2))
  return { failing: [...new Set(failing)].sort(), gaps: report.coverage.leftOut }
}

test('a user without permissions gets an inconclusive result, and no error about an object', async () => {
  const { code, text } = await runCommand(
    check,
    join(repository, 'over-quota/app.json'),
    '--context=unprivileged',
    '--jobs=1',
    '--verbose',
  )
  expect(text).toContain('the cluster denied the request')
  expect(code).toBe(4)
})

test('with the ClusterRole of the manual, the verdicts are those of the control plane', async () => {
  const file = join(home, 'cluster.json')
  expect(await runCommand(snapshotCommand, repository, '--context=reader', '-o', file)).toMatchObject({ code: 0 })
  for (const text of [PASSWORD, btoa(PASSWORD)]) expect(readFileSync(file, 'utf8')).not.toContain(text)
  const expected = Object.keys(CHANGES).filter((name) => CHANGES[name][1])
  expect(await checkAs('--snapshot', file)).toEqual({ failing: expected.toSorted(), gaps: [] })

  const isAccepted = (name) =>
    cluster.kubectl('apply', `--filename=${repository}/${name}`).then(
      () => true,
      () => false,
    )
  const accepted = await Promise.all(Object.keys(CHANGES).map(isAccepted))
  const objects = Object.values(CHANGES).map(([manifests]) => manifests[0])
  const decided = await decidedRollouts(
    objects.filter((_object, index) => accepted[index]),
    { mayFail: true },
  )
  const works = (object, index) => accepted[index] && (object.kind !== 'Deployment' || decided.get(rolloutKey(object)))
  expect(Object.keys(CHANGES).filter((_name, index) => !works(objects[index], index))).toEqual(expected)
})
