/** The steps with which Argo CD syncs, prunes and deletes the objects of an Application, and what keeps a sync from finishing. */
import { expect, test } from 'vitest'
import { manifest, podSpec, yaml } from '../fixtures.ts'
import { applicationOf, argoApplication, causesIn, loadClone, stepsText } from '../gitops/fixtures.ts'
import '../../../parts/index.ts'

const annotated = (...annotations) => `metadata: {annotations: {${annotations}}}`
const wave = (number) => `argocd.argoproj.io/sync-wave: '${number}'`
const hook = (types) => `argocd.argoproj.io/hook: '${types}'`
const option = (text) => `argocd.argoproj.io/sync-options: '${text}'`
const plain = (name, ...annotations) => yaml(`ConfigMap shop/${name}`, annotated(...annotations))
const job = (name, ...annotations) => yaml(`Job shop/${name}`, annotated(...annotations))
const policy = (options, automated = 'prune: true') =>
  `syncPolicy: {automated: {${automated}}, syncOptions: [${options}]}`
const settings = (data) => yaml('ConfigMap argocd/argocd-cm', `data: {${data}}`)
const web = (objects, spec = '', metadata = '', others = '') =>
  applicationOf(
    loadClone({ 'argocd/all.yaml': argoApplication('web', spec, metadata) + others, 'web/all.yaml': objects }),
    'web',
  )
const CRD = 'spec: {group: example.com, names: {kind: Database}}'

test.each([
  [plain('a', wave(1)) + plain('b', wave(-1)) + plain('c', wave('x')), 'apply b; wait b; apply c; wait c; apply a'],
  [job('a', hook('PreSync, PostSync')) + plain('b'), 'hook a; apply b; wait b; hook a'],
  [plain('a', hook('PreSync')) + plain('b'), 'hook a; wait a; apply b'],
  [job('a') + plain('b', wave(1)), 'apply a; wait a; apply b'],
  [plain('a', hook('Skip')) + plain('b', 'helm.sh/hook: crd-install'), 'apply b'],
  [job('a', hook('PostSync'), 'helm.sh/hook: pre-install') + plain('b'), 'apply b; wait b; hook a'],
  [job('a', hook('Other'), 'helm.sh/hook: pre-install') + plain('b'), 'hook a; apply b'],
  [job('a', hook('Sync'), 'helm.sh/hook-delete-policy: hook-succeeded'), 'hook a; delete a'],
  [plain('a', 'helm.sh/hook-delete-policy: hook-succeeded'), 'apply a'],
  [plain('a') + yaml('Namespace shop', annotated(wave(1))), 'apply a shop'],
  [plain('a') + yaml('Namespace other', annotated(wave(1))), 'apply a; wait a; apply other'],
  [plain('a') + yaml('ClusterRole shop', annotated(wave(1))), 'apply a; wait a; apply shop'],
  [plain('a') + yaml('Namespace shop', annotated(hook('PostSync'))), 'apply a; wait a; hook shop'],
  [yaml('Database a') + yaml('CustomResourceDefinition crd', `${annotated(wave(1))}, ${CRD}`), 'apply a crd'],
])('row %# is synced in phases and waves', (objects, expected) => {
  const { delivery, manifests } = web(objects)
  expect(stepsText(delivery.steps('install', [], manifests))).toBe(expected)
})

test.each([
  [policy(''), plain('old'), 'delete old; apply a'],
  ['', plain('old'), 'keep old; apply a'],
  [policy('', ''), plain('old'), 'keep old; apply a'],
  [policy('', 'prune: true, enabled: false'), plain('old'), 'keep old; apply a'],
  [policy('Prune=false'), plain('old'), 'keep old; apply a'],
  [policy('Prune=false'), plain('old', option('Prune=true')), 'delete old; apply a'],
  [policy('PruneLast=true'), plain('old'), 'apply a; wait a; delete old'],
  [policy(''), plain('old') + plain('late', wave(1)), 'delete late; apply a; wait a; delete old'],
  [policy(''), job('old', hook('PreSync')), 'apply a'],
  [
    policy(''),
    yaml('CustomResourceDefinition old', annotated('argocd.argoproj.io/tracking-id: a')),
    'delete old; apply a',
  ],
  [
    policy(''),
    yaml('CustomResourceDefinition old', 'metadata: {labels: {app.kubernetes.io/instance: web}}'),
    'keep old; apply a',
  ],
])('pruning with {%s} (row %#)', (spec, removed, expected) => {
  const { delivery, manifests } = web(plain('a'), spec)
  expect(stepsText(delivery.steps('upgrade', web(removed).manifests, manifests))).toBe(expected)
})

test.each([
  ['web', 'delete old'],
  ['other', 'keep old'],
])('with tracking by label, a CRD of the instance %s: %s', (instance, expected) => {
  const { delivery } = web(
    plain('a'),
    policy('', 'prune: true, allowEmpty: true'),
    '',
    settings('application.resourceTrackingMethod: label'),
  )
  const crd = manifest('CustomResourceDefinition old', `metadata: {labels: {app.kubernetes.io/instance: ${instance}}}`)
  expect(stepsText(delivery.steps('upgrade', [crd], []))).toBe(expected)
})

test.each([
  [policy(''), 'ConfigMap', 'prunes-everything'],
  [policy(''), 'CustomResourceDefinition', undefined],
  [policy('Prune=confirm', 'prune: true, allowEmpty: true'), 'ConfigMap', 'prune-not-confirmed'],
  [policy('Prune=confirm', ''), 'ConfigMap', undefined],
])('with {%s}, pruning the last %s blocks the sync: %s', (spec, kind, expected) =>
  expect(web(plain('a'), spec).delivery.steps('upgrade', [manifest(kind)], [])[0].blocksSync).toBe(expected),
)

const methodFor = (spec, objects, before = objects) => {
  const { delivery, manifests } = web(objects, spec)
  return delivery.steps('upgrade', web(before).manifests, manifests)[0].methodOf(manifests[0])
}
const FORCED = option('Force=true,Replace=true')

test.each([
  ['', plain('a'), undefined, 'client-side'],
  ['Force=true', plain('a'), undefined, 'client-side'],
  ['ServerSideApply=true', plain('a'), undefined, 'server-side'],
  ['Replace=true', plain('a'), undefined, 'replace'],
  ['Replace=true, ApplyOutOfSyncOnly=true', plain('a'), undefined, 'client-side'],
  ['Replace=true, ApplyOutOfSyncOnly=true', plain('a'), plain('a', 'b: c'), 'replace'],
  ['', plain('a', option('Force=true')), undefined, 'client-side if-immutable'],
  ['', plain('a'), plain('a', FORCED), 'replace always'],
  ['', yaml('Namespace a', annotated(FORCED)), undefined, 'replace'],
  ['', yaml('CustomResourceDefinition a', annotated(FORCED)), undefined, 'replace'],
])('the sync options [%s] choose how an object is written (row %#)', (options, objects, before, expected) => {
  const { type, recreates = '' } = methodFor(policy(options), objects, before)
  expect(`${type} ${recreates}`.trim()).toBe(expected)
})

const RESPECTED = policy('RespectIgnoreDifferences=true')

test.each([
  [RESPECTED, "kind: ConfigMap, jsonPointers: ['/data/a~1b~0', '']", [['data', 'a/b~']]],
  [
    RESPECTED,
    `group: '*', kind: '*', name: a, namespace: shop, jqPathExpressions: ['.a[]?."b"["c"][0]']`,
    [['a', '*', 'b', 'c', '0']],
  ],
  [RESPECTED, "kind: ConfigMap, jqPathExpressions: ['.a | select(.b)']", []],
  [RESPECTED, 'group: apps, kind: ConfigMap, jsonPointers: [/data]', []],
  [RESPECTED, 'kind: Secret, jsonPointers: [/data]', []],
  [RESPECTED, 'kind: ConfigMap, name: b, jsonPointers: [/data]', []],
  [RESPECTED, 'kind: ConfigMap, namespace: other, jsonPointers: [/data]', []],
  [policy(''), 'kind: ConfigMap, jsonPointers: [/data]', []],
])('with {%s}, the rule {%s} preserves %j', (spec, rule, expected) =>
  expect(methodFor(`${spec}, ignoreDifferences: [{${rule}}]`, plain('a')).preservedFields).toEqual(expected),
)

const FINALIZER = 'finalizers: [resources-finalizer.argocd.argoproj.io/background]'

test.each([
  [FINALIZER, plain('a') + job('b', hook('Sync')), 'delete a'],
  ['finalizers: [example.com/other]', plain('a'), 'keep a'],
  [FINALIZER, plain('a', 'helm.sh/resource-policy: keep'), 'keep a'],
  [FINALIZER, plain('a', option('Delete=false')), 'keep a'],
  [FINALIZER, plain('a', option('Delete=confirm')), 'keep a'],
  [FINALIZER, yaml('CustomResourceDefinition a', annotated('argocd.argoproj.io/tracking-id: a')), 'keep a'],
])('deleting an Application with %s (row %#)', (metadata, objects, expected) => {
  const { delivery, manifests } = web(objects, '', metadata)
  expect(stepsText(delivery.removalSteps(manifests))).toBe(expected)
})

const IGNORED = "ignoreDifferences: [{managedFieldsManagers: [hpa], jqPathExpressions: [.a, '.a | .b']}]"

test.each([
  [policy('Validate=false, PrunePropagationPolicy=background'), []],
  [policy('PrunePropagationPolicy=orphan, Force=true'), ['orphan, which is not modelled', 'annotation of an object']],
  ['syncPolicy: {retry: {limit: 0}}', []],
  ['syncPolicy: {retry: {limit: 2}}', ['syncPolicy.retry']],
  [IGNORED, []],
  [`${RESPECTED}, ${IGNORED}`, ['"hpa"', '".a | .b"']],
])('an upgrade with {%s} lists what is not modelled', (spec, words) => {
  const { delivery } = web(plain('a'), spec)
  expect(delivery.render('install').assumptions).toEqual([])
  expect(delivery.render('upgrade').assumptions.map(({ message }) => message)).toEqual(
    words.map((text) => expect.stringContaining(text)),
  )
})

test('a hook that is not run is listed with the operation that would run it', () => {
  const { delivery } = web(job('a', hook('SyncFail')) + job('b', 'helm.sh/hook: pre-delete') + job('c', hook('Sync')))
  expect(delivery.render('upgrade').assumptions).toMatchObject([{ subject: 'Job shop/a' }])
  expect(delivery.removalAssumptions()).toMatchObject([{ subject: 'Job shop/b' }])
})

test.each([
  ['CreateNamespace=true', 'shop', plain('a'), 'apply shop; apply a'],
  ['CreateNamespace=true', 'default', plain('a'), 'apply a'],
  ['CreateNamespace=true', 'shop', plain('a') + yaml('Namespace shop'), 'apply a shop'],
  ['CreateNamespace=true', 'shop', yaml('Namespace other'), 'apply shop; apply other'],
  ['CreateNamespace=true', 'shop', yaml('ClusterRole shop'), 'apply shop; apply shop'],
  ['CreateNamespace=true', "''", plain('a'), 'apply a'],
  ['CreateNamespace=true', 'shop', '', ''],
  ['CreateNamespace=false', 'shop', plain('a'), 'apply a'],
])('%s for the destination %s (row %#)', (options, namespace, objects, expected) => {
  const { delivery, manifests } = web(
    objects,
    `${policy(options)}, destination: {name: in-cluster, namespace: ${namespace}}`,
  )
  expect(stepsText(delivery.steps('install', [], manifests))).toBe(expected)
})

const WAITING = 'volumeBindingMode: WaitForFirstConsumer'
const DEFAULT_CLASS = annotated("storageclass.kubernetes.io/is-default-class: 'true'")
const BLOCKED = 'claim-before-consumer'
const namingClaim = (name, number) => yaml('Database shop/db', `${annotated(wave(number))}, spec: {claim: ${name}}`)
const reserving = (name) => yaml('PersistentVolume disk', `spec: {claimRef: {name: ${name}}}`)

test.each([
  ['the default class', '', yaml('StorageClass slow', `${DEFAULT_CLASS}, ${WAITING}`), `error ${BLOCKED}`],
  ['a class that is not the default', '', yaml('StorageClass slow'), `warning ${BLOCKED}`],
  ['another class', 'spec: {storageClassName: fast}', yaml('StorageClass slow'), `warning ${BLOCKED}`],
  ['no class', "spec: {storageClassName: ''}", '', ''],
  ['a volume', 'spec: {volumeName: disk}', '', ''],
  ['a node', annotated('volume.kubernetes.io/selected-node: a'), '', ''],
  ['the wave of its Pod', annotated(wave(1)), plain('last', wave(2)), ''],
  ['another namespace', 'metadata: {namespace: other}', '', ''],
  ['another name', 'metadata: {name: other}', '', ''],
  ['a reserved volume', '', reserving('data'), ''],
  ['a volume for another claim', '', reserving('other'), `warning ${BLOCKED}`],
  ['a custom resource that names it', '', namingClaim('data', 0), ''],
  ['a later custom resource that names it', '', namingClaim('data', 1), `warning ${BLOCKED}`],
  ['a custom resource that names another', '', namingClaim('other', 0), `warning ${BLOCKED}`],
  ['a custom health check', '', settings('resource.customizations.health.PersistentVolumeClaim: a'), ''],
  ['a health check in the older format', '', settings("resource.customizations: 'PersistentVolumeClaim: {}'"), ''],
])('a claim before its Pod, with %s', (_, claim, more, expected) => {
  const volumes = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'
  const pod = yaml('Pod shop/db', `${annotated(wave(1))}, ${podSpec('', volumes)}`)
  expect(causesIn([web(yaml('PersistentVolumeClaim shop/data', claim) + pod + more)])).toBe(expected)
})

test.each([
  ['resource.exclusions', '{kinds: [ConfigMap]}', 'in-exclusions'],
  ['resource.exclusions', '{kinds: ["*"]}', 'in-exclusions'],
  ['resource.exclusions', '{apiGroups: [""], clusters: ["https://*"]}', 'in-exclusions'],
  ['resource.exclusions', '{kinds: [Secret]}', undefined],
  ['resource.exclusions', '{apiGroups: [apps]}', undefined],
  ['resource.exclusions', '{clusters: ["https://edge"]}', undefined],
  ['resource.inclusions', '{kinds: [Secret]}', 'not-in-inclusions'],
  ['resource.inclusions', '{kinds: [Secret]}, {kinds: [ConfigMap]}', undefined],
])('%s with %s leaves out a ConfigMap: %s', (key, filters, type) => {
  const { findings, manifests } = web(plain('a'), '', '', settings(`${key}: '[${filters}]'`))
  expect(findings[0]?.cause.type).toBe(type)
  expect(manifests).toHaveLength(type ? 0 : 1)
})
