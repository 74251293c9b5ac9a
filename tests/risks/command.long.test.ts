/** `kubefold risks` as a user runs it, on a folder with one application whose budget blocks every drain. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { check } from '../../cli/subcommands/check.ts'
import { merge } from '../../cli/subcommands/merge.ts'
import { risks } from '../../cli/subcommands/risks.ts'
import { findRisks } from '../../engine/index.ts'
import { deployment, service } from '../helpers/check-fixtures.ts'
import { runCommand } from '../helpers/run-command.ts'

const BUDGET = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}
`
const container = 'ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}'
const APP = `# The shop.\n${[deployment({ replicas: 2, container }), service(), BUDGET].join('---\n')}`

const start = process.cwd()
const read = (path: string): string => readFileSync(path, 'utf8')
const run = (...args: readonly string[]) => runCommand(risks, 'deploy', ...args)

beforeEach(() => {
  process.chdir(mkdtempSync(join(tmpdir(), 'kubefold-risks-')))
  for (const folder of ['deploy', '.git']) mkdirSync(folder)
  writeFileSync('deploy/app.yaml', APP)
})

afterEach(() => {
  const folder = process.cwd()
  process.chdir(start)
  rmSync(folder, { recursive: true })
})

test('shards and the library give the report of one thread', async () => {
  const whole = await run('--json', '--jobs=1')
  expect(whole.code).toBe(0)
  for (const index of [1, 2]) writeFileSync(`${index}.log`, (await run(`--shard=${index}/2`, '--jobs=1')).text)
  expect((await runCommand(merge, '1.log', '2.log', '--json')).text).toBe(whole.text)
  expect(findRisks({ files: { 'deploy/app.yaml': APP }, paths: ['deploy'] })).toEqual(JSON.parse(whole.text))
  writeFileSync('deploy/app.yaml', `${APP}# changed\n`)
  await expect(runCommand(merge, '1.log', '2.log')).rejects.toThrow('has changed since the shards read it')
})

test('without a workload, it is inconclusive and says why', async () => {
  writeFileSync('deploy/app.yaml', service())
  expect(await run()).toMatchObject({ code: 4, text: expect.stringContaining('has a workload') })
  writeFileSync('deploy/app.yaml', 'apiVersion: apps/v1\nkind: Deployment\nmetadata: [')
  expect(await run()).toMatchObject({ code: 4, text: expect.stringContaining('invalid YAML') })
})

test.each([
  ['--fail-on=soon', '--fail-on must be data-loss, stuck'],
  ['--report=risks.xml', 'no known format'],
  ['--fix --shard=1/2', 'Use --fix without --shard'],
  ['--save=deploy/app.yaml', '--save needs a folder'],
  ['--allow-dirty', 'only used with --fix'],
  ['--application=other', 'there is no application "other"'],
])('%s is a usage error', (flags, message) => expect(run(...flags.split(' '))).rejects.toThrow(message))

test('a saved Check is broken until --fix writes the fix, and keeps the edits of its owner', async () => {
  const { code, text, errors } = await run('--save=checks', '--fail-on=stuck', '--fix', '--jobs=1')
  expect(code).toBe(1)
  expect(errors).toContain('First risk found: ')
  expect(text).toContain('Failed: --fail-on stuck is reached by risk 1.')
  expect(text).toMatch(/No file was changed\. .*--allow-dirty/)
  expect(read('deploy/app.yaml')).toBe(APP)
  const saved = `checks/${readdirSync('checks').find((name) => name.includes('no-pre-stop'))}`
  expect((await runCommand(check, saved, '--runs=1', '--no-find-fixes', '--no-cache')).code).toBe(1)

  const edited = `# Mine.\n${read(saved)}`
  writeFileSync(saved, edited)
  const fixed = await run('--fix', '--allow-dirty', '--save=checks', '--jobs=1')
  expect(fixed.text).toMatch(/^Wrote deploy\/app\.yaml\.$.*^Patched web: /ms)
  expect(fixed.text).toContain(`Left ${saved} as it is`)
  expect(read(saved)).toBe(edited)
  expect(read('deploy/app.yaml')).toMatch(/^# The shop\./)
  expect((await runCommand(check, saved, '--runs=1', '--no-cache')).code).toBe(0)
})

test('the Check of a chart keeps --set, and its fix is left to the owner', async () => {
  mkdirSync('chart/templates', { recursive: true })
  writeFileSync('chart/Chart.yaml', '{apiVersion: v2, name: shop, version: 1.0.0}')
  writeFileSync('chart/templates/app.yaml', `${deployment({ container })}---\n${service()}`)
  const { text } = await runCommand(risks, 'chart', '--set=tier=web', '--save=checks', '--fix', '--jobs=1')
  expect(text).toMatch(/No file was changed\..*Make these changes in the source of the objects yourself/s)
  expect(read('checks/no-pre-stop-web.yaml')).toContain('- {chart: "../chart", set: ["tier=web"]}')
})
