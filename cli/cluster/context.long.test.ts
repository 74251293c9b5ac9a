/** From a cluster and manifests to the findings. `tests/remote/cluster.test.ts` compares such verdicts with a real control plane. */

import { describe, expect, test } from 'vitest'
import { snapshotText } from '../../engine/check/load/snapshot/file.ts'
import { DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import { coverageOf } from '../../engine/check/report/results/coverage.ts'
import { outcomeOf } from '../../engine/check/report/results/exit-code.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import '../../engine/parts/index.ts'
import { checkWith, deploymentOf, nodeOf, objectOf, runningOn, snapshotFor } from './fixtures.ts'

const RESTRICTED = { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } }
const SHOP = objectOf('Namespace', 'shop')
const NODES = [nodeOf('a', '2'), nodeOf('b', '2')]

async function check(manifests, objects, cluster = {}, options = {}) {
  const files = Array.isArray(manifests) ? { 'app.yaml': manifests } : manifests
  return checkWith(files, await snapshotFor(files, { objects, ...cluster }, [], options), options)
}

const causesAt = (report, severity) =>
  allFindings(report)
    .filter((finding) => finding.severity === severity && !finding.isLint)
    .map(({ rule, cause }) => `${rule} ${cause.type}`)

const errorsOf = (report) => causesAt(report, 'error')
const errors = async (...input) => errorsOf(await check(...input))
const gapsOf = (report) => coverageOf(report).leftOut.flatMap(({ names }) => names)
const assumed = (report) => report.applications.flatMap(({ assumptions }) => assumptions.map(({ subject }) => subject))
const planOf = (report) => report.applications[0].change.plan.objects.map(({ action, object }) => `${action} ${object}`)

describe('Pod Security', () => {
  const running = [...NODES, objectOf('Namespace', 'shop', {}, RESTRICTED), ...runningOn(['a'], 'shop/web')]
  const next = deploymentOf('shop/web', { tag: '2' })

  test('rejects the new Pods, although the running ones violate it too', async () => {
    expect(await errors([next], running)).toEqual(['not-ready pod-security-violation'])
  })

  test('a label of others stays if the manifests define the Namespace', async () => {
    const report = await check([SHOP, next], running)
    expect(errorsOf(report)).toEqual(['not-ready pod-security-violation'])
    expect(report.applications[0].change.duration).toBeUndefined()
  })

  test('a label that the change removes does not', async () => {
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ metadata: RESTRICTED }) }
    expect(
      await errors([SHOP, next], [...NODES, objectOf('Namespace', 'shop', {}, { ...RESTRICTED, annotations })]),
    ).toEqual([])
  })

  test.each(['default', 'shop'])('an object without a namespace is in that of the context: %s', async (namespace) => {
    const report = await check([deploymentOf('web')], [...NODES, objectOf('Namespace', namespace, {}, RESTRICTED)], {
      namespace,
    })
    expect(errorsOf(report)).toEqual(['not-ready pod-security-violation'])
    expect(planOf(report)).toEqual([`create Deployment ${namespace}/web`])
  })
})

describe('quotas and limit ranges', () => {
  const quota = (hard, used) => objectOf('ResourceQuota', 'shop/q', { spec: { hard }, status: { used } })
  const cpuQuota = (hard) => quota({ 'requests.cpu': hard }, { 'requests.cpu': '500m' })
  const running = [
    SHOP,
    ...NODES,
    ...runningOn(['a'], 'shop/other', { cpu: '300m' }),
    ...runningOn(['a', 'b'], 'shop/web'),
  ]
  const next = deploymentOf('shop/web', { replicas: 2, tag: '2' })

  test('the usage of others counts, and the message has the real amounts', async () => {
    const report = await check([deploymentOf('shop/api', { cpu: '101m' })], [...running, cpuQuota('600m')])
    expect(errorsOf(report)).toEqual(['not-ready quota-exceeded'])
    expect(allFindings(report)[0].because.join()).toContain('used: requests.cpu=500m, limited: requests.cpu=600m')
  })

  test('the Pods that are replaced count once, and the surge needs room', async () => {
    expect(await errors([next], [...running, cpuQuota('600m')])).toEqual([])
    expect(await errors([next], [...running, cpuQuota('599m')])).toEqual(['rollout-stuck quota-exceeded'])
  })

  test('a quota that the change lowers keeps its usage', async () => {
    const lowered = objectOf('ResourceQuota', 'shop/q', { spec: { hard: { 'requests.cpu': '450m' } } })
    expect(await errors([lowered, next], [...running, cpuQuota('1')])).toContain('not-ready quota-exceeded')
  })

  test('objects that are defined or referred to count once', async () => {
    const [own, used, added] = ['own', 'used', 'added'].map((name) => objectOf('ConfigMap', `shop/${name}`))
    const live = [SHOP, ...NODES, own, used, quota({ configmaps: '3' }, { configmaps: '3' })]
    const web = deploymentOf('shop/web', { container: { envFrom: [{ configMapRef: { name: 'used' } }] } })
    expect(await errors([own, web], live)).toEqual([])
    expect(await errors([own, added, web], live)).toHaveLength(1)
  })

  test('what exists stays, even in a namespace that is over its quota', async () => {
    const live = [SHOP, ...NODES, objectOf('ConfigMap', 'shop/c'), quota({ configmaps: '2' }, { configmaps: '9' })]
    const web = deploymentOf('shop/web', { container: { envFrom: [{ configMapRef: { name: 'c' } }] } })
    expect(allFindings(await check([web], live))).toEqual([])
  })

  test('if the Pods cannot be listed, their usage is a gap and no error', async () => {
    const report = await check([next], [...running, cpuQuota('600m')], { denied: /pods/ })
    expect(errorsOf(report)).toEqual([])
    expect(gapsOf(report)).toEqual(['the Pod list', 'the Pod list of namespace shop'])
  })

  test('a LimitRange rejects a Pod', async () => {
    const range = objectOf('LimitRange', 'shop/r', { spec: { limits: [{ type: 'Container', min: { cpu: '200m' } }] } })
    expect(await errors([next], [...running, range])).toEqual(['not-ready limit-range-violation'])
  })
})

describe('nodes', () => {
  const busy = [SHOP, ...NODES, ...runningOn(['a', 'b'], 'other/big', { cpu: '1500m' })]

  test('a Pod fits into what others leave, to the millicore', async () => {
    expect(await errors([deploymentOf('shop/web', { cpu: '500m' })], busy)).toEqual([])
    expect(await errors([deploymentOf('shop/web', { cpu: '501m' })], busy)).toEqual(['not-ready request-does-not-fit'])
  })

  test('and to the byte of memory', async () => {
    const withMemory = (memory) => [deploymentOf('shop/web', { container: { resources: { requests: { memory } } } })]
    expect(await errors(withMemory('4Gi'), busy)).toEqual([])
    expect(await errors(withMemory('4097Mi'), busy)).toEqual(['not-ready request-does-not-fit'])
  })

  test('the Pods that are replaced count once, also on a full node', async () => {
    const fields = { cpu: '500m', replicas: 2, spec: { strategy: { type: 'Recreate' } } }
    const full = [...busy, ...runningOn(['a', 'b'], 'shop/web', fields)]
    expect(await errors([deploymentOf('shop/web', { ...fields, tag: '2' })], full)).toEqual([])
    expect(await errors([deploymentOf('shop/api')], full)).toEqual(['not-ready request-does-not-fit'])
  })

  test('a workload without spec.replicas keeps the replicas that it has', async () => {
    const live = [SHOP, ...NODES, ...runningOn(['a', 'a', 'b', 'b'], 'shop/web')]
    const withCpu = (cpu) => [deploymentOf('shop/web', { cpu, spec: { replicas: undefined } })]
    const report = await check(withCpu('900m'), live)
    expect(errorsOf(report)).toEqual([])
    expect(report.applications[0].change.plan).toMatchObject({
      objects: [{ fields: [{ path: expect.stringContaining('requests.cpu') }] }],
      restarts: [{ pods: 4 }],
    })
    expect(await errors(withCpu('1100m'), live)).toEqual(['not-ready request-does-not-fit'])
  })

  test('labels and taints decide, and a cordoned node takes nothing', async () => {
    const web = deploymentOf('shop/web', { pod: { nodeSelector: { pool: 'web' } } })
    const withPool = (spec) => [SHOP, nodeOf('a', '2'), nodeOf('b', '2', { pool: 'web' }, spec)]
    expect(await errors([web], withPool({}))).toEqual([])
    expect(await errors([web], withPool({ taints: [{ key: 'gpu', effect: 'NoSchedule' }] }))).toEqual([
      'not-ready taint-not-tolerated',
    ])
    expect(await errors([web], withPool({ unschedulable: true }))).toEqual(['not-ready no-node-with-label'])
  })

  test('Pods with a lower priority make room', async () => {
    const live = [...busy, objectOf('PriorityClass', 'high', { value: 10 })]
    const report = await check([deploymentOf('shop/web', { cpu: '1', pod: { priorityClassName: 'high' } })], live)
    expect(errorsOf(report)).toEqual([])
    expect(assumed(report)).toContain('the room on the nodes')
  })

  test('with a node autoscaler, a lack of room is a warning', async () => {
    const live = [...busy, objectOf('ConfigMap', 'kube-system/cluster-autoscaler-status')]
    const report = await check([deploymentOf('shop/web', { cpu: '1' })], live)
    expect(errorsOf(report)).toEqual([])
    expect(causesAt(report, 'warning')).toEqual(['not-ready request-does-not-fit'])
  })

  test('of many nodes, the few that have room or the right label are simulated', async () => {
    const names = Array.from({ length: 600 }, (_, index) => `n${index}`)
    const nodes = names.map((name) => nodeOf(name, '2', name === 'n7' ? { disk: 'ssd' } : {}))
    const live = [SHOP, ...nodes, ...runningOn(names.slice(0, -1), 'other/big', { cpu: '1500m' })]
    const manifests = [
      deploymentOf('shop/web', { cpu: '1' }),
      deploymentOf('shop/db', { pod: { nodeSelector: { disk: 'ssd' } } }),
    ]
    const report = await check(manifests, live)
    expect(errorsOf(report)).toEqual([])
    expect(assumed(report)).toContain('6 of 600 nodes')
    expect(await errors([deploymentOf('shop/web', { cpu: '1', replicas: 3 })], live)).toEqual([
      'not-ready request-does-not-fit',
    ])
  })

  test('nodes that the user describes win', async () => {
    const report = await check([deploymentOf('shop/web', { cpu: '1' })], busy, {}, { nodeCount: 1 })
    expect(errorsOf(report)).toEqual([])
    expect(assumed(report)).toContain('the nodes of the cluster')
  })
})

describe('admission policies, webhooks and CRDs', () => {
  const rules = (resource) => [
    { apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE', 'UPDATE'], resources: [resource] },
  ]
  const policy = (expression, paramKind = { apiVersion: 'v1', kind: 'ConfigMap' }) => [
    SHOP,
    objectOf('Namespace', 'ops'),
    ...NODES,
    objectOf('ValidatingAdmissionPolicy', 'p', {
      spec: { paramKind, matchConstraints: { resourceRules: rules('deployments') }, validations: [{ expression }] },
    }),
    objectOf('ValidatingAdmissionPolicyBinding', 'p', {
      spec: {
        policyName: 'p',
        validationActions: ['Deny'],
        paramRef: { name: 'limits', namespace: 'ops', parameterNotFoundAction: 'Deny' },
      },
    }),
  ]
  const limited = [
    ...policy('object.spec.replicas <= int(params.data.max)'),
    objectOf('ConfigMap', 'ops/limits', { data: { max: '2' } }),
  ]
  const size = { type: 'integer', maximum: 5, description: 'Long text.' }
  const schema = { openAPIV3Schema: { type: 'object', properties: { size, description: { type: 'string' } } } }
  const crd = objectOf('CustomResourceDefinition', 'widgets.example.com', {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  })
  const widget = (id, fields) => objectOf('Widget', id, { apiVersion: 'example.com/v1', ...fields })
  const three = [deploymentOf('shop/web', { replicas: 3 })]

  test('a policy reads its parameter in another namespace', async () => {
    expect(await errors([deploymentOf('shop/web', { replicas: 2 })], limited)).toEqual([])
    expect(await errors(three, limited)).toHaveLength(1)
  })

  test('a parameter may be a custom resource', async () => {
    const live = [
      ...policy('object.spec.replicas <= params.size', { apiVersion: 'example.com/v1', kind: 'Widget' }),
      crd,
    ]
    expect(await errors(three, [...live, widget('ops/limits', { size: 3 })])).toEqual([])
    expect(await errors(three, [...live, widget('ops/limits', { size: 2 })])).toHaveLength(1)
  })

  test('a policy is a gap if its parameter is denied, or if it depends on the user', async () => {
    const denied = await check(three, limited, { denied: /ops/ })
    const byUser = await check(three, policy('request.userInfo.username == "flux"'))
    for (const report of [denied, byUser]) {
      expect(errorsOf(report)).toEqual([])
      expect(gapsOf(report)).toContain('ValidatingAdmissionPolicyBinding p')
    }
  })

  test('a policy judges an object that exists as an update, and a new one as a creation', async () => {
    const liveWith = (operations, expression) => [
      SHOP,
      ...NODES,
      ...runningOn(['a'], 'shop/web'),
      objectOf('ValidatingAdmissionPolicy', 'p', {
        spec: {
          matchConstraints: { resourceRules: [{ ...rules('deployments')[0], operations }] },
          validations: [{ expression }],
        },
      }),
      objectOf('ValidatingAdmissionPolicyBinding', 'p', { spec: { policyName: 'p', validationActions: ['Deny'] } }),
    ]
    const next = [deploymentOf('shop/web', { tag: '2' })]
    const nothingNew = liveWith(['CREATE'], 'false')
    expect(await errors(next, nothingNew)).toEqual([])
    expect(await errors([...next, deploymentOf('shop/api')], nothingNew)).toHaveLength(1)
    const noGrowth = liveWith(['*'], 'oldObject != null && object.spec.replicas <= oldObject.spec.replicas')
    expect(await errors(next, noGrowth)).toEqual([])
    expect(await errors(three, noGrowth)).toEqual([expect.stringMatching(/^upgrade-rejected/)])
  })

  test('a webhook that would be called is an assumption', async () => {
    const webhooks = ['pods', 'nodes'].map((name) =>
      objectOf('MutatingWebhookConfiguration', name, { webhooks: [{ rules: rules(name) }] }),
    )
    const subjects = assumed(await check(three, [SHOP, ...NODES, ...webhooks]))
    expect(subjects.filter((subject) => subject.includes('Webhook'))).toEqual(['MutatingWebhookConfiguration pods'])
  })

  test("a custom resource is validated by the cluster's CRD, which is kept only then, and without its descriptions", async () => {
    expect(await errors([widget('shop/a', { size: 5, description: 'a' })], [SHOP, crd])).toEqual([])
    expect(await errors([widget('shop/a', { size: 6 })], [SHOP, crd])).toHaveLength(1)
    const textFor = async (manifests) =>
      JSON.stringify((await snapshotFor({ 'a.yaml': manifests }, { objects: [SHOP, crd] })).objects)
    expect(await textFor([widget('shop/a')])).not.toContain('Long text.')
    expect(await textFor(three)).not.toContain('widgets')
  })

  test('a kind that the cluster lacks is an error, unless the input defines it or the APIs are not known', async () => {
    expect(await errors([widget('shop/a')], [SHOP])).toEqual(['unknown-kind not-in-cluster'])
    expect(await errors([crd, widget('shop/a')], [SHOP])).toEqual([])
    expect(await errors([widget('shop/a')], [SHOP], { denied: /^\/apis$/ })).toEqual([])
  })
})

describe('objects', () => {
  const secret = objectOf('Secret', 'shop/db', { data: { password: 'aHVudGVyMg==' } })
  const reading = (name, key) => [
    deploymentOf('shop/web', { container: { env: [{ name: 'P', valueFrom: { secretKeyRef: { name, key } } }] } }),
  ]
  const live = [SHOP, ...NODES, secret]

  test('a missing Secret and a missing key are errors', async () => {
    expect(await errors(reading('db', 'password'), live)).toEqual([])
    expect(await errors(reading('db', 'user'), live)).toEqual(['missing-key needed-by-pod'])
    expect(await errors(reading('cache', 'password'), live)).toEqual([expect.stringMatching(/^missing-object/)])
  })

  test('a denied request is a gap, and no absence', async () => {
    const report = await check(reading('cache', 'password'), live, { denied: /secrets/ })
    expect(errorsOf(report)).toEqual([])
    expect(gapsOf(report)).toEqual(['Secret shop/cache'])
  })

  test('with no permission at all, nothing is an error', async () => {
    const report = await check(reading('cache', 'password'), live, { denied: /./ })
    expect(errorsOf(report)).toEqual([])
    expect(gapsOf(report)).toContain('the Node list')
  })

  test('what the snapshot never asked about is a gap, and no absence', async () => {
    const snapshot = await snapshotFor(
      { 'app.yaml': reading('db', 'password') },
      { objects: [...live, objectOf('Namespace', 'ops')] },
    )
    const report = checkWith({ 'app.yaml': [...reading('cache', 'password'), deploymentOf('ops/job')] }, snapshot)
    expect(errorsOf(report)).toEqual([])
    expect(gapsOf(report)).toEqual(
      expect.arrayContaining(['Secret shop/cache', 'the ResourceQuota list of namespace ops']),
    )
  })

  test('a namespace or a class that the cluster lacks is an error', async () => {
    const claim = (storageClassName) =>
      objectOf('PersistentVolumeClaim', 'shop/data', {
        spec: { storageClassName, accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      })
    const withClass = [...live, objectOf('StorageClass', 'gp3', { provisioner: 'ebs.csi.aws.com' })]
    expect(await errors([claim('gp3')], withClass)).toEqual([])
    expect(await errors([claim('fast')], withClass)).toEqual([expect.stringMatching(/^missing-object/)])
    expect(await errors([deploymentOf('billing/web')], live)).toEqual([expect.stringMatching(/^missing-object/)])
  })

  test('a claim without a class needs a default class, unless it exists', async () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    const claim = (more) => objectOf('PersistentVolumeClaim', 'shop/data', { spec: { ...spec, ...more } })
    expect(await errors([claim()], live)).toEqual([expect.stringMatching(/^missing-object/)])
    expect(await errors([claim()], [...live, claim({ storageClassName: 'gp2', volumeName: 'pvc-1' })])).toEqual([])
  })

  test('a Namespace that another application creates exists, with its labels', async () => {
    const filesWith = (metadata) => ({
      'platform/kustomization.yaml': 'resources: [a.yaml]',
      'platform/a.yaml': [objectOf('Namespace', 'new', {}, metadata)],
      'web/kustomization.yaml': 'resources: [a.yaml]',
      'web/a.yaml': [deploymentOf('new/web')],
    })
    const confirmed = { config: { ...DEFAULT_CONFIG, confirm: ['.'] } }
    expect(await errors(filesWith({}), live, {}, confirmed)).toEqual([])
    expect(await errors(filesWith(RESTRICTED), live, {}, confirmed)).toEqual(['not-ready pod-security-violation'])
  })

  test('a bound claim and a Service of others work', async () => {
    const spec = {
      storageClassName: '',
      volumeName: 'nfs',
      accessModes: ['ReadWriteMany'],
      resources: { requests: { storage: '1Gi' } },
    }
    const others = [
      objectOf('PersistentVolumeClaim', 'shop/data', { spec }),
      objectOf('Namespace', 'data'),
      objectOf('Service', 'data/db', { spec: { selector: { app: 'db' }, ports: [{ port: 5432 }] } }),
    ]
    const container = {
      env: [{ name: 'URL', value: 'postgres://db.data.svc.cluster.local:5432' }],
      volumeMounts: [{ name: 'v', mountPath: '/v' }],
    }
    const pod = { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] }
    const report = await check([deploymentOf('shop/web', { container, pod })], [...live, ...others])
    expect(allFindings(report)).toEqual([])
  })

  test('a ConfigMap works if a credential in its binaryData was not read', async () => {
    const config = objectOf('ConfigMap', 'shop/c', { binaryData: { token: 'YQ==' } })
    const web = deploymentOf('shop/web', { container: { envFrom: [{ configMapRef: { name: 'c' } }] } })
    expect(allFindings(await check([web], [...live, config]))).toEqual([])
  })

  test('an immutable field is compared with the live object', async () => {
    const next = deploymentOf('shop/web', { labels: { app: 'web', tier: 'front' } })
    expect(await errors([next], [...live, ...runningOn(['a'], 'shop/web')])).toEqual([
      expect.stringMatching(/^upgrade-rejected/),
    ])
  })

  test('a copy of a Secret counts as unchanged, and the text around it does not', async () => {
    const withArgument = (argument) => ({ container: { args: [argument] } })
    const running = [...live, ...runningOn(['a'], 'shop/web', withArgument('--login=hunter2'))]
    const planWith = async (argument) =>
      planOf(await check([secret, deploymentOf('shop/web', withArgument(argument))], running))
    expect(await planWith('--login=hunter2')).toEqual([])
    expect(await planWith('--user=hunter2')).toEqual(['update Deployment shop/web'])
  })

  test('a Secret and a credential count as unchanged, and a new key does not', async () => {
    const fields = { container: { env: [{ name: 'API_TOKEN', value: 'abc123xyz' }] } }
    const running = [...live, ...runningOn(['a'], 'shop/web', fields)]
    const withData = (stringData) => [objectOf('Secret', 'shop/db', { stringData }), deploymentOf('shop/web', fields)]
    const report = await check(withData({ password: 'other' }), running)
    expect(planOf(report)).toEqual([])
    expect(assumed(report)).toEqual(expect.arrayContaining(['Secret shop/db', 'Deployment shop/web']))
    expect(planOf(await check(withData({ password: 'other', user: 'a' }), running))).toEqual(['update Secret shop/db'])
  })
})

describe('denied requests', () => {
  const WEB = deploymentOf('shop/web')
  const pinned = objectOf('Service', 'shop/web', { spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] } })
  const onHost = deploymentOf('shop/web', { container: { ports: [{ containerPort: 80, hostPort: 80 }] } })

  test.each([
    [/./, 'inconclusive', [WEB]],
    [/deployments/, 'inconclusive', [WEB]],
    [/resourcequotas/, 'inconclusive', [WEB]],
    [/namespaces(\/shop)?$/, 'inconclusive', [WEB]],
    [/v1\/services$/, 'inconclusive', [WEB, pinned]],
    [/v1\/pods$/, 'inconclusive', [onHost]],
    [/(deployments|namespaces)$/, 'passed', [WEB]],
    [/v1\/(pods|services|nodes)$/, 'passed', [WEB]],
    [/secrets|cronjobs/, 'passed', [WEB, objectOf('Secret', 'shop/db')]],
  ])('without %s, the result is %s', async (denied, outcome, manifests) =>
    expect(outcomeOf(await check(manifests, [SHOP, ...NODES], { denied }))).toBe(outcome),
  )

  test('an object that was not read is not said to be new', async () => {
    const manifests = [WEB, objectOf('Secret', 'shop/db')]
    const blind = await check(manifests, [SHOP, ...NODES], { denied: /./ })
    expect(blind.applications[0].change).toEqual({ status: 'changed', tool: 'kubectl', isIncomplete: true })
    expect(planOf(await check(manifests, [SHOP, ...NODES], { denied: /secrets/ }))).toEqual([
      'create Deployment shop/web',
    ])
  })
})

describe('what others hold', () => {
  const IN_USE = ['invalid-manifest address-in-use']
  const service = (id, nodePort, spec = {}) =>
    objectOf('Service', id, { spec: { type: 'NodePort', ports: [{ port: 80, nodePort }], ...spec } })
  const withHolder = (id) => [SHOP, ...NODES, service(id, 30080, { clusterIP: '172.20.0.9' })]

  test.each(['shop/taken', 'other/taken'])('the node port and the cluster IP of %s are in use', async (id) => {
    const report = await check([service('shop/web', 30080)], withHolder(id))
    expect(errorsOf(report)).toEqual(IN_USE)
    expect(allFindings(report)[0].message).toContain(`30080 is already allocated to Service ${id}`)
    expect(await errors([service('shop/web', 30081, { clusterIP: '172.20.0.9' })], withHolder(id))).toEqual(IN_USE)
    expect(await errors([service('shop/web', 30081, { clusterIP: '172.20.0.8' })], withHolder(id))).toEqual([])
  })

  test('a Service keeps its own addresses, and passes a port on only if it gives it up', async () => {
    const live = withHolder('shop/old')
    expect(await errors([service('shop/old', 30080, { clusterIP: '172.20.0.9' })], live)).toEqual([])
    expect(await errors([service('shop/old', 30081), service('shop/web', 30080)], live)).toEqual([])
    expect(await errors([service('shop/old'), service('shop/web', 30080)], live)).toEqual(IN_USE)
  })

  test('the Services of all namespaces are read only for a manifest that names an address', async () => {
    const snapshot = await snapshotFor({ 'a.yaml': [service('shop/web')] }, { objects: withHolder('other/taken') })
    expect(JSON.stringify(snapshot)).not.toContain('taken')
    expect(gapsOf(checkWith({ 'a.yaml': [service('shop/web', 30080)] }, snapshot))).toEqual(['the Service list'])
  })

  const onHost = (hostPort, protocol) => ({ container: { ports: [{ containerPort: hostPort, hostPort, protocol }] } })
  const withProxy = (nodes) => [SHOP, ...NODES, ...runningOn(nodes, 'other/proxy', onHost(8080))]
  const NO_PORT = ['not-ready host-port-taken']

  test.each([
    ['the same port', onHost(8080), ['a', 'b'], NO_PORT],
    ['the same port, with one node free', onHost(8080), ['a'], []],
    ['the same port twice, with one node free', { ...onHost(8080), replicas: 2 }, ['a'], NO_PORT],
    ['another port', onHost(8081), ['a', 'b'], []],
    ['another protocol', onHost(8080, 'UDP'), ['a', 'b'], []],
    [
      'the network of the node',
      { pod: { hostNetwork: true }, container: { ports: [{ containerPort: 8080 }] } },
      ['a', 'b'],
      NO_PORT,
    ],
  ])('a host port of another namespace, and a Pod with %s', async (_what, fields, nodes, expected) =>
    expect(await errors([deploymentOf('shop/web', fields)], withProxy(nodes))).toEqual(expected),
  )

  test('the host ports of the Pods that are replaced are free', async () => {
    const fields = { ...onHost(8080), replicas: 2, spec: { strategy: { type: 'Recreate' } } }
    const live = [SHOP, ...NODES, ...runningOn(['a', 'b'], 'shop/web', fields)]
    expect(await errors([deploymentOf('shop/web', { ...fields, tag: '2' })], live)).toEqual([])
  })

  test('nothing is deployed to a terminating namespace, even if the manifests define it', async () => {
    const inPhase = (name, phase) => objectOf('Namespace', name, { status: { phase } })
    const manifests = [SHOP, deploymentOf('shop/web')]
    expect(await errors(manifests, [...NODES, inPhase('shop', 'Terminating')])).toEqual([
      'invalid-manifest terminating-namespace',
    ])
    expect(await errors(manifests, [...NODES, inPhase('shop', 'Active'), inPhase('old', 'Terminating')])).toEqual([])
  })
})

describe('fields that others have set on a live object', () => {
  const FROM_POD = { name: 'MODE', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }
  const BY_HAND = { name: 'MODE', value: 'fast' }
  const web = (container) => deploymentOf('shop/web', { container })
  const withMetadata = (object, metadata) => ({ ...object, metadata: { ...object.metadata, ...metadata } })
  const appliedAs = (applied, live) => [
    SHOP,
    ...NODES,
    withMetadata(live, {
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(applied) },
    }),
  ]
  const edited = appliedAs(web(), web({ env: [BY_HAND] }))

  test('an apply keeps them, and the merged object must be valid', async () => {
    const report = await check([web({ env: [FROM_POD] })], edited)
    expect(errorsOf(report)).toEqual(['upgrade-rejected rejected'])
    expect(allFindings(report)[0].message).toContain('may not be specified when `value` is not empty')
    const limited = appliedAs(web(), web({ resources: { requests: { cpu: '100m' }, limits: { cpu: '150m' } } }))
    expect(await errors([deploymentOf('shop/web', { cpu: '151m' })], limited)).toEqual(['upgrade-rejected rejected'])
    expect(await errors([deploymentOf('shop/web', { cpu: '150m' })], limited)).toEqual([])
  })

  test.each([
    ['the manifest clears it', { ...FROM_POD, value: null }, edited],
    ['the manifest sets another variable', { ...FROM_POD, name: 'OTHER' }, edited],
    ['the tool had applied it', FROM_POD, appliedAs(web({ env: [BY_HAND] }), web({ env: [BY_HAND] }))],
    ['nothing records who set it', FROM_POD, [SHOP, ...NODES, web({ env: [BY_HAND] })]],
  ])('a field is no obstacle if %s', async (_when, variable, live) =>
    expect(await errors([web({ env: [variable] })], live)).toEqual([]),
  )

  test.each([
    [2, ['upgrade-rejected field-conflict']],
    [3, []],
  ])("Helm's server-side apply of the value %i meets the manager that set it to 3", async (size, expected) => {
    const files = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'templates/a.yaml': [objectOf('ConfigMap', 'shop/c', { data: { mode: 'new', size: String(size) } })],
    }
    const managing = (manager, operation, key) => ({ manager, operation, fieldsV1: { 'f:data': { [key]: {} } } })
    const metadata = {
      labels: { 'app.kubernetes.io/managed-by': 'Helm', 'helm.sh/chart': 'web-0.9.0' },
      annotations: { 'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop' },
      managedFields: [managing('helm', 'Apply', 'f:mode'), managing('kubectl-edit', 'Update', 'f:size')],
    }
    const live = [SHOP, objectOf('ConfigMap', 'shop/c', { data: { mode: 'old', size: '3' } }, metadata)]
    expect(await errors(files, live, { namespace: 'shop' })).toEqual(expected)
  })
})

describe('how the input is loaded', () => {
  const chart = (template) => ({
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'templates/a.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "${template}"}\n`,
  })

  test('a chart gets the name of its release, and the plan deletes what the release no longer has', async () => {
    const ofRelease = (name) =>
      objectOf(
        'ConfigMap',
        `shop/${name}`,
        {},
        {
          labels: { 'app.kubernetes.io/managed-by': 'Helm', 'helm.sh/chart': 'web-0.9.0' },
          annotations: { 'meta.helm.sh/release-name': 'blue', 'meta.helm.sh/release-namespace': 'shop' },
        },
      )
    const live = [SHOP, ofRelease('blue'), ofRelease('old'), objectOf('ConfigMap', 'shop/foreign')]
    expect(planOf(await check(chart('{{ .Release.Name }}'), live, { namespace: 'shop' }))).toEqual([
      'delete ConfigMap shop/old',
    ])
  })

  test("a chart sees the cluster's version and APIs", async () => {
    const crd = objectOf('CustomResourceDefinition', 'as.example.com', {
      spec: { group: 'example.com', names: { kind: 'A', plural: 'as' }, versions: [{ name: 'v1' }] },
    })
    const files = chart('v{{ .Capabilities.KubeVersion.Minor }}-{{ .Capabilities.APIVersions.Has `example.com/v1/A` }}')
    const report = await check(files, [SHOP, crd], { namespace: 'shop', version: 'v1.32.4-eks-abc' })
    expect(planOf(report)).toEqual(['create ConfigMap shop/v32-true'])
    expect(allFindings(report)).toEqual([])
  })

  test.each([
    ['v1.27.3', 30],
    ['v1.45.0', 38],
  ])('the version %s is a gap, and the nearest is used', async (version, minor) => {
    const report = await check([SHOP], [], { version })
    expect(report.kubernetesVersion.minor).toBe(minor)
    expect(causesAt(report, 'note')).toEqual(['cluster-not-read unknown-version'])
  })

  test('the Config names a snapshot file, which is no manifest', async () => {
    const files = { 'app.yaml': [deploymentOf('shop/web', { cpu: '3' })] }
    const text = snapshotText(await snapshotFor(files, { objects: [SHOP, ...NODES] }), '2026-01-01T00:00:00Z')
    const report = checkWith({ ...files, 'cluster.json': text }, undefined, {
      config: { ...DEFAULT_CONFIG, snapshot: 'cluster.json' },
    })
    expect(errorsOf(report)).toEqual(['not-ready request-does-not-fit'])
  })

  test.each([
    ['"cpu":2000', '"cpu":1e300', 'nodes[0].allocatable.cpu'],
    ['"cpu":2000', '"cpu":1e-9', 'nodes[0].allocatable.cpu'],
    [
      '"kind":"Namespace","metadata"',
      `"kind":"Namespace","a":${'['.repeat(400)}${']'.repeat(400)},"metadata"`,
      'objects[0]',
    ],
  ])('a snapshot file with a value that no cluster has is refused: %#', async (written, edited, field) => {
    const files = { 'app.yaml': [deploymentOf('shop/web')] }
    const text = snapshotText(await snapshotFor(files, { objects: [SHOP, ...NODES] }), '').replace(written, edited)
    const options = { paths: ['app.yaml'], snapshotFile: 'cluster.json' }
    expect(() => checkWith({ ...files, 'cluster.json': text }, undefined, options)).toThrow(
      `the field "${field}" is not valid`,
    )
  })

  test('of several environments, one must be chosen', async () => {
    const application = (name) =>
      objectOf('Application', `argocd/${name}`, {
        apiVersion: 'argoproj.io/v1alpha1',
        spec: {
          project: 'default',
          source: { repoURL: 'https://git.example.com/a.git', path: name },
          destination: { name, namespace: 'shop' },
        },
      })
    const files = {
      'apps/all.yaml': [application('prod'), application('test')],
      'prod/app.yaml': [deploymentOf('web')],
      'test/app.yaml': [deploymentOf('web', { cpu: '3' })],
    }
    await expect(check(files, [SHOP, ...NODES])).rejects.toThrow('Say which with --environment: prod, test')
    const report = await check(files, [SHOP, ...NODES], {}, { environmentName: 'prod' })
    expect(report.applications.map(({ environment }) => environment)).toEqual(['prod'])
    expect(errorsOf(report)).toEqual([])
  })
})

test.each([
  [undefined, false],
  [2, true],
])('lints read the replicas of the manifest (%s), and not those of the cluster', async (replicas, isReported) => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  const autoscaler = objectOf('HorizontalPodAutoscaler', 'shop/web', { spec: { scaleTargetRef, maxReplicas: 5 } })
  const running = [SHOP, ...NODES, autoscaler, ...runningOn(['a', 'b'], 'shop/web')]
  const report = await check([deploymentOf('shop/web', { spec: { replicas } }), autoscaler], running)
  expect(allFindings(report).some(({ rule }) => rule === 'replicas-and-autoscaler')).toBe(isReported)
})
