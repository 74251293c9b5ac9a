/** A prediction takes an answer with one click or key, with and without JavaScript. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type Site, startSite, waitForPrompt } from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const LESSON = '/before-the-cluster/what-is-kubernetes/'

function partsOf(page: Page) {
  const output = page.locator('.choices + .expressive-code .ec-line', { hasText: 'Running' }).first()
  const explanation = page.locator('.prediction > p').first()
  return {
    choices: page.locator('.choices summary'),
    verdicts: () => page.locator('.choices > p:visible').allTextContents(),
    shown: async () => ({ output: await output.isVisible(), explanation: await explanation.isVisible() }),
  }
}

const NOTHING = { output: false, explanation: false }
const BOTH = { output: true, explanation: true }

test('a choice shows its verdict, the output and the answer, and moving among the choices shows nothing', async () => {
  const { page, complaints } = await site.open(LESSON)
  await waitForPrompt(page)
  const { choices, verdicts, shown } = partsOf(page)
  await choices.first().focus()
  for (const key of ['ArrowRight', 'ArrowDown', 'Tab', 'Shift+Tab']) await page.keyboard.press(key)
  expect(await verdicts()).toEqual([])
  expect(await shown()).toEqual(NOTHING)

  await page.keyboard.press('Enter')
  await page.locator('.prediction[open]').waitFor()
  expect(await verdicts()).toEqual([expect.stringMatching(/^Not quite\. With Docker/)])
  expect(await shown()).toEqual(BOTH)

  await choices.nth(1).click()
  expect(await verdicts()).toEqual(['That is right.'])

  await page.locator('.prediction summary').click()
  await expect.poll(shown).toEqual(NOTHING)
  expect(await verdicts()).toEqual([])
  expect(complaints).toEqual([])
})

test.each(['', '/zh-cn'])('a choice in %j works on a phone without JavaScript', async (locale) => {
  const { context } = await site.open('/no-such-page/')
  const page = await context.browser()!.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 800 } })
  await page.goto(new URL(`.${locale}${LESSON}`, site.address).href)
  const { choices, verdicts, shown } = partsOf(page)
  expect(await shown()).toEqual(NOTHING)
  const before = (await choices.last().boundingBox())!
  expect(before.x + before.width).toBeLessThanOrEqual(390)

  await choices.last().press('Enter')
  expect(await verdicts()).toHaveLength(1)
  expect((await choices.last().boundingBox())!.width).toBeCloseTo(before.width, 0)
  expect(await page.locator('.choices + .expressive-code .ec-line:not(.input)').first().isVisible()).toBe(true)
  // Playwright may count the content of a `details` element without `open` as hidden, so this measures it.
  const answer = (await page.locator('.prediction').boundingBox())!
  const summary = (await page.locator('.prediction summary').boundingBox())!
  expect(answer.height - summary.height).toBeGreaterThan(80)
  await page.close()
})

test('a choice before a figure opens only the answer below that figure', async () => {
  const { page } = await site.open('/workloads/deployments/')
  await waitForPrompt(page)
  await page.locator('.choices summary', { hasText: 'In seconds' }).click()
  await page.locator('[data-figure=lost-node] + .prediction[open]').waitFor()
  expect(await page.locator('.prediction[open]').count()).toBe(1)
})
