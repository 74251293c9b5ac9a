/** The live player on its own page: edits, panes, the fix and links. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { replayLink } from '../../engine/check/checks/link.ts'
import { runInUrl } from '../../lessons/site/features/player/link.ts'
import links from '../compatibility/testdata/run-links-1.json' with { type: 'json' }
import { SCREENSHOT_DIR, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())
afterAll(() => site.close())

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const shows = (page: Page, selector: string, hasText: string | RegExp) =>
  page.locator(selector, { hasText }).first().waitFor()

test('the link of kubefold check opens the player, whose panes follow the moment, and whose faults can be switched off and moved', async () => {
  const { page, complaints } = await site.open(links.printed, { theme: 'light' })
  await shows(page, '.player-verdict', 'Broken')
  await page.locator('.player-moment.is-violation').waitFor()
  await press(page, 'More')
  await shows(page, '.player-cure', 'cure')
  expect(await seriousViolations(page)).toEqual([])
  await press(page, 'Terminal')
  await page.keyboard.type('kubectl get pods')
  await page.keyboard.press('Enter')
  await shows(page, '.live-terminal pre', '0/1')
  await page.getByRole('slider').first().press('Home')
  await shows(page, '.live-terminal pre', /1\/1 +Running/)
  await press(page, 'Faults')
  await page.locator('.player').getByRole('checkbox').click()
  expect(await page.textContent('.player-verdict')).not.toContain('Broken')
  await shows(page, '.player-verdict', 'Held')
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'live-player.png'), fullPage: true })
  await press(page, 'Back to the original run')
  await shows(page, '.player-verdict', 'Broken')
  await page.getByLabel('Start, in seconds').fill('7')
  await page.keyboard.press('Enter')
  await press(page, 'Details')
  await shows(page, '.player-summary', 'At 7')
  expect(complaints).toEqual([])
})

test('a link carries a moved fault, a condition, the fix and the moment, also to a phone in the other language', async () => {
  const { page } = await site.open(replayLink({ ...(await runInUrl(links.shared)), view: undefined }, '/player/'))
  await press(page, 'More')
  await press(page, 'Faults')
  await page.getByLabel('Start, in seconds').press('ArrowUp')
  await shows(page, '.player-lead', 'The faults differ')
  await press(page, 'Conditions')
  await page.locator('.live-conditions .cm-content').fill('pods.ready(.size() + 40')
  await press(page, 'Add a chart')
  await shows(page, '.live-conditions', /column/i)
  // `fill` selects the text behind the editor's back, and that selection can be lost when the editor underlines the error.
  await page.locator('.live-conditions .cm-content').press('ControlOrMeta+a')
  await page.keyboard.insertText('pods.ready().size() + 40')
  await expect.poll(() => page.textContent('.live-conditions .cm-content')).toBe('pods.ready().size() + 40')
  await press(page, 'Add a chart')
  await shows(page, '.live-conditions output', '40')
  await press(page, 'Try the fix')
  await shows(page, '.player-lead', 'not a proof')
  await page.getByRole('slider').first().press('Home')
  await press(page, 'Share')
  await shows(page, '.player-pane', 'The link contains check.yaml, manifests.yaml')
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'live-player-fix.png'), fullPage: true })
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()))
  const { page: phone, complaints } = await site.open(`/zh-cn/player/${hash}`, { width: 390, theme: 'dark' })
  await shows(phone, '.player-lead', /与原始运行不同.*不是证明/)
  await press(phone, '更多')
  await press(phone, '条件')
  await shows(phone, '.live-conditions output', '42')
  expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  expect(await seriousViolations(phone)).toEqual([])
  await phone.screenshot({ path: join(SCREENSHOT_DIR, 'live-player-phone.png'), fullPage: true })
  expect(await phone.getByRole('link', { name: '编辑文件' }).getAttribute('href')).toBe(`/zh-cn/checks/${hash}`)
  expect(complaints).toEqual([])
})

test('a damaged link says what is wrong, and one with a Secret is shared only on request', async () => {
  const link = await runInUrl(links.printed)
  const { page } = await site.open(links.shared.slice(0, -40))
  await shows(page, '[role=alert]', 'This link is incomplete')
  const plan = { seed: 1, faults: [{ ...link.plan.faults[0], fault: 'Flood' }] }
  await page.goto(replayLink({ ...link, plan }, page.url()))
  await shows(page, '[role=alert]', 'plan.faults.0.fault')
  const files = { ...link.source.files, 'db.yaml': 'kind: Secret\nstringData: {password: Zq7madeupX9wk}' }
  await page.goto(replayLink({ ...link, source: { ...link.source, files } }, page.url()))
  await press(page, 'More')
  await press(page, 'Files')
  await shows(page, '.live-files', 'db.yaml')
  expect(await page.textContent('.live-files')).not.toContain('Zq7madeupX9wk')
  await press(page, 'Share')
  await press(page, 'Copy the link with its Secrets')
  await shows(page, '.player-pane', 'can read its Secrets')
})
