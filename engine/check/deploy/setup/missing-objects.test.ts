import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { titleOf } from '../../model/objects/identity.ts'
import {
  apiObject,
  claim,
  core,
  deployment,
  inventoryOf,
  manifestOf,
  peersWith,
  removing,
  setupFor,
  statefulSet,
} from '../fixtures.ts'
import '../../../parts/index.ts'

const reading = (source, name, key, id) =>
  deployment(id, { container: { env: [{ name: 'A', valueFrom: { [source]: { name, key } } }] } })
const readsConfig = (name, id = 'web') => reading('configMapKeyRef', name, 'url', id)
const readsSecret = (name, key = 'url') => reading('secretKeyRef', name, key, 'web')
const certificate = (id, secretName) => apiObject('cert-manager.io/v1', 'Certificate', id, { spec: { secretName } })
const ASSUMED = 'These objects are not in the input and were assumed to exist in the cluster.'

test.each([
  ['a Secret', readsSecret('db'), {}, ASSUMED, 0],
  ['a Secret that no peer has', readsSecret('db'), { peers: peersWith(core('Secret', 'db.shop')) }, ASSUMED, 0],
  [
    'a forgotten Secret',
    readsSecret('db'),
    { peers: { ...peersWith(), isProbablyForgotten: (title) => title === 'Secret default/db' } },
    ASSUMED,
    1,
  ],
  ['a Secret of a described cluster', readsSecret('istio-ca-root-cert'), { isClosed: true }, undefined, 1],
  ['a ConfigMap', readsConfig('db'), {}, ASSUMED, 1],
  ['a ConfigMap of a described cluster', readsConfig('db'), { isClosed: true }, undefined, 1],
  ['a ConfigMap named after the release', readsConfig('shop-db'), { releaseName: 'shop' }, undefined, 1],
  ['a ConfigMap that only starts like the release', readsConfig('shopping'), { releaseName: 'shop' }, ASSUMED, 1],
  ['a Secret named after the release', readsSecret('shop-db'), { releaseName: 'shop' }, ASSUMED, 0],
  ['a ConfigMap of the base', readsConfig('db'), removing(core('ConfigMap', 'db'), { isDeleted: true }), undefined, 1],
  ['a Secret of the base', readsSecret('db'), removing(core('Secret', 'db'), { isDeleted: false }), ASSUMED, 1],
  [
    'a ConfigMap among those of an environment',
    readsConfig('db'),
    { peers: peersWith(core('ConfigMap', 'a')) },
    undefined,
    1,
  ],
  ['a ConfigMap of an environment without any', readsConfig('db'), { peers: peersWith() }, ASSUMED, 1],
  [
    'a misspelt ConfigMap of a neighbour',
    readsConfig('setings'),
    { neighbours: inventoryOf(core('ConfigMap', 'settings')) },
    undefined,
    1,
  ],
  [
    'a ConfigMap that the pipeline creates',
    readsConfig('db'),
    { isClosed: true, createdByPipeline: [{ kind: 'ConfigMap', name: 'db', place: { file: 'Makefile', line: 7 } }] },
    'These objects are not in the input; the command at Makefile:7 was assumed to create them.',
    0,
  ],
  [
    'a ConfigMap that the pipeline creates in another namespace',
    readsConfig('db'),
    { createdByPipeline: [{ kind: 'ConfigMap', namespace: 'shop', name: 'db', place: { file: 'Makefile', line: 7 } }] },
    ASSUMED,
    1,
  ],
  ['a ConfigMap in kube-system', readsConfig('db', 'web.kube-system'), {}, ASSUMED, 0],
  ['a ConfigMap of unread input', readsConfig('db'), { isIncomplete: true }, ASSUMED, 0],
  [
    'a ConfigMap of Istio',
    readsConfig('istio-ca-root-cert'),
    {},
    'These objects are not in the input; Istio creates them.',
    0,
  ],
  [
    'a ConfigMap of an operator',
    readsConfig('db'),
    { peers: { ...peersWith(), possibleCreatorIn: () => 'an operator' } },
    'These objects are not in the input; an operator may create them.',
    1,
  ],
  [
    'a ConfigMap of a neighbour',
    readsConfig('db'),
    { neighbours: inventoryOf(core('ConfigMap', 'db')) },
    'These objects are defined by another application in the input, which was assumed to be deployed first.',
    0,
  ],
])('the input lacks %s', (_title, workload, options, message, findingCount) => {
  const setup = setupFor([workload], options)
  expect(setup.assumptions[0]?.message).toBe(message)
  expect(setup.findings).toMatchObject(
    Array(findingCount).fill({ cause: { isAssumedToExist: message !== undefined, otherUsers: [] } }),
  )
  expect(setup.lacking.size).toBe(message ? 0 : 1)
  expect(setup.usingPlaceholders.size).toBe(1)
  expect(Object.keys(setup.placeholders[0].object.data)).toEqual(['url'])
})

const NOTHING_READ = { source: 'the cluster', completeLists: [], present: [], absent: [] }
const DB = { kind: 'Secret', namespace: 'default', name: 'db' }

test.each([
  ['nothing', {}, [], 1],
  ['all Secrets of the namespace', { completeLists: [{ kind: 'Secret', namespace: 'default' }] }, ['error'], 0],
  ['all Secrets', { completeLists: [{ kind: 'Secret' }] }, ['error'], 0],
  ['the Secrets of another namespace', { completeLists: [{ kind: 'Secret', namespace: 'shop' }] }, [], 1],
  ['all ConfigMaps', { completeLists: [{ kind: 'ConfigMap' }] }, [], 1],
  ['that it is absent', { absent: [DB] }, ['error'], 0],
  ['that its Namespace is absent', { absent: [{ kind: 'Namespace', name: 'default' }] }, ['error'], 0],
  ['that it is present', { completeLists: [{ kind: 'Secret' }], present: [DB] }, [], 0],
])('a missing Secret, if a live cluster has told %s', (_title, told, severities, assumptionCount) => {
  const environment = { config: DEFAULT_CONFIG, existing: [], listing: { ...NOTHING_READ, ...told } }
  const { findings, assumptions, placeholders } = setupFor([readsSecret('db')], { environment })
  expect(findings).toMatchObject(severities.map((severity) => ({ severity, cause: { absentFrom: 'the cluster' } })))
  expect(assumptions).toHaveLength(assumptionCount)
  expect(placeholders.map(titleOf)).toEqual(['Secret default/db'])
})

test.each([
  ['URL', 'URL'],
  ['uri', 'uri'],
  ['host', undefined],
])('for the missing key url, the key %s suggests %s', (key, similarKey) => {
  const setup = setupFor([readsSecret('db'), core('Secret', 'db', { stringData: { [key]: 'a' } })])
  expect(setup.findings).toMatchObject([{ cause: { key: 'url', presentKeys: [key], similarKey } }])
  expect(setup.lacking.size).toBe(1)
})

test('an empty ConfigMap is not filled in at run time', () => {
  expect(setupFor([readsConfig('db'), core('ConfigMap', 'db')]).findings).toMatchObject([{ cause: { key: 'url' } }])
})

test.each([
  [{}, ['tls.crt'], 1],
  [{ own: 'YQ==' }, ['tls.crt', 'own'], 1],
  [{ 'tls.crt': 'YQ==' }, [], 0],
])('a Secret with %j that cert-manager fills gets a substitute with %j', (data, keys, count) => {
  const setup = setupFor([readsSecret('db', 'tls.crt'), core('Secret', 'db', { data }), certificate('site', 'db')])
  expect([...setup.substitutes.values()].flatMap(({ object }) => Object.keys(object.data))).toEqual(keys)
  expect(setup.findings).toEqual([])
  expect(setup.assumptions).toHaveLength(count)
  expect(setup.usingPlaceholders.size).toBe(count)
})

test.each([
  ['a typo', [core('Secret', 'shop-crt')], 'similar-name'],
  ['a typo elsewhere', [core('Secret', 'shop-crt.kube-system')], undefined],
  ['a generated suffix', [core('Secret', 'shop-cert-5t4f8k9m2b')], 'hashed-name'],
  ['another suffix', [core('Secret', 'shop-cert-backup')], undefined],
  ['another generated name', [core('Secret', 'blog-keys-5t4f8k9m2b')], undefined],
  ['a generated suffix elsewhere', [core('Secret', 'shop-cert-5t4f8k9m2b.kube-system')], 'hashed-in-other-namespace'],
  ['another namespace', [core('Secret', 'shop-cert.kube-system')], 'other-namespace'],
  ['the name of the Certificate', [certificate('shop-cert', 'tls')], 'named-after-creator'],
  ['a Certificate elsewhere', [certificate('shop-cert.kube-system', 'shop-tls')], undefined],
  [
    'an unused Secret of an operator',
    [certificate('site', 'shop-tls'), core('ConfigMap', 'a', { data: { a: 'my-shop-tls', b: null } })],
    'unused-generated',
  ],
  ['an unused Secret without a suffix', [certificate('site', 'shop')], 'unused-generated'],
  [
    'a used Secret of an operator',
    [certificate('site', 'shop-tls'), core('ConfigMap', 'a', { data: { a: '--secret=shop-tls' } })],
    undefined,
  ],
  [
    'an unused Secret of an unknown operator',
    [apiObject('example.com/v1', 'Broker', 'site', { spec: { secretName: 'shop-tls' } })],
    undefined,
  ],
  ['an unrelated Secret of an operator', [certificate('site', 'blog-tls')], undefined],
])('what a missing Secret may have meant: %s', (_title, objects, type) => {
  expect(setupFor([readsSecret('shop-cert', 'tls.crt'), ...objects]).findings[0]?.cause.intended?.type).toBe(type)
})

test.each([
  [['db-settings', 'other'], 'db-settings'],
  [['db'], 'db'],
  [['db-settings', 'db-scripts'], undefined],
  [['db-settings.shop'], undefined],
])('among %j, the ConfigMap db-config was renamed to %s', (ids, name) => {
  const peers = peersWith(...ids.map((id) => core('ConfigMap', id)))
  expect(setupFor([readsConfig('db-config')], { peers }).findings[0].cause.intended?.name).toBe(name)
})

test('a claim is expected in the environment, and its placeholder holds no made-up data', () => {
  const objects = [
    deployment('web', { pod: { volumes: [{ name: 'a', persistentVolumeClaim: { claimName: 'data' } }] } }),
  ]
  expect(setupFor(objects, { peers: peersWith() }).findings).toMatchObject([
    { cause: { target: 'PersistentVolumeClaim default/data' } },
  ])
  expect(setupFor(objects, { peers: peersWith(claim('data')) }).findings).toEqual([])
  expect(setupFor(objects).usingPlaceholders.size).toBe(0)
})

test.each([
  [false, ['Secret default/db']],
  [true, []],
])('later manifests get placeholders, unless the cluster is described (%s)', (isClosed, expected) => {
  const laterManifests = [readsSecret('db'), readsConfig('db', 'api')].map(manifestOf)
  expect(setupFor([], { laterManifests, isClosed }).placeholders.map(titleOf)).toEqual(expected)
})

test.each([
  ['a typing error', 'db-credentials', [], 'db-credentials'],
  ['a typing error, if the Secret is in use', 'db-credentials', ['db-credentials-5t4f8k9m2b'], undefined],
  ['another short word', 's3-credential', [], undefined],
  ['another name', 'dev-db', [], undefined],
])('a reference to db-credential differs from a generated Secret by %s', (_title, generated, used, expected) => {
  const secret = core('Secret', `${generated}-5t4f8k9m2b`, { data: { url: '' } })
  const users = used.map((name) => reading('secretKeyRef', name, 'url', 'api'))
  expect(setupFor([readsSecret('db-credential'), secret, ...users]).findings[0]?.cause.intended?.name).toBe(expected)
})

test('an unused Secret of an operator is not meant if it lacks the key', () => {
  expect(setupFor([readsSecret('shop-cert', 'password'), certificate('site', 'shop-tls')]).findings).toEqual([])
})

test('a Secret that an operator creates for another application may be the renamed one', () => {
  const peers = { ...peersWith(certificate('site', 'db-tls'), deployment('api', { container: { args: ['db-tls'] } })) }
  expect(setupFor([readsSecret('db-cert')], { peers, isClosed: true }).findings[0].cause.intended?.name).toBe('db-tls')
  expect(setupFor([readsConfig('db-cert')], { peers }).findings[0].cause.intended).toBeUndefined()
})

test.each([
  ['data-db-0', 'db', {}, true],
  ['data-db-1', 'db', {}, false],
  ['data-db-1', 'db', { replicas: 2 }, true],
  ['data-db-1', 'db', { ordinals: { start: 1 } }, true],
  ['data-db-0', 'db', { ordinals: { start: 1 } }, false],
  ['data-db-0', 'db.kube-system', {}, false],
  ['logs-db-0', 'db', {}, false],
  ['data-db', 'db', {}, false],
])('whether the claim %s is created by the StatefulSet %s with %j', (claimName, id, spec, isCreated) => {
  const backup = deployment('backup', { pod: { volumes: [{ name: 'a', persistentVolumeClaim: { claimName } }] } })
  const { assumptions } = setupFor([backup, statefulSet(id, { volumeClaimTemplates: [claim('data')], ...spec })])
  const missing = assumptions.filter(({ type }) => type === 'assumed-to-exist').map(({ subject }) => subject)
  expect(missing).toEqual(isCreated ? [] : [`PersistentVolumeClaim default/${claimName}`])
})

test('a Secret named like the claim of a StatefulSet is not created by it', () => {
  const database = statefulSet('db', { volumeClaimTemplates: [claim('data')] })
  expect(setupFor([readsSecret('data-db-0'), database]).assumptions[0].subject).toBe('Secret default/data-db-0')
})

test('a key that only a later manifest lacks is not made up', () => {
  const settings = core('ConfigMap', 'db', { data: { host: 'a' } })
  expect(setupFor([settings, readsConfig('db')]).substitutes.size).toBe(1)
  expect(setupFor([settings], { laterManifests: [manifestOf(readsConfig('db'))] }).substitutes.size).toBe(0)
})
