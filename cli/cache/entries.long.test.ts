import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { folderWith } from '../../tests/ci/runner.ts'
import { openEntries } from './entries.ts'

/** Runs a script in another process, and returns its exit code and signal. `fault` replaces functions of `fs` first. */
function runWithStore(folder: string, script: string, fault = ''): Promise<unknown[]> {
  const source = `import assert from 'node:assert'
    import fs from 'node:fs'
    import { syncBuiltinESMExports } from 'node:module'
    import { openEntries } from '${new URL('./entries.ts', import.meta.url)}'
    ${fault}
    syncBuiltinESMExports()
    const store = openEntries(${JSON.stringify(folder)})
    ${script}`
  return once(spawn(process.execPath, ['--input-type=module', '-e', source], { stdio: 'inherit' }), 'exit')
}

test('a kill during a write keeps the old entry, and what it leaves is evicted', async () => {
  const folder = folderWith({})
  openEntries(folder).set('key', 'old')
  const fault = `const write = fs.writeFileSync
    fs.writeFileSync = (path, bytes) => {
      write(path, bytes.subarray(0, -1))
      process.kill(process.pid, 'SIGKILL')
    }`
  expect(await runWithStore(folder, "store.set('key', 'new')", fault)).toEqual([null, 'SIGKILL'])
  expect([openEntries(folder).get('key'), readdirSync(folder).length]).toEqual(['old', 2])
  openEntries(folder, 0).evict()
  expect(readdirSync(folder)).toEqual([])
})

test('two processes that write one entry always read a whole value', async () => {
  const folder = folderWith({})
  // Each goes on until the other has done its rounds too, so they overlap.
  const writer = (own: string, other: string): string => `process.on('exit', () => store.set('${own}', true))
    for (let round = 0; round <= 100 || !store.get('${other}'); round++) {
      store.set('key', '${own}'.repeat(1000))
      store.evict()
      assert.match(store.get('key'), /^(a{1000}|b{1000})$/)
      if (round === 100) store.set('${own}', true)
    }`
  const exits = await Promise.all([runWithStore(folder, writer('a', 'b')), runWithStore(folder, writer('b', 'a'))])
  expect(exits.map(([code]) => code)).toEqual([0, 0])
})

test('a read-only folder is still read', async () => {
  const folder = folderWith({})
  openEntries(folder).set('key', 'old')
  // File modes would not stop root.
  const fault = "fs.writeFileSync = fs.renameSync = fs.utimesSync = fs.rmSync = () => { throw new Error('EROFS') }"
  const script = "store.set('key', 'new'); store.evict(); assert.equal(store.get('key'), 'old')"
  expect(await runWithStore(folder, script, fault)).toEqual([0, null])
})
