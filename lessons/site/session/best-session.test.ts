import { expect, test } from 'vitest'
import { withFreshStorage } from '../../../tests/helpers/fresh-storage.ts'
import { load, storedNames } from '../platform/storage.ts'
import { keepIfBest } from './best-session.ts'

withFreshStorage()

const keep = (workspace: string, score: number, actions: unknown[], settled = false): void =>
  keepIfBest(workspace, { score, settled, session: { preset: 'exercise:a', actions } })

test('only a better score replaces the best session', () => {
  for (const [index, score] of [0.25, 0.5, 0.5, 0.25].entries()) keep('page', score, [index])
  expect(load('localStorage', 'best.exercise:a')).toEqual({
    score: 0.5,
    session: { preset: 'exercise:a', actions: [1] },
  })
})

test('settled scores and embeds have keys of their own', () => {
  keep('page', 1, [1], true)
  keep('embed.https://example.com/', 1, [1])
  expect(storedNames()).toEqual(['best-settled.exercise:a', 'best.embed.https://example.com/'])
})

test('a review task, a session without actions and a score of 0 are not kept', () => {
  keep('review/a', 1, [1])
  keep('page', 1, [])
  keep('page', 0, [1])
  expect(storedNames()).toEqual([])
})

test('an entry without a numeric score does not block a solution', () => {
  localStorage.setItem('kubefold.best.exercise:a', '{"score":"high"}')
  keep('page', 0.5, [1])
  expect(load('localStorage', 'best.exercise:a')).toMatchObject({ score: 0.5 })
})
