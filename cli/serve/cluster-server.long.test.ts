/** Tests the library's `listen` with the official JavaScript client. */
import { AppsV1Api, CoreV1Api, KubeConfig, makeInformer, type V1Node } from '@kubernetes/client-node'
import { expect, onTestFinished, test } from 'vitest'
import { type ListenOptions, cluster as unservedCluster } from '../../engine/index.ts'
import { clusterFactory } from '../../engine/library/cluster.ts'
import { serveCluster } from './cluster-server.ts'

const cluster = clusterFactory(undefined, serveCluster)
const namespace = 'default'
const PATIENT = { timeout: 60_000 }

async function served(options?: ListenOptions) {
  const subject = cluster({ nodes: 2 })
  const server = await subject.listen(options)
  onTestFinished(server.close)
  const config = new KubeConfig()
  config.loadFromString(server.kubeconfig)
  return { ...subject, server, config, core: config.makeApiClient(CoreV1Api) }
}

test('a client and the test create, read, update and delete the same objects', async () => {
  const { core, get, run } = await served()
  const name = 'settings'
  const created = await core.createNamespacedConfigMap({ namespace, body: { metadata: { name }, data: { a: '1' } } })
  expect(get('configmap', name)?.data).toEqual({ a: '1' })

  run('kubectl label configmap settings tier=web')
  await expect(core.replaceNamespacedConfigMap({ namespace, name, body: created })).rejects.toMatchObject({ code: 409 })
  const current = await core.readNamespacedConfigMap({ namespace, name })
  await core.replaceNamespacedConfigMap({ namespace, name, body: { ...current, data: { a: '2' } } })
  const { items } = await core.listNamespacedConfigMap({ namespace, labelSelector: 'tier=web' })
  expect(items.map(({ data }) => data)).toEqual([{ a: '2' }])

  await core.deleteNamespacedConfigMap({ namespace, name })
  expect(get('configmap', name)).toBeUndefined()
})

test('time passes only when the test says so', async () => {
  const { config, advance, now } = await served()
  const apps = config.makeApiClient(AppsV1Api)
  const start = now()
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
  const body = { metadata: { name: 'web' }, spec: { replicas: 2, selector: { matchLabels: labels }, template } }
  await apps.createNamespacedDeployment({ namespace, body })
  const ready = async () => (await apps.readNamespacedDeployment({ namespace, name: 'web' })).status?.readyReplicas
  expect([await ready(), now()]).toEqual([undefined, start])
  advance('1m')
  expect([await ready(), now()]).toEqual([2, start + 60_000])
})

test('an informer sees the faults that the test injects', async () => {
  const { config, core, crashNode, restartNode, advance } = await served()
  const informer = makeInformer<V1Node>(config, '/api/v1/nodes', () => core.listNode())
  await informer.start()
  const ready = () => informer.get('node-1')?.status?.conditions?.find(({ type }) => type === 'Ready')?.status
  expect(ready()).toBe('True')
  crashNode('node-1')
  advance('1m')
  await expect.poll(ready, PATIENT).toBe('Unknown')
  restartNode('node-1')
  advance('1m')
  await expect.poll(ready, PATIENT).toBe('True')
  await informer.stop()
})

test('with a speed, time passes by itself', async () => {
  const { core, get } = await served({ speed: 100 })
  const body = { metadata: { name: 'web' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
  await core.createNamespacedPod({ namespace, body })
  await expect.poll(() => get('pod', 'web')?.status.phase, PATIENT).toBe('Running')
})

test('a closed cluster keeps its state and can listen again, and a fork is independent', async () => {
  const { core, server, listen, get, fork } = await served()
  const copy = fork()
  await core.createNamespace({ body: { metadata: { name: 'shop' } } })
  await expect(listen()).rejects.toThrow('already being served')
  await expect(copy.listen({ port: Number(new URL(server.url).port) })).rejects.toThrow('is already in use')
  await server.close()
  await expect(core.listNode()).rejects.toThrow()
  await (await listen()).close()
  expect([get('namespace', 'shop')?.kind, copy.get('namespace', 'shop')]).toEqual(['Namespace', undefined])
})

test('mistakes are named', async () => {
  await expect(cluster({ nodes: 2 }).listen({ sped: 1 } as ListenOptions)).rejects.toThrow('Did you mean "speed"?')
  expect(() => unservedCluster({ nodes: 0 }).listen()).toThrow('cannot be served')
})
