/** The gallery of failure case studies: its index leads to a page, which replays its counterexample. */
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { SCREENSHOT_DIR, type Site, seriousViolations, startSite } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterAll(() => site.close())

test('a gallery page replays its counterexample up to the violation, and then its fixed twin', async () => {
  const { page, complaints } = await site.open('/checks/', { theme: 'light' })
  await page.locator('.top-links summary').getByText('Reference').click()
  await page.getByRole('link', { name: 'Failure case studies', exact: true }).click()
  await page.getByRole('link', { name: 'Two spread constraints leave a Pod Pending' }).click()
  await page.waitForURL(/\/gallery\/[^/]+\/$/)
  await page.locator('.player-moment.is-violation').waitFor()
  expect(page.workers()).toEqual([])
  const more = page.locator('.player-actions [aria-expanded]')
  await more.click()
  await page.getByRole('button', { name: 'Terminal', exact: true }).click()
  await page.getByRole('button', { name: 'kubectl get pods' }).click()
  await page.locator('.live-terminal pre', { hasText: 'Pending' }).waitFor()
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'gallery.png'), fullPage: true })
  expect(await seriousViolations(page)).toEqual([])
  await more.click()
  const pending = page.locator('.player [data-kind=Pod]', { hasText: 'Pending' })
  await pending.waitFor()
  await page.getByRole('button', { name: 'Try the fix' }).click()
  await page.locator('.player-verdict', { hasText: 'Held' }).waitFor()
  await pending.waitFor({ state: 'detached' })
  expect(complaints).toEqual([])
})
