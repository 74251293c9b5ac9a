/** Browser tests for the course's look: its typeface and icons, the home page's pictures, and the marks of progress. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { STRINGS } from '../../lessons/site/ui/strings.ts'
import { runCommand, type Site, seriousViolations, startSite, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

test('the prose and a figure give a Service the same outline, in the typeface of the site', async () => {
  const { page, complaints } = await site.open('/networking/services/')
  const pathOf = (selector: string) => page.locator(`${selector} path`).first().getAttribute('d')
  const strokesOf = (path: string | null) => path!.replace(/[^a-z]/gi, '')
  expect(strokesOf(await pathOf('.drawing [data-shape=Service]'))).toBe(
    strokesOf(await pathOf('.kind-name[data-kind=Service] .kind-icon')),
  )
  expect(await page.locator('svg.kind-icon:not([aria-hidden=true])').count()).toBe(0)
  expect(await page.evaluate(async () => (await document.fonts.load('1em Figtree')).length)).toBe(1)
  expect(complaints).toEqual([])
})

test('the home page shows the terminal and the shop, open and without its database', async () => {
  const { page } = await site.open('/zh-cn/')
  expect(await page.locator('.showcase pre').first().textContent()).toContain('deployment.apps/web created')
  expect(await page.locator('.showcase [data-outcome=shop] .shop-product').count()).toBe(3)
  expect(await page.locator('.showcase [data-outcome=database-error]').isVisible()).toBe(true)
})

/** Solves every exercise of the chapter on networking, except that on Services. */
const solveOtherLessons = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const links = document.querySelectorAll<HTMLElement>(
      '.module:has([data-lesson="networking/services"]) .lesson-card',
    )
    const others = [...links].filter(({ dataset }) => dataset.lesson !== 'networking/services')
    localStorage.setItem('kubefold.path', '"all"')
    const exercises = Object.fromEntries(others.map(({ dataset }) => [dataset.exercise, { done: true }]))
    localStorage.setItem('kubefold.progress', JSON.stringify({ format: 'kubefold progress 1', exercises }))
  })

test('the last exercise of a chapter is announced once, and the chapter keeps its seal', async () => {
  const { page, complaints } = await site.open('/zh-cn/')
  await solveOtherLessons(page)
  await page.reload()
  await page.locator('.lesson-card .solved').first().waitFor({ state: 'attached' })
  expect(await page.locator('.is-chapter').count()).toBe(0)

  await page.goto(`${site.address}zh-cn/networking/services/`)
  await waitForPrompt(page)
  await page.locator('.exercise h3').hover()
  await page.getByRole('button', { name: STRINGS['zh-cn'].startExercise, disabled: false }).press('Enter')
  await page.locator('.exercise footer').waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl set selector service web app=web')
  await runCommand(page, `kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`)
  await runCommand(page, `kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`)
  await runCommand(page, 'kubectl expose deployment cart --name=cart-api --port=8080 --target-port=80')
  await page.locator('.answer input').fill('cart-api.default')
  await page.locator('.answer input').press('Enter')
  await page.locator('body > [role=status]', { hasText: '本章完成：网络' }).waitFor({ state: 'attached' })
  expect(await page.locator('.achievement-lessons a:not(.is-done)').count()).toBe(0)
  expect(await seriousViolations(page)).toEqual([])
  await page.locator('.lesson-menu summary').press('Enter')
  await page.locator('.lesson-menu h2:has(.is-chapter)', { hasText: '网络' }).waitFor()
  expect(complaints).toEqual([])

  await page.reload()
  await page.locator('.achievement:not(.is-new) .is-chapter').waitFor()
  await page.goto(`${site.address}zh-cn/`)
  expect(await page.locator('.module summary:has(.is-chapter)').textContent()).toContain('网络')
})
