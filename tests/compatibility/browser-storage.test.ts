/** What commit 88b3592c stored in a browser keeps opening. */
import { readFileSync } from 'node:fs'
import { afterAll, expect, test, vi } from 'vitest'
import { readShared } from '../../engine/cluster/history.ts'
import { loadRun } from '../../lessons/site/page/exam.ts'
import { progressIn } from '../../lessons/site/page/progress.ts'

const stored: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(new URL('./testdata/browser-storage-1.json', import.meta.url), 'utf8'),
)

for (const [name, items] of Object.entries(stored))
  vi.stubGlobal(name, { getItem: (key: string) => items[key] ?? null })
vi.stubGlobal('window', globalThis)

afterAll(() => void vi.unstubAllGlobals())

test('course progress', () => {
  expect(progressIn('pods/your-first-pod').done).toBe(true)
})

test('an exam in progress', () => {
  const questions = [{ id: 'cka/tide-table', points: 4, domain: 'workloads' }]
  expect(loadRun('cka', questions)).toMatchObject({ seed: 1, open: 'cka/tide-table', over: false })
})

test('a terminal session', () => {
  const text = stored.sessionStorage!['kubefold.session.pods/your-first-pod']!
  expect(readShared(text)).toEqual({ ...JSON.parse(text), version: 2 })
})
