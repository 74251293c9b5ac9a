/** The shop's page follows the learner's cluster, and its visits leave that cluster alone. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openPane, runCommand, type Site, seriousViolations, startSite, waitForPrompt } from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})
afterAll(() => site.close())

test('the shop opens with its files, and fails without its database', async () => {
  const { page, complaints } = await site.open('/project/releases/', { width: 1366, height: 650 })
  const shop = page.locator('.stage .live-shop')
  await shop.getByText('ERR_NAME_NOT_RESOLVED').waitFor()
  await page.locator('.project-files code', { hasText: 'db.yaml' }).waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl apply -f shop')
  await shop.getByText('0 orders').waitFor()
  await runCommand(page, 'kubectl delete service db')
  await shop.getByText('has no Service named db').waitFor()
  expect(await shop.getByRole('status').textContent()).toBe('Error establishing a database connection')
  expect(await seriousViolations(page)).toEqual([])

  await page.keyboard.press('Alt+KeyP')
  const hash = () => page.evaluate('kubefoldHash()')
  const before = await hash()
  const visits = await shop.locator('.shop-visits').innerHTML()
  await shop.getByRole('button', { name: 'Reload' }).click()
  await expect.poll(() => shop.locator('.shop-visits').innerHTML()).not.toBe(visits)
  expect(await hash()).toBe(before)
  expect(complaints).toEqual([])
})

test("a lesson's window appears with the Service, outlasts it, and shows the exercise's own shop", async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width: 1440, height: 900 })
  const shop = page.locator('.stage .live-shop')
  await waitForPrompt(page)
  expect(await shop.count()).toBe(0)
  await runCommand(page, 'kubectl apply -f shop')
  await shop.getByText('0 orders').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await runCommand(page, 'kubectl delete service web')
  await shop.getByText('ERR_NAME_NOT_RESOLVED').waitFor()
  await page.getByRole('button', { name: 'Start the exercise' }).click()
  await shop.getByText('ERR_CONNECTION_REFUSED').waitFor()
  expect(await shop.locator('.shop-cause').count()).toBe(0)
  expect(complaints).toEqual([])
})

test("a lesson's window keeps its place, and is a strip above a phone's terminal", async () => {
  const { page } = await site.open('/networking/network-policies/', { width: 1440, height: 900 })
  const shop = page.locator('.stage-shop')
  const terminal = page.locator('.terminal-pane')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl apply -f shop')
  await shop.getByText('0 orders').waitFor()
  const { width } = (await terminal.boundingBox())!
  for (const name of ['Pictures', 'Table', 'Map']) {
    await openPane(page, name)
    expect(await terminal.boundingBox(), name).toMatchObject({ width, y: (await shop.boundingBox())!.y })
  }
  await page.setViewportSize({ width: 390, height: 844 })
  await page.locator('.pane-bar').getByRole('button', { name: 'Terminal' }).click()
  await shop.getByText('0 orders').waitFor()
  expect((await shop.boundingBox())!.height).toBeLessThan((await terminal.boundingBox())!.height / 4)
})
