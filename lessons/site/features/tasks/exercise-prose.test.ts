import { expect, test } from 'vitest'
import { proseFieldsOf } from '#engine/grading/prose.ts'
import { exerciseProse } from './exercise-prose.ts'

const introductionOf = (text) => exerciseProse({ id: 'web', tasks: [] }, proseFieldsOf(text), '').introduction

test('the text below the front matter is the introduction', () => {
  expect(introductionOf('---\ntitle: Web\n---\n\nUse `podman`.\n\nKeep the Service.\n')).toEqual([
    'Use `podman`.',
    'Keep the Service.',
  ])
  expect(introductionOf('---\ntitle: Web\n---\n')).toEqual([])
})
