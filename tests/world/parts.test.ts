/** The simulation result must not depend on when a lazy module is loaded. */
import { expect, test, vi } from 'vitest'
import { hashWorld } from '../../engine/cluster/save.ts'
import '../../engine/parts/index.ts'
import { fixedScenario } from './fixed-scenario.ts'
import { withLazyModules } from './with-parts.ts'

test('loading modules during a scenario does not change its result', async () => {
  vi.resetModules()
  const freshModule = await import('./fixed-scenario.ts')
  const loaded: string[] = []
  const { world } = await withLazyModules(freshModule.fixedScenario, loaded)
  expect(loaded).toContain('terminal')
  expect(hashWorld(world)).toBe(hashWorld(fixedScenario().world))
})
