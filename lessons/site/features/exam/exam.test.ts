/** Checks that scores add up correctly, and that the timer runs. */
import { expect, test } from 'vitest'
import {
  type ExamRun,
  formatTime,
  fractionalTotalOf,
  isPaused,
  pause,
  remainingTime,
  resume,
  scoresByDomain,
  totalOf,
} from './exam.ts'
import { examTranslator } from './exam-strings.ts'

const RUN: ExamRun = {
  version: 4,
  points: {},
  earlier: [],
  presets: [],
  ungraded: [],
  strict: true,
  seed: 1,
  leftMillis: 0,
  open: '',
  seen: [],
  flagged: [],
  found: {},
  over: true,
}

test('a partly solved question earns partial points, and thirds add up to one', () => {
  const questions = ['one', 'two', 'three'].map((id) => ({ id, domain: 'storage', points: 1 }))
  const third = { loaded: true, tasks: [], score: { got: 1, of: 3 }, done: false }
  const [score] = scoresByDomain(questions, { ...RUN, found: { one: third, two: third, three: third } })
  expect(score).toMatchObject({ domain: 'storage', of: 3 })
  expect(totalOf([score!])).toBe(1)
  expect(totalOf(scoresByDomain(questions, { ...RUN, found: { one: third } }))).toBe(0)
})

test('a total that was rounded down is explained with the sum', () => {
  const sumFor = (got) => fractionalTotalOf([{ domain: 'storage', got, of: 100 }])
  expect([40.7, 65.96, 40, 40 - 1e-9].map(sumFor)).toEqual(['40.7', '65.9', undefined, undefined])
  expect(examTranslator('en')('roundedDown', { sum: sumFor(40.7) })).toMatch(/40\.7.*rounded down/)
  expect(examTranslator('zh-cn')('roundedDown', { sum: sumFor(40.7) })).toMatch(/40\.7.*向下取整/)
})

test('formats the time as h:mm:ss', () => {
  expect([0, 999, 61_000, 7_200_000].map(formatTime)).toEqual(['0:00:00', '0:00:01', '0:01:01', '2:00:00'])
})

test('the timer runs until it is paused', () => {
  const running = resume({ ...RUN, leftMillis: 60_000 })
  expect(isPaused(running)).toBe(false)
  expect(remainingTime({ ...running, until: Date.now() - 1 })).toBe(0)
  const stopped = pause(running, 42_000)
  expect([isPaused(stopped), remainingTime(stopped)]).toEqual([true, 42_000])
})
