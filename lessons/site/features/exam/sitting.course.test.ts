/** The sittings of the three exams, and the pools that they are drawn from. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { exerciseIdOf } from '#exercises/scene-names.ts'
import { readSources } from '#exercises/versions/disk.ts'
import { loadScene } from '#exercises/versions/sources.ts'
import { weightsOf } from '../../build/competencies.ts'
import { poolOf, questionsOf } from '../../build/exam-pool.ts'
import { proseFromFiles } from '../tasks/exercise-prose-files.ts'
import { isPaused, newRun, scoresByDomain, withPoints } from './exam.ts'
import { drawSitting, questionsPerDomain } from './sitting.ts'

const SOURCES = readSources('.')
const EXERCISES = [...SOURCES].map(([name, files]) => loadScene(name, files).exercise)

function blueprintOf(id) {
  const { exam, minutes } = parse(readFileSync(`lessons/exams/${id}/en.mdx`, 'utf8').split('---')[1]!)
  return { size: exam.size, minutes, weights: weightsOf(id), pool: poolOf(questionsOf(id, EXERCISES)) }
}

function retakes(blueprint, count) {
  const runs = [newRun(blueprint, undefined, true, 0)]
  while (runs.length < count) runs.push(newRun(blueprint, runs.at(-1), true, runs.length))
  return runs
}

const questionsIn = ({ pool }, { points }) =>
  pool.map((question) => ({ ...question, id: exerciseIdOf(question.preset) })).filter(({ id }) => id in points)

const minutesOf = (questions) => questions.reduce((sum, { minutes }) => sum + minutes, 0)

/** The weights are from cncf/curriculum. */
describe.each([
  ['cka', 17, { troubleshooting: 30, architecture: 25, networking: 20, workloads: 15, storage: 10 }],
  ['ckad', 16, { environment: 25, build: 20, deployment: 20, networking: 20, observability: 15 }],
  ['cks', 15, { microservices: 20, runtime: 20, 'supply-chain': 20, cluster: 15, hardening: 15, system: 10 }],
])('%s', (exam, size, weights) => {
  const blueprint = blueprintOf(exam)

  test('every sitting has its size and the published weights, and fits the time', () => {
    for (const run of retakes(blueprint, 100)) {
      const questions = withPoints(questionsIn(blueprint, run), run)
      expect([run.presets.length, questions.length]).toEqual([size, size])
      expect(Object.fromEntries(scoresByDomain(questions, run).map(({ domain, of }) => [domain, of]))).toEqual(weights)
      expect(minutesOf(questions)).toBeLessThanOrEqual(blueprint.minutes)
    }
  })

  test('the pool is at least twice the sitting in every domain, and has no other domain', () => {
    const short = Object.entries(questionsPerDomain(blueprint)).flatMap(([domain, count]) => {
      const { length } = blueprint.pool.filter((question) => question.domain === domain)
      return length < 2 * count ? [`${domain}: ${length} of ${2 * count}`] : []
    })
    expect(short).toEqual([])
    expect(blueprint.pool.filter(({ domain }) => !(domain in weights))).toEqual([])
  })

  test('every question has variants, and an explanation in both languages', () => {
    const missing = questionsOf(exam, EXERCISES).flatMap((question) => [
      ...(Object.keys(question.vary ?? {}).length > 0 ? [] : [`${question.id}: vary`]),
      ...(['en', 'zh-cn'] as const)
        .filter((language) => !proseFromFiles(question, SOURCES.get(`exercise:${question.id}`)!, language).explanation)
        .map((language) => `${question.id}: explanation in ${language}.mdx`),
    ])
    expect(missing).toEqual([])
  })
})

describe('in a small pool', () => {
  const poolWith = (minutes) => ({
    size: 3,
    minutes: 20,
    weights: { a: 100 },
    pool: minutes.map((one, at) => ({
      preset: `exercise:x/q${at}@2`,
      domain: 'a',
      points: 5,
      minutes: one,
      variants: 4,
    })),
  })
  const even = poolWith([5, 5, 5, 5, 5, 5])

  test('the seed decides the questions and their variants', () => {
    expect(drawSitting(even, 7)).toEqual(drawSitting(even, 7))
    const presets = Array.from({ length: 60 }, (_, seed) => drawSitting(even, seed).presets).flat()
    expect(new Set(presets).size).toBe(24)
  })

  test('first attempts differ between learners, and their timers have not started', () => {
    const runs = Array.from({ length: 20 }, () => newRun(even, undefined, true))
    expect(new Set(runs.map(({ presets }) => String(presets))).size).toBeGreaterThan(1)
    expect(runs.every(isPaused)).toBe(true)
  })

  test('points are whole numbers that add up', () => {
    expect(Object.values(drawSitting(even, 1).points)).toEqual([34, 33, 33])
  })

  test('a retake has other questions, and a question that returns has another variant', () => {
    const runs = retakes(even, 8)
    expect(Object.keys({ ...runs[0]!.points, ...runs[1]!.points })).toHaveLength(6)
    expect(new Set(runs.flatMap(({ presets }) => presets)).size).toBe(24)
  })

  test('long questions are exchanged until the sitting fits', () => {
    const uneven = poolWith([10, 10, 10, 5, 5, 5])
    for (const run of retakes(uneven, 20)) expect(minutesOf(questionsIn(uneven, run))).toBeLessThanOrEqual(20)
  })
})
