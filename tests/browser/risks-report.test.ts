/** The HTML report of risks, opened as a file. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { risksHtml } from '../../cli/risks/report/html/page.ts'
import { runHtml } from '../../cli/risks/report/html/run-page.ts'
import { riskRunOf, SHOP } from '../../engine/check/report/risks/fixtures.ts'
import { launchChromium, seriousViolations, tabTo } from './site.ts'

const MARKUP = '</script><img src=x onerror=alert(1)>'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-risks-'))
const file = join(folder, 'risks.html')
const address = pathToFileURL(file).href
let browser: Browser

beforeAll(async () => {
  writeFileSync(file, risksHtml(JSON.parse(JSON.stringify(SHOP).replaceAll('is deleted', MARKUP))))
  browser = await launchChromium()
})

afterAll(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true })
})

async function open(options: BrowserContextOptions, events: string[] = []): Promise<Page> {
  const page = await browser.newPage(options)
  page.on('request', (request) => events.push(request.url()))
  page.on('console', (message) => events.push(message.text()))
  page.on('pageerror', (error) => events.push(error.message))
  await page.goto(address)
  return page
}

const namesOfDown = (page: Page) =>
  page.locator('.drawing-box', { hasText: 'down' }).locator('.drawing-name').allTextContents()

test('the keyboard chooses a risk and plays it, markup stays text, and nothing is requested', async () => {
  const events: string[] = []
  const page = await open({ viewport: { width: 1300, height: 900 } }, events)
  const slider = page.getByRole('slider')
  await tabTo(page.getByRole('button', { name: 'risk 3' }))
  await page.keyboard.press('Enter')
  expect(await namesOfDown(page)).toEqual(['shop.example', 'cart'])
  await tabTo(slider)
  await page.keyboard.press('Home')
  expect(await namesOfDown(page)).toEqual([])
  await page.keyboard.press('ArrowRight')
  expect(await page.locator('.player-sentence').textContent()).toBe(`A Pod of cart ${MARKUP}`)
  await page.keyboard.press('End')
  expect(await slider.getAttribute('aria-valuetext')).toMatch(/^1m/)
  await page.getByRole('combobox').selectOption({ label: 'When etcd is rolled out' })
  expect(await page.locator('.player-lead').textContent()).toContain('survives')
  expect(events).toEqual([address])
})

test('a cell of the table opens the player on its experiment', async () => {
  const page = await open({ viewport: { width: 1300, height: 600 } })
  const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: 'cart' }) })
  await row.getByRole('button', { name: 'harmed: cart, Drain' }).press('Enter')
  expect(await namesOfDown(page)).toEqual(['shop.example', 'cart'])
  expect(await page.locator('.player:focus').count()).toBe(1)
  expect((await page.locator('.player-title').boundingBox())!.y).toBeGreaterThan(0)
})

test('without its script, it shows the graph, the risks and no control', async () => {
  const page = await open({ javaScriptEnabled: false })
  expect(await namesOfDown(page)).toEqual(['shop.example', 'db'])
  expect(await page.locator('.risk:visible').count()).toBe(3)
  expect(await page.locator('button:enabled:visible, [role=slider], select:visible').count()).toBe(0)
})

test.each(['dark', 'light'] as const)('it fits a phone and is accessible in the %s theme', async (colorScheme) => {
  const page = await open({ colorScheme, viewport: { width: 390, height: 800 } })
  await page.getByRole('button', { name: 'risk 1' }).click()
  expect((await page.locator('.player-title').boundingBox())!.y).toBeLessThan(400)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  expect(await seriousViolations(page)).toEqual([])
})

test('each of several applications has a working player', async () => {
  const path = join(folder, 'several.html')
  writeFileSync(path, runHtml(riskRunOf(SHOP, { ...SHOP, path: 'billing' }), { exit: 0, failingRisks: [] }, []))
  const events: string[] = []
  const page = await open({}, events)
  await page.goto(pathToFileURL(path).href)
  await page.locator('summary', { hasText: 'billing' }).click()
  const slider = page.frameLocator('iframe[title=billing]').getByRole('slider')
  await slider.press('Home')
  const start = await slider.getAttribute('aria-valuetext')
  await slider.press('End')
  await expect.poll(() => slider.getAttribute('aria-valuetext')).not.toBe(start)
  expect(events.filter((one) => !one.startsWith('file:'))).toEqual([])
})

test('a cell shows the top of a long experiment, and the graph marks what is stuck', async () => {
  const path = join(folder, 'stuck.html')
  const timeline = Array.from({ length: 20 }, (_, at) => ({ at, type: 'violation' as const, message: 'It waits.' }))
  const stuck = { ...SHOP.experiments[2]!, harm: { type: 'stuck' as const }, tracks: [], timeline }
  writeFileSync(path, risksHtml({ ...SHOP, experiments: SHOP.experiments.with(2, stuck) }))
  const page = await open({ viewport: { width: 1300, height: 600 } })
  await page.goto(pathToFileURL(path).href)
  await page.getByRole('button', { name: 'harmed: cart, Drain' }).click()
  expect((await page.getByRole('combobox').boundingBox())!.y).toBeGreaterThanOrEqual(0)
  const names = page.locator('.drawing-box', { hasText: 'stuck' }).locator('.drawing-name')
  await page.getByRole('slider').press('End')
  expect(await names.allTextContents()).toEqual(['cart'])
  await page.getByRole('slider').press('Home')
  expect(await names.count()).toBe(0)
})
