import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { RULES } from '../../engine/check/rules/registry.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { UsageError } from '../arguments/command.ts'
import { explain } from './explain.ts'

const explanation = async (...argv: string[]): Promise<string> => (await runCommand(explain, ...argv)).text

test('a rule has its severity, its conditions, an example with the fix, and the ways to accept it', async () => {
  const { code, text } = await runCommand(explain, 'data-loss')
  expect(code).toBe(0)
  expect(text).toMatch(/^data-loss: A change deletes data/)
  expect(text).toContain('Severity: error. Runs only with `--base`.')
  expect(text).toMatch(
    /The change from `old\/` to `new\/`:\n +# new\/web.yaml:4\n +- +name: db\n +\+ +name: database\n/,
  )
  expect(text).toMatch(/`kubefold check new --base old` reports:\n +new\/web.yaml:4:3: error: /)
  expect(text).toMatch(/The fix:\n +# new\/web.yaml:4\n +- +name: database\n +\+ +name: db\n/)
  expect(text).toContain('ignore.kubefold/data-loss: REASON')
  expect(text).toContain('severity: {data-loss: off}')
})

test('an optional lint says how to turn it on and off', async () => {
  const text = await explanation('no-digest')
  expect(text).toContain('Off by default: turn it on with `--lint no-digest`.')
  expect(text).toContain('--lint no-digest=off')
  expect(text).toMatch(/\+ +image: nginx:1.27@sha256:/)
})

test.each([
  ['scenario-drain', 'Runs only with `--scenarios drain`. Skipped by `--static`.'],
  ['check-not-run', 'The finding is gone with `kubefold check .`.'],
  ['check-not-run', 'Runs only with `--static`.'],
  ['check-time-budget', 'Runs only with `--time`.'],
  ['lint-failed', 'There is no example. Only a bug'],
  ['invalid-config', 'cannot be accepted'],
])('%s says: %s', async (name, sentence) => expect(await explanation(name)).toContain(sentence))

test('every rule has a fix in its example or a reason for having none, and a heading in the reference', async () => {
  for (const { name } of RULES) {
    const text = await explanation(name)
    expect(text, name).toMatch(/The fix:|The finding is gone with|There is no example/)
    const [, page] = /^Reference: (.+)#/m.exec(text)!
    expect(existsSync(page) && readFileSync(page, 'utf8').includes(`\n### ${name}\n`), name).toBe(true)
  }
})

test.each([
  ['dead-end', 'missing-ingress-backend'],
  ['scenario/drain', 'scenario-drain'],
  ['check/broken', 'check-broken'],
  ['[latest-tag]', 'latest-tag'],
])('%s stands for %s', async (typed, name) => expect(await explanation(typed)).toBe(await explanation(name)))

test('without a name it lists every rule under its group', async () => {
  const text = await explanation()
  expect([...text.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name)).toEqual(RULES.map(({ name }) => name))
  expect(text).toMatch(/^manifests:\n {2}invalid-yaml /)
})

test('the name of a group lists only its rules', async () => {
  const text = await explanation('images')
  expect(text).toMatch(/^images \(lints\):\n {2}latest-tag /)
  expect(text).not.toContain('invalid-yaml')
})

test.each([
  ['mising-object', 'missing-object'],
  ['scenario/drian', 'scenario-drain'],
  ['scenario-poddeletion', 'scenario-PodDeletion'],
  ['secrity', 'security'],
  ['outage', 'upgrade-outage'],
  ['secret-was-regenerated', 'secret-regenerated'],
])('the unknown name %s is a usage error that suggests %s', async (typed, name) => {
  const result = runCommand(explain, typed)
  await expect(result).rejects.toThrow(UsageError)
  await expect(result).rejects.toThrow(`unknown rule "${typed}". Did you mean "${name}"?`)
})

test('a name that resembles no rule is sent to the list', async () => {
  await expect(runCommand(explain, 'CrashLoopBackOff')).rejects.toThrow('Run `kubefold explain` for a list')
})

test.each(['pods', 'deploy', 'Service.spec.ports'])('%s is sent to kubectl explain', async (typed) => {
  await expect(runCommand(explain, typed)).rejects.toThrow(`run \`kubectl explain ${typed}\``)
})
