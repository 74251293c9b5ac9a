/** The plan of a change: objects and fields, restarts, requests, connections and permissions. */
import { describe, expect, test } from 'vitest'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { runSteps } from '../../deploy/delivery/run-steps.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { KUBECTL } from '../../load/steps/kubectl.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { plannedChange } from './plan.ts'
import { byKey, plannedObjectKey } from './revision.ts'
import '../../../parts/index.ts'

const planOf = (transition) => plannedChange(transition).plan

const history = startCluster(NO_NODES, 1)

const read = (documents) => readManifests([documents].flat().join('\n---\n'), 'app.yaml').manifests

const isHook = ({ object }) => hookEvents(object).length > 0

/** A tool with hooks, which keeps claims and deletes everything else that is removed. */
function steps(_operation, previous, next) {
  const removed = previous.filter((one) => !isHook(one) && !byKey(next).has(plannedObjectKey(one)))
  const isClaim = ({ object }) => object.kind === 'PersistentVolumeClaim'
  return [
    { type: 'hook', hookPhase: 'pre-upgrade', manifests: next.filter(isHook) },
    { type: 'apply', manifests: next.filter((one) => !isHook(one)) },
    { type: 'delete', manifests: removed.filter((one) => !isClaim(one)) },
    { type: 'keep', manifests: removed.filter(isClaim), reason: 'it is a claim' },
  ]
}

function plan(before, after, { neighbours = [], rejected = undefined } = {}) {
  const old = read(before)
  const next = read(after)
  const failures = rejected === undefined ? [] : [{ cause: 'immutable', manifest: next[rejected] }]
  return planOf({
    before: { manifests: old, world: history.world },
    after: { manifests: next, world: history.world },
    delivery: {
      tool: 'Helm',
      actionName: 'the tool',
      steps,
      removalSteps: (previous) => steps('upgrade', previous, []),
    },
    deliveryResult: { applied: [], deletions: [], leftBehind: [], failures },
    otherClusterObjects: read(neighbours),
    isStatic: true,
  })
}

const fields = (...sides) =>
  plan(...sides).objects.flatMap((one) =>
    one.fields.map(
      ({ path, before = '', after = '', isSecret }) => `${path}: ${isSecret ? 'secret' : `${before} > ${after}`}`,
    ),
  )

const object = (apiVersion, kind, metadata, rest = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${metadata}}, ${rest}}`

const workload = (name, { container = '', pod = '', spec = '', kind = 'Deployment', labels = '', meta = '' } = {}) =>
  object(
    'apps/v1',
    kind,
    `${name}, ${meta}`,
    `spec: {${spec && `${spec},`} selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}, ${labels}}}, spec: {${pod && `${pod},`} containers: [{name: main, image: "${name}:1", ${container}}]}}}`,
  )

const web = (container, options) => workload('web', { container, ...options })
const service = (spec) => object('v1', 'Service', 'web', `spec: {selector: {app: web}, ${spec}}`)
const secret = (data) => object('v1', 'Secret', 'db', data)
const configMap = (text) => object('v1', 'ConfigMap', 'settings', `data: {app.conf: ${JSON.stringify(text)}}`)
const claim = object('v1', 'PersistentVolumeClaim', 'data', 'spec: {resources: {requests: {storage: 1Gi}}}')
const widget = (spec, version = 'v1') => object(`example.com/${version}`, 'Widget', 'one', `spec: {${spec}}`)
const autoscaler = (version, rest) =>
  object(
    `autoscaling/${version}`,
    'HorizontalPodAutoscaler',
    'web',
    `spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 9, ${rest}}`,
  )
const definition = (properties) =>
  object(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    'widgets.example.com',
    `spec: {group: example.com, scope: Namespaced,
    names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {${properties}}}}}}}]}`,
  )

describe('objects', () => {
  test.each([
    ['the order of documents', [web(), claim], [claim, web()]],
    ['a default', web(), web('imagePullPolicy: IfNotPresent', { spec: 'replicas: 1', meta: 'namespace: default' })],
    [
      'a quantity',
      web('resources: {limits: {cpu: 1, memory: 1Gi}}'),
      web('resources: {limits: {memory: 1073741824, cpu: 1000m}}'),
    ],
    ['null and empty', web(), web('env: [], args: null, resources: {}', { meta: 'labels: {}, annotations: null' })],
    ['stringData', secret('data: {a: b25l}'), secret('type: Opaque, stringData: {a: one}')],
    [
      'the order of ports',
      service('ports: [{name: a, port: 1}, {name: b, port: 2}]'),
      service('ipFamilyPolicy: SingleStack, ports: [{name: b, port: 2}, {name: a, port: 1, targetPort: 1}]'),
    ],
    [
      'an API version',
      autoscaler('v1', 'targetCPUUtilizationPercentage: 60'),
      autoscaler(
        'v2',
        'metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]',
      ),
    ],
    ['the version of a custom resource', widget('a: 1', 'v1beta1'), widget('a: 1, b: null, c: []')],
    ['tool metadata', web('', { meta: 'uid: a, annotations: {meta.helm.sh/release-name: a}' }), web()],
  ])('%s is no change', (_name, before, after) => {
    expect(plan(before, after)).toMatchObject({ objects: [], restarts: [], connections: [] })
  })

  test("a CRD's default is no change", () => {
    const neighbours = definition('size: {type: integer, default: 3}')
    expect(fields(widget(''), widget('size: 3'), { neighbours })).toEqual([])
    expect(fields(widget(''), widget('size: 4'), { neighbours })).toEqual(['spec.size: 3 > 4'])
  })

  test('list items are matched by key, or else by position', () => {
    expect(
      fields(
        web('args: [a, c], env: [{name: A, value: x}]'),
        web('args: [a, b, c], env: [{name: B}, {name: A, value: z}]'),
      ),
    ).toEqual([
      'spec.template.spec.containers[main].args[1]:  > b',
      'spec.template.spec.containers[main].env[A].value: x > z',
      'spec.template.spec.containers[main].env[B]:  > {"name":"B"}',
    ])
  })

  test('a file shows its changed lines, and a long line the part that differs', () => {
    expect(fields(configMap('a\nb = 1\nc\n'), configMap('a\nb = 2\nc\nd\n'))).toEqual([
      'data[app.conf] line 2: b = 1 > b = 2',
      'data[app.conf] line 4:  > d',
    ])
    expect(fields(configMap(`${'x'.repeat(500)}1`), configMap(`${'x'.repeat(500)}2`))[0]).toMatch(
      /: …x{30}1 > …x{30}2$/,
    )
  })

  test('a schema stays short, and shows what it loses', () => {
    const many = Array.from({ length: 40 }, (_, index) => `f${index}: {type: string}`).join()
    const [change] = plan(definition('old: {type: string}'), definition(many)).objects
    expect([change.fields.length, change.omittedFields, change.fields[0].change]).toEqual([5, 36, 'removed'])
    expect(fields(definition(''), definition('properties: {type: string}'))).toEqual([
      'spec.versions[v1].schema.spec.properties.type:  > string',
    ])
  })

  test('the descriptions of a schema are listed only if nothing else in it changes, and then only one', () => {
    const described = (text, type = 'string') =>
      definition(`a: {type: string, description: ${text}}, b: {type: ${type}, description: ${text}}`)
    expect(fields(described('old'), described('new'))).toEqual([
      'spec.versions[v1].schema.spec.a.description: old > new',
    ])
    expect(fields(described('old'), described('new', 'integer').replace('Namespaced', 'Cluster'))).toEqual([
      'spec.scope: Namespaced > Cluster',
      'spec.versions[v1].schema.spec.b.type: string > integer',
    ])
  })

  test('the plan is complete although the tool gave up', () => {
    const { objects, restarts } = plan([web(), claim, secret('')], [web('', { labels: 'a: b' }), service('')], {
      rejected: 0,
    })
    expect(objects.map(({ object, action, isRejected }) => [object, action, isRejected])).toEqual([
      ['Deployment default/web', 'update', true],
      ['Service default/web', 'create', undefined],
      ['PersistentVolumeClaim default/data', 'leave', undefined],
      ['Secret default/db', 'delete', undefined],
    ])
    expect(restarts).toEqual([])
  })

  test('an object that cannot be decoded is still compared', () => {
    expect(plan(web(), web('resources: {limits: {cpu: lots}}, ports: 3'), { rejected: 0 }).objects).toMatchObject([
      { isRejected: true },
    ])
  })

  test('required fields may be missing', () => {
    const incomplete = [
      object('apps/v1', 'Deployment', 'web', 'spec: {template: {spec: {}}}'),
      object('networking.k8s.io/v1', 'NetworkPolicy', 'all', 'spec: {}'),
      object('rbac.authorization.k8s.io/v1', 'Role', 'r', 'rules: [{apiGroups: [a], resources: [b]}]'),
      object(
        'rbac.authorization.k8s.io/v1',
        'RoleBinding',
        'r',
        'roleRef: {kind: Role, name: r}, subjects: [{kind: User}]',
      ),
    ]
    expect(plan([], incomplete).objects).toHaveLength(4)
  })

  test('a hook is listed only if more than its name and version labels change', () => {
    const hook = (version, image) =>
      object(
        'batch/v1',
        'Job',
        `migrate-${version}, labels: {helm.sh/chart: c-${version}}, annotations: {helm.sh/hook: pre-upgrade}`,
        `spec: {template: {spec: {containers: [{name: a, image: "${image}"}]}}}`,
      )
    expect(plan(hook(1, 'a:1'), hook(2, 'a:1')).objects).toEqual([])
    expect(plan(hook(1, 'a:1'), hook(2, 'a:2')).objects).toMatchObject([
      { action: 'update', hook: 'pre-upgrade', fields: [{ after: 'a:2' }, { after: 'c-2', isVersionLabel: true }] },
    ])
  })
})

describe('secrets', () => {
  const env = (name, value) => web(`env: [{name: ${name}, value: "${value}"}]`)
  test.each([
    ['Secret data', (value) => secret(`stringData: {a: ${value}}`)],
    ['a copy', (value) => [secret(`stringData: {a: ${value}}`), env('A', `x${value}x`)]],
    ['a copy in base64', (value) => [secret(`stringData: {a: ${value}}`), env('A', btoa(value))]],
    [
      'a copy where a long line is cut',
      (value) => [
        secret(`stringData: {a: ${value}-and-more}`),
        env('A', `${value[0]}${' '.repeat(106)}${value}-and-more`),
      ],
    ],
    ['a variable', (value) => env('DB_PASSWORD', value)],
    ['a URL', (value) => env('A', `postgres://app:${value}@db`)],
    ['an argument', (value) => web(`args: [--password, ${value}, --api-key=${value}]`)],
    ['a file', (value) => configMap(`a = 1\npassword = ${value}\nprivateKey: |\n  ${value}\n`)],
    ['values', (value) => widget(`values: {auth: {rootPassword: ${value}}, credentials: {aws: ${value}}}`)],
    ['a nested Secret', (value) => widget(`extra: [{kind: Secret, data: {a: ${value}}}]`)],
  ])('%s is not shown', (_name, manifests) => {
    for (const before of [manifests('first-marker'), [web(), widget(''), configMap(''), secret('')]]) {
      const { objects } = plan(before, manifests('second-marker'))
      expect(objects.flatMap((one) => one.fields)).not.toEqual([])
      expect(JSON.stringify(objects)).not.toMatch(/marker|Zmlyc3Qt|c2Vjb25k/)
    }
  })

  test('a value that changes its type', () => {
    expect(fields(widget('a: "1"'), widget('a: 1'))).toEqual(['spec.a: "1" > 1'])
    const rest = secret('stringData: {a: first-marker}')
    expect(fields([rest, widget(`a: '["first-marker"]'`)], [rest, widget('a: [first-marker]')]).join()).not.toContain(
      'marker',
    )
  })

  test('a common word and the name of a Secret stay readable', () => {
    const revision = (tag) => [
      secret('stringData: {password: web, user: admin}'),
      env('ROLE', `admin${tag}`),
      widget(`existingSecret: s${tag}`),
    ]
    expect(fields(revision(''), revision('2'))).toEqual([
      'spec.template.spec.containers[main].env[ROLE].value: admin > admin2',
      'spec.existingSecret: s > s2',
    ])
  })
})

describe('restarts', () => {
  const restarts = (before, after) => plan(before, after).restarts.map(({ pods, reason }) => `${pods}: ${reason}`)
  test.each([
    ['Deployment', 'replicas: 3', ['3: its Pod template changes']],
    ['Deployment', 'paused: true', []],
    ['Deployment', 'replicas: 0', []],
    ['DaemonSet', 'updateStrategy: {type: OnDelete}', []],
    [
      'StatefulSet',
      'replicas: 3, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2}}',
      ['1: its Pod template changes'],
    ],
  ])('a %s with %s', (kind, spec, expected) => {
    expect(restarts(web('', { kind, spec }), web('args: [a]', { kind, spec }))).toEqual(expected)
  })

  test('Reloader restarts the workloads that use the changed data', () => {
    const meta = 'annotations: {reloader.stakater.com/auto: "true"}'
    const container = 'envFrom: [{configMapRef: {name: settings}}]'
    const workloads = [web(container, { meta }), workload('plain', { container }), workload('other', { meta })]
    const [old, next] = ['a', 'b'].map((text) => read([...workloads, configMap(text)]))
    const installed = runSteps(history, KUBECTL.steps('install', [], old), {})
    const delivered = runSteps(installed.history, KUBECTL.steps('upgrade', old, next), {})
    const before = { manifests: old, world: installed.history.world }
    const after = { manifests: next, world: delivered.history.world }
    expect(
      planOf({ before, after, delivery: KUBECTL, deliveryResult: delivered, otherClusterObjects: [], isStatic: true })
        .restarts,
    ).toEqual([
      {
        workload: 'Deployment default/web',
        pods: 1,
        reason: 'its annotations ask for a restart when ConfigMap default/settings changes',
      },
    ])
  })

  test('scaling restarts nothing, and reordering variables does', () => {
    expect(restarts(web(), web('', { spec: 'replicas: 2' }))).toEqual([])
    expect(restarts(web('env: [{name: A}, {name: B}]'), web('env: [{name: B}, {name: A}]'))).toEqual([
      '1: a list in its Pod template is reordered',
    ])
  })
})

describe('requests', () => {
  const cpu = (amount) => `resources: {requests: {cpu: ${amount}}}`
  const init = (rest) => ({ pod: `initContainers: [{name: i, ${cpu('300m')}, ${rest}}]` })
  const range = object('v1', 'LimitRange', 'a', 'spec: {limits: [{type: Container, default: {cpu: 250m}}]}')
  test.each([
    ['replicas', web(cpu('100m'), { spec: 'replicas: 3' }), 300],
    ["an autoscaler's minimum", [web(cpu('100m')), autoscaler('v2', 'minReplicas: 4')], 400],
    ['a limit', web('resources: {limits: {cpu: 2}}'), 2000],
    ['an init container', web(cpu('100m'), init('')), 300],
    ['a sidecar', web(cpu('100m'), init('restartPolicy: Always')), 400],
    ['a LimitRange', [web(), range], 250],
  ])('%s', (_name, manifests, milliCpu) => {
    expect(plan([], manifests).requests).toMatchObject({ before: { milliCpu: 0 }, after: { milliCpu } })
  })

  test('claims that stay behind still count', () => {
    const set = (replicas, policy = 'Retain') =>
      web('', {
        kind: 'StatefulSet',
        spec: `replicas: ${replicas}, persistentVolumeClaimRetentionPolicy: {whenScaled: ${policy}}, volumeClaimTemplates: [${claim}]`,
      })
    const gibibytes = (after) => plan([set(3), claim], after).requests.after.storageBytes / 2 ** 30
    expect([set(4), set(1), set(1, 'Delete')].map(gibibytes)).toEqual([5, 4, 2])
  })
})

describe('connections', () => {
  const connections = (...sides) =>
    plan(...sides).connections.map(({ change, from, to, ports }) =>
      `${change} ${from} > ${to} ${ports}`.replaceAll('Deployment default/', ''),
    )
  const policy = (app, rest) =>
    object('networking.k8s.io/v1', 'NetworkPolicy', app, `spec: {podSelector: {matchLabels: {app: ${app}}}, ${rest}}`)
  const db = workload('db', { container: 'ports: [{name: sql, containerPort: 5432}]' })
  const admits = (labels) =>
    policy('db', `ingress: [{from: [{podSelector: {matchLabels: {${labels}}}}], ports: [{port: sql}]}]`)

  test('a new policy closes what it does not allow, also for neighbours', () => {
    expect(connections([web(), db], [web(), db, admits('app: web')], { neighbours: workload('report') })).toEqual([
      'closed report > db 5432/TCP',
      'closed Pods in other namespaces > db 5432/TCP',
    ])
  })

  test("a label or a new workload opens a connection under a neighbour's policy", () => {
    const options = { neighbours: [db, admits('sql: client')] }
    for (const before of [web(), []])
      expect(connections(before, web('', { labels: 'sql: client' }), options)).toEqual(['opened web > db 5432/TCP'])
  })

  test('egress to DNS and to the outside', () => {
    const egress = 'egress: [{to: [{ipBlock: {cidr: 172.16.0.0/12}}, {ipBlock: {cidr: "::/0"}}], ports: [{port: 443}]}]'
    expect(connections(web(), [web(), policy('web', egress)])).toEqual([
      'closed web > the cluster DNS 53/UDP,53/TCP',
      'closed web > outside the cluster all ports',
      'closed web > 172.16.0.0/12 all other ports',
    ])
  })

  test('a closed connection to DNS comes before all others', () => {
    const servers = Array.from({ length: 12 }, (_, index) => workload(`w${index}`))
    const lines = connections(
      [web(), db, ...servers],
      [web(), db, ...servers, admits('app: none'), policy('w11', 'egress: [{ports: [{port: 1}]}]')],
    )
    expect(lines.length).toBeGreaterThan(10)
    expect(lines[0]).toBe('closed w11 > the cluster DNS 53/UDP,53/TCP')
  })

  test('many neighbours are counted', () => {
    const neighbours = Array.from({ length: 30 }, (_, index) => workload(`w${index}`))
    expect(connections(db, [db, admits('app: web')], { neighbours }).slice(-1)).toEqual([
      'closed 22 other workloads > db 5432/TCP',
    ])
  })

  test('exposure by a Service, an Ingress or a route', () => {
    const [plain, balanced] = ['ClusterIP', 'LoadBalancer'].map((type) =>
      service(`type: ${type}, ports: [{name: http, port: 80}]`),
    )
    const ingress = object(
      'networking.k8s.io/v1',
      'Ingress',
      'web',
      'spec: {rules: [{host: a.example, http: {paths: [{path: /, backend: {service: {name: web, port: {name: http}}}}]}}]}',
    )
    const route = object(
      'gateway.networking.k8s.io/v1',
      'HTTPRoute',
      'web',
      'spec: {parentRefs: [{name: g}], hostnames: [a.example], rules: [{backendRefs: [{name: web, port: 80}]}]}',
    )
    for (const after of [balanced, [plain, ingress], [plain, route]])
      expect(connections(plain, after)).toEqual(['opened outside the cluster > Service default/web 80/TCP'])
    expect(connections([plain, ingress], [plain, route])).toEqual([])
  })
})

describe('permissions', () => {
  const permissions = (...sides) =>
    plan(...sides).permissions.map(
      ({ change, subject, verbs, resource, namespace = '*' }) =>
        `${change} ${subject} ${verbs} ${resource} ${namespace}`,
    )
  const rbac = (...rest) => object('rbac.authorization.k8s.io/v1', ...rest)
  const role = (rules, name = 'r') => rbac('ClusterRole', name, `rules: [${rules}]`)
  const rule = (verbs, resources = 'secrets', group = '') =>
    `{apiGroups: ["${group}"], resources: [${resources}], verbs: [${verbs}]}`
  const binding = (name, kind = 'RoleBinding') =>
    rbac(
      kind,
      name,
      `roleRef: {kind: ClusterRole, name: ${name}}, subjects: [{kind: ServiceAccount, name: web, namespace: default}]`,
    )

  test("a changed role counts through a neighbour's binding", () => {
    expect(permissions(role(rule('get, watch')), role(rule('get, list')), { neighbours: binding('r') })).toEqual([
      'granted ServiceAccount default/web list secrets default',
      'removed ServiceAccount default/web watch secrets default',
    ])
  })

  test('what a wildcard or a built-in role already covers is no change', () => {
    expect(permissions([role(rule('"*"')), binding('r')], [role([rule('"*"'), rule('get')]), binding('r')])).toEqual([])
    expect(permissions(binding('edit'), [binding('edit'), role(rule('get', 'pods')), binding('r')])).toEqual([])
  })

  test('a wider scope is granted, and nothing removed', () => {
    expect(
      permissions(binding('r'), binding('r', 'ClusterRoleBinding'), {
        neighbours: role(rule('get', 'deployments/scale', 'apps')),
      }),
    ).toEqual(['granted ServiceAccount default/web get deployments.apps/scale *'])
  })

  test('aggregation reaches those who have a built-in role', () => {
    const extension = role(
      rule('get', 'widgets', 'example.com'),
      'r, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}',
    )
    expect(permissions([], extension, { neighbours: binding('admin') })).toEqual([
      'granted ServiceAccount default/web get widgets.example.com default',
      'granted anyone with ClusterRole edit get widgets.example.com *',
      'granted anyone with ClusterRole admin get widgets.example.com *',
    ])
  })
})

test.each([
  ['hook-succeeded', []],
  ['before-hook-creation', ['leave', 'leave']],
])('removed hooks with the policy %s delete nothing and remove no permission', (policy, actions) => {
  const metadata = `a, annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: ${policy}}`
  const rbac = (kind, rest) => object('rbac.authorization.k8s.io/v1', kind, metadata, rest)
  const hooks = [
    rbac('Role', 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]'),
    rbac('RoleBinding', 'roleRef: {kind: Role, name: a}, subjects: [{kind: ServiceAccount, name: a}]'),
  ]
  const { objects, permissions } = plan([claim, ...hooks], claim)
  expect([objects.map(({ action }) => action), permissions]).toEqual([actions, []])
})

test('the checksum of a Secret is masked, and other digests are shortened', () => {
  const annotated = (digit) =>
    web('', { meta: `annotations: {checksum/config: ${digit.repeat(64)}, checksum/secret-core: ${digit.repeat(64)}}` })
  expect(fields(annotated('a'), annotated('b'))).toEqual([
    'metadata.annotations[checksum/config]: aaaaaaaaaaaa… > bbbbbbbbbbbb…',
    'metadata.annotations[checksum/secret-core]: secret',
  ])
})
