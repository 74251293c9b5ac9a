/** A search in real workers: it can be watched, stopped and reloaded. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { sourceWith, webCheckYaml, webYaml } from '../../lessons/site/features/search/fixtures.ts'
import { type OpenedPage, type Site, seriousViolations, startSite, typeInto } from './site.ts'
import { openInWorkbench, SEARCH_BUTTON } from './workbench-search.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

async function startSearch(spec: string): Promise<OpenedPage> {
  const opened = await site.open('about:blank')
  await openInWorkbench(opened.page, site.address, sourceWith(webCheckYaml(spec), webYaml(1)), 2)
  await opened.page.click(SEARCH_BUTTON)
  return opened
}

const waitForStatus = (page: Page, status: string): Promise<void> =>
  page.locator(`.search-view[data-status=${status}]`).waitFor()

const storedEntryCount = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const resultOf = <Result>(request: IDBRequest<Result>) =>
      new Promise<Result>((resolve) => request.addEventListener('success', () => resolve(request.result)))
    const database = await resultOf(indexedDB.open('kubefold-searches'))
    return resultOf(database.transaction('searches').objectStore('searches').count())
  })

test('a search that Stop or a reload ends is shown as stopped, and its runs can be played', async () => {
  const { page, complaints } = await startSearch(
    'runs: 100000, faults: {kinds: [PodDeletion]}, expect: [{always: "pods.size() < 9"}]',
  )
  const cells = page.locator('.search-cell')
  await cells.nth(5).waitFor()
  await page.click('.search-stop')
  await waitForStatus(page, 'stopped')
  const count = await page.textContent('.search-count')
  await cells.first().press('End')
  await page.keyboard.press('Enter')
  await page.locator('.search-view .player').waitFor()
  await page.reload()
  await waitForStatus(page, 'stopped')
  expect(await page.textContent('.search-count')).toBe(count)
  await page.click(SEARCH_BUTTON)
  await page.locator('[data-status=running] .search-cell').first().waitFor()
  await page.reload()
  expect(await page.textContent('.search-verdict')).toBe('Stopped, so there is no verdict')
  expect(complaints).toEqual([])
})

test('a reload shows the stored counterexample, an edit marks it as out of date, and Erase removes it', async () => {
  const { page, complaints } = await startSearch(
    'faults: {kinds: [NodeDrain]}, expect: [{always: "pods.ready().size() > 0"}]',
  )
  await waitForStatus(page, 'done')
  await page.locator('.search-view .player').waitFor()
  const shown = await page.textContent('.search-summary')
  expect(shown).toMatch(/^Broken in run \d+/)
  expect(await page.locator('.search-check > :has(.player) ~ .search-summary .search-cell').count()).toBeGreaterThan(1)
  expect(await seriousViolations(page)).toEqual([])
  await page.reload()
  expect(await page.textContent('.search-summary')).toBe(shown)
  await page.locator('.search-view[data-stale=false] .player').waitFor()
  await typeInto(page.locator('.cm-content').first(), ' ')
  await page.locator('.search-stale').waitFor()
  await page.goto(new URL('skills/', site.address).href)
  await page.click('.progress-menu > summary')
  await page.getByRole('button', { name: 'Erase', exact: true }).click()
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Erase all progress' }).click()])
  expect(await storedEntryCount(page)).toBe(0)
  expect(complaints).toEqual([])
})

test('a search with one run shows only the player if it fails, and offers to play the run if it holds', async () => {
  const { page: broken } = await startSearch('runs: 1, expect: [{always: "pods.size() > 5"}]')
  await broken.locator('.search-view[data-status=done] .player').waitFor()
  expect(await broken.locator('.search-head, .search-cell').count()).toBe(0)
  const { page: held } = await startSearch('runs: 1, expect: [{always: "pods.size() < 5"}]')
  await held.getByRole('button', { name: 'Play the run' }).click()
  await held.locator('.search-view .player').waitFor()
  expect(await held.textContent('.search-verdict')).toBe('Held in 1 run')
  expect(await held.locator('.search-cell').count()).toBe(0)
})

test('a worker that cannot be loaded is reported', async () => {
  const { page, context } = await site.open('about:blank')
  await context.route(/\/worker-[^/]*\.js$/, (route) => route.abort())
  await openInWorkbench(page, site.address, sourceWith(webYaml(1)), 2)
  await page.click(SEARCH_BUTTON)
  expect(await page.textContent('.search-view [role=alert]')).toContain('The search failed')
})
