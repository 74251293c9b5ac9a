/** An exhaustive search gives the same report however it is divided, and never holds when it is cut short. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { check } from '../../cli/subcommands/check.ts'
import { merge } from '../../cli/subcommands/merge.ts'
import { checkText, workload } from '../../engine/check/checks/exhaustive-fixtures.ts'
import { runCommand } from '../helpers/run-command.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-exhaustive-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name, text) {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

function checkFile(mostRestarts) {
  const always = `pods.all(p, p.status.?containerStatuses.orValue([]).all(c, c.restartCount <= ${mostRestarts}))`
  const faults = { kinds: ['PodDeletion', 'ContainerCrash'], max: 2, minInterval: '10s' }
  return write('check.yaml', checkText({ duration: '30s', faults, expect: [{ always }] }, workload('web')))
}

const run = (...argv) => runCommand(check, ...argv, '--exhaustive', '--jobs=1')

const checkOf = ({ text }) => JSON.parse(text).checks[0]

test.each([
  ['held', 2, []],
  ['broken', 1, []],
  ['undecided', 2, ['--stop-after=13']],
])('three shards give the result of the whole search: %s', async (verdict, mostRestarts, flags) => {
  const file = checkFile(mostRestarts)
  const whole = checkOf(await run(file, ...flags, '--json'))
  const shards = []
  for (const index of [1, 2, 3])
    shards.push(write(`${index}.log`, (await run(file, ...flags, `--shard=${index}/3`)).text))
  expect(whole.expectations).toMatchObject([{ verdict }])
  expect(checkOf(await runCommand(merge, ...shards, '--json'))).toEqual(whole)
})

test('a time budget that is over leaves the Check undecided, with the share that is done', async () => {
  const { code, text } = await run(checkFile(2), '--time=1ms')
  expect(code).toBe(4)
  expect(text).toMatch(/The exhaustive search is .*% done/)
})
