import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { shops } from '../tests/bench/shop.ts'

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))
const MAIN = at('./main.ts')
const BUILT = at('./bin/kubefold.js')

test('a reader that closes the pipe early causes no error', () => {
  const line = `yes 'echo a' | head -n 3000 | "${process.execPath}" "${BUILT}" shell --preset one-node 2>&1 | head -n 1`
  expect(execFileSync('sh', ['-c', line], { encoding: 'utf8' })).toBe('$ echo a\n')
})

test('what is built of the sources says what they say', () => {
  const said = (program: string) =>
    execFileSync(process.execPath, [program, 'shell', '--preset', 'one-node'], {
      encoding: 'utf8',
      input: 'kubectl explain pod.spec.nodeName; kubectl get nodes; date',
    })
  const built = said(BUILT)
  expect(built).toContain('FIELD: nodeName <string>')
  expect(built).toBe(said(MAIN))
})

test('the built check, with its stored cluster and with or without its code cache, reports what the sources report', () => {
  const TMPDIR = mkdtempSync(join(tmpdir(), 'kubefold-start-'))
  onTestFinished(() => rmSync(TMPDIR, { recursive: true }))
  const env = { ...process.env, TMPDIR, TEMP: TMPDIR, NODE_DISABLE_COMPILE_CACHE: '', NODE_V8_COVERAGE: '' }
  const report = (program: string) =>
    execFileSync(process.execPath, [program, 'check', '-', '--json'], {
      encoding: 'utf8',
      input: shops(1, 'namespaces'),
      env,
    })
  const expected = report(MAIN)
  expect(JSON.parse(expected).outcome).toBe('passed')
  expect(report(BUILT)).toBe(expected)
  expect(readdirSync(TMPDIR, { recursive: true })).toContainEqual(expect.stringMatching(/engine-.*-check$/))
  expect(report(BUILT)).toBe(expected)
})

test('a usage error has no escape sequence, and no command for a CI runner', () => {
  const argv = [BUILT, 'check', 'a\x1b[2J\n::error::\x1b[31mb']
  const { status, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
  expect(status).toBe(2)
  expect(stderr).toContain('a\\x1b[2J\n\\::error::\\x1b[31mb')
})

test('every command of the bundle loads, as its completion script shows', () => {
  const script = (program: string) =>
    execFileSync(process.execPath, [program, 'completion', 'bash'], { encoding: 'utf8' })
  expect(script(BUILT)).toBe(script(MAIN))
})
