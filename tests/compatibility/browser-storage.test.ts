/** The data that each release stored in a browser keeps opening. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { readShared } from '../../engine/cluster/history.ts'
import { loadRun } from '../../lessons/site/page/exam.ts'
import { importProgress, progressIn } from '../../lessons/site/page/progress.ts'
import { openSlot } from '../../lessons/site/page/saved-session.ts'
import { memoryStorage } from '../memory-storage.ts'

function restore(version: number): Record<string, Record<string, string>> {
  const stored = JSON.parse(
    readFileSync(new URL(`./testdata/browser-storage-${version}.json`, import.meta.url), 'utf8'),
  )
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage(stored[area]))
  return stored
}

const QUESTIONS = [{ id: 'cka/tide-table', points: 4, domain: 'workloads' }]

beforeEach(() => void restore(1))

afterAll(() => void vi.unstubAllGlobals())

test('course progress', () => {
  expect(progressIn('pods/your-first-pod').done).toBe(true)
})

test('progress carries over to renamed questions and tasks, also from an imported file', () => {
  const old = { done: true, met: ['back', 'history', 'same'], hints: ['back/0'], answers: { back: 'free text' } }
  expect(importProgress(JSON.stringify({ format: 'kubefold progress 1', exercises: { 'cka/ferry': old } }))).toBe(true)
  expect(progressIn('cka/rollback', { ids: ['cka/ferry'], tasks: { back: 'undo', history: null } })).toMatchObject({
    done: true,
    met: ['undo', 'same'],
    hints: ['undo/0'],
    answers: { undo: 'free text' },
  })
})

test('an exam of version 1 continues without strict mode, and outlives its tab', () => {
  const expected = { version: 2, strict: false, seed: 1, open: 'cka/tide-table', over: false }
  expect(loadRun('cka', QUESTIONS)).toMatchObject(expected)
  vi.stubGlobal('sessionStorage', memoryStorage())
  expect(loadRun('cka', QUESTIONS)).toMatchObject(expected)
  expect(openSlot('exams/cka/tide-table').text).toContain('echo work > mine.txt')
})

test('an exam of version 2', () => {
  restore(2)
  expect(loadRun('cka', QUESTIONS)).toMatchObject({ strict: true, flagged: ['cka/tide-table'] })
})

test('a terminal session', () => {
  const text = restore(1).sessionStorage!['kubefold.session.pods/your-first-pod']!
  expect(readShared(openSlot('pods/your-first-pod').text!)).toEqual({ ...JSON.parse(text), version: 4 })
  expect(sessionStorage.length).toBe(0)
})
