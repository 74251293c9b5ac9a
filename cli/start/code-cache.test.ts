import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { cacheFolder, chooseCacheFolder } from './cache-folder.ts'
import { compileWithCache } from './code-cache.ts'

let root: string
let folder: string

beforeEach(() => {
  root = fs.realpathSync.native(fs.mkdtempSync(join(tmpdir(), 'kubefold-start-')))
  folder = cacheFolder([], root, {})!
  fs.writeFileSync(join(root, 'script.js'), '(() => 6 * 7)')
})

afterEach(() => fs.rmSync(root, { recursive: true }))

/** Runs the script as if it used one module, and returns whether the cache had that module. */
function isHit(module = 1, purpose = 'check') {
  const { script, evaluated, save } = compileWithCache(join(root, 'script.js'), folder, purpose)
  const wasIncluded = evaluated[module] === 1
  expect(script.runInThisContext()()).toBe(42)
  evaluated[module] = 1
  save()
  return wasIncluded
}

const cacheFile = () => join(folder, fs.readdirSync(folder)[0]!)

describe('the code cache', () => {
  test('is written once, and again when a run uses another module', () => {
    expect(isHit()).toBe(false)
    const { ino } = fs.statSync(cacheFile())
    expect([isHit(), fs.statSync(cacheFile()).ino]).toEqual([true, ino])
    expect([isHit(2), isHit(2), isHit(1), isHit(1, 'serve')]).toEqual([false, true, true, false])
  })

  test.each([
    ['empty', (bytes: Buffer) => bytes.subarray(0, 0)],
    ['cut short', (bytes: Buffer) => bytes.subarray(0, -9)],
    ['changed', (bytes: Buffer) => bytes.map((byte, at) => (at === bytes.length - 20 ? ~byte : byte))],
  ])('is replaced if it is %s', (_name, damage) => {
    isHit()
    fs.writeFileSync(cacheFile(), damage(fs.readFileSync(cacheFile())))
    expect([isHit(), isHit()]).toEqual([false, true])
  })

  test('is not used for a script that has changed', () => {
    isHit()
    fs.writeFileSync(join(root, 'script.js'), '(() => 7 * 6)')
    fs.utimesSync(join(root, 'script.js'), 1, 1)
    expect(isHit()).toBe(false)
  })

  test('reads a module with a default export as a strict script', () => {
    fs.writeFileSync(join(root, 'script.js'), 'export default (() => (function () { return this ?? 42 })())')
    expect([isHit(), isHit()]).toEqual([false, true])
  })

  test('is harmless if it cannot be written', () => {
    fs.rmdirSync(folder)
    expect([isHit(), isHit()]).toEqual([false, false])
  })

  test('keeps 72 files', () => {
    for (let purpose = 0; purpose < 74; purpose++) isHit(1, String(purpose))
    expect(fs.readdirSync(folder)).toHaveLength(72)
  })

  test('is not used if others can write to it', () => {
    isHit()
    fs.chmodSync(cacheFile(), 0o666)
    expect(isHit()).toBe(process.platform === 'win32')
    fs.chmodSync(folder, 0o777)
    expect(cacheFolder([], root, {})).toBe(process.platform === 'win32' ? folder : undefined)
  })
})

describe('there is no folder for the code cache', () => {
  test('in a checked folder, in the working directory, in node_modules or in a repository', () => {
    expect(cacheFolder(['check', root], root, {})).toBeUndefined()
    expect(cacheFolder(['check', '.', `--base=${root}`], root, {})).toBeUndefined()
    expect(cacheFolder([], '.', {})).toBeUndefined()
    fs.mkdirSync(join(root, 'node_modules'))
    expect(cacheFolder([], join(root, 'node_modules'), {})).toBeUndefined()
    fs.mkdirSync(join(root, '.git'))
    expect(cacheFolder([], root, {})).toBeUndefined()
  })

  test("outside the user's profile, on a system without user IDs", () => {
    const { getuid } = process
    onTestFinished(() => void Object.assign(process, { getuid }))
    Object.assign(process, { getuid: undefined })
    expect(cacheFolder([], root, { USERPROFILE: root })).toBe(join(root, 'kubefold-code-cache'))
    expect(cacheFolder([], root, { USERPROFILE: join(root, 'profile') })).toBeUndefined()
  })

  test('in a child process, if the parent has refused it', () => {
    const env = {}
    expect([chooseCacheFolder(['grade'], root, env), env]).toEqual([folder, {}])
    expect(chooseCacheFolder(['grade', root], root, env)).toBeUndefined()
    expect(chooseCacheFolder(['grade'], root, env)).toBeUndefined()
  })

  test('if it is a link, cannot be created, or is turned off', () => {
    expect(cacheFolder([], join(root, 'script.js'), {})).toBeUndefined()
    expect(cacheFolder([], root, { NODE_DISABLE_COMPILE_CACHE: '1' })).toBeUndefined()
    fs.renameSync(folder, join(root, 'other'))
    fs.symlinkSync(join(root, 'other'), folder, 'junction')
    expect(cacheFolder([], root, {})).toBeUndefined()
  })
})
