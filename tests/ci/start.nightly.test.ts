/** README's first command, in a fresh copy of the project. `tests/browser/first-pages.test.ts` uses the first pages in a browser. */
import { execFileSync, spawn } from 'node:child_process'
import { appendFileSync, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'

const TIMEOUT = 1_200_000

const clone = mkdtempSync(join(tmpdir(), 'kubefold-clone-'))
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_|npm_(?!config_registry))/.test(name)),
)

beforeAll(() => {
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    maxBuffer: 2 ** 26,
  })
  for (const file of String(files).split('\0').filter(existsSync)) cpSync(file, join(clone, file))
  execFileSync('npm', ['ci', '--prefer-offline'], { cwd: clone, env })
}, TIMEOUT)

afterAll(() => rmSync(clone, { recursive: true, maxRetries: 5 }))

async function start() {
  const child = spawn('npm', ['start', '--', '--port', '0'], { cwd: clone, env, detached: true })
  onTestFinished(() => void (child.exitCode === null && process.kill(-child.pid, 'SIGINT')))
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data))
  const printed = (text: string) => expect.poll(() => output, { timeout: TIMEOUT }).toContain(text)
  await printed('Press Ctrl-C')
  const address = /http:\S+/.exec(output)![0]
  const statusOf = async (path: string) => (await fetch(address + path, { method: 'HEAD' })).status
  return { printed, statusOf, output: () => output }
}

const LESSON = 'before-the-cluster/what-is-kubernetes/'

test('npm ci builds nothing', () => expect(existsSync(join(clone, 'dist'))).toBe(false))

test('the first lesson comes first, then the course, and then the package', { timeout: TIMEOUT }, async () => {
  const { printed, statusOf } = await start()
  expect(await statusOf(LESSON)).toBe(503)
  await printed('The first lesson is ready')
  expect(await Promise.all(['', LESSON, `zh-cn/${LESSON}`, 'pods/probes/'].map(statusOf))).toEqual([200, 200, 200, 503])
  expect(existsSync(join(clone, 'dist/types'))).toBe(false)
  await printed('The whole course is ready')
  expect(await statusOf('pods/probes/')).toBe(200)
  expect(await statusOf('kubefold-cli.tgz')).toBe(200)
})

test('a second start serves the whole course without building it', async () => {
  const { statusOf, output } = await start()
  await expect.poll(() => statusOf('no-such-page/'), { timeout: 120_000 }).toBe(404)
  expect(await statusOf('pods/probes/')).toBe(200)
  expect(output()).not.toContain('Building')
})

test('the first lesson is still served if a later one breaks the build', { timeout: TIMEOUT }, async () => {
  appendFileSync(join(clone, 'lessons/01-pods/probes/en.mdx'), '\n<Figure>\n')
  const { printed, statusOf } = await start()
  await printed('The build has failed')
  expect(await Promise.all([LESSON, 'pods/probes/'].map(statusOf))).toEqual([200, 500])
})
