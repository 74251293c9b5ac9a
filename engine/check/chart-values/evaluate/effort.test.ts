import { expect, test } from 'vitest'
import { newEffortMeter } from './effort.ts'

test.each([
  [{ overrides: [] }, 1],
  [{ overrides: Array(32) }, 1.5],
  [{ overrides: [], onlyTemplates: 'a.yaml' }, 0.2],
])('a render costs by its overrides and templates, and a simulation eight trials (case %#)', (candidate, expected) => {
  const meter = newEffortMeter({ render: () => 'output' })
  expect(meter.renderer.render(candidate)).toBe('output')
  meter.countSimulation()
  expect(meter.effort()).toBe(expected + 8)
})
