/** Checks that each exam's domain weights match the published curriculum, and that scores add up correctly. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readExercise } from '../../../engine/check/grading/exercise.ts'
import {
  type ExamRun,
  formatTime,
  isPaused,
  pause,
  remainingTime,
  resume,
  type ScoredQuestion,
  scoresByDomain,
  totalOf,
} from './exam.ts'

const EXERCISES = join(import.meta.dirname, '../../../exercises')

const questionsIn = (folder: string): readonly ScoredQuestion[] =>
  globSync(`${folder}/*/exercise.yaml`, { cwd: EXERCISES }).map((path) => {
    const exercise = readExercise(readFileSync(join(EXERCISES, path), 'utf8'))
    if (typeof exercise === 'string') throw new Error(`${path}: ${exercise}`)
    return { id: exercise.id, ...exercise.exam! }
  })

const RUN: ExamRun = {
  version: 3,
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

/** From cncf/curriculum. */
const WEIGHTS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  '13-cka': { troubleshooting: 30, architecture: 25, networking: 20, workloads: 15, storage: 10 },
  '14-ckad': { environment: 25, build: 20, deployment: 20, networking: 20, observability: 15 },
  '15-cks': { microservices: 20, runtime: 20, 'supply-chain': 20, cluster: 15, hardening: 15, system: 10 },
}

test.each(Object.entries(WEIGHTS))('%s has the published domain weights', (folder, weights) => {
  const scores = scoresByDomain(questionsIn(folder), RUN)
  expect(Object.fromEntries(scores.map(({ domain, of }) => [domain, of]))).toEqual(weights)
})

test('a partly solved question earns partial points, and thirds add up to one', () => {
  const questions = ['one', 'two', 'three'].map((id) => ({ id, domain: 'storage', points: 1 }))
  const third = { loaded: true, tasks: [], score: { got: 1, of: 3 }, done: false }
  const [score] = scoresByDomain(questions, { ...RUN, found: { one: third, two: third, three: third } })
  expect(score).toMatchObject({ domain: 'storage', of: 3 })
  expect(totalOf([score!])).toBe(1)
  expect(totalOf(scoresByDomain(questions, { ...RUN, found: { one: third } }))).toBe(0)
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
