/** The gallery of failure case studies: its index leads to a page, which replays its counterexample. */
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  seriousViolations,
  startSite,
  terminalText,
  waitForPresent,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterAll(() => site.close())

test('a gallery page replays its counterexample up to the violation', async () => {
  const { page, complaints } = await site.open('/checks/', { theme: 'light' })
  await page.locator('.top-links summary').getByText('Reference').click()
  await page.getByRole('link', { name: 'Failure case studies', exact: true }).click()
  await page.getByRole('link', { name: 'Two spread constraints leave a Pod Pending' }).click()
  await page.waitForURL(/\/gallery\/[^/]+\/$/)
  await page.locator('.counterexample .replay').click()
  await page.locator('.counterexample .violation[aria-current="true"]').waitFor()
  await page.locator('.map .pod.waiting').waitFor()
  await waitForPresent(page)
  await runCommand(page, 'kubectl get pods')
  expect(await terminalText(page)).toContain('Pending')
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'gallery.png') })
  expect(await seriousViolations(page)).toEqual([])
  await page.locator('.counterexample li button', { hasText: 'is Ready' }).last().click()
  await page.locator('.counterexample [aria-current="true"]', { hasText: 'is Ready' }).waitFor()
  await page.locator('.map .pod').first().waitFor()
  await page.locator('.map .pod.waiting').waitFor({ state: 'detached' })
  expect(complaints).toEqual([])
})
