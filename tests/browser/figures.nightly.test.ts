/** Browser tests for the figures of the lessons. tests/course/figures.nightly.test.ts checks what each one shows. */
import type { Locator } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { controlsOf, FIGURE_PAGES, figuresOn, moveControl, visitFigure } from './figure-pages.ts'
import { sharedTab } from './shared-tab.ts'
import { runCommand, type Site, seriousViolations, startSite, waitForOutput, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

/** A picture has a twin of its own. All other drawings share one. */
async function expectTextTwin(figure: Locator): Promise<void> {
  const pictures = figure.locator('.live-picture')
  const hasPicture = (await pictures.count()) > 0
  await figure.getByRole('button', { name: 'As text' }).press('Enter')
  if (hasPicture) expect(await pictures.nth(1).textContent()).toMatch(/\w{3}/)
  else expect(await figure.locator('.live-twin').textContent()).toMatch(/node-1|control-plane/)
}

describe('on a phone', () => {
  const visit = sharedTab({ width: 390, height: 844 })

  test.each(FIGURE_PAGES)('the figures of /%s fit a phone, and work by keyboard', async (path) => {
    const theme = FIGURE_PAGES.indexOf(path) % 2 === 0 ? 'light' : 'dark'
    const { page, complaints } = await visit(path, theme)
    const figures = await figuresOn(page)
    expect(figures).not.toEqual([])
    for (const figure of figures) {
      await visitFigure(figure)
      for (const control of await controlsOf(figure)) await moveControl(control)
      await expectTextTwin(figure)
      expect(await figure.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
    }
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
    expect(await seriousViolations(page)).toEqual([])
    expect(await page.locator('.live [role=alert]').allTextContents()).toEqual([])
    expect(complaints).toEqual([])
  })
})

test('the first frame of every figure fits a screen of 1366 × 650 in both languages, also beside the workspace', async () => {
  const { context } = await site.open('/no-such-page/')
  const page = await context
    .browser()!
    .newPage({ javaScriptEnabled: false, reducedMotion: 'reduce', viewport: { width: 1366, height: 650 } })
  const tooLarge: string[] = []
  for (const path of FIGURE_PAGES.flatMap((path) => [path, `zh-cn/${path}`])) {
    await page.goto(site.address + path)
    await figuresOn(page)
    const figures = await page.evaluate(() =>
      ['closed', 'open'].flatMap((workspace) =>
        [...document.querySelectorAll<HTMLElement>('[data-figure]')].map((figure) => {
          figure.closest('[data-workspace]')?.setAttribute('data-workspace', workspace)
          const { left, right, width, height } = figure.getBoundingClientRect()
          const room = innerHeight - document.querySelector('header.header')!.clientHeight
          return {
            name: `${figure.dataset.figure} is ${width} × ${height}`,
            fits: height <= room && left >= 0 && right <= innerWidth,
          }
        }),
      ),
    )
    expect(figures).not.toEqual([])
    tooLarge.push(...figures.filter(({ fits }) => !fits).map(({ name }) => `${path}: ${name}`))
  }
  expect(tooLarge).toEqual([])
})

test('a figure opens in a terminal as the reader left it', async () => {
  const { page, context } = await site.open('/workloads/rollouts/')
  const figure = page.locator('[data-figure=rollout-strategy]')
  await visitFigure(figure)
  await figure.getByRole('button', { name: 'Release version 2' }).click()
  const opening = context.waitForEvent('page')
  await figure.getByRole('button', { name: 'Open in a terminal' }).click()
  const terminal = await opening
  await terminal.waitForURL(/playground\/#s=/)
  await waitForPrompt(terminal)
  await runCommand(terminal, 'kubectl get deployment web -o wide')
  expect(await waitForOutput(terminal, /SELECTOR/)).toMatch(/shop:2 +app=web/)
})

test('a click deletes a Pod, whose replacement gets the next letter, and the drawing keeps its height', async () => {
  const { page } = await site.open('/workloads/deployments/')
  const figure = page.locator('[data-figure=deployment-replicas]')
  await visitFigure(figure)
  const drawing = figure.locator('.drawing')
  const { height } = (await drawing.boundingBox())!
  await drawing.getByRole('button', { name: /web A, Ready, web-\w+-\w{5}/ }).click()
  const names = async (): Promise<string[]> =>
    (await drawing.locator('[data-kind=Pod] .drawing-name').allTextContents()).sort()
  await expect.poll(names, { timeout: 30_000 }).toEqual(['web B'])
  expect((await drawing.boundingBox())!.height).toBe(height)
})
