/** The simulation result must not depend on when a lazy module is loaded. */
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { hashWorld } from '../../engine/cluster/hash.ts'
import { fixedScenario } from './fixed-scenario.ts'
import { withLazyModules } from './with-parts.ts'

/** It runs in another process, so that the two runs share no cache. */
const WITH_ALL_PARTS = `
import { hashWorld } from '../../engine/cluster/hash.ts'
import '../../engine/parts/index.ts'
import { fixedScenario } from './fixed-scenario.ts'
console.log(JSON.stringify(hashWorld(fixedScenario().world)))
`

test('loading modules during a scenario does not change its result', async () => {
  const loaded: string[] = []
  const { world } = await withLazyModules(fixedScenario, loaded)
  expect(loaded).toContain('terminal')
  const options = { cwd: import.meta.dirname, input: WITH_ALL_PARTS, encoding: 'utf8' } as const
  expect(hashWorld(world)).toBe(JSON.parse(execFileSync(process.execPath, ['--input-type=module'], options)))
})
