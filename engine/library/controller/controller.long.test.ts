import { describe, expect, test } from 'vitest'
import {
  addFinalizer,
  type ControllerDefinition,
  cluster,
  clusterFrom,
  defineController,
  hashWorld,
  isApiError,
  loadWorld,
  removeFinalizer,
  saveWorld,
  setControllerReference,
  type World,
} from '../../index.ts'

const configMap = (name: string, data = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })
const secret = (name: string) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name } })
const FOR = { resource: 'configmaps', predicate: ({ before, after }) => (after ?? before).metadata.name === 'a' }

function start(reconcile: ControllerDefinition['reconcile'], more: Partial<ControllerDefinition> = {}) {
  const controllers = [defineController({ name: 'mine', for: FOR, reconcile, ...more })]
  const started = cluster({ nodes: 1, controllers })
  started.settle()
  started.apply(configMap('a'))
  return { ...started, controllers }
}

const ownSecret: ControllerDefinition['reconcile'] = (request, { client }) => {
  const owner = client.get('configmaps', request)
  if (owner && !client.get('secrets', request)) client.create(setControllerReference(owner, secret(request.name)))
}

function reasonOf(call: () => unknown): string {
  try {
    call()
    return 'ok'
  } catch (error) {
    return isApiError(error) ? error.reason : 'other'
  }
}

describe('a controller', () => {
  test('recreates what it owns, and the garbage collector removes it with the owner', () => {
    const c = start(ownSecret, { owns: ['secrets'] })
    const { uid } = c.waitFor(() => c.get('secret', 'a')).metadata
    expect(c.get('secret', 'a')?.metadata.ownerReferences).toMatchObject([{ name: 'a', controller: true }])
    c.delete('secret', 'a')
    expect(c.waitFor(() => c.get('secret', 'a')).metadata.uid).not.toBe(uid)
    c.delete('configmap', 'a')
    c.settle()
    expect(c.get('secret', 'a')).toBeUndefined()
  })

  test('sees the errors of its writes, and its cache does not have them yet', () => {
    const seen: unknown[] = []
    start((request, { client, apiReader, memory }) => {
      if (memory.done) return
      memory.done = true
      const old = client.get('configmaps', request)!
      seen.push(
        reasonOf(() => client.create(secret('s'))),
        reasonOf(() => client.create(secret('s'))),
        reasonOf(() => client.update({ ...old, data: { n: '1' } })),
        reasonOf(() => client.update({ ...old, data: { n: '2' } })),
        reasonOf(() => client.delete(secret('none'))),
        reasonOf(() => client.delete(secret('s'), { preconditions: { uid: 'other' } })),
        client.list('secrets', 'default').length,
        apiReader.list('secrets', 'default').length,
      )
    }).settle()
    expect(seen).toEqual(['ok', 'AlreadyExists', 'ok', 'Conflict', 'NotFound', 'Conflict', 0, 1])
  })

  test.each([
    [{ requeueAfter: '1s' }, [1000, 1000, 1000]],
    [{ error: 'not yet' }, [5, 10, 20]],
  ])('is called again after returning %j', (result, gaps) => {
    const times: number[] = []
    start((_, { now }) => (times.push(now) < 4 ? result : undefined)).settle()
    expect(times.slice(1).map((time, index) => time - times[index]!)).toEqual(gaps)
  })

  test('holds a deletion with a finalizer', () => {
    const c = start((request, { client }) => {
      const found = client.get('configmaps', request)
      const change = found?.metadata.deletionTimestamp ? removeFinalizer : addFinalizer
      if (found && change(found, 'example.com/hold')) client.update(found)
    })
    c.settle()
    c.crashController('mine', '1m')
    c.delete('configmap', 'a')
    c.advance('50s')
    expect(c.get('configmap', 'a')).toBeDefined()
    c.advance('20s')
    expect(c.get('configmap', 'a')).toBeUndefined()
  })

  test('crashes between two writes', () => {
    const c = start((_, { client }) => {
      for (const name of ['x', 'y']) if (!client.get('secrets', name)) client.create(secret(name))
    })
    c.act({ type: 'component/crashed', client: 'mine', afterWrites: 1, restartAfter: 5000 })
    c.advance('4s')
    expect(c.list('secrets', 'default')).toHaveLength(1)
    c.advance('2s')
    expect(c.list('secrets', 'default')).toHaveLength(2)
  })

  test.each([
    ['resumed', 1],
    ['dropped', 0],
  ])('learns of a short-lived object only if its stalled watch is %s: %i reconciles', (end, expected) => {
    const names: string[] = []
    const watches = [{ resource: 'secrets', map: ({ metadata }) => [{ name: `secret-${metadata.name}` }] }]
    const c = start(({ name }) => void names.push(name), { watches })
    c.act({ type: 'watch/stalled', client: 'mine' })
    c.apply(secret('s'))
    c.delete('secret', 's')
    c.settle()
    if (end === 'dropped') c.act({ type: 'watch/dropped', client: 'mine' })
    c.act({ type: 'watch/resumed', client: 'mine' })
    c.settle()
    expect(names.filter((name) => name === 'secret-s')).toHaveLength(expected)
  })

  test('is subject to RBAC under a ServiceAccount, and waitFor shows its error', () => {
    const c = start(ownSecret, { serviceAccount: 'default/default' })
    expect(() => c.waitFor(() => c.get('secret', 'a'), { timeout: '1s' })).toThrow(
      /controller "mine" cannot reconcile default\/a: .*forbidden/,
    )
    c.run('kubectl create clusterrolebinding mine --clusterrole=edit --serviceaccount=default:default')
    expect(c.waitFor(() => c.get('secret', 'a')).kind).toBe('Secret')
  })

  test('continues in a saved world, which needs its code again', () => {
    const { world, controllers } = start(ownSecret)
    const loaded = loadWorld(saveWorld(world())) as World
    expect(hashWorld(loaded)).toBe(hashWorld(world()))
    expect(() => clusterFrom(loaded)).toThrow('runs the controller "mine", whose code is not saved')
    const c = clusterFrom(loaded, { controllers })
    expect(c.waitFor(() => c.get('secret', 'a')).kind).toBe('Secret')
  })

  test.each([
    [() => JSON.parse('{'), 'controller "mine" failed while reconciling default/a: '],
    [() => Promise.resolve(), 'it returned a Promise'],
    [() => ({ requeueAfer: 5 }), 'Did you mean "requeueAfter"?'],
    [(_, { client }) => client.create({ metadata: {} }), 'must be an object with "apiVersion"'],
  ])('reports a bug in reconcile: %#', (reconcile, message) => {
    expect(start(reconcile).settle).toThrow(message)
  })
})

test.each([
  [{ name: 'My Operator' }, 'must be a DNS label'],
  [{ name: 'deployment-controller' }, 'a built-in component has this name'],
  [{ for: undefined }, 'it watches nothing'],
  [{ for: 'deploymnets' }, 'Did you mean "deployments"?'],
  [{ for: 'databases' }, 'Name a custom resource with its group'],
  [{ watches: [{ resource: 'pods' }] }, 'watches[0]: missing required field "map"'],
  [{ reconcile: async () => {} }, '"reconcile" must be synchronous'],
])('defineController rejects %j', (change, message) => {
  expect(() => defineController({ name: 'mine', for: 'pods', reconcile() {}, ...change })).toThrow(message)
})
