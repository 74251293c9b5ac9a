/** The picture of the first lesson, after the reader has opened the Tea Shop. */
import type { Locator, Page } from 'playwright-core'
import { RECENT_VISITS } from '../../lessons/site/features/storefront/recent-visits.ts'
import { runCommand, startSite, waitForPresent, waitForPrompt } from '../../tests/browser/site.ts'

/** The cluster follows real time. This pauses it and rewinds it to its start, so that every run shows the same ages and names. */
async function stopClockAtStart(page: Page): Promise<void> {
  await page
    .locator('.stage-actions')
    .getByText(/00:(?!00)\d\d/)
    .waitFor()
  await page.keyboard.press('Alt+KeyP')
  await page.locator('.time-bar .scrubber').press('Home')
  await page.getByRole('button', { name: 'Undo to here' }).click()
  await waitForPresent(page)
}

/** The shop's window also follows real time. This fills its strip of visits, and ends on a visit that `pod` has served. */
async function reloadShop(shop: Locator, pod: string): Promise<void> {
  const allServed = shop.getByText(`${RECENT_VISITS}/${RECENT_VISITS} served`)
  for (let visits = 0; visits < 3 * RECENT_VISITS; visits++) {
    await shop.getByRole('button', { name: 'Reload' }).click()
    await shop.page().waitForTimeout(200)
    if ((await allServed.isVisible()) && (await shop.getByText(pod).isVisible())) return
  }
  throw new Error(`The Pod ${pod} never served the shop's page.`)
}

async function moveSplitter(page: Page, orientation: string, key: string, presses: number): Promise<void> {
  const splitter = page.locator(`.splitter[aria-orientation=${orientation}]:visible`)
  for (let press = 0; press < presses; press++) await splitter.press(key)
}

export async function workspace(): Promise<Buffer> {
  const site = await startSite()
  try {
    const { page } = await site.open('/', { width: 1200, height: 780 })
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.goto(new URL('before-the-cluster/what-is-kubernetes/', site.address).href)
    await waitForPrompt(page)
    await stopClockAtStart(page)
    // The Map and the terminal get the room to show all of their text.
    await moveSplitter(page, 'vertical', 'ArrowLeft', 2)
    await runCommand(page, 'kubectl apply -f shop/')
    // The terminal has a splitter only once a typed command has opened it.
    await moveSplitter(page, 'horizontal', 'ArrowDown', 8)
    await page.getByRole('button', { name: 'Wait 30 seconds' }).click()
    await page.locator('.stage-actions').getByText('00:30').waitFor()
    const id = await page.locator('.map [data-id^="pods default/web-"]').first().getAttribute('data-id')
    await reloadShop(page.locator('.stage .live-shop'), id!.replace('pods default/', ''))
    await runCommand(page, 'kubectl get pods')
    return await page.screenshot({ animations: 'disabled' })
  } finally {
    await site.close()
  }
}
