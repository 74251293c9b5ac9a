/** The evidence sets the severity, for each kind of link alike. Each row breaks one link of a working application. */

import { describe, expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../tests/helpers/check-files.ts'
import { outcomeOf } from '../report/results/exit-code.ts'
import { reportJson } from '../report/results/json.ts'

const workload = (name, container, pod = '') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {${pod} containers: [{name: main, ${container}}]}`
const object = (apiVersion, kind, name, fields = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${fields}}`
const RBAC = 'rbac.authorization.k8s.io/v1'

const OBJECTS = {
  settings: object('v1', 'ConfigMap', 'app-config', 'data: {A: b}'),
  login: object('v1', 'Secret', 'login', 'stringData: {TOKEN: made-up}'),
  claim: object(
    'v1',
    'PersistentVolumeClaim',
    'uploads',
    'spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}',
  ),
  account: object('v1', 'ServiceAccount', 'runner'),
  role: object(RBAC, 'Role', 'viewer', 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]'),
  binding: object(
    RBAC,
    'RoleBinding',
    'grant',
    'roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: viewer}, subjects: [{kind: ServiceAccount, name: runner}]',
  ),
  notes: workload(
    'notes',
    `image: registry.example/notes:1, ports: [{name: http, containerPort: 8080}], env: [{name: CACHE_URL, value: "redis://cache:6379"}],
      envFrom: [{secretRef: {name: login}}, {configMapRef: {name: app-config}}]`,
    'serviceAccountName: runner, volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}],',
  ),
  front: object('v1', 'Service', 'front', 'spec: {selector: {app: notes}, ports: [{port: 80, targetPort: http}]}'),
  ingress: object(
    'networking.k8s.io/v1',
    'Ingress',
    'entry',
    'spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}',
  ),
  redis: workload('redis', 'image: "redis:7.4", ports: [{containerPort: 6379}, {containerPort: 9121}]'),
  cache: object('v1', 'Service', 'cache', 'spec: {selector: {app: redis}, ports: [{port: 6379, targetPort: 6379}]}'),
}
const without = (...names) =>
  Object.entries(OBJECTS)
    .flatMap(([name, text]) => (names.includes(name) ? [] : text))
    .join('\n---\n')
const APP = without()

function edited(from, to, text = APP) {
  expect(text).toContain(from)
  return text.replace(from, to)
}
const asFiles = (folder, text) => ({ [`${folder}/app.yaml`]: text })
const asChart = (folder, text) => ({
  [`${folder}/Chart.yaml`]: '{apiVersion: v2, name: shop, version: 1.0.0}',
  [`${folder}/templates/app.yaml`]: text,
})
const check = (text, ...flags) => checkFiles(asFiles('new', text), 'new', '--static', ...flags)
const checkChange = (text, pack = asFiles) =>
  checkFiles({ ...pack('old', APP), ...pack('new', text) }, 'new', '--static', '--base=old/')
const outcomes = async (...reports) => (await Promise.all(reports)).map((report) => outcomeOf(report))

test('the application passes in every way', async () => {
  expect(await outcomes(check(APP), check(APP, '--self-contained'), checkChange(edited('notes:1', 'notes:2')))).toEqual(
    ['passed', 'passed', 'passed'],
  )
})

describe.each([
  ['settings', 'configMapRef: {name: ', 'app-config', 'missing-object'],
  ['login', 'secretRef: {name: ', 'login', 'missing-object'],
  ['claim', 'claimName: ', 'uploads', 'missing-object'],
  ['account', 'serviceAccountName: ', 'runner', 'missing-object'],
  ['role', 'kind: Role, name: ', 'viewer', 'missing-role'],
  ['front', 'service: {name: ', 'front', 'missing-ingress-backend'],
  ['cache', 'redis://', 'cache', 'unknown-service-address'],
])('the link to %s', (target, field, name, rule) => {
  test('fails with a slip, unless the Config lowers its rule', async () => {
    const text = edited(field + name, field + name.slice(0, -2) + name.at(-1) + name.at(-2))
    const config = `{apiVersion: kubefold/v1, kind: Config, severity: {${rule}: warning}}`
    const lowered = checkFiles({ ...asFiles('new', text), 'kubefold.yaml': config }, 'new', '--static')
    expect(await outcomes(check(text), lowered)).toEqual(['failed', 'passed'])
  })

  test('fails with another name only if it resolved before, or if the files are everything', async () => {
    const text = edited(field + name, `${field}aws-config`)
    const plain = await check(text)
    expect(await outcomes(plain, checkChange(text), check(text, '--self-contained'))).toEqual([
      'passed',
      'failed',
      'failed',
    ])
    expect(plain.applications[0].assumptions).toContainEqual(
      expect.objectContaining({ subject: expect.stringContaining('/aws-config') }),
    )
  })

  test('fails if the change renames only its target', async () => {
    const renamed = edited(`metadata: {name: ${name}}`, 'metadata: {name: shared}')
    expect(await outcomes(checkChange(renamed))).toEqual(['failed'])
  })

  test('fails if Helm deletes its target, and warns if kubectl leaves it', async () => {
    const left = await checkChange(without(target))
    expect(await outcomes(checkChange(without(target), asChart), left)).toEqual(['failed', 'passed'])
    expect(findingsText(left, rule)).toMatch(/warning: .*a new installation would lack it/s)
  })
})

test.each([
  ['a port that the backend lacks', 'number: 80', 'number: 3000', 'error'],
  ['the target port of the backend, which ingress-nginx accepts', 'number: 80', 'name: http', 'warning'],
  ['an unknown port name', 'targetPort: http', 'targetPort: web', 'error'],
  ['an undeclared port number', 'targetPort: http', 'targetPort: 9000', 'warning'],
  [
    'an undeclared number beside another port',
    'port: 6379, targetPort: 6379',
    'name: a, port: 6379, targetPort: 6380}, {name: b, port: 9121',
    'warning',
  ],
  ['a port that the called Service lacks', 'cache:6379', 'cache:6380', 'error'],
  ['a URL to which the program may add a port', 'redis://cache:6379', 'http://cache', 'warning'],
  ['the name of a workload instead of its Service', 'cache:6379', 'redis:6379', 'error'],
  ['the DNS server of the node', 'serviceAccountName:', 'dnsPolicy: Default, serviceAccountName:', 'error'],
  ['a mistyped subject', 'ServiceAccount, name: runner', 'ServiceAccount, name: runer', 'error'],
])('%s', async (_what, from, to, severity) => {
  const known = (await check(APP)).applications[0].findings.map(({ rule }) => rule)
  const { findings } = (await check(edited(from, to))).applications[0]
  expect(findings.filter(({ rule }) => !known.includes(rule)).map((finding) => finding.severity)).toEqual([severity])
})

test.each([
  ['a new external Secret before the old one', () => edited('envFrom: [', 'envFrom: [{secretRef: {name: vault}}, ')],
  [
    'a move to an external Secret',
    () => edited('secretRef: {name: login', 'secretRef: {name: vault', without('login')),
  ],
  ['a move to an operator', () => `${without('login')}\n---\n${object('example.com/v1', 'Password', 'login')}`],
  ['a move to a database of another team', () => edited('redis://cache', 'redis://valkey.platform.svc')],
  ['a consistent rename', () => APP.replaceAll('login', 'password')],
])('a change passes with %s', async (_what, text) => {
  expect(await outcomes(checkChange(text(), asChart))).toEqual(['passed'])
})

test('self-contained files need their database, but not the address of a feature that may be off', async () => {
  const lonely = without('cache', 'redis')
  const optional = edited('redis://cache:6379', 'http://assistant:80', lonely)
  expect(await outcomes(check(lonely, '--self-contained'), check(optional, '--self-contained'))).toEqual([
    'failed',
    'passed',
  ])
})

test('an unused Secret in another namespace is an error, unless kubectl may put its user there too', async () => {
  const moved = edited('metadata: {name: login}', 'metadata: {namespace: vault, name: login}')
  const inShop = moved.replaceAll('metadata: {name:', 'metadata: {namespace: shop, name:')
  expect(await outcomes(check(inShop), check(moved))).toEqual(['failed', 'passed'])
})

test('an add-on in kube-system must bring its own objects, but not those of Kubernetes', async () => {
  const addOn = (account) => workload('agent', 'image: registry.example/agent:1', `serviceAccountName: ${account},`)
  const reports = ['agent', 'coredns'].map((account) =>
    check(edited('{name: agent}', '{name: agent, namespace: kube-system}', addOn(account)), '--self-contained'),
  )
  const byFlag = check(addOn('agent'), '--self-contained', '--namespace=kube-system')
  expect(await outcomes(...reports, byFlag)).toEqual(['failed', 'passed', 'failed'])
})

test.each(['cpu: 500', 'memory: 512Gi'])('an ordinary cluster has no node for %s', async (request) => {
  const text = edited('name: main,', `name: main, resources: {requests: {${request}}},`)
  expect(await outcomes(check(text), check(text, '--self-contained'))).toEqual(['passed', 'failed'])
})

test.each([
  ['secretRef: {name: login', 'secretRef: {name: vault'],
  ['selector: {app: notes}', 'selector: {app: vault}'],
])('only a related custom resource may provide what %s is changed to', async (from, to) => {
  const verdictsWith = (name) => {
    const text = `${edited(from, to)}\n---\n${object('example.com/v1', 'Store', name)}`
    return outcomes(checkChange(text), check(text, '--self-contained'))
  }
  expect(await verdictsWith('aul')).toEqual(['failed', 'failed'])
  expect(await verdictsWith('vault')).toEqual(['passed', 'passed'])
})

test('a rename may edit its object, and an object for another workload is no rename', async () => {
  const backup = [
    object('v1', 'ServiceAccount', 'backup'),
    workload('backup', 'image: registry.example/backup:1', 'serviceAccountName: backup,'),
  ]
  const renamed = edited('app-config}, data: {A: b}', 'shared}, data: {A: c}')
  expect(await outcomes(checkChange(renamed), checkChange([without('account'), ...backup].join('\n---\n')))).toEqual([
    'failed',
    'passed',
  ])
})

test.each([
  ['until wget http://collector:4318; do sleep 1; done', 'failed'],
  ['until nc -z cache 6379; do sleep 1; done; app --otlp=http://collector:4318', 'passed'],
  ['app --wait-for-sync=false --url=http://collector:4318', 'passed'],
  ['while true; do nc -z collector 4318 && break; sleep 1; done', 'failed'],
  ['echo $URL | grep -q redis.default.svc:6379', 'passed'],
  ['app --uri=user:secret@mongo:27017', 'failed'],
  ['for i in 1 2; do nc -z collector 4318 && break; done; while true; do work; done', 'passed'],
  ['until grep -q ok <(curl -s http://collector:4318); do :; done', 'failed'],
  ['while true; do echo waiting until it is up; nc -z collector 4318 && break; done', 'failed'],
  ['echo no traces until collector is up; app --otlp=http://collector:4318', 'passed'],
  ['echo starting; until wget http://collector:4318; do :; done', 'failed'],
  ['while :; do test -f /a && echo using collector && break; done; app --otlp=http://collector:4318', 'passed'],
  ['while :; do nc -z collector 4318 && echo up && break; done', 'failed'],
  ['while :; do sleep 1 && echo > /dev/tcp/collector/4318 && break; done; app --otlp=http://collector:4318', 'failed'],
  ['while :; do nc -z echo 4318 && break; done', 'failed'],
  ['app --db-host=postgres', 'failed'],
])('self-contained files with the command %s have %s', async (script, outcome) => {
  expect(
    await outcomes(check(edited('name: main,', `name: main, command: [sh, -c, "${script}"],`), '--self-contained')),
  ).toEqual([outcome])
})

test.each([
  ['host: cache', 'passed'],
  ['users: "cahce:6399"', 'passed'],
  ['host: cahce', 'failed'],
  ['app.ini: "url=redis://cache.default.svc:6399"', 'failed'],
])('a mounted Secret with %s has %s, and is not shown', async (entry, outcome) => {
  const client = workload(
    'client',
    'image: registry.example/client:1, volumeMounts: [{name: a, mountPath: /a}]',
    'volumes: [{name: a, secret: {secretName: binding}}],',
  )
  const report = await check([APP, client, object('v1', 'Secret', 'binding', `stringData: {${entry}}`)].join('\n---\n'))
  expect(outcomeOf(report)).toBe(outcome)
  expect(JSON.stringify(reportJson(report, 0))).not.toMatch(/cahce|6399/)
})

test.each([
  ['data: {TOKEN: YQ==}, stringData: {TOKEN: b}', 'failed'],
  ['data: {OTHER: YQ==}, stringData: {TOKEN: b}', 'passed'],
])('a change that replaces a Secret in use by one with %s has %s', async (fields, outcome) => {
  const text = edited(OBJECTS.login, object('v1', 'Secret', 'shared', fields))
  expect(await outcomes(checkChange(text))).toEqual([outcome])
})

test.each([
  ['store-login', true, ['passed', 'passed']],
  ['store-logni', true, ['failed', 'failed']],
  ['vault', true, ['passed', 'failed']],
  ['store-logni', false, ['passed', 'passed']],
])('the Secret %s of a CSI volume (mounted: %s)', async (name, isMounted, expected) => {
  const client = workload(
    'client',
    `image: registry.example/client:1, volumeMounts: [${isMounted ? '{name: a, mountPath: /a}' : ''}]`,
    `volumes: [{name: a, csi: {driver: secrets-store.csi.k8s.io, nodePublishSecretRef: {name: ${name}}}}],`,
  )
  const text = `${client}\n---\n${object('v1', 'Secret', 'store-login')}`
  expect(await outcomes(check(text), check(text, '--self-contained'))).toEqual(expected)
})

test('a blocked port that only a Secret has is not shown', async () => {
  const headless = edited('selector: {app: redis},', 'clusterIP: None, selector: {app: redis},')
  const text = edited('TOKEN: made-up', 'PEER_URL: "http://cache:7447"', headless)
  const policy = object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', 'spec: {podSelector: {}}')
  const files = { ...asFiles('old', text), ...asFiles('new', `${text}\n---\n${policy}`) }
  for (const flags of [[], ['--base=old/']]) {
    const json = JSON.stringify(reportJson(await checkFiles(files, 'new', '--static', ...flags), 0))
    expect(json).toContain('6379/TCP')
    expect(json).toContain('variable PEER_URL')
    expect(json).toContain('Add a rule that allows the connection to Deployment')
    expect(json).not.toContain('7447')
  }
})

test.each([
  [
    'a policy that blocks a call',
    () =>
      `${APP}\n---\n${object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', 'spec: {podSelector: {matchLabels: {app: redis}}}')}`,
  ],
  [
    'a database without its Service',
    () => edited('CACHE_URL, value: "redis://cache:6379"', 'DB_SERVER, value: redis', without('cache')),
  ],
])('%s fails only in self-contained files', async (_what, text) => {
  expect(await outcomes(check(text()), check(text(), '--self-contained'))).toEqual(['passed', 'failed'])
})

test.each([
  ['--peer=store-0.peers.$NAMESPACE.svc', 'failed'],
  ['--peer=$(NAME)-0.peers', 'failed'],
  ['--peer=other-0.peers.example.com', 'passed'],
  ['--single', 'passed'],
])('a self-contained StatefulSet with %s and without its Service has %s', async (argument, outcome) => {
  const set = workload('store', `image: registry.example/store:1, args: [${argument}]`).replace(
    'Deployment',
    'StatefulSet',
  )
  expect(await outcomes(check(`${set}\n  serviceName: peers`, '--self-contained'))).toEqual([outcome])
})

test('a backend that never existed is not said to be deleted', async () => {
  const old = [
    workload('notes', 'image: registry.example/notes:1, ports: [{name: http, containerPort: 80}]'),
    OBJECTS.front,
    OBJECTS.ingress,
  ].join('\n---\n')
  const files = {
    ...asFiles('old', old),
    ...asFiles('new', edited('service: {name: front', 'service: {name: api', old)),
  }
  expect(findingsText(await checkFiles(files, 'new', '--base=old/'), 'upgrade-outage')).toContain(
    'its new backend, Service default/api, does not exist',
  )
})

test.each([
  [
    'a workload without replicas',
    () => edited('{name: notes}\nspec:', '{name: notes}\nspec:\n  replicas: 0', edited('cache:6379', 'cache:6380')),
  ],
  [
    'a default that a generated Secret may override',
    () => {
      const reader = edited(
        '{name: app-config}}]',
        '{name: app-config}}, {secretRef: {name: vault}}]',
        edited('{A: b}', '{DB_URL: "mysql://db"}'),
      )
      return `${reader}\n---\n${object('example.com/v1', 'Store', 'vault')}`
    },
  ],
])('the wrong address of %s is no error', async (_what, text) => {
  expect(await outcomes(check(text(), '--self-contained'))).toEqual(['passed'])
})

describe('a container that waits', () => {
  const client = workload(
    'notes',
    'image: registry.example/notes:1',
    'initContainers: [{name: wait, image: "busybox:1.36", command: [sh, -c, "until nc -z cache 6379; do sleep 5; done"]}],',
  )
  const simulate = (...documents) =>
    checkFiles({ 'app.yaml': [client, ...documents].join('\n---\n') }, 'app.yaml', '--timeout=1m')

  test('for a Service that is not in the files is asked about, and has no time to readiness', async () => {
    const [{ findings, readyAfter }] = (await simulate()).applications
    expect(findings.flatMap(({ doubts = [] }) => doubts)).toMatchObject([
      { question: { text: 'Does your cluster have Service default/cache?' } },
    ])
    expect(readyAfter).toBeUndefined()
  })

  test('fails only if the Service forwards to a closed port', async () => {
    const closed = await simulate(OBJECTS.redis, edited('targetPort: 6379', 'targetPort: 6380', OBJECTS.cache))
    expect(findingsText(closed, 'not-ready')).toMatch(/error: .*forwards to port 6380/)
    expect(findingsText(closed, 'closed-target-port')).toMatch(/error: /)
    const spare = object('v1', 'Service', 'metrics', 'spec: {selector: {app: redis}, ports: [{port: 9113}]}')
    expect(await outcomes(closed, simulate(OBJECTS.redis, OBJECTS.cache, spare))).toEqual(['failed', 'passed'])
  })
})
