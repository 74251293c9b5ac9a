/** Tests `kubefold ctl` against a running server. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CoreV1Api, KubeConfig, Watch } from '@kubernetes/client-node'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { type Cluster, cluster, clusterFrom, defineController, saveWorld } from '../../engine/index.ts'
import { parseFlags } from '../arguments/command.ts'
import { type Certificates, generateCertificates } from '../serve/certificates.ts'
import { restored } from '../serve/control/restore.ts'
import { kubeconfigText } from '../serve/kubeconfig.ts'
import { type Server, startServer } from '../serve/server.ts'
import { readTokens } from '../serve/token-file.ts'
import { ctl } from './ctl.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-ctl-'))
const config = new KubeConfig()
let certificates: Certificates
let server: Server

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

beforeAll(async () => {
  const start = cluster({ nodes: 2 })
  start.run('kubectl create clusterrolebinding root --clusterrole=cluster-admin --user=root')
  start.run("kubectl create clusterrole urls --verb='*' --non-resource-url='*'")
  start.run('kubectl create clusterrolebinding jane --clusterrole=urls --user=jane')
  certificates = await generateCertificates()
  const tokens = readTokens('root-token,root,1\njane-token,jane,2', 'tokens.csv')
  server = await startServer(start.world(), { certificates, tokens })
  config.loadFromString(server.kubeconfig)
})

afterAll(async () => {
  await server.close()
  rmSync(folder, { recursive: true })
})

/** The exit code and the output. */
async function run(words: readonly string[], kubeconfig = server.kubeconfig): Promise<string> {
  const lines: string[] = []
  const spies = (['log', 'error'] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation((line) => void lines.push(line)),
  )
  try {
    const code = await ctl.run(parseFlags(ctl, [...words, '--kubeconfig', file('kubeconfig', kubeconfig)]))
    return `${code} ${lines.join('\n')}`
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

const current = (): Cluster => clusterFrom(server.live.now())

test('pause, advance and resume control the clock', async () => {
  expect(await run(['pause'])).toMatch(/^0 The clock is paused at 2026-/)
  const start = current().now()
  await run(['advance', '1h30m'])
  expect(current().now()).toBe(start + 90 * 60_000)
  expect(await run(['resume'])).toMatch(/^0 The clock is running/)
  await expect.poll(() => current().now(), { timeout: 60_000 }).toBeGreaterThan(start + 90 * 60_000)
})

test('why explains an object', async () => {
  await run(['advance', '1s'])
  server.live.act({ type: 'line/entered', terminal: 'main', line: 'kubectl run typo --image=ngnix' })
  await run(['advance', '30s'])
  expect(await run(['why', 'pod/typo'])).toMatch(/^0 .*ngnix.*add `--fix`/s)
  expect(await run(['why', 'pod', 'typo', '--fix'])).toMatch(/^Fix: /m)
  expect(await run(['why', 'pod/typo', '--namespace', 'kube-system'])).toMatch(/^1 .*there is no Pod named/)
  expect(await run(['why', 'x'.repeat(601)])).toMatch(/^1 .*too long/)
  await expect(run(['status', '--fix'])).rejects.toThrow('--fix applies only to: kubefold ctl why')
  server.live.act({ type: 'line/entered', terminal: 'main', line: 'kubectl delete pod typo' })
  await run(['advance', '1m'])
})

test('a node crashes and restarts', async () => {
  expect(await run(['crash-node', 'node-1'])).toBe('0 node/node-1 crashed')
  await run(['advance', '1m'])
  expect(current().run('kubectl get node node-1').out).toContain('NotReady')
  await run(['restart-node', 'node/node-1'])
  await run(['advance', '1m'])
  expect(current().run('kubectl get node node-1').out).toContain(' Ready')
})

test('a restore brings objects back, and expires every earlier watch', async () => {
  const core = config.makeApiClient(CoreV1Api)
  const path = join(folder, 'snapshot')
  await core.createNamespace({ body: { metadata: { name: 'before' } } })
  expect(await run(['snapshot', path])).toMatch(/^0 Saved/)
  await core.deleteNamespace({ name: 'before' })
  await core.createNamespace({ body: { metadata: { name: 'after' } } })
  await run(['advance', '1m'])
  const { resourceVersion } = (await core.listNamespace()).metadata!
  async function watch(): Promise<readonly unknown[]> {
    const events: unknown[] = []
    await new Watch(config).watch(
      '/api/v1/namespaces',
      { resourceVersion },
      (type, { code }) => events.push([type, code]),
      () => {},
    )
    return events
  }
  const connected = await watch()

  expect(await run(['restore', path])).toMatch(/^0 Restored/)
  const reconnected = await watch()
  await expect.poll(() => [connected, reconnected], { timeout: 60_000 }).toEqual([[['ERROR', 410]], [['ERROR', 410]]])
  const { items, metadata } = await core.listNamespace()
  expect(items.map((item) => item.metadata!.name).filter((name) => /before|after/.test(name!))).toEqual(['before'])
  expect(Number(metadata!.resourceVersion)).toBeGreaterThan(Number(resourceVersion))
})

test.each([{ nodes: 2 }, { nodes: 1, controlPlanes: 1 }])('a rollout continues after a restore of %o', (options) => {
  const original = cluster(options)
  original.run('kubectl create deployment web --image=nginx --replicas=4')
  original.waitFor(() => original.list('pods', 'default').length > 0)
  const snapshot = original.world()
  original.advance('1m')
  const { waitFor, get } = clusterFrom(restored(original.world(), snapshot))
  expect(waitFor(() => get('deployment', 'web')?.status.readyReplicas === 4)).toBe(true)
})

test('only administrators are served', async () => {
  const withUser = (user: string) => server.kubeconfig.replace(/ {2}user:\n.*/s, `  user: ${user}\n`)
  const path = join(folder, 'forbidden')
  expect(await run(['status'], withUser('{token: root-token}'))).toMatch(/^0 /)
  expect(await run(['snapshot', path], withUser('{token: jane-token}'))).toMatch(/^1 .*only a cluster administrator/)
  expect(await run(['pause'], withUser('{token: wrong}'))).toMatch(/^1 .*does not accept the credentials/)
  expect(await run(['pause'], withUser('{}'))).toMatch(/^1 /)
  expect(await run(['pause'], `${server.kubeconfig}    as: jane\n`)).toMatch(/^1 .*only a cluster administrator/)
  expect(() => readFileSync(path)).toThrow('ENOENT')
})

test('another server is refused after one read', async () => {
  const requests: string[] = []
  const other = createServer(certificates.server, ({ method, url }, response) => {
    requests.push(`${method} ${url}`)
    response.writeHead(404).end('{}')
  })
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void other.close())
  const kubeconfig = kubeconfigText(`https://127.0.0.1:${(other.address() as AddressInfo).port}`, certificates)
  await expect(run(['restore', file('any', 'text')], kubeconfig)).rejects.toThrow('which is not a kubefold server')
  await expect(run(['pause'], kubeconfig.replace('https:', 'http:'))).rejects.toThrow('which is not a kubefold server')
  expect(requests).toEqual(['GET /kubefold/v1/status'])
})

test('mistakes are named, and change nothing', async () => {
  const controllers = [defineController({ name: 'mine', for: 'secrets', reconcile: () => {} })]
  const withCode = file('with-code', saveWorld(cluster({ nodes: 2, controllers }).world()))
  expect(await run(['restore', withCode])).toMatch(/^1 .*the controller "mine", whose code/)
  expect(await run(['restore', file('cut', '{"format":')])).toMatch(/^1 .*not a saved world/)
  expect(await run(['advance', '5'])).toMatch(/^1 .*invalid duration "5"/)
  expect(await run(['crash-node', 'node1'])).toMatch(/^1 .*Did you mean "node-1"/)
  expect(await run(['crash-node', 'a!=b'])).toMatch(/^1 .*unknown node "a!=b"/)
  await expect(run(['advance'])).rejects.toThrow('kubefold ctl advance DURATION')
  await expect(run(['pasue'])).rejects.toThrow('Did you mean "pause"?')
  await expect(run(['pause', '--context', 'prod'])).rejects.toThrow('has no context "prod"')
  expect(current().list('nodes')).toHaveLength(2)
})
