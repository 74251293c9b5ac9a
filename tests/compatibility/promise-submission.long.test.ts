/** A repair goes from stored work into a submission of format 2, and is judged again when it is graded. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { openCatalog } from '../../cli/grade/catalog.ts'
import { gradeAll } from '../../cli/grade/gradebook.ts'
import { gradeRequest } from '../../cli/grade/request.ts'
import { parseSubmission } from '../../cli/grade/submissions.ts'
import { eraseAllProgress, importAllProgress } from '../../lessons/site/features/progress-menu/progress-file.ts'
import { loadAllWork, loadWork, saveWork } from '../../lessons/site/features/promises/work.ts'
import { courseSubmission } from '../../lessons/site/features/submission/collect.ts'
import { fileOf } from '../../lessons/site/features/submission/file.ts'
import { memoryStorage } from '../helpers/memory-storage.ts'

const NAME = 'always-one-server'
const ID = `promise/${NAME}`
const fixture = (name) => readFileSync(join(import.meta.dirname, 'testdata', name), 'utf8')
const SUBMISSION = JSON.parse(fixture('submission-2.json'))
const catalog = openCatalog(undefined, [join(import.meta.dirname, '../../docs/examples/promises')])

beforeEach(() => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
})
afterEach(() => vi.unstubAllGlobals())

function grade(promises) {
  const learner = parseSubmission('a.json', Buffer.from(JSON.stringify({ ...SUBMISSION, promises })))
  const graders = [async (request) => gradeRequest(request)]
  return gradeAll(new Map([['a.json', learner]]), { catalog, only: [], refusesOutdated: false, graders })
}

test('an import keeps local edits, the repair that kept the promise is handed in, and erasing removes both', () => {
  saveWork(NAME, { files: { 'web.yaml': 'draft' } })
  expect(importAllProgress(fixture('progress-3.json'))).toBe(true)
  expect(loadWork(NAME).files).toEqual({ 'web.yaml': 'draft' })
  expect(JSON.parse(fileOf(courseSubmission('Ada')).text)).toEqual(SUBMISSION)
  eraseAllProgress()
  expect(loadAllWork()).toEqual({})
})

test('a progress file with damaged work is refused', () => {
  expect(importAllProgress(fixture('progress-3.json').replace('"at": 2000', '"at": null'))).toBe(false)
})

test('a repair that keeps the promise counts 1', async () => {
  expect(await grade(SUBMISSION.promises)).toMatchObject({ exercises: [ID], learners: [{ total: 1 }], skipped: [] })
})

test('a flag, an easier Check and an empty application count 0', async () => {
  const easier = catalog.promise(ID).files['check.yaml'].replace('>= 1', '>= 0')
  const repairs = [{ 'check.yaml': easier }, { 'web.yaml': easier }, { 'web.yaml': '' }]
  const { learners } = await grade(repairs.map((files) => ({ exercise: ID, kept: true, files })))
  expect(learners[0].results[ID]).toMatchObject({ status: 'graded', score: 0 })
})

test('damaged files and an unknown promise are skipped, and add no column', async () => {
  const { exercises, skipped } = await grade([
    { exercise: ID, files: { 'web.yaml': 1 } },
    { exercise: 'promise/other', files: {} },
  ])
  expect(exercises).toEqual([ID])
  expect(skipped.map(({ reason }) => reason)).toEqual([
    expect.stringContaining('"files"'),
    expect.stringContaining('--exercises'),
  ])
})
