import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { explore } from '../subcommands/explore.ts'

const EXAMPLE = join(import.meta.dirname, '../../docs/examples/database-operator')
const BUGGY = join(EXAMPLE, 'buggy.mjs')
const FIXED = join(EXAMPLE, 'fixed.mjs')
const folder = mkdtempSync(join(tmpdir(), 'kubefold-explore-'))

afterAll(() => rmSync(folder, { recursive: true }))

function fileWith(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

describe('kubefold explore FILE', () => {
  test('finds the bugs of the example operator, and replays each on both operators', async () => {
    const { code, text } = await runCommand(explore, BUGGY, '--json')
    const { failures } = JSON.parse(text)
    expect(code).toBe(1)
    expect(failures.map(({ plan, problems }) => [plan.faults[0].type, plan.steps.length, ...problems])).toEqual([
      ['crash', 1, 'Service default/orders is missing, but exists in the fault-free run'],
      ['staleCache', 1, 'Job default/orders-init-* has 2 objects, but 1 in the fault-free run'],
      ['downtime', 2, 'ConfigMap backups/default.orders exists, but not in the fault-free run'],
      ['restartOnOldCache', 3, expect.stringContaining('backups/default.orders was deleted by a controller')],
    ])
    for (const { plan, timeline } of failures) {
      const replayed = await runCommand(explore, BUGGY, '--replay', JSON.stringify(plan))
      expect(replayed).toMatchObject({ code: 1, text: expect.stringContaining(timeline.join('\n  ')) })
      expect((await runCommand(explore, FIXED, '--replay', fileWith('plan.json', JSON.stringify(plan)))).code).toBe(0)
    }
  })

  test.each([
    [[join(folder, 'none.mjs')], 'it does not exist'],
    [[fileWith('app.yaml', 'kind: Pod')], 'For manifests, use `kubefold check`'],
    [[fileWith('named.mjs', 'export const options = {}')], 'must export the options of explore'],
    [[fileWith('throws.mjs', 'throw new Error("no")')], 'throws.mjs": no'],
    [[fileWith('empty.mjs', 'export default {}')], 'missing required option "controllers"'],
    [[BUGGY, '--preset', 'cloud'], '--preset cannot be used with a FILE'],
    [['--replay', '{}'], '--replay needs a FILE'],
  ])('rejects invalid use %#', async (argv, message) => {
    await expect(runCommand(explore, ...argv)).rejects.toThrow(message)
  })
})
