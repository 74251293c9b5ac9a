/** The declarations of the browser's stores agree with the manual, and with the progress file. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { MAX_INVARIANTS } from '../../lessons/site/features/invariants/model.ts'
import { invariantStore, loadSet } from '../../lessons/site/features/invariants/stored-set.ts'
import { progressIn, saveProgress } from '../../lessons/site/features/progress/progress.ts'
import {
  ALL_TRANSFERS,
  eraseAllProgress,
  exportAllProgress,
  importAllProgress,
  PROGRESS_FILE_VERSION,
  readProgressFile,
} from '../../lessons/site/features/progress-menu/progress-file.ts'
import { linkedWork, loadDraft, saveDraft } from '../../lessons/site/features/workbench/drafts.ts'
import type { StoreLocation } from '../../lessons/site/platform/define-store.ts'
import { storedNames } from '../../lessons/site/platform/storage.ts'
import { globWithSlashes } from '../helpers/glob.ts'
import { memoryStorage } from '../helpers/memory-storage.ts'

const ROOT = join(import.meta.dirname, '../..')
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8')
const MANUAL = read('docs/compatibility.md')
const SOURCES = globWithSlashes('lessons/site/**/*.{ts,tsx,astro}', { cwd: ROOT }).filter(
  (file) => !/\.test\.ts$|\/platform\//.test(file),
)

function openNewBrowser(): void {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
}

beforeEach(openNewBrowser)
afterAll(() => void vi.unstubAllGlobals())

async function declaredStores(): Promise<readonly StoreLocation[]> {
  const stores: StoreLocation[] = []
  for (const file of SOURCES) {
    const count = read(file).match(/defineStore\(|area: 'indexedDB'/g)?.length
    if (!count) continue
    const exported = Object.values(await import(join(ROOT, file))).filter((value) => typeof value?.key === 'string')
    expect(exported, `${file} must export each store that it declares`).toHaveLength(count)
    stores.push(...exported)
  }
  return stores
}

function cellsOf(store: StoreLocation): readonly string[] {
  const { key, area = 'localStorage', version = 0 } = store
  const transfer = ALL_TRANSFERS.find((one) => one.store === store)
  const place = area === 'indexedDB' ? [`\`${key}\``, 'IndexedDB'] : [`\`kubefold.${key}\``, area]
  const treatment = [transfer?.file && 'exported', transfer?.erase && 'erased'].filter(Boolean)
  return [...place, ['', '1'][version] ?? `1–${version}`, treatment.join(', ')]
}

test('the manual lists every store, and no key lies within another', async () => {
  const stores = await declaredStores()
  const rows = MANUAL.split('## Browser storage')[1]!
    .match(/^\| .*/gm)!
    .slice(1)
  const listed = rows.map((row) =>
    row
      .split('|')
      .slice(2, -1)
      .map((cell) => cell.trim()),
  )
  expect(listed.sort()).toEqual(stores.map(cellsOf).sort())
  for (const { key } of stores.filter(({ key }) => key.endsWith('*')))
    expect(stores.map((other) => other.key).filter((other) => other.startsWith(key.slice(0, -1)))).toEqual([key])
})

test('only the code that settles conflicts between tabs writes without a declaration', () => {
  const writers = SOURCES.filter((file) =>
    /import \{[^}]*\bstore\b[^}]*\} from '.*platform\/storage\.ts'/.test(read(file)),
  )
  expect(writers.sort()).toEqual(['lessons/site/screens/exam/ExamRoom.tsx', 'lessons/site/session/saved-session.ts'])
})

test('a new field of the progress file needs a new version', () => {
  expect([
    PROGRESS_FILE_VERSION,
    ALL_TRANSFERS.flatMap(({ file }) => file?.field ?? [])
      .sort()
      .join(' '),
  ]).toEqual([4, 'drafts drills exercises invariants lastLesson practice project promises solutions'])
  expect(MANUAL).toContain(`| File of exported progress | 1–${PROGRESS_FILE_VERSION} |`)
})

test.each([{ format: 'kubefold progress 5', exercises: {} }, { format: 'kubefold progress 4' }])(
  'the file %j is refused',
  (file) => expect(readProgressFile(JSON.stringify(file))).toBeUndefined(),
)

const sourceOf = (text: string) => ({ files: { 'check.yaml': text }, path: 'check.yaml' })
const setOf = (...texts: readonly string[]) => ({
  invariants: texts.map((text) => ({ text })),
  kinds: [],
  maxFaults: 2,
})

test('invariants and drafts are exported, erased and imported, except those of an embed', async () => {
  invariantStore.at('playground').save({ ...setOf(), invariants: [{ text: 'ready', since: 5 }] })
  invariantStore.at('embed.https://example.com/').save(setOf('ready'))
  saveDraft('own', sourceOf('mine'))
  const file = exportAllProgress()
  await eraseAllProgress()
  expect(storedNames()).toEqual(['invariants.embed.https://example.com/'])
  expect(file).not.toContain('example.com')
  expect(importAllProgress(file)).toBe(true)
  expect([loadSet('playground'), loadDraft('own')]).toEqual([setOf('ready'), sourceOf('mine')])
})

test('an import loses the drafts of neither browser, and a second one adds nothing', () => {
  for (const work of ['own', 'example']) saveDraft(work, sourceOf(`${work} there`))
  const file = exportAllProgress()
  openNewBrowser()
  for (const work of ['own', 'example']) saveDraft(work, sourceOf('here'))
  expect([importAllProgress(file), importAllProgress(file)]).toEqual([true, true])
  expect(['own', 'example', ...linkedWork()].map(loadDraft)).toEqual(
    ['here', 'here', 'own there', 'example there'].map(sourceOf),
  )
})

test('imported invariants follow those of this browser, up to the limit', () => {
  const own = Array.from({ length: MAX_INVARIANTS - 1 }, (_, index) => `pods.size() != ${index}`)
  invariantStore.at('playground').save({ ...setOf(own[0]!, 'first', 'second'), maxFaults: 3 })
  const file = exportAllProgress()
  invariantStore.at('playground').save(setOf(...own))
  importAllProgress(file)
  expect(loadSet('playground')).toEqual(setOf(...own, 'first'))
})

test('a damaged exercise does not cost the progress of the others, and is not overwritten', () => {
  const exercises = { damaged: { met: 5 }, solved: { done: true } }
  localStorage.setItem('kubefold.progress', JSON.stringify({ format: 'kubefold progress 1', exercises }))
  saveProgress('next', { done: true })
  expect([progressIn('solved').done, progressIn('next').done]).toEqual([true, true])
  expect(JSON.parse(localStorage.getItem('kubefold.progress')!).exercises).toMatchObject(exercises)
})
