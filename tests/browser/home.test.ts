/** Browser tests for the home page: its live cluster and its curriculum. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { HYDRATED, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

test('the cluster serves requests, replaces a Pod that a key deletes, and stops when paused or off screen', async () => {
  const { page, complaints } = await site.open('/', { width: 390, height: 1000 })
  const box = await page.locator('.live-controls').boundingBox()
  await page.locator('.live-dots[data-moving]').waitFor()
  await page.getByRole('button', { name: 'Delete a Pod' }).press('Enter')
  await page.getByText(/^kubectl delete pod web-/).waitFor()
  await page.getByText('so it started a third').waitFor()
  expect(await page.locator(':focus').textContent()).toBe('Delete a Pod')
  expect(await page.locator('.live-controls').boundingBox()).toEqual(box)
  // The last dot is gone only if no further request is sent.
  const lastDot = page.locator('.live-dots[data-moving]')
  await page.getByRole('button', { name: 'Pause' }).tap()
  await lastDot.waitFor({ state: 'detached' })
  await page.getByRole('button', { name: 'Cut off a node' }).tap()
  await page.locator('[data-measure=failed].is-bad').waitFor()
  await page.locator('.module').last().scrollIntoViewIfNeeded()
  await lastDot.waitFor({ state: 'detached' })
  expect(await seriousViolations(page)).toEqual([])
  const { height: promiseHeight } = await page.locator('.home-promise').boundingBox()
  expect(promiseHeight).toBeLessThan(844)
  expect((await page.evaluate(() => document.documentElement.scrollHeight)) - promiseHeight).toBeLessThan(3750)
  expect(complaints).toEqual([])
})

test.each(['reduced motion', 'Save-Data'])('with %s the engine loads only when asked', async (preference) => {
  const { page } = await site.open('/favicon.svg')
  if (preference === 'reduced motion') await page.emulateMedia({ reducedMotion: 'reduce' })
  else await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
  await page.goto(`${site.address}zh-cn/`)
  await page.locator(`${HYDRATED} .live`).waitFor()
  await page.waitForTimeout(400)
  expect(await page.locator('.live').getAttribute('data-state')).toBe('still')
  expect(page.workers()).toEqual([])
  await page.getByRole('button', { name: '滚动更新' }).click()
  await page.getByText('Deployment 每次启动一个新 Pod').waitFor()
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

test('a promise is broken and shrunk, and its run opens in the player', async () => {
  const { page, complaints } = await site.open('/')
  await page.locator('.home-promise').scrollIntoViewIfNeeded()
  await page
    .locator(`${HYDRATED} .search-shrinking`)
    .getByText(/\d faults to 2/)
    .waitFor()
  await page.getByRole('button', { name: 'Watch it break' }).click()
  await page.locator('.player').getByText('Two web Pods are always ready').first().waitFor()
  expect(complaints).toEqual([])
})
