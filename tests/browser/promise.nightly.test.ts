/** Follows a promise from its condition to the submission. */

import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { openCatalog } from '../../cli/grade/catalog.ts'
import { readPromiseFolder } from '../../exercises/promises/disk.ts'
import type { Files } from '../../exercises/promises/task.ts'
import { HOME_PROMISE } from '../../lessons/site/features/promises/catalogue.ts'
import { holdWorkers } from './held-workers.ts'
import { type PageOptions, recordTexts, SITE, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())
afterAll(() => site.close())

const ID = 'promise/crash-during-release'

async function openPromise(path: string, options: PageOptions) {
  const { page, complaints } = await site.open(path, options)
  await page.locator('.promise button').click()
  const game = page.locator('.stage-promise')
  const press = (name: string) => game.getByRole('button', { name, exact: true }).click()
  const shows = (hasText: string) => game.locator('.player-heading', { hasText }).waitFor()
  const overflow = () =>
    game.evaluate((one) => [one.scrollWidth - one.clientWidth, one.scrollHeight - one.clientHeight])
  return { page, complaints, game, press, shows, overflow }
}

const LAPTOP = { width: 1366, height: 768 }

test('the keyboard breaks a promise with two faults, between which the time waits, and Undo takes one back', async () => {
  const { page, complaints, game, press, shows, overflow } = await openPromise('/scheduling/priority-and-disruption/', {
    ...LAPTOP,
    theme: 'light',
  })
  const drain = async (node: string) => {
    await game.getByRole('button', { name: new RegExp(`^(Node )?${node}`) }).press('Enter')
    await game.getByRole('menuitem', { name: 'Drain' }).press('Enter')
  }
  await shows('You have 2 faults')
  await drain('node-1')
  await shows('Time waits for you')
  await drain('node-2')
  await shows('Broken')
  expect(await game.locator('.player-actions .main').textContent()).toBe('Repair it')
  expect(await game.locator('.player-value').textContent()).toBe('0')
  expect(await overflow()).toEqual([0, 0])
  expect(await seriousViolations(page)).toEqual([])
  await press('Undo')
  await shows('Time waits for you')
  await page.reload()
  await shows('Time waits for you')
  expect(await game.locator('.player-status').textContent()).toBe('1 fault left')
  await game.getByRole('slider').press('End')
  await shows('That did not break it')
  const playedMoments = await recordTexts(page, '.stage-promise .player-moment')
  const playedStarts = await recordTexts(page, '.stage-promise .player-moment.is-start')
  await game.getByRole('button', { name: 'Let the search try' }).press('Enter')
  await game.locator('button:focus-visible', { hasText: 'Repair it' }).waitFor()
  await game.locator('.player-moment.is-violation').waitFor()
  // The search sends its result again while the counterexample plays, and that must not skip any moment.
  const moments = await playedMoments()
  expect(await playedStarts()).toEqual([moments[0]])
  expect(moments.map((text) => Number.parseInt(text, 10))).toEqual(moments.map((_text, index) => index + 1))
  expect(await overflow()).toEqual([0, 0])
  expect(complaints).toEqual([])
})

test('the first promise is played on a phone in Chinese, without CEL or guards', async () => {
  const { page, complaints, game, press, shows, overflow } = await openPromise('/zh-cn/pods/probes/', { width: 390 })
  await game.locator('.drawing [aria-haspopup]').tap()
  await game.getByRole('menuitem', { name: '卡死' }).tap()
  await shows('被打破')
  expect(await overflow()).toEqual([0, 0])
  expect(await game.locator('.player-legend').textContent()).toBe('茶店 无响应')
  await press('修复它')
  await press('测试修复')
  await shows('你还没有修改文件')
  await press('更多')
  await game.locator('.live-terminal').waitFor()
  expect(await game.locator('.player-cause').count()).toBe(0)
  await press('详情')
  expect(await game.locator('.player-property:not(.is-broken)').count()).toBe(0)
  expect(await game.textContent()).not.toContain('answers(')
  await press('文件')
  expect(await game.textContent()).not.toContain('check.yaml')
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

test('a promise is broken, a repair that never starts is played, and then the same attack fails', async () => {
  const { task, mistakes } = readPromiseFolder(HOME_PROMISE)
  const { page, complaints, game, press, shows, overflow } = await openPromise('/pods/probes/', { ...LAPTOP, cores: 2 })
  const testRepair = async (repair: Files) => {
    await press('Repair it')
    await game.locator('.cm-content').fill(repair['web.yaml'])
    await press('Test the repair')
  }
  await game.locator('.drawing [aria-haspopup]').click()
  await game.getByRole('menuitem', { name: 'Freeze' }).click()
  await testRepair(mistakes['mistakes/no-startup-probe'])
  await shows('the application does not start')
  await shows('liveness probe')
  await game.locator('.player-moment').waitFor()
  expect(await overflow()).toEqual([0, 0])
  await testRepair(mistakes['mistakes/wrong-port'])
  await shows(task.also[1].en)
  expect(await game.locator('.player-title').textContent()).toBe(task.title.en)
  expect(await game.locator('.player-verdict').textContent()).toBe('Repair failed')
  await testRepair(task.solution)
  await game.getByText('This time the promise held').waitFor()
  await shows('Promise kept')
  expect(await game.locator('.player-mark.is-fault').count()).toBe(1)
  expect(await game.locator('.player-line.is-former').count()).toBe(1)
  expect(await overflow()).toEqual([0, 0])
  expect(await seriousViolations(page)).toEqual([])
  await press('Undo')
  await shows('You can attack it by hand too')
  await page.goto(new URL('/skills/', page.url()).href)
  await page.getByText(/Promises\s1\/1/).waitFor()
  expect(complaints).toEqual([])
})

test('a lesson of the core path shows a promise of a later lesson without its condition', async () => {
  const { complaints, game, shows } = await openPromise('/workloads/rollouts/', LAPTOP)
  await shows('Click a Pod')
  expect(await game.locator('.promise-says').count()).toBe(0)
  expect(complaints).toEqual([])
})

test('a promise is written, broken by the search, and repaired, and the work survives a reload', async () => {
  const { condition, solution } = openCatalog(SITE, []).promise(ID)
  const { page, complaints, game, press, shows, overflow } = await openPromise('/beyond/write-the-grader/', LAPTOP)
  const editor = game.locator('.cm-content')
  await editor.fill('pods.size() < 1')
  await press('Test the condition')
  await shows('Too strict')
  await press('Edit the condition')
  await editor.fill(condition.answer)
  await press('Test the condition')
  await press('Attack it')
  await press('Let the search try')
  await press('Repair it')

  await press('Test the repair')
  await shows('Broken')
  await press('Repair it')
  await editor.fill('kind: [')
  await press('Test the repair')
  await shows('No verdict')
  await shows('web.yaml:1')
  await game.locator('.problems').waitFor()
  await press('Hint')
  expect(await overflow()).toEqual([0, 0])
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.getAttribute('.promise', 'data-kept')).toBe('false')
  await editor.fill(solution['web.yaml'])
  await shows('Edit the files until')
  await page.reload()
  await press('Test the repair')
  await shows('Promise kept')

  await press('Edit the files')
  await press('More')
  await press('Reset')
  await press('Reset the files')
  await page.getByText('Export or import').click()
  await page.getByLabel('Your name').fill('Ada')
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByLabel('Your name').press('Enter')])
  expect(JSON.parse(readFileSync(await download.path(), 'utf8')).promises).toEqual([
    { exercise: ID, files: solution, version: 2 },
  ])
  // The home page counts only the promises of the learner's path.
  await page.evaluate(() => localStorage.setItem('kubefold.path', '"testing"'))
  await page.goto(new URL('/', page.url()).href)
  await page.locator(`.module.is-current i.is-done[data-exercise="${ID}"]`).waitFor({ state: 'attached' })
  expect(complaints).toEqual([])
})

test('a learner who is stuck on a condition gets hints, is told about a missing has(), and can stop a search and skip', async () => {
  const { page, complaints, game, press, shows, overflow } = await openPromise('/beyond/write-the-grader/', LAPTOP)
  await press('Hint')
  await press('Hint')
  await game.getByText('One answer is').waitFor()
  await game.locator('.cm-content').fill('pods.all(p, p.status.containerStatuses.size() > 0)')
  expect(await overflow()).toEqual([0, 0])
  const releaseSearch = await holdWorkers(page, '"type":"start"')
  await press('Test the condition')
  await press('Stop the search')
  await releaseSearch()
  await press('Test the condition')
  await shows('could not be evaluated')
  await press('Edit the condition')
  await press('Skip')
  await shows('Click a Pod')
  expect(complaints).toEqual([])
})
