import { expect, test } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import type { CustomResourceDefinition } from '../api/types.generated.ts'
import { drawForSeed } from '../std/draw.ts'
import { handle } from './handle.ts'
import type { Request, Response } from './request.ts'
import { newApiServer } from './server.ts'
import { nextEvents } from './watch.ts'
import '../parts/index.ts'

const ADMIN = { name: 'admin', groups: ['system:masters'] }

const text = { type: 'string' }

const items = {
  type: 'array',
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['k'],
  items: { type: 'object', required: ['k'], properties: { k: text, v: text } },
}

const schemaWith = (properties: object) => ({
  openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } },
})

const NAMES = { plural: 'things', singular: 'thing', kind: 'Thing', listKind: 'ThingList' }

const definition = {
  metadata: { name: 'things.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Cluster',
    names: NAMES,
    versions: [
      { name: 'v1', served: true, storage: true, schema: schemaWith({ a: text, items }) },
      {
        name: 'v1beta1',
        served: true,
        storage: false,
        schema: schemaWith({ a: text, b: { ...text, default: 'new' } }),
      },
    ],
  },
}

const RESOURCE = 'customresourcedefinitions.apiextensions.k8s.io'

/** A server with an established CRD for Things. */
function client() {
  let server = newApiServer()
  const send = (request: Partial<Request> & Pick<Request, 'verb'>): Response => {
    const whole = { resource: 'things.example.com', user: ADMIN, userAgent: 'test/1', ...request } as Request
    const [next, response] = handle(server, whole, { now: 0, draw: drawForSeed(1) })
    server = next
    return response
  }
  const created = send({ verb: 'create', resource: RESOURCE, body: definition }).body as CustomResourceDefinition
  const conditions = ['NamesAccepted', 'Established'].map((type) => ({ type, status: 'True' }))
  const status = { ...created.status, acceptedNames: NAMES, conditions }
  const body = { ...created, status }
  send({ verb: 'update', resource: RESOURCE, subresource: 'status', name: created.metadata.name, body })
  return { send, store: () => server.store }
}

const thing = (name: string, spec: object, version = 'v1') => ({
  apiVersion: `example.com/${version}`,
  kind: 'Thing',
  metadata: { name },
  spec,
})

const specOf = ({ body }: Response): unknown => (body as KubeObject & { readonly spec: unknown }).spec

test('each version prunes to its schema, and writes use the storage version', () => {
  const { send } = client()
  send({ verb: 'create', body: thing('x', { a: '1', items: [{ k: 'one' }] }) })
  expect(specOf(send({ verb: 'get', name: 'x', version: 'v1beta1' }))).toEqual({ a: '1' })
  const body = { spec: { a: '2' } }
  expect(specOf(send({ verb: 'patch', patchType: 'merge', name: 'x', version: 'v1beta1', body }))).toEqual({ a: '2' })
  expect(send({ verb: 'get', name: 'x' }).body).toMatchObject({ apiVersion: 'example.com/v1', spec: { a: '2' } })
})

test('field managers share a list by its x-kubernetes-list-map-keys', () => {
  const { send } = client()
  const apply = (manager: string, spec: object, force = false) =>
    send({
      verb: 'patch',
      patchType: 'apply',
      name: 'x',
      options: { fieldManager: manager, force },
      body: thing('x', spec),
    })
  apply('one', { a: 'mine', items: [{ k: 'one', v: '1' }] })
  expect(specOf(apply('two', { items: [{ k: 'two', v: '2' }] }))).toEqual({
    a: 'mine',
    items: [
      { k: 'one', v: '1' },
      { k: 'two', v: '2' },
    ],
  })
  expect(apply('two', { a: 'yours' }).body).toMatchObject({
    code: 409,
    message: 'Apply failed with 1 conflict: conflict with "one": .spec.a',
  })
  expect(specOf(apply('two', {}))).toEqual({ a: 'mine', items: [{ k: 'one', v: '1' }] })
  expect(apply('one', { nope: 1 }).body).toMatchObject({
    code: 500,
    message: expect.stringContaining('.spec.nope: field not declared'),
  })
})

test('a watch ends when its CRD changes', () => {
  const { send, store } = client()
  const { watch } = send({ verb: 'watch' })
  send({ verb: 'create', body: thing('x', {}) })
  const [going, events] = nextEvents(watch!, store(), 0)
  expect([going.ended, events.map(({ type }) => type)]).toEqual([false, ['ADDED']])
  const body = [{ op: 'replace', path: '/spec/versions/1/served', value: false }]
  send({ verb: 'patch', patchType: 'json', resource: RESOURCE, name: 'things.example.com', body })
  expect(nextEvents(going, store(), 0)[0].ended).toBe(true)
  expect(send({ verb: 'get', name: 'x', version: 'v1beta1' }).code).toBe(404)
})

const AB = { a: text, b: text }
const WITH_DEFAULT = { ...AB, c: { ...text, default: 'new' } }

const version = (name: string, properties: object, flags: object = {}) => ({
  name,
  served: true,
  storage: false,
  schema: schemaWith(properties),
  ...flags,
})

const STORAGE = { storage: true }

/** A client whose CRD gets new versions over time. */
function evolvingClient(...first: readonly object[]) {
  const { send, store } = client()
  const patchCrd = (body: object, subresource?: string) => {
    const { code } = send({
      verb: 'patch',
      patchType: 'merge',
      resource: RESOURCE,
      name: 'things.example.com',
      subresource,
      body,
    })
    expect(code).toBe(200)
  }
  const define = (...versions: readonly object[]) => patchCrd({ spec: { versions } })
  const apply = (version: string, fieldManager: string, spec: object) =>
    send({
      verb: 'patch',
      patchType: 'apply',
      name: 'x',
      version,
      options: { fieldManager },
      body: thing('x', spec, version),
    })
  const patch = (version: string, body: object, dryRun = false) =>
    send({ verb: 'patch', patchType: 'merge', name: 'x', version, body, options: { dryRun } })
  const emptyPatchWrites = (version: string, dryRun = false) => {
    const { revision } = store()
    expect(patch(version, {}, dryRun).code).toBe(200)
    return store().revision !== revision
  }
  define(...first)
  return { define, patchCrd, apply, patch, emptyPatchWrites }
}

test.each([
  ['another storage version', [version('v1', AB), version('v2', AB, STORAGE)]],
  ['a new default', [version('v1', WITH_DEFAULT, STORAGE)]],
])('after a CRD gets %s, a write without changes stores the object once', (_, versions) => {
  const { define, apply, emptyPatchWrites } = evolvingClient(version('v1', AB, STORAGE))
  apply('v1', 'one', { a: '1' })
  expect(emptyPatchWrites('v1')).toBe(false)
  define(...versions)
  expect([emptyPatchWrites('v1', true), emptyPatchWrites('v1'), emptyPatchWrites('v1')]).toEqual([false, true, false])
})

test.each([true, false])('apply fails if the object does not fit the version of an entry (served: %s)', (served) => {
  const { define, apply, patch } = evolvingClient(version('v1', AB, STORAGE))
  apply('v1', 'one', { a: '1' })
  define(version('v1', AB, { served }), version('v2', AB, STORAGE))
  patch('v2', { spec: { b: '1' } })
  expect(apply('v2', 'two', { a: '2' }).body).toMatchObject({
    code: 409,
    message: expect.stringContaining('"one": .spec.a'),
  })
  define(version('v1', AB, { served }), version('v2', WITH_DEFAULT, STORAGE))
  expect(apply('v2', 'one', { a: '1' }).body).toMatchObject({
    code: 500,
    message: '.spec.c: field not declared in schema',
  })
})

test('apply cannot add a field that the version of an entry lacks', () => {
  const { apply } = evolvingClient(version('v1', AB, STORAGE), version('v2', { ...AB, c: text }))
  apply('v1', 'one', { a: '1' })
  expect(['one', 'two'].map((manager) => apply('v2', manager, { c: '1' }).body)).toMatchObject([
    {
      message:
        'failed to prune fields: failed to convert merged object to last applied version: .spec.c: field not declared in schema',
    },
    { message: 'failed to convert new object: .spec.c: field not declared in schema' },
  ])
})

test('apply fails while an entry names a version that the CRD has lost', () => {
  const { define, patchCrd, apply, patch } = evolvingClient(version('v1', AB, STORAGE))
  apply('v1', 'one', { a: '1' })
  define(version('v1', AB), version('v2', AB, STORAGE))
  patch('v2', {})
  patchCrd({ status: { storedVersions: ['v2'] } }, 'status')
  define(version('v2', AB, STORAGE))
  expect(apply('v2', 'one', { a: '2' }).body).toMatchObject({
    message: 'request to convert CR to an invalid group/version: example.com/v1',
  })
})

test('the owner of a part of a map that becomes atomic owns all of it', () => {
  const map = { type: 'object', properties: AB }
  const { define, apply, patch } = evolvingClient(version('v1', { map }, STORAGE))
  apply('v1', 'one', { map: { a: '1' } })
  define(version('v1', { map: { ...map, 'x-kubernetes-map-type': 'atomic' } }, STORAGE))
  expect(apply('v1', 'two', { map: { b: '1' } }).body).toMatchObject({
    code: 409,
    message: expect.stringMatching(/"one": .spec.map$/),
  })
  expect((patch('v1', {}, true).body as KubeObject).metadata.managedFields![0]!.fieldsV1).toEqual({
    'f:spec': { 'f:map': {} },
  })
  expect(apply('v1', 'one', { map: { z: '1' } }).body).toMatchObject({
    message: expect.stringContaining('.spec.map.z: field not declared'),
  })
})

test('an embedded resource can be applied with its apiVersion, kind and metadata', () => {
  const inner = { type: 'object', 'x-kubernetes-embedded-resource': true, properties: { data: text } }
  const { apply } = evolvingClient(version('v1', { inner }, STORAGE))
  const spec = { inner: { apiVersion: 'v1', kind: 'Note', metadata: { name: 'n', labels: { a: 'b' } }, data: 'x' } }
  expect(specOf(apply('v1', 'one', spec))).toEqual(spec)
})
