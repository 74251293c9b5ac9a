/** Lost data, regenerated Secrets and stale configuration, found in changes that a cluster without nodes has applied. */
import { describe, expect, test } from 'vitest'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { runSteps } from '../../deploy/delivery/run-steps.ts'
import { loadApplications } from '../../load/discovery/discover.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { deliveryOf } from '../../load/steps/kubectl.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { findingText } from '../../model/findings/finding.ts'
import { allFindings } from '../../report/results/findings.ts'
import { checkSources } from '../../run.ts'
import { effectFindings } from './effects.ts'
import '../../../parts/index.ts'

const joined = (documents) => [documents].flat().join('\n---\n')

function load(documents, tool, files = {}) {
  const chart = {
    'app/Chart.yaml': '{apiVersion: v2, name: shop, version: 1.0.0}',
    'app/templates/all.yaml': joined(documents),
  }
  const tree = memoryFiles({ ...(tool === 'kubectl' ? { 'app/all.yaml': joined(documents) } : chart), ...files })
  return loadApplications(tree, [{ path: 'app' }])[0]
}

/** Flux and Argo CD stand for tools that prune as Helm does. Without `after`, the application is removed. */
function effects(
  before,
  after,
  { tool = 'Helm', neighbours = [], earlier = [], files = {}, duration = undefined } = {},
) {
  const old = load(before, tool)
  const next = after && load(after, tool, files)
  const delivery = { ...(next?.delivery?.forUpgradeFrom(old) ?? deliveryOf(old)), tool }
  if (tool !== 'Helm') delivery.release = undefined
  const { history } = runSteps(startCluster(NO_NODES, 1), deliveryOf(old).steps('install', [], old.manifests))
  const manifests = next ? (delivery.render?.('upgrade', history.world) ?? next).manifests : []
  const deliveryResult = runSteps(history, delivery.steps('upgrade', old.manifests, manifests))
  expect(deliveryResult.failures).toEqual([])
  return effectFindings({
    before: { manifests: old.manifests, world: history.world },
    after: { manifests, world: deliveryResult.history.world },
    delivery,
    deliveryResult,
    otherClusterObjects: readManifests(joined(neighbours), 'other.yaml').manifests,
    otherClusterObjectsBefore: readManifests(joined(earlier), 'other.yaml').manifests,
    duration,
    isStatic: true,
  })
}

const summary = (...change) => effects(...change).map(({ severity, rule, object }) => `${severity} ${rule} ${object}`)
const text = (...change) =>
  effects(...change)
    .map(findingText)
    .join('\n')

const object = (apiVersion, kind, metadata, rest = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${metadata} }, ${rest} }`

const workload = (
  name,
  { kind = 'Deployment', spec = '', template = '', pod = '', container = '', meta = '', sidecar = '' } = {},
) =>
  object(
    'apps/v1',
    kind,
    `${name}, ${meta}`,
    `spec: {selector: {matchLabels: {app: a} }, template: {metadata: {labels: {app: a}, ${template} },
    spec: {containers: [{name: main, image: "store:1", ${container} }, ${sidecar}], ${pod} } }, ${spec} }`,
  )

const REQUEST = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi} }'
const claim = (name, spec = '') => object('v1', 'PersistentVolumeClaim', name, `spec: { ${REQUEST}, ${spec} }`)
const mounting = (source, mount = '') =>
  workload('web', {
    container: `volumeMounts: [{name: data, mountPath: /data, ${mount} }]`,
    pod: `volumes: [{name: data, ${source} }]`,
  })
const user = (name, mount) => mounting(`persistentVolumeClaim: {claimName: ${name} }`, mount)
const database = (name, spec = '') =>
  workload(name, {
    kind: 'StatefulSet',
    container: 'volumeMounts: [{name: data, mountPath: /data}]',
    spec: `volumeClaimTemplates: [{metadata: {name: data}, spec: { ${REQUEST} } }], ${spec}`,
  })
const volume = (name, policy, source = 'nfs: {server: nas, path: /a}') =>
  object(
    'v1',
    'PersistentVolume',
    name,
    `spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, persistentVolumeReclaimPolicy: ${policy}, ${source} }`,
  )
const retention = (when) => `persistentVolumeClaimRetentionPolicy: { ${when}: Delete}`
const OTHER = object('v1', 'ServiceAccount', 'other')
const CRD = object(
  'apiextensions.k8s.io/v1',
  'CustomResourceDefinition',
  'backups.example.com',
  'spec: {group: example.com, scope: Namespaced, names: {kind: Backup, plural: backups}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object} } }] }',
)
const postgres = (name, spec = '') => object('postgresql.cnpg.io/v1', 'Cluster', name, `spec: {instances: 1, ${spec} }`)
const namespace = object('v1', 'Namespace', 'shop')
const CLAIM = 'data-loss PersistentVolumeClaim default/data'
const WEB = 'data-loss Deployment default/web'

describe('data-loss', () => {
  test('a renamed claim is one finding, about its workload', () => {
    expect(text([user('data'), claim('data')], [user('files'), claim('files')])).toMatchInlineSnapshot(`
      "app/templates/all.yaml:2:159: error: Deployment default/web: it now mounts the new, empty PersistentVolumeClaim "files" in place of PersistentVolumeClaim "data", which is deleted. The data is lost, unless the StorageClass has the reclaim policy Retain
          +0s  helm upgrade starts
          +0s  Deployment default/web is applied with the new, empty PersistentVolumeClaim "files"
          +0s  Helm deletes PersistentVolumeClaim default/data
          +0s  /data in the new Pods is empty
          Fix: Keep the claim name "data". To move the data instead, protect the old claim: annotate it with "helm.sh/resource-policy: keep" and deploy that before this change."
    `)
  })

  test.each([
    [
      'a claim that kubectl leaves behind',
      [user('data'), claim('data')],
      [user('new'), claim('new')],
      { tool: 'kubectl' },
      [`error ${WEB}`],
    ],
    [
      'an emptyDir in place of a claim',
      [user('data'), claim('data')],
      [mounting('emptyDir: {}')],
      {},
      [`error ${WEB}`],
    ],
    [
      'an emptyDir in place of a claim that kubectl leaves behind',
      [user('data'), claim('data')],
      [mounting('emptyDir: {}')],
      { tool: 'kubectl' },
      [`warning ${WEB}`],
    ],
    [
      'an emptyDir in place of a claim that is still declared',
      [user('data'), claim('data')],
      [mounting('emptyDir: {}'), claim('data')],
      {},
      [`warning ${WEB}`],
    ],
    ['a claim from outside the input', [user('data'), claim('data')], [user('existing')], {}, [`warning ${WEB}`]],
    [
      'a clone of a claim that stays',
      [user('data'), claim('data')],
      [user('new'), claim('data'), claim('new', 'dataSource: {kind: PersistentVolumeClaim, name: data}')],
      {},
      [`note ${WEB}`],
    ],
    [
      'another subPath',
      [user('data'), claim('data')],
      [user('data', 'subPath: v2'), claim('data')],
      {},
      [`warning ${WEB}`],
    ],
    [
      'a new claim for the same NFS export',
      [user('a'), claim('a', 'volumeName: a'), volume('a', 'Retain')],
      [user('b'), claim('b', 'volumeName: b'), volume('b', 'Retain')],
      {},
      [],
    ],
    [
      'a claim that is deleted while it is mounted',
      [user('data'), claim('data')],
      [user('data')],
      {},
      [`error ${CLAIM}`],
    ],
    ['a claim that goes with its workload', [user('data'), claim('data'), OTHER], [OTHER], {}, [`warning ${CLAIM}`]],
    ['a removed application', [user('data'), claim('data')], undefined, { tool: 'Flux' }, [`warning ${CLAIM}`]],
    [
      'a claim that moves to another release',
      [claim('data'), OTHER],
      [OTHER],
      { neighbours: claim('data') },
      [`error ${CLAIM}`],
    ],
    [
      'a claim that Flux hands over',
      [claim('data'), OTHER],
      [OTHER],
      { tool: 'Flux', neighbours: claim('data') },
      [`note ${CLAIM}`],
    ],
    [
      'a claim with the keep policy',
      [claim('data, annotations: {helm.sh/resource-policy: keep}'), OTHER],
      [OTHER],
      {},
      [],
    ],
    [
      'a volume with the policy Delete',
      [volume('a', 'Delete'), OTHER],
      [OTHER],
      {},
      ['error data-loss PersistentVolume a'],
    ],
    ['a renamed StatefulSet', [database('db')], [database('store')], {}, ['error data-loss StatefulSet default/store']],
    [
      'a renamed StatefulSet that kubectl leaves behind',
      [database('db')],
      [database('store')],
      { tool: 'kubectl' },
      ['error data-loss StatefulSet default/store'],
    ],
    [
      'a StatefulSet without claims',
      [workload('a', { kind: 'StatefulSet' })],
      [workload('b', { kind: 'StatefulSet' })],
      {},
      [],
    ],
    ['a Deployment that takes over the claim of a StatefulSet', [database('db')], [user('data-db-0')], {}, []],
    [
      'the same, if the StatefulSet owns the claim',
      [database('db', retention('whenDeleted'))],
      [user('data-db-0')],
      {},
      ['error data-loss StatefulSet default/db'],
    ],
    ['a deleted StatefulSet', [database('db'), OTHER], [OTHER], {}, ['warning data-loss StatefulSet default/db']],
    ['a scale-down that keeps the claims', [database('db', 'replicas: 3')], [database('db')], {}, []],
    [
      'a scale-down that deletes them',
      [database('db', 'replicas: 3')],
      [database('db', retention('whenScaled'))],
      {},
      ['warning data-loss StatefulSet default/db'],
    ],
    [
      'a CRD that moves to crds/',
      [CRD, OTHER],
      [OTHER],
      { files: { 'app/crds/a.yaml': CRD } },
      ['error data-loss CustomResourceDefinition backups.example.com'],
    ],
    [
      'a CRD without known objects',
      [CRD, OTHER],
      [OTHER],
      {},
      ['warning data-loss CustomResourceDefinition backups.example.com'],
    ],
    [
      'a namespace that another application uses',
      [namespace, OTHER],
      [OTHER],
      { neighbours: claim('data, namespace: shop') },
      ['error data-loss Namespace shop'],
    ],
    [
      'a namespace with a claim',
      [namespace, claim('data, namespace: shop'), OTHER],
      [OTHER],
      {},
      ['warning data-loss Namespace shop'],
    ],
    ['a namespace without data', [namespace, OTHER], [OTHER], {}, ['note data-loss Namespace shop']],
    ['a renamed database', [postgres('a')], [postgres('b')], {}, ['error data-loss Cluster a']],
    [
      'a database that is restored from a backup',
      [postgres('a')],
      [postgres('b', 'bootstrap: {recovery: {source: a} }')],
      {},
      ['warning data-loss Cluster a'],
    ],
  ])('%s', (_name, before, after, options, expected) => {
    expect(summary(before, after, options)).toEqual(expected)
  })

  test('the reclaim policy of the StorageClass decides between lost and orphaned', () => {
    const withPolicy = (policy) =>
      text([claim('data', 'storageClassName: fast'), OTHER], [OTHER], {
        neighbours: object('storage.k8s.io/v1', 'StorageClass', 'fast', `provisioner: a, reclaimPolicy: ${policy}`),
      })
    expect(withPolicy('Delete')).toMatch(/error: .*is lost, because the reclaim policy is Delete/)
    expect(withPolicy('Retain')).toMatch(/warning: .*stays on a released volume/)
  })

  test.each([
    ['Helm', 'helm.sh/resource-policy: keep'],
    ['Flux', 'kustomize.toolkit.fluxcd.io/prune: disabled'],
    ['Argo CD', 'Prune=false'],
  ])('the fix for %s', (tool, annotation) => {
    expect(effects([claim('data'), OTHER], [OTHER], { tool })[0].fix).toContain(annotation)
  })
})

describe('secret-regenerated', () => {
  const secret = (value, name = 'db') =>
    `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name} }\ndata:\n  password: {{ ${value} | quote }}`
  const RANDOM = 'randAlphaNum 16 | b64enc'
  const kept = (key) => `dig "data" "${key}" (${RANDOM}) (lookup "v1" "Secret" "default" "db")`
  const PEM = `printf "-----BEGIN CERTIFICATE-----%s" (randAlphaNum 9) | b64enc`
  const WARNING = 'warning secret-regenerated Secret default/db'

  test.each([
    ['a random value', RANDOM, RANDOM, [WARNING]],
    ['a value that lookup keeps', kept('password'), kept('password'), []],
    ['a lookup of another key', kept('password'), kept('pass'), [WARNING]],
    ['a value that the user changes', 'b64enc "one"', 'b64enc "two"', []],
    ['a value that the user now sets', RANDOM, 'b64enc "two"', []],
    ['a value that the user no longer sets', 'b64enc "one"', RANDOM, [WARNING]],
    ['a certificate', PEM, PEM, ['note secret-regenerated Secret default/db']],
  ])('%s', (_name, before, after, expected) => {
    expect(summary([secret(before)], [secret(after)])).toEqual(expected)
  })

  test('a renamed Secret gets a new value', () => {
    expect(summary([secret(RANDOM, 'old')], [secret(RANDOM)])).toEqual([WARNING])
  })
})

describe('stale-config', () => {
  const settings = (level, meta = '') =>
    object('v1', 'ConfigMap', `settings, ${meta}`, `data: {level: ${level}, other: same}`)
  const ENV_FROM = { container: 'envFrom: [{configMapRef: {name: settings} }]' }
  const env = (key) => ({
    container: `env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: ${key} } } }]`,
  })
  const file = (mount = '', source = 'configMap: {name: settings}') => ({
    container: `volumeMounts: [{name: a, mountPath: /a, ${mount} }]`,
    pod: `volumes: [{name: a, ${source} }]`,
  })
  const annotated = (annotations) => ({ ...ENV_FROM, meta: `annotations: { ${annotations} }` })
  const severities = (options, meta) =>
    effects([workload('web', options), settings('a', meta)], [workload('web', options), settings('b', meta)]).map(
      ({ severity }) => severity,
    )

  test.each([
    ['envFrom', ENV_FROM, ['warning']],
    ['a key that env overrides', { container: `${ENV_FROM.container}, env: [{name: level, value: x}]` }, []],
    ['env', env('level'), ['warning']],
    ['env with another key', env('other'), []],
    ['subPath', file('subPath: level'), ['warning']],
    ['subPath of another key', file('subPath: other'), []],
    [
      'subPath of a projected item',
      file('subPath: x', 'projected: {sources: [{configMap: {name: settings, items: [{key: level, path: x}] } }] }'),
      ['warning'],
    ],
    ['a mounted file', file(), ['note']],
    ['a reloading sidecar', { ...file(), sidecar: '{name: b, image: "configmap-reload:1"}' }, []],
    ['no replicas', { ...ENV_FROM, spec: 'replicas: 0' }, []],
    ['OnDelete', { ...ENV_FROM, kind: 'DaemonSet', spec: 'updateStrategy: {type: OnDelete}' }, ['note']],
    ['auto', annotated('reloader.stakater.com/auto: "true"'), []],
    ['auto on the Pod template', { ...ENV_FROM, template: 'annotations: {reloader.stakater.com/auto: "true"}' }, []],
    ['auto for ConfigMaps', annotated('configmap.reloader.stakater.com/auto: "true"'), []],
    ['auto for Secrets', annotated('secret.reloader.stakater.com/auto: "true"'), ['warning']],
    ['a list with a pattern', annotated('configmap.reloader.stakater.com/reload: "a, set.*"'), []],
    ['a list of other names', annotated('configmap.reloader.stakater.com/reload: "set,("'), ['warning']],
    ['search without match', annotated('reloader.stakater.com/search: "true"'), ['warning']],
    [
      'an excluded name',
      annotated('reloader.stakater.com/auto: "true", configmaps.exclude.reloader.stakater.com/reload: settings'),
      ['warning'],
    ],
  ])('%s', (_name, options, expected) => {
    expect(severities(options)).toEqual(expected)
  })

  test("Reloader's annotations on the ConfigMap", () => {
    const on = (name) => `annotations: {reloader.stakater.com/${name}: "true"}`
    expect(severities(annotated('reloader.stakater.com/search: "true"'), on('match'))).toEqual([])
    expect(severities(annotated('reloader.stakater.com/auto: "true"'), on('ignore'))).toEqual(['warning'])
  })

  test('Pods that are replaced read the new data', () => {
    const web = (sum) => workload('web', { ...ENV_FROM, template: `annotations: {checksum: ${sum} }` })
    expect(summary([web('a'), settings('a')], [web('b'), settings('b')])).toEqual([])
    expect(summary([settings('a')], [settings('b')], { earlier: web('a'), neighbours: web('b') })).toEqual([])
  })

  test('the workload of another application counts, and the value of a Secret is not shown', () => {
    const secret = (value) => object('v1', 'Secret', 'db', `stringData: {password: ${value} }`)
    const neighbours = workload('api', { container: 'envFrom: [{secretRef: {name: db} }]' })
    expect(text([secret('first')], [secret('second')], { tool: 'kubectl', neighbours })).toMatchInlineSnapshot(`
      "app/all.yaml:1:68: warning: Secret default/db: the running Pods of Deployment default/api do not pick up the change of key "password": they are not replaced, and environment variables (envFrom) are set only when a container starts
          +0s  kubectl apply starts
          +0s  Secret default/db is updated
          +0s  container "main" of Deployment default/api has not restarted, and has the old data
          Fix: Run "kubectl rollout restart deployment/api -n default" after the change, or annotate the workload with reloader.stakater.com/auto: "true" if the cluster runs Reloader."
    `)
  })
})

describe('with --base', () => {
  const CHART = { 'app/Chart.yaml': '{apiVersion: v2, name: shop, version: 1.0.0}' }

  function rules(before, after) {
    const input = { config: DEFAULT_CONFIG, paths: ['.'] }
    const base = {
      ...input,
      info: { type: 'folder', name: 'old' },
      files: memoryFiles(before, '/repo'),
      reportedName: (path) => `old/${path}`,
    }
    const options = { ...input, base, seed: 1, timeout: 60_000, isStatic: true, lints: { all: false }, page: '' }
    return allFindings(checkSources(memoryFiles(after, '/repo'), options)).map(
      ({ severity, rule }) => `${severity} ${rule}`,
    )
  }

  test('a CRD that only moves to crds/ is a change', () => {
    const chart = { ...CHART, 'app/templates/other.yaml': OTHER }
    expect(rules({ ...chart, 'app/templates/a.yaml': CRD }, { ...chart, 'app/crds/a.yaml': CRD })).toEqual([
      'error data-loss',
    ])
  })

  test('Argo CD regenerates a password that lookup would keep', () => {
    const password = 'dig "data" "a" (randAlphaNum 9 | b64enc) (lookup "v1" "Secret" "default" "db")'
    const source = 'source: {repoURL: "https://example.com/shop.git", path: app}'
    const files = (name) => ({
      ...CHART,
      'app/templates/db.yaml': object('v1', 'Secret', 'db', `data: {a: "{{ ${password} }}"}`),
      'app/templates/other.yaml': object('v1', 'ConfigMap', 'other', `data: {name: ${name} }`),
      'argo.yaml': object(
        'argoproj.io/v1alpha1',
        'Application',
        'shop, namespace: argocd',
        `spec: {project: default, ${source}, destination: {name: in-cluster, namespace: default} }`,
      ),
    })
    expect(rules(files('a'), files('b'))).toContain('warning secret-regenerated')
  })
})

test('a timeline ends when the change is steady', () => {
  const [{ because }] = effects([claim('data'), user('data')], [claim('files'), user('files')], { duration: 11_000 })
  expect(because.at(-1)).toBe('+11s  /data in the new Pods is empty')
})

test.each([
  ['/data', true],
  ['/var/log/jobs', false],
])('a regenerated password and a volume at %s', (path, isNamed) => {
  const documents = [
    'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata:\n  password: {{ randAlphaNum 16 | b64enc }}',
    claim('a'),
    workload('web', {
      container: `envFrom: [{secretRef: {name: db} }], volumeMounts: [{name: a, mountPath: ${path} }]`,
      pod: 'volumes: [{name: a, persistentVolumeClaim: {claimName: a} }]',
    }),
  ]
  expect(text(documents, documents)).toContain(
    isNamed ? 'its volume may hold data' : 'new Pods of Deployment default/web',
  )
})
