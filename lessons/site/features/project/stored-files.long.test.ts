import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import version1 from '../../../../tests/compatibility/testdata/project-1.json' with { type: 'json' }
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { load, store } from '../../platform/storage.ts'
import { eraseAllProgress, exportAllProgress, importAllProgress } from '../progress-menu/progress-file.ts'
import { projectStore, saveStageFiles, startingFiles, storedStage } from './stored-files.ts'

function openNewBrowser(): void {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
}

beforeEach(openNewBrowser)
afterAll(() => void vi.unstubAllGlobals())

const web = (text: string) => ({ 'web.yaml': text })

test('a stage starts with its own files, those of the stage before, or the reference', () => {
  saveStageFiles('compose', web('mine'))
  expect(startingFiles('compose', web('reference'))).toEqual({ source: 'own', files: web('mine') })
  expect(startingFiles('releases', web('reference'))).toEqual({ source: 'carried', files: web('mine') })
  expect(startingFiles('drain', web('reference'))).toEqual({ source: 'reference', files: web('reference') })
})

test('an edit leaves no backup, but another tab and a removed file do', () => {
  saveStageFiles('compose', web('first'))
  saveStageFiles('compose', web('second'), web('first'))
  saveStageFiles('compose', web('other tab'), web('first'))
  saveStageFiles('compose', {}, web('other tab'))
  expect(storedStage('compose')).toEqual({ files: {}, backups: [web('second'), web('other tab')] })
})

test('version 1 opens whole, outlasts erased progress, and moves to another browser', () => {
  store('localStorage', 'project', version1)
  eraseAllProgress()
  const exported = exportAllProgress()
  openNewBrowser()
  expect(importAllProgress(exported)).toBe(true)
  expect(projectStore.load()).toEqual(version1)
})

test('an import never replaces files', () => {
  saveStageFiles('compose', web('there'))
  const exported = exportAllProgress()
  openNewBrowser()
  saveStageFiles('compose', web('here'))
  importAllProgress(exported)
  expect(storedStage('compose')).toEqual({ files: web('here'), backups: [web('there')] })
})

test.each([
  { format: 'kubefold project 2', stages: {} },
  { format: 'kubefold project 1', stages: { compose: { files: { 'web.yaml': 1 }, backups: [] } } },
])('%j is neither imported nor overwritten', (project) => {
  expect(importAllProgress(JSON.stringify({ ...JSON.parse(exportAllProgress()), project }))).toBe(false)
  store('localStorage', 'project', project)
  saveStageFiles('compose', web('mine'))
  expect(load('localStorage', 'project')).toEqual(project)
})

test('an import fails if the files of the project cannot be stored', () => {
  saveStageFiles('compose', web('mine'))
  const exported = exportAllProgress()
  openNewBrowser()
  store('localStorage', 'project', { format: 99 })
  expect(importAllProgress(exported)).toBe(false)
})
