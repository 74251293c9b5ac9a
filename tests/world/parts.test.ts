/** A world does not know which parts of the engine were there from the start, and which were loaded when it first needed them. */
import { expect, test, vi } from 'vitest'
import { hashWorld } from '../../engine/cluster/save.ts'
import '../../engine/parts/index.ts'
import { fixedScenario } from './fixed-scenario.ts'
import { withParts } from './with-parts.ts'

test('parts that are loaded in the middle of a scenario change nothing in it', async () => {
  vi.resetModules()
  const anew = await import('./fixed-scenario.ts')
  const loaded: string[] = []
  const { world } = await withParts(anew.fixedScenario, loaded)
  expect(loaded).toContain('person')
  expect(hashWorld(world)).toBe(hashWorld(fixedScenario().world))
})
