import { expect, test } from 'vitest'
import { correctnessLints } from './correctness.ts'

test('the search runs the lints that show a bug, and none that gives advice or needs a simulation', () => {
  const lints = correctnessLints([])
  const names = lints.map(({ name }) => name)
  expect(names).toContain('missing-service')
  expect(names).not.toContain('no-readiness-probe')
  const unsuitable = lints.filter(
    ({ group, lint }) => group === 'security' || lint.isOptional || lint.onlyIn === 'simulation',
  )
  expect(unsuitable).toEqual([])
})
