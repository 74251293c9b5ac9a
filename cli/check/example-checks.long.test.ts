/** The example Checks in tests/checks. Each defect must be found and explained, and its fixed twin must hold. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { parseFlags } from '../arguments/command.ts'
import { check } from '../subcommands/check.ts'

const FOLDER = join(import.meta.dirname, '../../tests/checks')

/** What the report of each defective example contains. */
const BROKEN: Readonly<Record<string, RegExp>> = {
  'all-on-one-node': /ready\(\)\.size\(\) is 0\n.*fault: NodeCrash, target: node-1/s,
  'controller-sends-twice': /jobs\.size\(\) is 2\n.*fault: ContainerCrash, target: default\/postmaster/s,
  'drain-without-end': /it does not hold for Pod web-/,
  'jobs-pile-up': /\.size\(\) is 3/,
  'names-behind-a-wall': /the DNS lookup of "web" times out/,
  'quota-without-room': /cannot create Pods: .*exceeded quota/,
  'requests-lost-in-rollout': /has shut down but is still an endpoint\n +Requests failed for \d+ms/,
  'rollout-without-room': /anti-affinity.*\n.*Deployment web is not rolled out: 1 of 3 replicas are updated/,
  'skew-after-rollout': /it does not hold for Node node-\d/,
}

const names = readdirSync(FOLDER).map((file) => file.replace('.yaml', ''))

test('every defective example has a fixed twin', () => {
  expect(names.length).toBe(2 * Object.keys(BROKEN).length)
  expect(names).toEqual(expect.arrayContaining(Object.keys(BROKEN)))
})

test.each(names)('%s', async (name) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const code = await check.run(parseFlags(check, [join(FOLDER, `${name}.yaml`), '--verbose']))
  const text = log.mock.calls.map(([line]) => String(line)).join('\n')
  log.mockRestore()
  const expected = BROKEN[name]
  expect(text).toMatch(expected ?? /^Check [\w-]+: \d held; \d+ runs?\.$/m)
  expect(code).toBe(expected ? 1 : 0)
})
