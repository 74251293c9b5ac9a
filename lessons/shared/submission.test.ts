import { expect, test } from 'vitest'
import { exerciseOfPreset, shortHash } from './submission.ts'

test('a preset names its exercise or its drill', () => {
  expect(['exercise:pods/first@2', 'drill:a-1', 'laptop'].map(exerciseOfPreset)).toEqual([
    'pods/first',
    'drill/a-1',
    undefined,
  ])
})

test('the hash stays the same, because submissions store it', () => {
  expect(shortHash('ab')).toBe('2e9')
})
