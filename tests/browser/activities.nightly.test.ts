/** The workspace has few controls, shows one activity at a time, and keeps the work of each apart. */
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  HYDRATED,
  openMenu,
  openPane,
  runCommand,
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

/** Every stop of the Tab key, including those that are disabled for now. */
const controlsOf = (page: Page): Promise<readonly string[]> =>
  page
    .locator('.workspace-toggle, .stage *')
    .evaluateAll((elements) =>
      elements
        .filter((element) => element.tabIndex >= 0 && element.checkVisibility({ visibilityProperty: true }))
        .map((element) => element.ariaLabel ?? element.textContent ?? ''),
    )

test.each([
  ['/before-the-cluster/what-is-kubernetes/', 1366],
  ['/pods/your-first-pod/', 1366],
  ['/workloads/rollouts/', 1366],
  ['/zh-cn/before-the-cluster/what-is-kubernetes/', 390],
])('%s has at most 12 controls at %i pixels, also after its first command', async (path, width) => {
  const { page, complaints } = await site.open(path, { width, height: 768 })
  await waitForPrompt(page)
  expect((await controlsOf(page)).slice(12)).toEqual([])
  await page.locator('.command-button').first().click()
  await waitForOutput(page, /created/)
  await page.locator('.command:has(.later) .command-button').first().click()
  await page.locator('.command[data-step=done]:has(.later)').first().waitFor()
  if (width < 500) await page.locator('.pane-bar button').nth(1).click()
  if (path.includes('what-is')) await page.locator('.stage-shop .shop-visits').waitFor()
  const controls = await controlsOf(page)
  expect(controls.length, controls.join('\n')).toBeLessThanOrEqual(12)
  const menu = await openMenu(page)
  expect(await seriousViolations(page)).toEqual([])
  await page.keyboard.press('Escape')
  expect(await menu.isVisible()).toBe(false)
  expect(complaints).toEqual([])
})

const activity = (page: Page, name: string, pressed: boolean): Locator =>
  page.locator('.activities').getByRole('button', { name, pressed })

test("an answer never lands in the lesson, nor the essay's file in the exercise, and no edit is lost", async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/')
  await waitForPrompt(page)
  await runCommand(page, 'answer 1 node-1')
  await waitForOutput(page, /this is the lesson’s cluster/)
  await page.getByRole('button', { name: 'Start the exercise' }).click()
  await activity(page, 'Exercise cluster', true).waitFor()
  await waitForPrompt(page)
  await startCommand(page, 'nano notes')
  await page.locator('.cm-focused').waitFor()
  await page.keyboard.type('tea')
  const saveFile = page.locator('.frame.has-title', { hasText: 'web.yaml' }).locator('.save-file').first()
  await saveFile.click()
  await page.getByText('has unsaved changes').waitFor()
  await page.getByRole('button', { name: 'Save and close' }).click()
  await waitForPrompt(page)
  await openPane(page, 'Files')
  await page.locator('.file-list').getByRole('button', { name: 'notes' }).click()
  await page.locator('.cm-content[aria-label=notes]').click()
  await page.keyboard.type('pot')
  await saveFile.click()
  await page.getByText('✓ Saved').waitFor()
  await page.reload()
  await activity(page, 'Exercise cluster', false).click()
  await activity(page, 'Exercise cluster', true).waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'test -e web.yaml || echo only $(cat notes)')
  await waitForOutput(page, /^only teapot$/m)
  expect(complaints).toEqual([])
})

test("a promise fills the workspace, also after a reload, until the essay's next command", async () => {
  const { page, complaints } = await site.open('/pods/probes/')
  await waitForPrompt(page)
  await runCommand(page, 'echo kept')
  await page.locator(`[data-promise] ${HYDRATED} button`).click()
  await activity(page, 'Promise', true).waitFor()
  await page.reload()
  await page.locator('.stage-promise').waitFor()
  expect(await page.locator('.terminal-pane').isVisible()).toBe(false)
  await page.locator('.command-button').first().click()
  await activity(page, 'Lesson cluster', true).waitFor()
  await waitForOutput(page, /^kept\n.*kubectl/m)
  await activity(page, 'Promise', false).click()
  await page.locator('.stage-promise').waitFor()
  expect(complaints).toEqual([])
})
