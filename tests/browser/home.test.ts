/** Browser tests for the home page: its figure, its promise and its curriculum. */
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { visitFigure } from './figure-pages.ts'
import { HYDRATED, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const GAME = `${HYDRATED} .promise-game`

const FIGURE = '[data-figure=self-healing]'

test.each([
  ['/', 'Delete a Pod', /Controller: .*creates web D/],
  ['/zh-cn/', '删除 Pod', /控制器.*创建 web D/],
])('%s opens with a figure in which a controller replaces a Pod', async (path, button, act) => {
  const { page, complaints } = await site.open(path, { width: 1366, height: 768 })
  const figure = page.locator(FIGURE)
  const { y, height } = (await figure.boundingBox())!
  expect(y + height).toBeLessThanOrEqual(768)
  expect(await page.locator('.hero').textContent()).not.toMatch(/fault|search|PodDisruptionBudget|故障|搜索/)
  await visitFigure(figure)
  await figure.getByRole('button', { name: button, exact: true }).click()
  await figure.locator('.act-list li', { hasText: act }).waitFor({ state: 'attached' })
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

async function visitPromise(page: Page): Promise<Locator> {
  await page.locator('.promise-game').scrollIntoViewIfNeeded()
  await page.locator(GAME).waitFor()
  return page.locator(GAME)
}

test('a frozen server breaks the promise, and a link leads to its lesson on the core path', async () => {
  const { page, complaints } = await site.open('/', { width: 1366, height: 768 })
  const game = await visitPromise(page)
  const { height } = (await game.boundingBox())!
  await game.locator('.drawing [aria-haspopup]').click()
  await game.getByRole('menuitem', { name: 'Freeze' }).click()
  await game.getByText('You broke it.').waitFor()
  const link = game.getByRole('link', { name: 'Learn to repair it' })
  await link.waitFor()
  expect((await game.boundingBox())!.height).toBe(height)
  expect(await seriousViolations(page)).toEqual([])
  await link.click()
  await page.locator('.promise', { hasText: 'The shop is back within two minutes' }).waitFor()
  await page.getByRole('link', { name: /^The core path: \d+ of \d+$/ }).waitFor()
  expect(complaints).toEqual([])
})

test('on a phone the figure and the promise each fit the screen, and the engine loads only when it is needed', async () => {
  const { page, complaints } = await site.open('/favicon.svg', { width: 390, height: 750 })
  // The figure then waits for the reader, and does not ask for the engine at the end of its recorded opening.
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(`${site.address}zh-cn/`)
  expect((await page.locator(FIGURE).boundingBox())!.height).toBeLessThan(700)
  const game = await visitPromise(page)
  expect((await game.boundingBox())!.height).toBeLessThan(700)
  await page.waitForLoadState('networkidle')
  expect(page.workers()).toEqual([])
  await game.locator('.drawing [aria-haspopup]').press('Enter')
  await game.getByRole('menuitem').first().press('Enter')
  await game.locator('.player-mark.is-fault').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  const size = await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight])
  expect(size[0]).toBe(390)
  expect(size[1]).toBeLessThan(3750)
  expect(complaints).toEqual([])
})

test('the clusters of the figure and of the promise are drawn while no script has loaded', async () => {
  const { page } = await site.open('/favicon.svg')
  await page.route('**/*.js', (route) => route.abort())
  await page.goto(site.address)
  expect(await page.locator(`${FIGURE} [data-kind=Pod]:visible`).count()).toBe(3)
  expect(await page.locator('.promise-game [data-kind=Pod]:visible').count()).toBe(1)
})

test('the home page, the next lesson and the progress follow the chosen path', async () => {
  const { page, complaints } = await site.open('/api/apply/')
  const next = page.locator('.lesson-links [rel=next]:visible')
  expect(await next.getAttribute('href')).toBe('/workloads/deployments/')
  await page.getByRole('link', { name: /^The core path: 8 of \d+$/ }).click()
  await page.locator('.path:has(#cka)').getByRole('button', { name: 'Follow this path' }).click()
  expect(await seriousViolations(page)).toEqual([])
  await page.goto(`${site.address}workloads/daemonsets-and-static-pods/`)
  await page.getByRole('link', { name: /^CKA: \d+ of \d+$/ }).waitFor()
  await page.goto(`${site.address}skills/`)
  await page.getByRole('heading', { name: 'Your progress: CKA' }).waitFor()
  await page.goto(site.address)
  await page.getByRole('heading', { name: 'CKA', exact: true }).waitFor()
  expect(await page.locator('.lesson-card[aria-current]').getAttribute('data-lesson')).toMatch(/daemonsets/)
  expect(complaints).toEqual([])
})

test('the primary action follows the learner: the first lesson, the one being worked on, and then a review', async () => {
  const { page, complaints } = await site.open('/', { width: 390, height: 750 })
  const action = page.locator('.primary-action')
  expect(await action.textContent()).toBe('Start learning')
  await page.evaluate(() => {
    const quizzes = [{ lesson: 'pods/probes', question: 0, choice: 0, at: 1, isCorrect: true }]
    localStorage.setItem('kubefold.practice', JSON.stringify({ format: 'kubefold practice 2', answers: [], quizzes }))
    localStorage.setItem('kubefold.last-lesson', '"pods/probes"')
  })
  await page.reload()
  await page.getByText('This is the next exercise that you have not solved.').waitFor()
  expect(await action.getAttribute('href')).toBe('/pods/probes/')
  await page.evaluate(() => {
    const ids = [...document.querySelectorAll<HTMLElement>('.lesson-card')].map(({ dataset }) => dataset.exercise)
    const solved = ids.slice(0, 8).map((id) => [id, { done: true, met: [], hints: [], answers: {} }])
    const progress = { format: 'kubefold progress 1', exercises: Object.fromEntries(solved) }
    localStorage.setItem('kubefold.progress', JSON.stringify(progress))
  })
  await page.reload()
  await page.getByText(/^Today: \d+ tasks, about \d+ minutes\.$/).waitFor()
  expect(await action.getAttribute('href')).toBe('/review/')
  expect(complaints).toEqual([])
})
