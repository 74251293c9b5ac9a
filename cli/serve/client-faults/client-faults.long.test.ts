/** Tests the faults that a server injects into one real client. */
import { once } from 'node:events'
import { Agent, request } from 'node:https'
import { createInterface } from 'node:readline'
import { buffer } from 'node:stream/consumers'
import { KubeConfig } from '@kubernetes/client-node'
import { expect, onTestFinished, test, vi } from 'vitest'
import { protobuf } from '../../../engine/apiserver/http/body.ts'
import { getObject } from '../../../engine/etcd/store.ts'
import { cluster } from '../../../engine/index.ts'
import { generateCertificates } from '../certificates.ts'
import { hostKeysOf } from '../host-keys.ts'
import { startServer } from '../server.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const PROTOBUF = 'application/vnd.kubernetes.protobuf'
const user = 'system:serviceaccount:default:default'
const certificates = await generateCertificates()
const keys = hostKeysOf()
const base = cluster({ nodes: 0 })
base.run('kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:default')
base.advance('5s')
const map = (name: string, more = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...more } })

async function served() {
  const tokens = new Map([['admin', { name: 'admin', groups: ['system:masters'] }]])
  const server = await startServer(base.world(), { speed: 0, certificates, keys, tokens })
  onTestFinished(server.close)
  const config = new KubeConfig()
  config.loadFromString(server.kubeconfig)
  const ca = Buffer.from(config.getCurrentCluster()!.caData!, 'base64')
  function client(token: string) {
    // Each client has its own connections, as a process does.
    const agent = new Agent({ keepAlive: true })
    async function open(method: string, path: string, body?: unknown, type = 'application/json') {
      const headers = { authorization: `Bearer ${token}`, 'content-type': type, accept: type }
      const sent = request(server.url + path, { method, ca, headers, agent })
      sent.end(Buffer.isBuffer(body) ? body : JSON.stringify(body))
      return (await once(sent, 'response'))[0]
    }
    async function send(...args: Parameters<typeof open>) {
      const response = await open(...args)
      const text = String(await buffer(response))
      const type = response.headers['content-type']
      return { code: response.statusCode, type, body: type === PROTOBUF ? text : JSON.parse(text) }
    }
    async function watch(query: string) {
      const events: string[] = []
      createInterface((await open('GET', `${MAPS}?watch=1&${query}`)).on('error', () => {}))
        .on('error', () => events.push('cut'))
        .on('line', (line) => {
          const { type, object } = JSON.parse(line)
          if (object.metadata.name !== 'kube-root-ca.crt') events.push(`${type} ${object.metadata.name ?? object.code}`)
        })
      return events
    }
    const has = async (name: string, query = '') =>
      (await send('GET', `${MAPS}?${query}`)).body.items.some(({ metadata }) => metadata.name === name)
    return { send, watch, has, create: async (name: string) => (await send('POST', MAPS, map(name))).code }
  }
  const admin = client('admin')
  const { body } = await admin.send('POST', '/api/v1/namespaces/default/serviceaccounts/default/token', { spec: {} })
  const advance = (duration: string) => admin.send('POST', `/kubefold/v1/advance?duration=${duration}`)
  return { ...server, ...server.faults, admin, advance, operator: client(body.status.token) }
}

test.each([
  ['ServerError', 500, false],
  ['RequestLoss', 504, false],
  ['ResponseLoss', 504, true],
] as const)('%s hits one write of one user', async (fault, code, hasEffect) => {
  const { injectFault, listFaults, admin, operator } = await served()
  injectFault({ fault, user, verb: 'create', resource: 'cm', occurrence: 2 })
  await operator.send('POST', `${MAPS}?dryRun=All`, map('dry'))
  const codes = [await admin.create('x')]
  for (const name of 'abc') codes.push(await operator.create(name))
  expect([codes, await admin.has('b')]).toEqual([[201, 201, code, 201], hasEffect])
  expect(listFaults()).toMatchObject([{ id: 1, state: 'done', matches: 2 }])
})

test('a conflict hits only a write with a precondition, also in protobuf', async () => {
  const { injectFault, operator } = await served()
  injectFault({ fault: 'WriteConflict', user, name: 'default/a' })
  await operator.create('a')
  const { code, body } = await operator.send('PUT', `${MAPS}/a`, map('a'))
  expect(code).toBe(200)
  const bytes = Buffer.from(protobuf().writeProtobuf(body)!, 'latin1')
  const update = () => operator.send('PUT', `${MAPS}/a`, bytes, PROTOBUF)
  expect(await update()).toEqual({ code: 409, type: PROTOBUF, body: expect.stringContaining('on configmaps "a"') })
  expect((await update()).code).toBe(200)
})

test('ControllerCrash stores the write, and cuts the client off until it ends', async () => {
  const { injectFault, admin, operator, advance } = await served()
  const events = await operator.watch('')
  injectFault({ fault: 'ControllerCrash', user, name: 'a' })
  await expect(operator.create('a')).rejects.toThrow()
  await expect(operator.create('b')).rejects.toThrow()
  expect([await admin.has('a'), await admin.has('b')]).toEqual([true, false])
  await vi.waitFor(() => expect(events).toEqual(['cut']))
  await advance('10s')
  expect(await operator.create('b')).toBe(201)
})

test('a ControllerCrash that is cleared while its write is in flight does not start', async () => {
  const { injectFault, clearFaults, live, operator } = await served()
  injectFault({ fault: 'ControllerCrash', user, name: 'a' })
  live.listen(() => getObject(live.latest().server.store, 'configmaps', 'default/a') && clearFaults())
  expect([await operator.create('a'), await operator.create('b')]).toEqual([201, 201])
})

test.each([
  [{ fault: 'WatchDelay' }, ['ADDED b', 'MODIFIED b', 'ADDED c', 'DELETED c', 'DELETED a']],
  [{ fault: 'WatchDelay', merge: true }, ['ADDED b', 'DELETED a']],
  [{ fault: 'WatchDrop' }, ['ERROR 410']],
] as const)('%j holds the events of an open watch', async (fault, expected) => {
  const { injectFault, admin, operator, advance } = await served()
  const held = await operator.watch('')
  const others = await admin.watch('')
  await admin.create('a')
  injectFault({ ...fault, user, resource: 'configmaps' })
  await admin.create('b')
  await admin.send('PUT', `${MAPS}/b`, map('b', { labels: { x: 'y' } }))
  await admin.create('c')
  for (const name of 'ca') await admin.send('DELETE', `${MAPS}/${name}`)
  await vi.waitFor(() => expect(others).toHaveLength(6))
  expect(held).toEqual(['ADDED a'])
  await advance('10s')
  await vi.waitFor(() => expect(held).toEqual(['ADDED a', ...expected]))
})

test('only reads that allow it are stale, and watches catch up afterwards', async () => {
  const { injectFault, clearFaults, admin, operator } = await served()
  await admin.create('a')
  await admin.send('DELETE', `${MAPS}/a`)
  const { resourceVersion } = (await admin.send('GET', MAPS)).body.metadata
  injectFault({ fault: 'StaleControllerRestart', user })
  const queries = ['resourceVersion=0&limit=500', '', `resourceVersion=${resourceVersion}`]
  expect(await Promise.all(queries.map((query) => operator.has('a', query)))).toEqual([true, false, false])
  expect(await admin.has('a', 'resourceVersion=0')).toBe(false)
  expect((await operator.send('GET', '/api/v1/configmaps?resourceVersion=0')).code).toBe(403)
  const watchList = 'sendInitialEvents=true&resourceVersionMatch=NotOlderThan'
  expect((await operator.send('GET', `${MAPS}?watch=1&${watchList}`)).code).toBe(422)
  const events = await operator.watch(`${watchList}&resourceVersion=0`)
  await vi.waitFor(() => expect(events).toEqual(['ADDED a']))
  clearFaults()
  await vi.waitFor(() => expect(events).toEqual(['ADDED a', 'DELETED a']))
})

test('an observer learns which writes changed which object', async () => {
  const { clients, operator } = await served()
  const ends: unknown[] = []
  clients.onRequest((event) => event.phase === 'end' && ends.push(event))
  const { body } = await operator.send('POST', MAPS, map('', { generateName: 'a-' }))
  await operator.send('PUT', `${MAPS}/${body.metadata.name}`, body)
  expect(ends).toMatchObject([
    { request: { user, verb: 'create', generateName: 'a-' }, hasEffect: true, key: `default/${body.metadata.name}` },
    { request: { verb: 'update', canConflict: true }, code: 200, hasEffect: false },
  ])
})

test('only an administrator controls faults, and bad ones are rejected', async () => {
  const { admin, operator, listFaults } = await served()
  const inject = (fault: unknown, who = admin) => who.send('POST', '/kubefold/v1/inject-client', fault)
  expect((await inject({ fault: 'ServerError', user }, operator)).code).toBe(403)
  expect((await operator.send('GET', '/kubefold/v1/faults')).code).toBe(403)
  expect((await operator.send('POST', '/kubefold/v1/clear-faults')).code).toBe(403)
  for (const [fault, message] of [
    [{ fault: 'ServerEror' }, 'Did you mean "ServerError"'],
    [{ fault: 'WatchDelay', verb: 'create' }, '"verb" does not apply to WatchDelay'],
    [{ fault: 'ServerError', resource: 'pods/statu' }, 'Did you mean "status"'],
  ] as const)
    expect((await inject({ ...fault, user })).body).toMatchObject({
      code: 400,
      message: expect.stringContaining(message),
    })
  expect(listFaults()).toEqual([])
})
