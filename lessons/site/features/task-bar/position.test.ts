import { expect, test } from 'vitest'
import { positionLabel } from './position.ts'

test.each([
  ['an exercise', ['met', 'pending', 'met'], 'Task 2 of 3'],
  ['an exam', [undefined, undefined, undefined], '3 tasks'],
  ['a review, whose header counts its tasks', [undefined], 'Task'],
  ['a drill that has yet to settle', ['met', 'met'], 'All tasks are met.'],
] as const)('the label in %s', (_place, states, label) => {
  const tasks = states.map((state, at) => ({ state: state && { id: String(at), state } }))
  expect(positionLabel(tasks, 'en')).toBe(label)
})
