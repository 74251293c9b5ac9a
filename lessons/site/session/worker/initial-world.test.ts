import { expect, test } from 'vitest'
import { initialWorldFor, initialWorldOf } from './initial-world.ts'
import '#engine/parts/index.ts'
import './lazy/controllers.ts'
import './lazy/drills.ts'

const withControllers = (controllers, preset = 'one-node') => initialWorldFor({ preset, seed: 1, controllers })

test('a recording starts with its controllers, and not at all if the page lacks one of them', () => {
  expect(withControllers(['descheduler', 'descheduler']).userControllers).toBeDefined()
  expect(withControllers(['descheduler', 'own'])).toBeUndefined()
})

test('an unknown preset or drill has no world, whatever comes with it', () => {
  expect(withControllers(['descheduler'], 'unknown')).toBeUndefined()
  expect(initialWorldOf('unknown', 1, [['a.yaml', '']])).toBeUndefined()
  expect(initialWorldOf('drill:nonsense', 1)).toBeUndefined()
})
