import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { serveSite } from './site-server.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-site-'))
const root = join(folder, 'site')
mkdirSync(root)
writeFileSync(join(root, 'index.html'), 'home')
writeFileSync(join(root, '404.html'), 'not found')
writeFileSync(join(folder, 'outside.txt'), 'outside')
const { address, close } = await serveSite(root, 0)

afterAll(async () => {
  await close()
  rmSync(folder, { recursive: true })
})

test.each([
  ['a null byte', '%00'],
  ['a bad escape', '%zz'],
  ['a file used as a folder', 'index.html/x'],
  ['a name that is too long', 'x'.repeat(5000)],
  ['a file outside the root', '..%2foutside.txt'],
])('%s gets 404, and the server keeps running', async (_title, path) => {
  const response = await fetch(address + path)
  expect([response.status, await response.text()]).toEqual([404, 'not found'])
  expect(await (await fetch(address)).text()).toBe('home')
})

test('a port that is in use is skipped', async () => {
  const port = Number(new URL(address).port)
  const second = await serveSite(root, port)
  expect(Number(new URL(second.address).port)).toBeGreaterThan(port)
  await second.close()
})
