/** The default text report, and the command that it suggests. */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { runCommand } from '../../../tests/helpers/run-command.ts'
import { savedText } from '../../../tests/manual/steps.ts'
import { check } from '../../subcommands/check.ts'
import { reportText } from './text.ts'

const RELEASE = savedText(readFileSync('README.md', 'utf8'), 'release.yaml')

const CONFIG = 'apiVersion: kubefold/v1\nkind: Config\nsources: [{path: .}]\n'

let folder: string
const at = (path: string) => join(folder, path)
const run = async (...args) => (await runCommand(check, ...args, '--no-cache')).text.trimEnd()
const lastLine = (text: string) => text.split('\n').at(-1)

/** The arguments of the suggested command, as a shell reads them. */
function suggestedArguments(text: string): string[] {
  const [, words] = /: kubefold \w+ (.*)/.exec(lastLine(text))
  return execFileSync('sh', ['-c', `printf '%s\\n' ${words}`], { encoding: 'utf8' })
    .trimEnd()
    .split('\n')
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "kubefold's $shop "))
  for (const name of ['deploy', 'chart']) cpSync(`docs/examples/tea-shop/${name}`, at(name), { recursive: true })
  writeFileSync(at('release.yaml'), RELEASE)
})
afterEach(() => rmSync(folder, { recursive: true }))

test('a broken Check fits a screen, and tells its run once', async () => {
  const files = Object.fromEntries(
    ['release.yaml', 'deploy/web.yaml', 'deploy/db.yaml'].map((path) => [path, readFileSync(at(path), 'utf8')]),
  )
  const report = await checkFiles(files, 'release.yaml', '--link-secrets')
  const text = reportText(report, {
    color: false,
    nextStep: 'To write the fix: kubefold check release.yaml deploy --fix',
  })
  expect(text.split('\n').flatMap((line) => line.match(/.{1,100}/g) ?? '').length).toBeLessThanOrEqual(30)
  expect(text.match(/kubectl rollout restart/g)).toHaveLength(1)
  expect(text).toMatch(
    /^Check release: 1 broken.*\nrelease.yaml:8:13: error: .*32 in all.*may fail.*Cause at deploy.web.yaml:17.*Fix: .*Assumed: .*stand-in/s,
  )
  expect(text).not.toMatch(/#s=|add-ons/)
  expect(reportText(report, { verbose: true })).toMatch(/How it spread.*Timeline.*Reproduce it.*#s=.*StorageClass/s)
})

test('the suggested command writes the fix', async () => {
  const args = suggestedArguments(await run(at('release.yaml'), `--allow-path=${folder}`, '--seed=2'))
  expect(args).toContain('--seed=2')
  expect((await runCommand(check, ...args)).code).toBe(0)
  expect(readFileSync(at('deploy/web.yaml'), 'utf8')).toContain('preStop')
})

test('--fix is not offered for a chart', async () => {
  writeFileSync(at('chart/templates/web.yaml'), readFileSync(at('deploy/web.yaml')))
  writeFileSync(at('chart/templates/db.yaml'), readFileSync(at('deploy/db.yaml')))
  writeFileSync(at('release.yaml'), RELEASE.replace('[deploy]', '[chart]'))
  const text = await run(at('release.yaml'), `--allow-path=${folder}`)
  expect(text).toContain('With this change')
  expect(lastLine(text)).toMatch(/ --find-fixes$/)
})

test('a fix whose rollout stops all Pods is shown, and --fix is not offered', async () => {
  const web = readFileSync(at('deploy/web.yaml'), 'utf8')
  writeFileSync(at('deploy/web.yaml'), web.replace('replicas: 2', '$&\n  strategy: {type: Recreate}'))
  writeFileSync(at('release.yaml'), RELEASE.replace('rollout restart', 'scale --replicas=1'))
  const args = suggestedArguments(await run(folder))
  expect(args.at(-1)).toBe('--find-fixes')
  expect((await runCommand(check, ...args)).text).toMatch(/\+ +preStop.*when the edit is deployed, .* would be down/s)
})

test('--fix is offered if only the Config names the input, and if a path equals a secret', async () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {password: web.yaml}\n'
  writeFileSync(at('deploy/login.yaml'), secret)
  writeFileSync(at('kubefold.yaml'), CONFIG)
  rmSync(at('chart'), { recursive: true })
  const args = suggestedArguments(await run(`--config=${at('kubefold.yaml')}`))
  expect(args.slice(-2)).toEqual(['--fix', '--allow-dirty'])
})

test('risks gets only the flags that mean the same there', async () => {
  const text = await run(at('deploy'), '--namespace=shop', '--fail-on=error')
  expect(suggestedArguments(text)).toEqual([at('deploy'), '--namespace=shop'])
})

test('risks gets a path, although check needs none beside a Config', async () => {
  writeFileSync(at('deploy/kubefold.yaml'), CONFIG)
  const [path] = suggestedArguments(await run(`--config=${at('deploy/kubefold.yaml')}`))
  expect(resolve(path)).toBe(at('deploy'))
})

test('a terminal gets the verdict early, and no control character from the name of a file', async () => {
  const write = vi.fn()
  const stderr = vi.spyOn(process, 'stderr', 'get').mockReturnValue({ isTTY: true, write })
  onTestFinished(() => stderr.mockRestore())
  writeFileSync(at('\u001b[2J.yaml'), RELEASE)
  await run(at('\u001b[2J.yaml'), at('deploy'))
  const shown = write.mock.calls.join('')
  expect(shown).toContain('is broken. Trying fixes')
  expect(shown).not.toContain('\u001b[2J')
})

test('the value of --set is not repeated', async () => {
  expect(lastLine(await run(at('chart'), '--set=token=hunter2'))).toMatch(/run `kubefold risks` on the same input.$/)
})

async function textOfMany(containerOf: (index: number) => string, verbose = false): Promise<string> {
  const files = Array.from({ length: 40 }, (_item, index) => [
    `web-${index}.yaml`,
    deployment({ name: `web-${index}`, container: containerOf(index) }),
  ])
  return reportText(await checkFiles(Object.fromEntries(files), '.', '--static'), { color: false, verbose })
}

test.each([
  ['one cause', () => 'wrong: 1'],
  ['many causes', (index) => `${'x'.repeat(index + 1)}: 1`],
])('every error appears, with %s', async (_name, containerOf) => {
  expect(new Set((await textOfMany(containerOf)).match(/web-\d+\.yaml:/g)).size).toBe(40)
})

test('five questions are asked, and the others are counted', async () => {
  const containerOf = (index) => `envFrom: [{configMapRef: {name: flags-${index}}}]`
  const text = await textOfMany(containerOf)
  expect(text.match(/^Question: /gm)).toHaveLength(5)
  expect(text).toContain('35 more questions')
  expect((await textOfMany(containerOf, true)).match(/^Question: /gm)).toHaveLength(40)
})
