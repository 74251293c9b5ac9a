import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { namesIn, store } from '../../platform/storage.ts'
import { deleteOtherSessions } from '../../session/saved-session.ts'
import { progressIn, saveProgress } from '../progress/progress.ts'
import { eraseAllProgress, exportAllProgress, importAllProgress } from '../progress-menu/progress-file.ts'
import {
  beginAttempt,
  causeToExplain,
  discardAttempt,
  endAttempt,
  saveAttempt,
  unfinishedAttempts,
} from './attempts.ts'
import { addResults, loadDrillProgress, progressByTopic, topicWeights } from './progress.ts'

beforeEach(() => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
})

afterAll(() => void vi.unstubAllGlobals())

const result = (at, topic, hints, isSolved = true) => ({ code: `c${at}`, at, causes: [{ topic, hints, isSolved }] })
const results = () => loadDrillProgress().results
const progressOf = (topic) => progressByTopic(results()).find((row) => row.topic === topic)

describe('progress by topic', () => {
  test('giving up or several hints make a topic weak, and the next drill prefers it', () => {
    addResults([result(1, 'storage', 0, false), result(2, 'rbac', 2), result(3, 'nodes', 1)])
    expect(progressOf('storage')).toEqual({ topic: 'storage', solved: 0, hints: 0, givenUp: 1, standing: 'weak' })
    expect(progressOf('rbac')).toEqual({ topic: 'rbac', solved: 1, hints: 2, givenUp: 0, standing: 'weak' })
    expect([progressOf('nodes').standing, progressOf('services').standing]).toEqual(['good', 'untried'])
    const { storage, services, nodes } = topicWeights(results())
    expect(storage).toBeGreaterThan(8 * services)
    expect(services).toBeGreaterThan(nodes)
  })

  test('a topic stops being weak with practice', () => {
    addResults([1, 2, 3, 4, 5].map((at) => result(at, 'storage', 3, false)))
    addResults([6, 7, 8].map((at) => result(at, 'storage', 0)))
    expect(progressOf('storage')).toMatchObject({ solved: 3, givenUp: 5, standing: 'good' })
  })

  test('only the first result of a drill counts, and only the latest 500 drills are kept', () => {
    addResults([result(1, 'storage', 0, false)])
    addResults([{ ...result(2, 'storage', 0), code: 'c1' }])
    expect(progressOf('storage')).toMatchObject({ solved: 0, givenUp: 1 })
    addResults(Array.from({ length: 500 }, (_, at) => result(at + 2, 'nodes', 0)))
    expect([results().length, results()[0].code]).toEqual([500, 'c2'])
  })

  test('damaged results are skipped, and a newer format is not overwritten', () => {
    const damaged = [null, { code: 1 }, result(1, 'constructor', 0), result(2, 'rbac', -5)]
    store('localStorage', 'drills', { format: 'kubefold drills 1', results: damaged })
    expect(results().flatMap(({ causes }) => causes)).toEqual([{ topic: 'rbac', hints: 0, isSolved: true }])
    store('localStorage', 'drills', { format: 'kubefold drills 2' })
    expect(addResults([result(3, 'rbac', 0)])).toBe(false)
    expect(localStorage.getItem('kubefold.drills')).toBe('{"format":"kubefold drills 2"}')
  })
})

describe('the progress file', () => {
  test('carries drills through export, erasing and import, and a second import adds nothing', () => {
    saveProgress('pods/probes', { done: true })
    addResults([result(1, 'rbac', 2)])
    const file = exportAllProgress()
    eraseAllProgress()
    expect([results(), progressIn('pods/probes').done]).toEqual([[], false])
    expect([importAllProgress(file), importAllProgress(file)]).toEqual([true, true])
    expect([results(), progressIn('pods/probes').done]).toEqual([[result(1, 'rbac', 2)], true])
  })

  test('of format 1 without drills changes none', () => {
    addResults([result(1, 'rbac', 2)])
    expect(importAllProgress('{"format":"kubefold progress 1","exercises":{}}')).toBe(true)
    expect(results()).toHaveLength(1)
  })

  test.each(['', 'null', '{"format":"kubefold progress 1","exercises":{"a":{"done":true}},"drills":{"format":"x"}}'])(
    'is rejected as a whole if it is %j',
    (text) => expect([importAllProgress(text), namesIn('localStorage')]).toEqual([false, []]),
  )
})

describe('attempts', () => {
  const begin = (code) => beginAttempt(code, 1, undefined, code.charCodeAt(0))
  const work = (code) => store('localStorage', `session.drills/${code}`, { actions: [code] })
  const unfinished = () => unfinishedAttempts().map(({ code }) => code)

  test('unfinished work is only removed on request', () => {
    for (const code of 'abcde') begin(code)
    for (const code of 'acde') work(code)
    saveAttempt({ ...begin('f'), hints: [0] })
    expect(unfinished()).toEqual([...'fedca'])
    expect(begin('g')).toBeUndefined()
    expect(begin('f').hints).toEqual([0])
    deleteOtherSessions(undefined)
    discardAttempt('c')
    expect(begin('g').code).toBe('g')
    expect(namesIn('localStorage').filter((name) => name.startsWith('session.'))).toEqual(
      [...'ade'].map((code) => `session.drills/${code}`),
    )
  })

  test('the solutions of the latest 30 solved drills are kept for handing in', () => {
    const solved = Array.from({ length: 31 }, (_, at) => result(at, 'nodes', 0))
    addResults([...solved, result(31, 'nodes', 0, false)])
    for (const { code, causes } of results())
      for (const kind of ['best', 'best-settled'])
        store('localStorage', `${kind}.drill:${code}`, { score: causes[0].isSolved ? 1 : 0.25 })
    begin('a')
    expect(namesIn('localStorage').filter((name) => name.startsWith('best'))).toEqual(
      solved.slice(1).map(({ code }) => `best-settled.drill:${code}`),
    )
  })

  test('a solution from a second attempt is kept', () => {
    addResults([result(1, 'nodes', 0, false)])
    store('localStorage', 'best-settled.drill:c1', { score: 1 })
    begin('a')
    expect(namesIn('localStorage')).toContain('best-settled.drill:c1')
  })

  test('asking why counts as one hint for each cause that is still there', () => {
    const attempt = { ...begin('a'), hints: [0], explained: [0] }
    expect(causeToExplain(attempt, [false, false])).toBeUndefined()
    expect(causeToExplain(attempt, [true, false])).toBe(1)
    expect(causeToExplain(attempt, [true, true])).toBeUndefined()
    endAttempt(attempt, { outcome: 'solved', topics: ['nodes', 'rbac'], fixed: [], at: 5 })
    expect(results()[0].causes.map(({ hints }) => hints)).toEqual([2, 0])
  })

  test('a finished drill leaves only its result, and opens unsolved again', () => {
    const attempt = { ...begin('a'), hints: [0, 1, 1] }
    work('a')
    endAttempt(attempt, { outcome: 'gaveUp', topics: ['nodes', 'rbac'], fixed: [true, false], at: 5 })
    expect(results()[0].causes).toEqual([
      { topic: 'nodes', hints: 1, isSolved: true },
      { topic: 'rbac', hints: 2, isSolved: false },
    ])
    expect(begin('a')).toEqual({ version: 2, code: 'a', level: 1, startedAt: 97, hints: [], explained: [] })
    expect(namesIn('localStorage').toSorted()).toEqual(['drill.a', 'drills'])
  })
})
