import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { deployment, service } from '../../tests/helpers/check-fixtures.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { check } from '../subcommands/check.ts'

const container = 'ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}'
const APP = `# The shop.\n${deployment({ replicas: 1, container })}---\n${service()}`

let folder = ''
const at = (name) => join(folder, name)
const read = (name) => readFileSync(at(name), 'utf8')
const run = (...args) => runCommand(check, at('app.yaml'), '--scenarios=rollout', `--cache=${at('cache')}`, ...args)

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-fixes-'))
  writeFileSync(at('app.yaml'), APP)
})
afterEach(() => rmSync(folder, { recursive: true }))

test('a small input gets its fix unasked, and keeps its exit code and its files', async () => {
  const { code, text } = await run()
  expect(code).toBe(1)
  expect(text).toMatch(/rollout: [\d.]+s of failed requests → none/)
  expect(text).toContain('Add --fix to write these changes.')
  expect(text).toMatch(/Fix: Give container "main" a preStop sleep of 5s\. With this change, the scenario passes/)
  expect(text).toContain('assumed to stop listening')
  expect(text.trimEnd().split('\n').at(-1)).toMatch(/^Failed: /)
  expect(read('app.yaml')).toBe(APP)
})

test('otherwise one line offers the search', async () => {
  const offer = 'To search for a verified fix: kubefold check '
  expect((await run('--no-find-fixes')).text).toMatch(new RegExp(`Suggestion \\(not tried\\): .*${offer}`, 's'))
  expect(JSON.parse((await run('--json')).text)).not.toHaveProperty('fixSearch')
  writeFileSync(at('app.yaml'), APP.replace('replicas: 1', 'replicas: 8'))
  expect((await run()).text).toContain(offer)
})

test('the offer leaves out a flag that rules the search out', async () => {
  expect((await run('--time=1s')).text).toMatch(/: kubefold check (?!.*--time).*--scenarios=rollout.* --find-fixes$/m)
})

test('a fix that leaves a workload failing is partial, and a volume keeps Recreate', async () => {
  const claim =
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n'
  const store = deployment({
    name: 'store',
    replicas: 1,
    pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
    container: 'volumeMounts: [{name: data, mountPath: /data}]',
  })
  writeFileSync(
    at('app.yaml'),
    [APP, claim, store.replace('\nspec:\n', '\nspec:\n  strategy: {type: Recreate}\n')].join('---\n'),
  )
  const { text } = await run('--find-fixes', '--verbose')
  expect(text).toContain('Partial fix for')
  expect(text).toContain('Suggestion (not tried): Keep Recreate')
})

test('a fix says that a missing object was assumed', async () => {
  const misspelt = APP.replace('name: main,', 'name: main, envFrom: [{configMapRef: {name: setings}}],')
  writeFileSync(at('app.yaml'), `${misspelt}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}\n`)
  expect((await run('--find-fixes')).text).toContain('The scenarios assumed that it exists')
})

test('--fix does not ask for scenarios that could not run', async () => {
  writeFileSync(at('app.yaml'), APP.replace('team/web', 'Team/web'))
  expect((await run('--fix')).text).toContain('no scenario could test a workload')
})

test('--fix writes the file each time, and exits as the changed file does', async () => {
  for (const _attempt of [1, 2]) {
    writeFileSync(at('app.yaml'), APP)
    const { code, text } = await run('--fix', '--allow-dirty')
    expect(code).toBe(0)
    expect(text).toMatch(/Wrote .*app\.yaml[\s\S]*Passed/)
    expect(read('app.yaml')).toMatch(/^# The shop\.[\s\S]*preStop/)
  }
  expect((await run()).code).toBe(0)
})

test('--fix leaves a file that git cannot restore, and fails', async () => {
  const { code, text } = await run('--fix')
  expect(code).toBe(1)
  expect(text).toMatch(/Nothing was written.*--allow-dirty/)
  expect(read('app.yaml')).toBe(APP)
})

test('every format has the fix, with the text of the user as text', async () => {
  writeFileSync(at('app.yaml'), APP.replace('name: main,', 'name: main, args: ["<b>```</b>"],'))
  const { text } = await run('--find-fixes', '--json', `--report=${at('out.md')},${at('out.html')}`)
  expect(JSON.parse(text).fixSearch.fixes).toMatchObject([
    {
      minimal: true,
      remedies: [{ workload: 'Deployment default/web', remedy: 'pre-stop-sleep' }],
      effects: [{ scenario: 'rollout', after: { staysAvailable: true, outageSeconds: 0 } }],
      patches: [{ type: 'files', text: expect.stringContaining('<b>') }],
    },
  ])
  expect(read('out.md')).toMatch(/#### Verified fix[\s\S]*````diff/)
  expect(read('out.html')).toMatch(/Verified fix[\s\S]*<ins>\+.*preStop/)
  expect(read('out.html')).not.toContain('<b>```')
})

test.each([
  [['--fix', '--static'], '--fix cannot be combined with --static'],
  [['--fix', '--watch'], '--fix cannot be combined with --watch'],
  [['--find-fixes', '--base=main'], '--find-fixes cannot be combined with --base'],
  [['--find-fixes', '--shard=1/2'], '--find-fixes cannot be combined with --shard'],
  [['--fix', '--no-find-fixes'], '--fix cannot be combined with --no-find-fixes'],
  [['--fix', '-'], '--fix cannot write to standard input'],
  [['--allow-dirty'], '--allow-dirty is only used with --fix'],
])('%j is rejected', async (args, message) => {
  await expect(run(...args)).rejects.toThrow(message)
})

test('after --fix, a workload that was refused a second replica is not advised one', async () => {
  const store = deployment({ name: 'store', replicas: 1, container: 'env: [{name: DB, value: "sqlite:///app.db"}]' })
  writeFileSync(at('app.yaml'), `${APP}---\n${store}`)
  const { text } = await run('--scenarios=drain', '--fix', '--allow-dirty')
  expect(text).toMatch(/Wrote .*default\/store: has a single replica/s)
  expect(text).not.toContain('Set spec.replicas')
})
