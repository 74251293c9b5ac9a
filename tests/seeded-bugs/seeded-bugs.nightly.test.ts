/** The search of `kubefold explore` must find each seeded bug and shrink it. See main.ts for running one by hand. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, expect, test } from 'vitest'
import { SEEDED_BUGS } from './bugs.ts'
import type { Finding } from './hunt.ts'

/** Long enough to search from run 0 when found-at.json is out of date. */
const TIMEOUT = 1_200_000

let results: readonly { readonly name: string; readonly found?: Finding }[]

beforeAll(async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, 'main.ts')], {
    timeout: TIMEOUT,
  })
  results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
}, TIMEOUT)

test.each(SEEDED_BUGS.map((bug) => [bug.name, bug] as const))('%s', (name, { violates, needs, maxActions = 4 }) => {
  const found = results.find((result) => result.name === name)?.found
  expect(found?.violated ?? 'nothing: the search did not find the bug').toContain(violates)
  const { plan, violatedWithoutBug } = found!
  expect(violatedWithoutBug).toEqual([])
  expect(plan.length).toBeLessThanOrEqual(maxActions)
  if (needs) expect(plan.map(({ fact }) => fact.type).filter((type) => needs.includes(type))).not.toEqual([])
})
