/** A term in the text highlights its parts of the nearest figure. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { figuresOn, visitFigure } from './figure-pages.ts'
import { type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const LESSON = '/before-the-cluster/what-is-kubernetes/'
const FIGURE = '[data-figure=stopped-scheduler]'

const highlighted = (page: Page): Promise<string[]> =>
  page
    .locator('[data-pointed]')
    .evaluateAll((parts) =>
      parts.map((part) => `${part.closest<HTMLElement>('[data-figure]')!.dataset.figure} ${part.dataset.kind}`),
    )

test('the pointer and the focus highlight the parts of a term, and the text stays as it was', async () => {
  const { page, complaints } = await site.open(LESSON)
  const paragraphs = page.locator('.sl-markdown-content > p')
  const texts = await paragraphs.allTextContents()
  for (const figure of await figuresOn(page)) await visitFigure(figure)
  const after = page.locator(`${FIGURE} + p`)
  await after.locator('[data-term=kubelet]').hover()
  await expect.poll(() => highlighted(page)).toEqual(['stopped-scheduler kubelet', 'stopped-scheduler kubelet'])
  await page.mouse.move(0, 0)
  await expect.poll(() => highlighted(page)).toEqual([])
  await after.getByRole('link', { name: 'scheduler' }).focus()
  await expect.poll(() => highlighted(page)).toEqual(['stopped-scheduler scheduler'])
  await page.keyboard.press('Tab')
  await expect.poll(() => highlighted(page)).toEqual(['stopped-scheduler kubelet', 'stopped-scheduler kubelet'])
  expect(await paragraphs.allTextContents()).toEqual(texts)
  expect(await page.locator('span[data-term][tabindex="0"]').count()).toBeLessThanOrEqual(24)
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

test('a tap on a Chinese term highlights its part until the next tap', async () => {
  const { page } = await site.open(`/zh-cn${LESSON}`, { width: 390, height: 844 })
  await visitFigure(page.locator(FIGURE))
  await page.locator(`${FIGURE} + p [data-term=控制器]`).tap()
  await expect.poll(() => highlighted(page)).toEqual(['stopped-scheduler replicaset-controller'])
  await page.locator(`${FIGURE} .live-story`).tap()
  await expect.poll(() => highlighted(page)).toEqual([])
})
