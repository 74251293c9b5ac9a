import { expect, test } from 'vitest'
import { ENGINE_GOALS } from '../../scripts/bench/engine.ts'
import { selectGoals } from '../../scripts/bench/goal.ts'

test('--only accepts the former names of goals', () => {
  const names = selectGoals(ENGINE_GOALS, 'G1,g3, G5,G7,G9,heap').map(({ name }) => name)
  expect(names).toEqual(['large-cluster', 'large-cluster-growth', 'small-cluster', 'heap', 'property-runs'])
  expect(() => selectGoals(ENGINE_GOALS, 'G2')).toThrow('valid goals are large-cluster')
})
