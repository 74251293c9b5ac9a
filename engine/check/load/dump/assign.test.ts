import { expect, test } from 'vitest'
import { titleOf } from '../../model/objects/identity.ts'
import { load, titlesOf } from '../discovery/fixtures.ts'
import { application, chartAt, manifest, mapping, object, yaml } from '../fixtures.ts'
import { revisionsFromDump } from './assign.ts'

const OF_RELEASE = 'meta.helm.sh/release-name: store'
const HOOK = 'helm.sh/hook: pre-install'
const annotated = (title, annotations) => manifest(title, `metadata: {annotations: {${annotations}}}`)
const { delivery } = load(chartAt('web'), { release: 'store' }).applications[0]
const revisions = (dump, manifests, more) => revisionsFromDump({ dump }, [application('web', manifests, more)])
const running = ({ before }) => before.flatMap(titlesOf)
const oldObject = ({ before }, index = 0) => before[0].manifests[index].object
const manifestsOf = (titles) => titles.map((title) => manifest(title))

function releaseSecret(namespace, name, text) {
  const release = {
    name,
    version: 1,
    info: { status: 'deployed' },
    chart: { metadata: { name: 'web', version: '1.0.0' } },
    manifest: text,
  }
  return manifest(
    `Secret ${namespace}/${name}`,
    `type: helm.sh/release.v1, metadata: {labels: {status: deployed}}, data: {release: ${btoa(btoa(JSON.stringify(release)))}}`,
  )
}

test.each([
  ['Service default/a', 'Service a', 1],
  ['Service shop/a', 'Service a', 0],
  ['Database shop/a', 'Database a', 1],
  ['Database shop/a', 'Database b', 0],
  ['Database shop/a', 'Database ops/a', 0],
])('the live %s gives the manifest %s %i old revisions', (live, written, count) =>
  expect(revisions([manifest(live)], [manifest(written), manifest('Secret')]).before).toHaveLength(count),
)

test.each([
  [['Pod', 'Service', 'ReplicaSet'], ['Secret']],
  [
    ['Pod', 'Service'],
    ['Job', 'Secret'],
  ],
  [
    ['Pod', 'ReplicaSet'],
    ['Job', 'Secret'],
  ],
  [
    ['Service', 'ReplicaSet'],
    ['Job', 'Secret'],
  ],
  [['Secret other'], ['Job']],
])('with a dump of %j, the kinds %j are assumed to be unchanged', (dumped, kinds) => {
  const { before } = revisions(manifestsOf(['ConfigMap', ...dumped]), manifestsOf(['ConfigMap', 'Job', 'Secret']))
  expect([...before[0].copiedFromNewRevision]).toEqual(kinds.map((kind) => `${kind} default/web`))
})

test.each([
  ['sops-encrypted', 'Secret web', 'new'],
  ['sops-encrypted', 'Secret other', 'live'],
  [undefined, 'Secret web', 'live'],
])('with an assumption of type %s about %s, the old value is the %s one', (type, subject, expected) => {
  expect(
    oldObject(
      revisions([manifest('Secret', 'data: {a: live}')], [manifest('Secret', 'data: {a: new}')], {
        assumptions: [{ type, subject }],
      }),
    ).data,
  ).toEqual({ a: expected })
})

test.each([
  ['Database web', 'Database web', 'new'],
  ['Database default/web', 'Database default/web', 'live'],
  ['Service web', 'Service default/web', 'live'],
])('the old revision of %s is %s with the %s labels', (written, expected, label) => {
  const labelled = (value) => `metadata: {labels: {a: ${value}}}`
  const live = manifest(`${written.split(' ')[0]} default/web`, `${labelled('live')}, status: {}`)
  expect(oldObject(revisions([live], [manifest(written, labelled('new'))]))).toEqual(object(expected, labelled(label)))
})

test('a custom resource keeps unknown fields only if the change removes it', () => {
  const live = manifest('Database', `metadata: {annotations: {${OF_RELEASE}}}, spec: {size: 1}`)
  expect(oldObject(revisions([live], [], { delivery })).spec).toEqual({ size: 1 })
  expect(oldObject(revisions([live], [manifest('Database')], { delivery })).spec).toBeUndefined()
})

test('hooks that run to completion are not part of the old revision', () => {
  const objects = [
    annotated('Job hook', `${OF_RELEASE}, ${HOOK}`),
    annotated('Secret hook', HOOK),
    manifest('Job plain'),
  ]
  expect(running(revisions(objects, objects, { delivery }))).toEqual(['Secret/hook', 'Job/plain'])
})

test.each([
  [OF_RELEASE, 'store'],
  ['', undefined],
])('beside a live object with {%s}, an assumed one belongs to the release %s', (annotations, expected) => {
  const { metadata } = oldObject(
    revisions([annotated('Service', annotations)], manifestsOf(['Service', 'Secret']), { delivery }),
    1,
  )
  expect(metadata.annotations?.['meta.helm.sh/release-name']).toBe(expected)
})

test('the Secret of the release supplies the kinds that the dump lacks, except hooks', () => {
  const dump = [
    releaseSecret('ops', 'store', ''),
    releaseSecret('default', 'other', ''),
    releaseSecret('default', 'store', yaml('Service old') + yaml('Secret gone')),
  ]
  const result = revisions(dump, [manifest('Service new'), annotated('ConfigMap hook', HOOK)], { delivery })
  expect(running(result)).toEqual(['Service/old', 'ConfigMap/hook'])
  expect(oldObject(result).metadata.annotations).toMatchObject(mapping(OF_RELEASE))
})

test('objects are restored with the field manager of the tool that deployed them', () => {
  const dump = [annotated('Service a', OF_RELEASE), manifest('Service b')]
  const [old] = revisions(dump, [...dump, manifest('Secret assumed')], { delivery }).before
  const [{ methodOf }] = old.delivery.steps('install', [], old.manifests)
  expect(old.manifests.map((one) => methodOf(one).manager)).toEqual(['helm', 'kubectl-client-side-apply', 'helm'])
})

test.each([
  [[], [], ['Namespace shop']],
  [['Namespace shop'], [], ['Namespace shop']],
  [[], ['Namespace shop'], []],
])('a namespace with live objects exists once: dumped %j, declared %j', (dumped, declared, expected) => {
  expect(
    revisions(
      manifestsOf(['LimitRange shop/shop', ...dumped]),
      manifestsOf(['LimitRange shop/shop', ...declared]),
    ).existing.map(titleOf),
  ).toEqual(expected)
})

test('an assumed object of a Flux Kustomization belongs to no release', () => {
  const live = manifest('Service', 'metadata: {labels: {kustomize.toolkit.fluxcd.io/name: web}}')
  const result = revisions([live], manifestsOf(['Service', 'Secret']), { deployedBy: manifest('Kustomization') })
  expect(oldObject(result, 1)).toEqual(object('Secret'))
})
