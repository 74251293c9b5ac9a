import { expect, test } from 'vitest'
import { isUnconfirmed } from '../../model/findings/grade.ts'
import { apiObject, claim, core, emptyCluster, envOf, job, manifestOf, service, statefulSet } from '../fixtures.ts'
import { storedAs } from '../upgrade/prerequisites.ts'
import { runSteps } from './run-steps.ts'
import '../../../parts/index.ts'

const applying = (object, method = {}, fields = {}) => ({
  type: 'apply',
  manifests: [manifestOf(object)],
  methodOf: () => ({ type: 'server-side', manager: 'helm', ...method }),
  ...fields,
})
const settings = (data, fields = {}) => core('ConfigMap', 'a', { data, ...fields })
const frozen = (data, metadata = {}) => settings(data, { immutable: true, metadata })

function perform(...steps) {
  let writes = 0
  const result = runSteps(emptyCluster(), steps, { observer: { onWrite: () => writes++ } })
  return {
    ...result,
    writes,
    verbs: result.log.map(({ text }) => text.split(' ')[1]).join(' '),
    causes: result.failures.map(({ finding }) => finding.cause),
    stored: storedAs(result.history.world, steps[0].manifests[0])?.object,
  }
}
const update = (before, after, method = {}, fields = {}) =>
  perform(applying(before, method), applying(after, method, { previous: [manifestOf(before)], ...fields }))

test.each(['server-side', 'client-side', 'replace'])(
  'a %s write is logged and observed only if it changes the object',
  (type) => {
    expect(update(settings({ a: '1' }), settings({ a: '1' }), { type })).toMatchObject({
      verbs: 'creates',
      writes: 1,
      causes: [],
    })
    const changed = update(settings({ a: '1' }), settings({ b: '2' }), { type }, { isAtomic: true })
    expect(changed).toMatchObject({ verbs: 'creates updates', writes: 2 })
    expect(changed.stored.data).toEqual({ b: '2' })
  },
)

test.each(['always', 'if-immutable'])('an immutable object is recreated with %s', (recreates) => {
  expect(update(frozen({ a: '1' }), frozen({ a: '2' }), { recreates }, { isAtomic: true })).toMatchObject({
    verbs: 'creates deletes creates',
    writes: 3,
    deletions: [{ isRecreated: true }],
  })
})

test('a finalizer prevents recreation', () => {
  const finalizers = ['example.com/keep']
  expect(update(frozen({ a: '1' }, { finalizers }), frozen({ a: '2' }), { recreates: 'always' }).causes).toEqual([
    { type: 'stays-terminating', tool: 'Helm', finalizers },
  ])
})

const sized = (storage, spec = {}) => claim('a', { resources: { requests: { storage } }, ...spec })

test.each([
  ['data', frozen({ name: '1' }), frozen({ name: '2' }), 'changed', undefined],
  ['data', frozen({ a: '1' }), frozen({ a: '1', b: '2' }), 'added', undefined],
  ['data', frozen({ a: '1', b: '2' }), frozen({ a: '1' }), 'removed', undefined],
  [
    'spec.serviceName',
    statefulSet('a', { serviceName: 'a' }),
    statefulSet('a', { serviceName: 'b', replicas: 2 }),
    'changed',
    { old: 'a', updated: 'b' },
  ],
  [
    'spec.storageClassName',
    claim('a', { storageClassName: '2' }),
    claim('a', { storageClassName: '1' }),
    'changed',
    { old: '2', updated: '1' },
  ],
  [
    'spec.template',
    job('a', { container: envOf({ A: '1' }) }),
    job('a', { container: envOf({ A: '2' }) }),
    'changed',
    undefined,
  ],
])('a change of the immutable %s shows only values that are no secrets', (field, before, after, change, values) => {
  const [cause] = update(before, after).causes
  expect(cause).toMatchObject({ type: 'immutable-field', field })
  expect(cause.differences).toEqual([{ path: cause.path, change, values }])
})

test('a claim cannot shrink', () => {
  expect(update(sized('2Gi'), sized('1Gi')).causes).toMatchObject([
    { type: 'decreased-storage', field: 'spec.resources.requests.storage' },
  ])
})

test.each([
  ['other', { recreates: 'if-immutable' }, [{ type: 'field-conflict', field: 'data.a' }]],
  ['other', { forcesConflicts: true }, []],
  ['kubefold-check', {}, []],
  ['helm', { type: 'create' }, [{ type: 'hook-exists' }]],
])('writing over the manager %s with %j fails with %j', (manager, method, causes) => {
  expect(
    perform(applying(settings({ a: '1' }), { manager }), applying(settings({ a: '2' }), method)).causes,
  ).toMatchObject(causes)
})

test.each([
  ['ports.*.targetPort', [1, 2]],
  ['ports.1.targetPort', [3, 2]],
  ['ports.*.absent', [3, 4]],
  ['type.absent', [3, 4]],
])('preserving %s leaves the target ports %j', (path, expected) => {
  const forwarding = (http, https) =>
    service('a', {
      ports: [
        { name: 'http', port: 80, targetPort: http },
        { name: 'https', port: 443, targetPort: https },
      ],
    })
  const { stored } = update(forwarding(1, 2), forwarding(3, 4), { preservedFields: [['spec', ...path.split('.')]] })
  expect(stored.spec.ports.map(({ targetPort }) => targetPort)).toEqual(expected)
})

test.each([
  [{}, undefined, ['generate-name'], 0],
  [{}, 'a', [], 0],
  [{ type: 'create' }, undefined, [], 0],
  [{ type: 'client-side', manager: 'kubectl' }, undefined, [], 1],
])('generateName with the method %j and the name %s fails with %j', (method, name, types, warnings) => {
  const { causes, findings } = perform(
    applying(settings({}, { metadata: { name, generateName: 'a-' } }), method, { isAtomic: true }),
  )
  expect(causes.map(({ type }) => type)).toEqual(types)
  expect(findings).toHaveLength(warnings)
})

const owner = { name: 'shop', namespace: 'default' }

test('Helm patches against its previous release, without a last-applied annotation', () => {
  const first = applying(settings({ a: '1' }), { type: 'client-side' }, { owner })
  const { stored } = perform(
    first,
    applying(settings({ b: '2' }), { type: 'client-side' }, { owner, previous: first.manifests }),
  )
  expect(stored.data).toEqual({ b: '2' })
  expect(stored.metadata.annotations).toEqual({
    'meta.helm.sh/release-name': 'shop',
    'meta.helm.sh/release-namespace': 'default',
  })
})

test.each([
  [owner, []],
  [{ ...owner, name: 'blog' }, [{ type: 'not-adopted', otherRelease: 'blog' }]],
  [undefined, [{ type: 'not-adopted', otherRelease: undefined }]],
])('Helm adopts only its own objects: %j', (earlier, causes) => {
  const first = applying(settings({}), {}, { owner: earlier })
  const steps = [first, { type: 'adopt', manifests: first.manifests, owner }]
  expect(perform(...steps).causes).toMatchObject(causes)
  const { failures, findings } = runSteps(emptyCluster(), steps, { setup: { placeholders: first.manifests } })
  expect(failures).toEqual([])
  expect(findings).toMatchObject(causes.map((cause) => ({ cause, severity: 'warning' })))
  expect(findings.every(isUnconfirmed)).toBe(true)
  for (const { because } of findings) expect(because).toEqual([expect.stringContaining('assumed to exist')])
})

test('an expired Job is created again without a reported deletion', () => {
  expect(update(job('a', { ttlSecondsAfterFinished: 1 }), job('a'))).toMatchObject({
    verbs: 'creates creates',
    deletions: [],
  })
})

test('a claim that is not bound may grow in a cluster without nodes', () => {
  expect(update(sized('1Gi'), sized('2Gi', { volumeAttributesClassName: 'fast' })).causes).toEqual([])
})

test('kubectl records the last applied configuration', () => {
  const { stored } = update(settings({ a: '1' }), settings({ a: '2' }), { type: 'client-side', manager: 'kubectl' })
  expect(JSON.parse(stored.metadata.annotations['kubectl.kubernetes.io/last-applied-configuration']).data).toEqual({
    a: '2',
  })
})

test.each([
  ['client-side', { a: '1' }, true, 3],
  ['server-side', undefined, false, 2],
])('after a failed %s recreation, the data is %j', (type, data, isRecreated, writes) => {
  const result = update(settings({ a: '1' }), settings({ 'a b': '2' }), { type, recreates: 'if-immutable' })
  expect(result.stored?.data).toEqual(data)
  expect(result).toMatchObject({ deletions: [{ isRecreated }], writes })
})

test('server-side apply takes over the fields of the same client-side manager', () => {
  expect(
    perform(applying(settings({ a: '1' }), { type: 'client-side' }), applying(settings({ b: '2' }))).stored.data,
  ).toEqual({ b: '2' })
})

test.each([
  ['argocd-controller', [{ type: 'too-large-for-client-side-apply' }]],
  ['kubectl', []],
])('an object that outgrows the last-applied annotation of %s fails with %j', (manager, causes) => {
  expect(
    update(settings({}), settings({ a: 'x'.repeat(270_000) }), { type: 'client-side', manager }).causes,
  ).toMatchObject(causes)
})

test('a step that only creates keeps an existing object', () => {
  expect(update(frozen({ a: '1' }), frozen({ a: '2' }), {}, { onlyCreates: true, isAtomic: true })).toMatchObject({
    verbs: 'creates',
    causes: [],
  })
})

test('a warning of the API server is a finding, and an unknown kind a failure', () => {
  expect(perform(applying(core('Endpoints', 'a')), applying(core('Pood', 'a')))).toMatchObject({
    findings: [{ rule: 'api-warning' }],
    causes: [{ type: 'no-such-kind' }],
  })
})

test.each([
  [settings({}), undefined, 1],
  [settings({}), true, 0],
  [claim('a'), true, 1],
  [apiObject('acme.io/v1', 'Widget', 'a'), undefined, 1],
])('the deletion of a $kind is reported, unless it is a hook without data (%#)', (object, isHook, count) => {
  const { deletions, log } = perform(applying(object), {
    type: 'delete',
    manifests: [object, core('Secret', 'absent'), core('Pood', 'a')].map(manifestOf),
    isHook,
  })
  expect(deletions).toHaveLength(count)
  expect(log.filter(({ text }) => text.endsWith('is deleted'))).toHaveLength(count)
})
