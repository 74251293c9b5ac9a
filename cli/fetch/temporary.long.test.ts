import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { removeAbandoned, temporaryName } from '../disk/temporary.ts'
import { serve, temporaryFolder } from './test-servers.ts'

const COMMAND = fileURLToPath(new URL('../bin/kubefold.js', import.meta.url))

const fetchFolders = (parent: string) => readdirSync(parent).filter((name) => name.startsWith('kubefold-fetch-'))

function startFetch(input: string, temporary: string, flags: readonly string[] = []) {
  const env = { PATH: process.env.PATH, HOME: temporaryFolder(), TMPDIR: temporary, GIT_CONFIG_NOSYSTEM: '1' }
  const child = spawn(process.execPath, [COMMAND, 'fetch', '.', ...flags], { cwd: input, env, stdio: 'ignore' })
  onTestFinished(() => void child.kill('SIGKILL'))
  return child
}

/** Sends the signal while git waits for a server that never answers. Returns the folder for temporary files. */
async function interruptedFetch(signal: NodeJS.Signals): Promise<string> {
  const { server, host, url } = await serve(() => {})
  const input = temporaryFolder()
  const temporary = temporaryFolder()
  writeFileSync(join(input, 'kustomization.yaml'), `resources: ['${url}/shop.git//base?ref=main']`)
  const child = startFetch(input, temporary, ['--allow-host', host])
  await once(server, 'request')
  expect(fetchFolders(temporary)).toHaveLength(1)
  child.kill(signal)
  expect(await once(child, 'exit')).toEqual([null, signal])
  return temporary
}

test.each(['SIGINT', 'SIGTERM'] as const)(
  'a fetch that gets %s removes its folder',
  { timeout: 120_000 },
  async (signal) => {
    expect(fetchFolders(await interruptedFetch(signal))).toEqual([])
  },
)

test('the next fetch removes the folder of one that was killed', { timeout: 120_000 }, async () => {
  const temporary = await interruptedFetch('SIGKILL')
  expect(fetchFolders(temporary)).toHaveLength(1)
  const input = temporaryFolder()
  writeFileSync(join(input, 'shop.yaml'), '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}')
  await once(startFetch(input, temporary), 'exit')
  expect(fetchFolders(temporary)).toEqual([])
})

test('the folder of a running fetch stays, and that of another host stays for a day', () => {
  const parent = temporaryFolder()
  const ofOtherHost = () => temporaryName(2 ** 30).replace(/fetch-\w+/, 'fetch-00000000')
  const kept = [temporaryName(), ofOtherHost(), 'kubefold-fetch-notes']
  const old = ofOtherHost()
  for (const name of [...kept, old]) mkdirSync(join(parent, name))
  utimesSync(join(parent, old), 0, 0)
  removeAbandoned(parent)
  expect(readdirSync(parent).sort()).toEqual(kept.sort())
})
