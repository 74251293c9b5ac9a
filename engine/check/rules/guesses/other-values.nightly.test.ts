import { describe, expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { guessesOf } from '../../model/findings/grade.ts'
import { exitCodeOf } from '../../report/results/exit-code.ts'
import { allFindings } from '../../report/results/findings.ts'

const yaml = (...objects) => objects.map((one) => formatYaml(one)).join('---\n')

const object = (kind, name, namespace, fields = {}, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace && { namespace }) },
  ...fields,
})

function deployment({ namespace, container, pod, spec } = {}) {
  const labels = { app: 'web' }
  const containers = [{ name: 'web', image: 'registry.example/web:1', ...container }]
  const template = { metadata: { labels }, spec: { containers, ...pod } }
  const fields = { spec: { selector: { matchLabels: labels }, template, ...spec } }
  return object('Deployment', 'web', namespace, fields, 'apps/v1')
}

const service = (namespace, app = 'web') =>
  object('Service', 'web', namespace, { spec: { selector: { app }, ports: [{ port: 80 }] } })

const CLAIM_SPEC = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
const claim = (namespace, spec) =>
  object('PersistentVolumeClaim', 'data', namespace, { spec: { ...CLAIM_SPEC, ...spec } })

const withClaim = ({ namespace, container, pod } = {}) =>
  deployment({
    namespace,
    container: { volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }], ...container },
    pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }], ...pod },
  })

/** The exit code, the rules of the errors, and the guesses because of which others are only warnings. */
async function outcome(files, ...args) {
  const report = await checkFiles(files, ...args)
  const findings = allFindings(report)
  return {
    exit: exitCodeOf(report),
    errors: findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule),
    guesses: [...new Set(findings.flatMap(guessesOf))],
  }
}

const ofObjects = (objects, ...flags) => outcome({ 'app/all.yaml': yaml(...objects) }, 'app', ...flags)

const ASKS_FOR_NAMESPACE = { exit: 0, errors: [], guesses: ['the namespace of app'] }
const FAILS = { exit: 1, errors: ['no-endpoints'], guesses: [] }
const PASSES = { exit: 0, errors: [], guesses: [] }

describe('the namespace of objects that name none', () => {
  const MIXED = [deployment(), service('shop')]

  test.each([[[]], [['--static']], [['--self-contained']]])(
    'may be that of their neighbour, with %j',
    async (flags) => {
      expect(await ofObjects(MIXED, ...flags)).toEqual(ASKS_FOR_NAMESPACE)
    },
  )

  test('the doubt names both namespaces, and the flag that decides', async () => {
    const [{ doubts }] = allFindings(await checkFiles({ 'app/all.yaml': yaml(...MIXED) }, 'app', '--static'))
    expect(doubts[0].reason).toMatch(/into "default", and this does not occur if they go into "shop"/)
    expect(doubts[0].question.command).toBe('kubefold check app --namespace NAMESPACE')
  })

  test.each([
    ['every object names its own', [deployment({ namespace: 'store' }), service('shop')]],
    ['the Deployment names default', [deployment({ namespace: 'default' }), service('shop')]],
    ['the selector is wrong there too', [deployment(), service('shop', 'wbe')]],
    ['the neighbour has misspelt default', [deployment(), service('defualt')]],
    [
      'the neighbour has misspelt that of the others',
      [deployment(), service('shpo'), claim('shop'), object('Secret', 'key', 'shop')],
    ],
  ])('the error stays if %s', async (_title, objects) => {
    expect(await ofObjects(objects, '--static')).toEqual(FAILS)
  })

  test('one namespace must suit all neighbours', async () => {
    const { errors } = await ofObjects([...MIXED, service('market')], '--static')
    expect(errors).toEqual(['no-endpoints'])
  })

  test('a move that only takes away the evidence for a misspelt name excuses nothing', async () => {
    const user = deployment({ container: { envFrom: [{ secretRef: { name: 'web-logni' } }] } })
    const objects = [user, object('Secret', 'web-login', 'default'), object('ConfigMap', 'board', 'monitoring')]
    expect(await ofObjects(objects, '--static')).toEqual({ ...FAILS, errors: ['missing-object'] })
  })

  describe('in self-contained files', () => {
    const errorsOf = (objects) => ofObjects(objects, '--self-contained')
    const API = JSON.parse(JSON.stringify([deployment(), service()]).replaceAll('web', 'api'))
    const caller = (url) => deployment({ container: { env: [{ name: 'API_URL', value: url }] } })
    const inNamespace = (name) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } })
    const ofApp = (app) => ({ podSelector: { matchLabels: { app } } })
    const admitting = (...from) =>
      object(
        'NetworkPolicy',
        'api',
        undefined,
        { spec: { ...ofApp('api'), ingress: [{ from }] } },
        'networking.k8s.io/v1',
      )
    const CALL = [caller('http://api'), ...API]
    const MONITORING = [object('Namespace', 'monitoring'), object('ConfigMap', 'board', 'monitoring')]
    const WITH_SETTINGS_IN_SHOP = [
      deployment({ container: { envFrom: [{ configMapRef: { name: 'settings' } }] } }),
      object('ConfigMap', 'settings', 'shop'),
    ]
    const IN_SHOP = { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: ['shop'] }] }

    test.each([
      ['their ConfigMap is in a Namespace that is missing', WITH_SETTINGS_IN_SHOP],
      ['a policy looks for the caller in it', [...CALL, admitting({ ...inNamespace('shop'), ...ofApp('web') })]],
      [
        'an expression looks for the caller in it',
        [...CALL, admitting({ namespaceSelector: IN_SHOP, ...ofApp('web') })],
      ],
      ['a policy admits their empty Namespace', [...CALL, admitting(inNamespace('shop')), object('Namespace', 'shop')]],
      ['a policy admits the namespace of their Service', [...CALL, admitting(inNamespace('shop')), service('shop')]],
    ])('is asked for if %s', async (_title, objects) => {
      expect(await errorsOf(objects)).toEqual(ASKS_FOR_NAMESPACE)
    })

    test.each([
      [
        'the policy admits the namespace of a dashboard',
        [...CALL, admitting(inNamespace('monitoring'), ofApp('wbe')), ...MONITORING],
      ],
      ['the policy admits other Pods there', [...CALL, admitting({ ...inNamespace('shop'), ...ofApp('gateway') })]],
      [
        'the address does not resolve there',
        [caller('http://api.default.svc'), ...API, admitting(ofApp('wbe')), ...MONITORING],
      ],
    ])('does not excuse a blocked connection if %s', async (_title, objects) => {
      expect(await errorsOf(objects)).toEqual({ ...FAILS, errors: ['blocked-connection'] })
    })

    test('does not excuse the missing Namespace of an object that nothing refers to', async () => {
      const objects = [deployment(), service(), object('ConfigMap', 'board', 'monitoring')]
      expect(await errorsOf(objects)).toEqual({ ...FAILS, errors: ['missing-object'] })
    })

    test.each([
      ['no-endpoints', MIXED],
      ['missing-object', WITH_SETTINGS_IN_SHOP],
      ['unknown-service-address', [caller('http://api.shop.svc'), ...API]],
    ])('a Config that makes %s an error does so only if the namespace is stated', async (rule, objects) => {
      const config = {
        apiVersion: 'kubefold/v1',
        kind: 'Config',
        cluster: { selfContained: true },
        severity: { [rule]: 'error' },
      }
      const files = { 'app/all.yaml': yaml(...objects), 'kubefold.yaml': yaml(config) }
      expect(await outcome(files, 'app', '--static')).toEqual(ASKS_FOR_NAMESPACE)
      expect((await outcome(files, 'app', '--static', '--namespace', 'default')).errors).toContain(rule)
    })
  })

  test('a stated namespace is not varied', async () => {
    const files = { 'app/all.yaml': yaml(...MIXED) }
    const config = yaml({ apiVersion: 'kubefold/v1', kind: 'Config', sources: [{ path: 'app', namespace: 'default' }] })
    expect(await outcome(files, 'app', '--static', '--namespace', 'default')).toEqual(FAILS)
    expect(await outcome({ ...files, 'kubefold.yaml': config }, '--static')).toEqual(FAILS)
  })

  test('in a kustomization', async () => {
    const files = { 'app/all.yaml': yaml(...MIXED), 'app/kustomization.yaml': 'resources: [all.yaml]\n' }
    expect(await outcome(files, 'app', '--static')).toEqual(ASKS_FOR_NAMESPACE)
  })

  test('a chart is rendered again', async () => {
    const files = {
      'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
      'app/values.yaml': '{}\n',
      'app/templates/web.yaml': yaml(deployment({ namespace: 'RELEASE' })).replace(
        'RELEASE',
        '{{ .Release.Namespace }}',
      ),
      'app/templates/service.yaml': yaml(service('shop')),
    }
    expect(await outcome(files, 'app', '--static')).toEqual(ASKS_FOR_NAMESPACE)
    expect(await outcome(files, 'app', '--static', '--namespace', 'default')).toEqual(FAILS)
  })

  describe('with --base', () => {
    const ofChange = (before, after) =>
      outcome({ 'old/all.yaml': yaml(...before), 'app/all.yaml': yaml(...after) }, 'app', '--base', 'old')
    const NAMED = [withClaim({ namespace: 'shop' }), claim('shop')]

    test('a Service gains a namespace', async () => {
      expect(await ofChange([deployment(), service()], MIXED)).toEqual(ASKS_FOR_NAMESPACE)
    })

    test('a claim that gains or loses its namespace may stay where it is', async () => {
      expect(await ofChange([withClaim(), claim()], NAMED)).toMatchObject({ exit: 0, guesses: [expect.any(String)] })
      expect(await ofChange(NAMED, [withClaim(), claim()])).toEqual(ASKS_FOR_NAMESPACE)
    })

    test('the base was not in a namespace that the change creates', async () => {
      const { errors } = await ofChange([withClaim(), claim()], [object('Namespace', 'shop'), ...NAMED])
      expect(errors).toEqual(['data-loss'])
    })
  })

  describe('in a Check', () => {
    const check = (expectation) =>
      object('Check', 'web', undefined, { spec: { runs: 1, expect: [expectation] } }, 'kubefold/v1')
    const ofCheck = (objects, expectation, ...flags) =>
      outcome({ 'web.yaml': yaml(...objects, check(expectation)) }, 'web.yaml', ...flags)
    const UNDECIDED = { exit: 4, errors: [], guesses: ['the namespace of web.yaml'] }
    const IS_IN_SHOP = {
      always: "deployments.exists(d, d.metadata.name == 'web' && d.metadata.namespace != 'default')",
    }

    test('that does not start', async () => {
      expect(await ofCheck(MIXED, { always: 'ready' })).toEqual(UNDECIDED)
      expect(await ofCheck(MIXED, { always: 'ready' }, '--namespace', 'shop')).toEqual(PASSES)
      expect(await ofCheck(MIXED, { always: 'ready' }, '--namespace', 'default')).toEqual(FAILS)
    })

    test('that has a time budget is repeated with only the required faults', async () => {
      const spec = { faults: { kinds: ['PodDeletion'] }, expect: [IS_IN_SHOP] }
      const objects = [deployment(), object('ConfigMap', 'settings', 'shop'), { ...check(), spec }]
      expect(await outcome({ 'web.yaml': yaml(...objects) }, 'web.yaml', '--time', '1s')).toEqual(UNDECIDED)
    })

    test('whose Config raises a warning has an error only if no namespace cures it', async () => {
      const raising = (url, ...flags) => {
        const web = deployment({ container: { env: [{ name: 'SELF_URL', value: url }] } })
        const files = {
          'web.yaml': yaml(web, service(), object('Namespace', 'shop'), check({ always: 'size(deployments) == 1' })),
          'kubefold.yaml': 'severity: {unknown-service-address: error}',
        }
        return outcome(files, 'web.yaml', ...flags)
      }
      const hasError = { ...FAILS, errors: ['unknown-service-address'] }
      expect(await raising('http://web.shop.svc')).toEqual({ ...UNDECIDED, exit: 0 })
      expect(await raising('http://web.shop.svc', '--namespace', 'default')).toEqual(hasError)
      expect(await raising('http://web.shop.svc:81')).toEqual(hasError)
    })

    test('that is broken', async () => {
      const objects = [deployment(), object('ConfigMap', 'settings', 'shop')]
      expect(await ofCheck(objects, IS_IN_SHOP)).toEqual(UNDECIDED)
      expect(await ofCheck(objects, { always: 'size(deployments) == 0' })).toEqual({
        ...FAILS,
        errors: ['check-broken'],
      })
    })
  })
})

describe('the name of a release', () => {
  const chartWith = (selected) => ({
    'app/Chart.yaml': 'apiVersion: v2\nname: store\nversion: 1.0.0\n',
    'app/values.yaml': '{}\n',
    'app/templates/web.yaml': yaml(deployment()).replaceAll('app: web', 'app: {{ .Release.Name }}-web'),
    'app/templates/service.yaml': yaml(service(undefined, selected)),
  })

  test('may be the one that a reference implies', async () => {
    const expected = { exit: 0, errors: [], guesses: ['the release name of app'] }
    expect(await outcome(chartWith('prod-web'), 'app', '--static')).toEqual(expected)
  })

  test.each([
    ['it is stated', 'prod-web', ['--release', 'store']],
    ['the reference has misspelt it', 'stroe-web', []],
    ['the rest of the reference is wrong', 'store-wbe', []],
  ])('the error stays if %s', async (_title, selected, flags) => {
    expect(await outcome(chartWith(selected), 'app', '--static', ...flags)).toEqual(FAILS)
  })
})

describe('made-up storage', () => {
  const pinned = withClaim({ pod: { nodeName: 'node-7' } })
  const ASKS_FOR_BINDING = { exit: 0, errors: [], guesses: ['the binding of claims'] }
  const lateClass = {
    ...object('StorageClass', 'late', undefined, {}, 'storage.k8s.io/v1'),
    provisioner: 'disk.example.com',
    volumeBindingMode: 'WaitForFirstConsumer',
  }

  test.each([
    ['the claim', [pinned]],
    ['its class', [pinned, claim(undefined, { storageClassName: 'nfs' })]],
    ['its volume', [pinned, claim(undefined, { volumeName: 'disk' })]],
  ])('may be bound without the scheduler if the input lacks %s', async (_title, objects) => {
    expect(await ofObjects(objects)).toEqual(ASKS_FOR_BINDING)
  })

  test('a class of the input keeps its binding mode', async () => {
    const objects = [pinned, claim(undefined, { storageClassName: 'late' }), lateClass]
    expect(await ofObjects(objects)).toEqual({ ...FAILS, errors: ['not-ready'] })
  })

  test('both values may be needed, and each error is asked about its own', async () => {
    const report = await checkFiles({ 'app/all.yaml': yaml(pinned, service('shop')) }, 'app')
    const guesses = allFindings(report)
      .map(guessesOf)
      .filter(({ length }) => length > 0)
    expect(guesses.toSorted()).toEqual([['the binding of claims'], ['the namespace of app']])
  })

  test('a database without a password may find its data on a claim that exists, but not on a new one', async () => {
    const database = withClaim({ container: { image: 'postgres:16' } })
    expect(await ofObjects([database])).toEqual(PASSES)
    expect(await ofObjects([database, claim()])).toEqual({ ...FAILS, errors: ['not-ready'] })
  })
})

test.each([
  ['a PriorityClass', [deployment({ pod: { priorityClassName: 'high', priority: 1000, preemptionPolicy: 'Never' } })]],
  ['a RuntimeClass', [deployment({ pod: { runtimeClassName: 'kata', overhead: { cpu: '250m' } } })]],
  [
    'a claim',
    [
      withClaim(),
      object('LimitRange', 'small', undefined, {
        spec: { limits: [{ type: 'PersistentVolumeClaim', max: { storage: '500Mi' } }] },
      }),
    ],
  ],
  [
    'a claim under a quota',
    [
      withClaim(),
      object('LimitRange', 'large', undefined, {
        spec: { limits: [{ type: 'PersistentVolumeClaim', max: { storage: '100Gi' } }] },
      }),
      object('ResourceQuota', 'storage', undefined, { spec: { hard: { 'requests.storage': '100Gi' } } }),
      object('PersistentVolumeClaim', 'own', undefined, { spec: CLAIM_SPEC }),
    ],
  ],
])('the placeholder for %s suits the manifests', async (_title, objects) => {
  expect(await ofObjects(objects)).toEqual(PASSES)
})

test('the Service of a paused Deployment is judged only by its selector', async () => {
  const paused = deployment({ spec: { paused: true } })
  expect((await ofObjects([paused, service()])).errors).toEqual([])
  expect((await ofObjects([paused, service(undefined, 'wbe')])).errors).toEqual(['no-endpoints'])
})

test.each([
  ['redis:7.2', 'redis.conf', []],
  ['registry:2', 'config.yml', []],
  ['redis:7.2', 'start.sh', ['not-ready']],
  ['postgres:16', 'postgresql.conf', ['not-ready']],
])('the entrypoint of %s with the file %s as its first argument', async (image, file, errors) => {
  const user = deployment({
    container: { image, args: [`/settings/${file}`], volumeMounts: [{ name: 'settings', mountPath: '/settings' }] },
    pod: { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] },
  })
  const settings = object('ConfigMap', 'settings', undefined, { data: { [file]: '# The defaults.\n' } })
  expect((await ofObjects([user, settings])).errors).toEqual(errors)
})
