/** The buttons in a lesson's code blocks, driven by real pointer events so that an element covering one fails the test. */
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  chooseInMenu,
  openPane,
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

const commandLine = (page: Page, text: string) => page.locator('.ec-line.command', { hasText: text }).first()
const outputBelow = (line: Locator) => line.locator('xpath=following-sibling::div[@class="step-output"][1]')
const terminalRows = (page: Page) => page.locator('.screen.active .xterm-rows > div').count()

async function clockSeconds(page: Page): Promise<number> {
  const [minutes, rest] = (await page.locator('.stage-actions .clock').textContent())!.split(':').map(Number)
  return minutes! * 60 + rest!
}

test.each([
  { pointer: 'mouse', width: 1280 },
  { pointer: 'touch', width: 390 },
])('the button catches up and runs its command in place with $pointer input', async ({ pointer, width }) => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width })
  await waitForPrompt(page)
  const line = commandLine(page, 'kubectl logs web')
  const button = line.getByRole('button')
  await button.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  const places = async () => [await line.boundingBox(), await outputBelow(line).boundingBox()]
  await button.click({ trial: true })
  const before = await places()
  await (pointer === 'mouse' ? button.click() : button.tap())
  await outputBelow(line).locator('.live-output', { hasText: 'apache2' }).waitFor()
  await page.locator('.command[data-step=done]', { hasText: 'kubectl run web' }).first().waitFor()
  expect(await outputBelow(line).locator('.printed-output').isVisible()).toBe(false)
  expect(await places()).toEqual(before)
  expect(await line.isVisible()).toBe(true)
  expect(await page.locator('.step-notice').count()).toBe(0)
  expect(await page.locator('html').getAttribute('data-pane')).toBe('lesson')
  expect(await seriousViolations(page)).toEqual([])
  await page.screenshot({ path: join(SCREENSHOT_DIR, `command-button-${pointer}.png`) })
  expect(complaints).toEqual([])
})

test("a button keeps the reader's change, says that it alters the output, and offers the way back", async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/')
  await waitForPrompt(page)
  await commandLine(page, 'kubectl run web').getByRole('button').click()
  await waitForOutput(page, /pod\/web created/)
  await runCommand(page, 'kubectl delete pod web --force')
  await startCommand(page, 'kubectl get nodes -w')
  await page.getByText('Ctrl-C ends the command').waitFor()
  const line = commandLine(page, 'kubectl logs web')
  await line.getByRole('button').click()
  await outputBelow(line).getByRole('button', { name: 'End it and run' }).click()
  await outputBelow(line).getByText('NotFound').waitFor()
  await outputBelow(line).locator('.step-notice', { hasText: 'kubectl delete pod web --force' }).waitFor()
  expect(await page.locator('.notices .step-notice').count()).toBe(0)
  expect(await seriousViolations(page)).toEqual([])
  await outputBelow(line).getByRole('button', { name: 'Catch up and run it again' }).click()
  await outputBelow(line).locator('.live-output', { hasText: 'apache2' }).waitFor()
  expect(await outputBelow(line).locator('.step-notice').count()).toBe(0)
  expect(complaints).toEqual([])
})

test('the terminal is a prompt until a letter is typed, shares its history, and shows a long output from its start', async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width: 1366, height: 768 })
  await waitForPrompt(page)
  await commandLine(page, 'kubectl run web').getByRole('button').click()
  await waitForOutput(page, /pod\/web created/)
  expect(await terminalRows(page)).toBe(1)
  await page.keyboard.type('echo tea')
  await expect.poll(() => terminalRows(page)).toBeGreaterThanOrEqual(18)
  await page.keyboard.press('Enter')
  await waitForOutput(page, /^tea$/m)
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await waitForOutput(page, /^tea\n~\$ kubectl run web/m)
  await page.keyboard.press('Control+u')
  await runCommand(page, 'seq 100')
  await page.getByText('More output below').waitFor()
  await page.locator('.screen.active .xterm-rows > div:first-child', { hasText: 'seq 100' }).waitFor()
  await page.keyboard.type('l')
  await page.getByText('More output below').waitFor({ state: 'detached' })
  await page.locator('.prose h1').click()
  await expect.poll(() => terminalRows(page)).toBe(1)
  await page.getByRole('button', { name: 'Start the exercise' }).click()
  await expect.poll(() => terminalRows(page)).toBeGreaterThanOrEqual(18)
  expect(complaints).toEqual([])
})

test('the last button of a block lets its final pause pass, and Ctrl-C works while the text has the focus', async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/')
  await waitForPrompt(page)
  await startCommand(page, 'sleep 3600')
  await page.getByText('Ctrl-C ends the command').waitFor()
  await page.locator('.prose h1').click()
  await page.keyboard.press('Control+c')
  await waitForPrompt(page)
  const line = commandLine(page, 'kubectl apply -f shop/db.yaml')
  expect(await line.locator('.later').getAttribute('data-label')).toBe('then waits 20 seconds')
  await chooseInMenu(page, 'Pause')
  await line.getByRole('button').click()
  // The pauses before it take 16 seconds.
  await expect.poll(() => clockSeconds(page)).toBeGreaterThanOrEqual(36)
  expect(complaints).toEqual([])
})

test('a file block is saved by its button, or by the button of a command that needs it', async () => {
  const { page, complaints } = await site.open('/networking/services/', { width: 1440 })
  await waitForPrompt(page)
  const block = page.locator('.frame.has-title').first()
  const name = (await block.locator('.title').textContent())!
  await block.getByRole('button', { name: 'Save file' }).click()
  await block.getByText('Saved').waitFor()
  await page.getByRole('button', { name: 'Undo' }).click()
  await block.getByText('Saved').waitFor({ state: 'hidden' })
  await page
    .locator('.ec-line.command', { hasText: `apply -f ${name}` })
    .first()
    .getByRole('button')
    .click()
  await waitForOutput(page, /service\/\S+ created/)
  expect(complaints).toEqual([])
})

test('the button after a pause lets that time pass, even in a paused cluster', async () => {
  const { page } = await site.open('/networking/services/')
  await waitForPrompt(page)
  await chooseInMenu(page, 'Pause')
  await runCommand(page, 'echo paused')
  const before = await clockSeconds(page)
  const line = page.locator('.ec-line.command:has(.later)').first()
  const duration = Number(/\d+(?= seconds later)/.exec((await line.locator('.later').getAttribute('data-label'))!)![0])
  expect(await page.locator('.ec-line.pause:visible').count()).toBe(0)
  await line.getByRole('button').click()
  await expect.poll(() => clockSeconds(page)).toBeGreaterThanOrEqual(before + duration)
})

test('a file block is saved into the lesson cluster even during the exercise, opens in Files, and is applied by one click', async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width: 1440 })
  await waitForPrompt(page)
  await page.locator('.start-exercise button').click()
  await page.locator('.exercise footer').waitFor()
  const block = page.locator('.frame.has-title').first()
  await block.getByRole('button', { name: 'Save file' }).click()
  await block.getByText('Saved').waitFor()
  expect(await page.locator('.activities [aria-pressed=true]').textContent()).toContain('Lesson')
  await runCommand(page, 'cd /tmp')
  await openPane(page, 'Files')
  await page.locator('.cm-content').waitFor()
  expect(await page.locator('.editing-bar strong').textContent()).toBe(await block.locator('.title').textContent())
  expect(await page.getByRole('button', { name: 'add-ons/' }).count()).toBe(0)
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await waitForOutput(page, /pod\/\S+ created/)
  expect(complaints).toEqual([])
})
