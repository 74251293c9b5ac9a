import { expect, test } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import { drawForSeed } from '../std/draw.ts'
import { handle } from './handle.ts'
import type { ObjectList, Request, Response } from './request.ts'
import { type ApiServer, newApiServer } from './server.ts'
import { nextEvents } from './watch.ts'
import '../parts/index.ts'

interface Service {
  readonly spec: { readonly ports: readonly { readonly nodePort: number }[] }
}

const ADMIN = { name: 'admin', groups: ['system:masters'] }

interface Client {
  readonly send: (request: Partial<Request> & Pick<Request, 'verb'>) => Response
  readonly server: () => ApiServer
}

/** A client that defaults to ConfigMaps in one namespace. */
function client(): Client {
  let server = newApiServer()
  let now = 0
  const send: Client['send'] = (request) => {
    const whole = { resource: 'configmaps', namespace: 'ns', user: ADMIN, userAgent: 'test/1', ...request } as Request
    const [next, response] = handle(server, whole, { now: (now += 10), draw: drawForSeed(1) })
    server = next
    return response
  }
  send({ verb: 'create', resource: 'namespaces', body: { metadata: { name: 'ns' } } })
  return { send, server: () => server }
}

const configMap = (name: string, more: object = {}) => ({ metadata: { name, ...more } })

const objectOf = (response: Response): KubeObject => response.body as KubeObject

test('an update with a stale resourceVersion conflicts', () => {
  const { send } = client()
  const first = objectOf(send({ verb: 'create', body: configMap('a') }))
  expect(send({ verb: 'update', name: 'a', body: { ...first, data: { by: 'one' } } }).code).toBe(200)
  const second = send({ verb: 'update', name: 'a', body: { ...first, data: { by: 'two' } } })
  expect(second.code).toBe(409)
  expect(objectOf(send({ verb: 'get', name: 'a' }))).toMatchObject({ data: { by: 'one' } })
})

test('a write that changes nothing leaves the version as it was', () => {
  const { send } = client()
  const created = objectOf(send({ verb: 'create', body: configMap('a') }))
  const patched = objectOf(send({ verb: 'patch', name: 'a', patchType: 'merge', body: { data: null } }))
  expect(patched).toBe(created)
})

test('a deleted object stays until its last finalizer is removed', () => {
  const { send } = client()
  send({ verb: 'create', body: configMap('a', { finalizers: ['example.com/hold'] }) })
  expect(objectOf(send({ verb: 'delete', name: 'a' })).metadata.deletionTimestamp).toBeDefined()
  expect(send({ verb: 'get', name: 'a' }).code).toBe(200)
  send({ verb: 'patch', name: 'a', patchType: 'merge', body: { metadata: { finalizers: null } } })
  expect(send({ verb: 'get', name: 'a' }).code).toBe(404)
})

test('controllers read and remove Events like other objects', () => {
  const { send } = client()
  const controller = { trusted: true, user: { name: 'system:serviceaccount:kube-system:c', groups: ['a'] } } as const
  const involvedObject = { kind: 'ConfigMap', name: 'a', namespace: 'ns' }
  send({ verb: 'create', resource: 'events', body: { metadata: { name: 'a.1' }, involvedObject } })
  const events = () => (send({ verb: 'list', resource: 'events', ...controller }).body as ObjectList).items
  expect(events()).toHaveLength(1)
  expect(send({ verb: 'deletecollection', resource: 'events', ...controller }).code).toBe(200)
  expect(events()).toHaveLength(0)
})

test('a dry run succeeds without writing', () => {
  const { send, server } = client()
  const before = server().store
  expect(send({ verb: 'create', body: configMap('a'), options: { dryRun: true } }).code).toBe(201)
  expect(server().store).toBe(before)
})

test('all pages of a list come from one snapshot', () => {
  const { send } = client()
  for (const name of ['a', 'b', 'c']) send({ verb: 'create', body: configMap(name) })
  const first = send({ verb: 'list', options: { limit: 2 } }).body as ObjectList
  send({ verb: 'delete', name: 'c' })
  const rest = send({ verb: 'list', options: { continue: first.metadata.continue! } }).body as ObjectList
  expect(rest.items.map(({ metadata }) => metadata.name)).toEqual(['c'])
})

test('an object that ceases to match is deleted for that watch', () => {
  const { send, server } = client()
  const { watch } = send({ verb: 'watch', options: { labelSelector: 'show=yes' } })
  send({ verb: 'create', body: configMap('a', { labels: { show: 'yes' } }) })
  send({ verb: 'patch', name: 'a', patchType: 'merge', body: { metadata: { labels: { show: 'no' } } } })
  const [started, existing] = nextEvents(watch!, server().store, 0)
  expect(existing.map(({ type }) => type)).toEqual([])
  expect(started.lastRevision).toBe(server().store.revision)
  const again = nextEvents({ ...watch!, sendsInitialEvents: false }, server().store, 0)[1]
  expect(again.map(({ type }) => type)).toEqual(['ADDED', 'DELETED'])
})

test('field managers share an object, and conflicts name the manager', () => {
  const { send } = client()
  const apply = (manager: string, data: object, force = false) =>
    send({
      verb: 'patch',
      patchType: 'apply',
      name: 'a',
      body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data },
      options: { fieldManager: manager, ...(force && { force }) },
    })
  apply('one', { x: '1' })
  expect(objectOf(apply('two', { y: '2' }))).toMatchObject({ data: { x: '1', y: '2' } })
  expect(apply('two', { x: '9', y: '2' }).body).toMatchObject({
    code: 409,
    message: 'Apply failed with 1 conflict: conflict with "one": .data.x',
  })
  expect(objectOf(apply('two', { x: '9', y: '2' }, true))).toMatchObject({ data: { x: '9', y: '2' } })
  expect(objectOf(apply('two', {}))).not.toHaveProperty('data')
})

test('a terminating namespace rejects new objects', () => {
  const { send } = client()
  send({ verb: 'delete', resource: 'namespaces', name: 'ns' })
  expect(send({ verb: 'create', body: configMap('late') }).code).toBe(403)
})

test('a server with everything in it is plain data', () => {
  const { send, server } = client()
  send({ verb: 'create', body: configMap('a') })
  expect(JSON.parse(JSON.stringify(server()))).toEqual(server())
})

test('a patch cannot change the kind', () => {
  const { send } = client()
  send({ verb: 'create', body: configMap('a') })
  const body = { kind: 'Secret', data: { colour: 'blue' } }
  const strategic = send({ verb: 'patch', name: 'a', patchType: 'strategic', body })
  expect(strategic.body).toMatchObject({ kind: 'ConfigMap', data: { colour: 'blue' } })
  const merged = send({ verb: 'patch', name: 'a', patchType: 'merge', body })
  expect(merged).toMatchObject({ code: 422, body: { message: expect.stringContaining('unknown conversion') } })
  expect(objectOf(send({ verb: 'get', name: 'a' })).kind).toBe('ConfigMap')
})

test('a Pod can be bound once, through bindings or pods/binding', () => {
  const { send } = client()
  send({ verb: 'create', resource: 'serviceaccounts', body: { metadata: { name: 'default' } } })
  const pod = { metadata: { name: 'a' }, spec: { containers: [{ name: 'a', image: 'nginx' }] } }
  expect(send({ verb: 'create', resource: 'pods', body: pod }).code).toBe(201)
  const body = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'a' }, target: { kind: 'Node', name: 'node-1' } }
  const old = { verb: 'create', resource: 'bindings', body } as const
  expect(send({ ...old, body: { ...body, metadata: { name: 'b' } } }).code).toBe(404)
  expect(send(old).code).toBe(201)
  expect(objectOf(send({ verb: 'get', resource: 'pods', name: 'a' }))).toMatchObject({ spec: { nodeName: 'node-1' } })
  expect(send(old).code).toBe(409)
  expect(send({ ...old, resource: 'pods', subresource: 'binding', name: 'a' }).code).toBe(409)
})

test('a Pod gets the topology labels of its node, on binding or on creation', () => {
  const { send } = client()
  send({ verb: 'create', resource: 'serviceaccounts', body: { metadata: { name: 'default' } } })
  const place = { 'topology.kubernetes.io/zone': 'a', 'topology.kubernetes.io/region': 'north' }
  const node = { metadata: { name: 'node-1', labels: { ...place, disk: 'fast' } } }
  expect(send({ verb: 'create', resource: 'nodes', namespace: undefined as never, body: node }).code).toBe(201)
  const spec = { containers: [{ name: 'a', image: 'nginx' }] }
  send({ verb: 'create', resource: 'pods', body: { metadata: { name: 'a', labels: { app: 'web' } }, spec } })
  const body = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'a' }, target: { kind: 'Node', name: 'node-1' } }
  expect(send({ verb: 'create', resource: 'pods', subresource: 'binding', name: 'a', body }).code).toBe(201)
  send({ verb: 'create', resource: 'pods', body: { metadata: { name: 'b' }, spec: { ...spec, nodeName: 'node-1' } } })
  expect(objectOf(send({ verb: 'get', resource: 'pods', name: 'a' })).metadata.labels).toEqual({ app: 'web', ...place })
  expect(objectOf(send({ verb: 'get', resource: 'pods', name: 'b' })).metadata.labels).toEqual(place)
})

test('a Service keeps its nodePort when a port is inserted before it', () => {
  const { send } = client()
  const body = (ports: readonly number[]) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { type: 'NodePort', ports: ports.map((port) => ({ name: `p${port}`, port })) },
  })
  const apply = (ports: readonly number[]) =>
    send({
      verb: 'patch',
      resource: 'services',
      name: 'web',
      patchType: 'apply',
      body: body(ports),
      options: { fieldManager: 'a' },
    })
  const portsOf = (response: Response) => (objectOf(response) as Service).spec.ports.map((port) => port.nodePort)
  const [kept] = portsOf(apply([81]))
  const both = portsOf(apply([80, 81]))
  expect(both[1]).toBe(kept)
  expect(both[0]).not.toBe(kept)
})

test('an empty apply that creates an object records its manager and time', () => {
  const { send } = client()
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: {} }
  const options = { fieldManager: 'a' }
  const created = objectOf(send({ verb: 'patch', name: 'a', patchType: 'apply', body, options }))
  expect(created.metadata.managedFields).toMatchObject([{ manager: 'a', time: expect.any(String) }])
})
