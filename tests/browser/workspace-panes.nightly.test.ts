/** The workspace's dividers, its editor for `vi` and `nano`, and the durability of its session. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  clickTerminal,
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  seriousViolations,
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

test('the dividers move by pointer and keyboard, and keep their positions', async () => {
  const { page } = await site.open('/networking/services/', { width: 1440, height: 900 })
  await waitForPrompt(page)
  const terminal = async () => (await page.locator('.terminal-pane').boundingBox())!
  await clickTerminal(page)
  await page.locator('.splitter-upper').waitFor()
  const before = await terminal()
  await page.locator('.splitter-prose').hover()
  await page.mouse.down()
  await page.mouse.move(before.x + 200, 450, { steps: 4 })
  await page.mouse.up()
  await page.locator('.splitter-upper').click()
  await page.keyboard.press('ArrowUp')
  const after = await terminal()
  expect(after.x - before.x).toBeCloseTo(200, -1)
  expect(after.y).toBeLessThan(before.y - 10)
  await page.reload()
  await waitForPrompt(page)
  await clickTerminal(page)
  await expect.poll(terminal).toEqual(after)
})

async function edit(page: Page, command: string, keys: string): Promise<void> {
  await startCommand(page, command)
  await page.locator('.single-file .cm-focused').waitFor()
  await page.keyboard.type(keys)
}

test('vi and kubectl edit have Vim keys, which can be switched off, and nano has none', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await edit(page, 'seq 3 > n; vi n; echo first $(cat n)', 'Gdd:q\n')
  await page.getByText('E37').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'vim.png') })
  await page.keyboard.type(':wq\n')
  await waitForOutput(page, /^first 1 2$/m)
  await page.locator('.xterm-helper-textarea:focus').waitFor({ state: 'attached' })
  await edit(page, 'vim n; echo second $(cat n)', 'dd:w\ndd:q!\n')
  await waitForOutput(page, /^second 2$/m)
  await edit(page, 'kubectl create configmap c --from-literal=k=old; kubectl edit cm c', ':%s/old/new/\n:x\n')
  await waitForOutput(page, /configmap\/c edited/)
  await edit(page, 'nano n; echo third $(cat n)', 'dd')
  await page.getByRole('button', { name: 'Save and close' }).click()
  await waitForOutput(page, /^third dd2$/m)
  await edit(page, 'vi n; echo fourth $(cat n)', '')
  await page.getByRole('checkbox', { name: 'Vim mode' }).click()
  await page.locator('.cm-focused').waitFor()
  await page.keyboard.type('x')
  await page.getByRole('button', { name: 'Save and close' }).click()
  await waitForOutput(page, /^fourth xdd2$/m)
  expect(complaints).toEqual([])
})

test('a session opens in a new tab, and a tab that is out of date asks which version to keep', async () => {
  const { page, context } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, 'echo one')
  const second = await context.newPage()
  await second.goto(page.url())
  await waitForOutput(second, /^one/m)
  await runCommand(second, 'echo two')
  await runCommand(page, 'echo three')
  await page.getByRole('button', { name: 'Load the saved session' }).click()
  expect(await waitForOutput(page, /^two/m)).not.toContain('three')
  expect(await second.locator('.conflict').count()).toBe(0)
})

test('full storage is reported, and the session survives a reload', async () => {
  const { page } = await site.open('/playground/')
  await waitForPrompt(page)
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2)
      try {
        localStorage.setItem(`kubefold.session.${size}`, 'x'.repeat(size))
      } catch {
        // The next value is smaller.
      }
  })
  await runCommand(page, 'echo kept')
  await page.getByText('Browser storage is full').waitFor()
  await page.reload()
  await waitForOutput(page, /^kept/m)
  await page.getByRole('button', { name: 'Delete the sessions of other lessons' }).click()
  await page.getByText('Browser storage is full').waitFor({ state: 'hidden' })
})
