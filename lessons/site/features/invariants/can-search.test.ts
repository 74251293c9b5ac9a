import { expect, test } from 'vitest'
import type { WhyCost } from '../../session/why.ts'
import type { LoadedExercise } from '../../session/worker/exercise.ts'
import { canSearchOn } from './can-search.ts'

const exercise = {} as LoadedExercise

test('the playground and a lesson, whose page includes its scene, offer the search', () => {
  expect(canSearchOn({ origin: { preset: 'laptop', seed: 1 }, kind: 'playground' })).toBe(true)
  expect(canSearchOn({ origin: { preset: 'lesson:networking/flannel@3', seed: 1, exercise }, kind: 'lesson' })).toBe(
    true,
  )
})

test('the files of an embedding page cannot be replayed', () => {
  expect(
    canSearchOn({ origin: { preset: 'exercise:https://school.example/web/', seed: 1, exercise }, kind: 'embed' }),
  ).toBe(false)
  expect(
    canSearchOn({ origin: { preset: 'three-nodes', seed: 1, manifests: [['web.yaml', '']] }, kind: 'embed' }),
  ).toBe(false)
})

test('a running exam or drill withholds the search', () => {
  expect(canSearchOn({ origin: { preset: 'exercise:cka/logs~2', seed: 1 }, kind: 'exam' })).toBe(false)
  expect(canSearchOn({ origin: { preset: 'drill:web', seed: 1 }, kind: 'drill', whyCost: {} as WhyCost })).toBe(false)
})

test('a drill that has ended offers the search', () => {
  expect(canSearchOn({ origin: { preset: 'drill:web', seed: 1 }, kind: 'drill' })).toBe(true)
})
