/** Tests `kubefold serve --data`. `DATA_KILLS` sets the number of kills, to search longer. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { cluster, hashWorld, loadWorld, saveWorld, type World } from '../../engine/index.ts'
import { parseFlags } from '../arguments/command.ts'
import { serve } from '../subcommands/serve.ts'
import { startStoredServer } from './data.ts'
import { createDataFile, readDataFile, type Settings } from './data-file.ts'
import { readTokens } from './token-file.ts'

const root = mkdtempSync(join(tmpdir(), 'kubefold-data-'))
afterAll(() => rmSync(root, { recursive: true }))

const namespace = 'default'

function clientOf(kubeconfig: string): CoreV1Api {
  const config = new KubeConfig()
  config.loadFromString(kubeconfig)
  return config.makeApiClient(CoreV1Api)
}

describe('the data file', () => {
  const settings = { port: 1, tokens: [], flags: {} } as unknown as Settings
  const reloaded = (world: World): string => hashWorld(loadWorld(saveWorld(world)) as World)

  function record(name: string, minLimit?: number) {
    const { run, advance, world } = cluster({ nodes: 1 })
    const path = join(root, name)
    const writer = createDataFile(path, { settings, world: world() }, minLimit)
    const states = [{ world: world(), size: statSync(path).size }]
    for (const replicas of [2, 5, 1, 8, 0, 6, 1, 7]) {
      run(`kubectl create deployment web --image=nginx; kubectl scale deployment web --replicas=${replicas}`)
      advance('5s')
      writer.write(world())
      states.push({ world: world(), size: statSync(path).size })
    }
    writer.close()
    return { path, states, bytes: readFileSync(path) }
  }

  test('has the last complete world, wherever a write is cut', () => {
    const { path, states, bytes } = record('torn')
    for (const [index, extra] of [
      [0, 0],
      [0, 1],
      [3, 17],
      [3, 500],
      [7, states[8]!.size - states[7]!.size - 1],
      [8, 0],
    ]) {
      writeFileSync(path, bytes.subarray(0, states[index!]!.size + extra!))
      expect(hashWorld(readDataFile(path).world)).toBe(reloaded(states[index!]!.world))
    }
  })

  test('is rewritten when it has grown', () => {
    const { path, states, bytes } = record('compacted', 0)
    expect(bytes.toString().split('\n').length).toBeLessThan(states.length)
    expect(hashWorld(readDataFile(path).world)).toBe(reloaded(states.at(-1)!.world))
  })

  test('reports damage with its place, and a later format', () => {
    const { path, states, bytes } = record('damaged')
    const reading = (...parts: readonly Uint8Array[]) => {
      writeFileSync(path, Buffer.concat(parts))
      return () => readDataFile(path)
    }
    for (const { size } of [states[2]!, states[7]!])
      expect(reading(Buffer.from(bytes).fill('#', size + 50, size + 51))).toThrow(`truncate it to ${size} bytes`)
    expect(reading(bytes.subarray(0, states[2]!.size), bytes.subarray(states[3]!.size))).toThrow('is damaged')
    expect(reading(bytes.subarray(0, 1000))).toThrow('move it away')
    expect(reading()).toThrow('is damaged at byte 0')
    expect(reading(Buffer.from('kubefold data 99\n'))).toThrow('Upgrade kubefold')
  })
})

test('a folder keeps its credentials, and refuses a second server and other flags', async () => {
  const tokens = readTokens('sesame,jane,1,"system:masters"', 'tokens.csv')
  const start = (folder: string, ...flags: readonly string[]) =>
    startStoredServer(join(root, folder), parseFlags(serve, ['--port=0', ...flags]), { port: 0, tokens })
  const first = await start('folder', '--nodes=1', '--token-auth-file=tokens.csv')
  await expect(start('folder/.')).rejects.toThrow('another server is using')
  await first.close()

  const second = await start('folder', '--nodes=1', '--seed=1')
  const kubeconfig = second.kubeconfig.replace(/client-certificate-data.*/s, 'token: sesame\n')
  expect((await clientOf(kubeconfig).listNode()).items).toHaveLength(1)
  await second.close()

  const before = readFileSync(join(root, 'folder/cluster.data'))
  await expect(start('folder', '--nodes=2')).rejects.toThrow('was created with --nodes=1')
  await expect(start('folder', '--api-only')).rejects.toThrow('was created without --api-only')
  await expect(start('folder', '--preset=three-nodes')).rejects.toThrow('was created without --preset')
  await expect(start('folder/cluster.data')).rejects.toThrow('is a file')
  expect(readFileSync(join(root, 'folder/cluster.data')).equals(before)).toBe(true)
})

test('every acknowledged write survives kill -9, and the first kubeconfig keeps working', async () => {
  const path = join(root, 'kubeconfig')
  const command = fileURLToPath(new URL('../bin/kubefold.js', import.meta.url))
  const args = [command, 'serve', '--port=0', '--nodes=1', '--data', join(root, 'killed'), '--write-kubeconfig', path]
  const acknowledged = new Map<string, string | undefined>()
  let core: CoreV1Api | undefined

  async function writeUntilKilled(prefix: string): Promise<void> {
    for (let index = 0; ; index++) {
      const body = { metadata: { name: `${prefix}-${index}` }, data: { text: 'x'.repeat(Math.random() * 20_000) } }
      const { metadata } = await core!.createNamespacedConfigMap({ namespace, body })
      acknowledged.set(metadata!.name!, `${metadata!.uid} ${metadata!.resourceVersion}`)
    }
  }

  const kills = Number(process.env.DATA_KILLS ?? 2)
  for (let round = 0; ; round++) {
    const server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    onTestFinished(() => void server.kill('SIGKILL'))
    const exited = once(server, 'exit')
    await Promise.race([once(server.stdout, 'data'), exited])
    core ??= clientOf(readFileSync(path, 'utf8'))
    const { items } = await core.listNamespacedConfigMap({ namespace })
    const found = new Map(
      items.map(({ metadata }) => [metadata!.name, `${metadata!.uid} ${metadata!.resourceVersion}`]),
    )
    expect([...acknowledged].filter(([name, version]) => found.get(name) !== version)).toEqual([])
    if (round === kills) break

    const count = acknowledged.size
    const writers = Promise.allSettled([1, 2, 3].map((writer) => writeUntilKilled(`r${round}-w${writer}`)))
    await expect.poll(() => acknowledged.size, { timeout: 60_000 }).toBeGreaterThan(count)
    await setTimeout(Math.random() * 300)
    server.kill('SIGKILL')
    await Promise.all([exited, writers])
  }
}, 900_000)
