/** What a learner sees when a part of the site cannot be downloaded. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  openMenu,
  openPane,
  runCommand,
  type Site,
  startCommand,
  startSite,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

async function playgroundWithWork() {
  const opened = await site.open('/playground/')
  await waitForPrompt(opened.page)
  await runCommand(opened.page, 'echo kept > notes.txt; echo written-$((1 + 1))')
  await waitForOutput(opened.page, /written-2/)
  return opened
}

test('a command whose code cannot be downloaded runs when the network returns', async () => {
  const { page, context } = await playgroundWithWork()
  await context.route(/\/_astro\//, (route) => route.abort())
  await startCommand(page, 'helm version; cat notes.txt | tr a-z A-Z')
  await page.locator('.download-failed').waitFor()
  expect(await page.locator('.crashed').count()).toBe(0)
  await context.unrouteAll()
  await page.evaluate(() => dispatchEvent(new Event('online')))
  await waitForOutput(page, /BuildInfo.*KEPT/s)
  expect(await page.locator('.download-failed').count()).toBe(0)
})

test('after the site was published again, a reload keeps the work', async () => {
  const { page, context } = await playgroundWithWork()
  await openMenu(page)
  await context.route(/\/_astro\//, (route) => route.fulfill({ status: 404 }))
  await openPane(page, 'Table')
  await page.locator('.upper .not-loaded').waitFor()
  await startCommand(page, 'helm version')
  const notice = page.locator('.download-failed')
  await notice.getByRole('button', { name: 'Try again' }).click()
  await notice.waitFor()
  await context.unrouteAll()
  await Promise.all([page.waitForEvent('load'), notice.getByRole('button', { name: 'Reload the page' }).click()])
  await waitForOutput(page, /written-2/)
  expect(await page.locator('.crashed, .download-failed').count()).toBe(0)
})
