/** The buttons in a lesson's code blocks, driven by real pointer events so that an element covering one fails the test. */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  chooseInMenu,
  openPane,
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  startSite,
  terminalText,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

test.each([
  { pointer: 'mouse', width: 1280 },
  { pointer: 'touch', width: 390 },
])('the button types its command into the terminal with $pointer input', async ({ pointer, width }) => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width })
  await waitForPrompt(page)
  const button = page.locator('.ec-line.command', { hasText: 'kubectl run' }).first().locator('.type-button')
  expect(await terminalText(page)).not.toContain('kubectl run')
  await (pointer === 'mouse' ? button.click() : button.tap())
  await waitForOutput(page, /\$ kubectl run/)
  await page.screenshot({ path: join(SCREENSHOT_DIR, `type-button-${pointer}.png`) })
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
  await waitForOutput(page, /\$ kubectl apply/)
  await page.keyboard.press('Enter')
  await waitForOutput(page, /service\/\S+ created/)
  expect(complaints).toEqual([])
})

test('the button of a wait advances the clock of a paused cluster', async () => {
  const { page } = await site.open('/networking/services/')
  await waitForPrompt(page)
  await chooseInMenu(page, 'Pause')
  await runCommand(page, 'echo paused')
  const seconds = async () => {
    const [minutes, rest] = (await page.locator('.stage-actions .clock').textContent())!.split(':').map(Number)
    return minutes! * 60 + rest!
  }
  const before = await seconds()
  const line = page.locator('.ec-line.pause', { hasText: /Wait \d+ seconds/ }).first()
  const duration = Number(/\d+/.exec((await line.textContent())!)![0])
  await line.getByRole('button').click()
  await expect.poll(seconds).toBeCloseTo(before + duration, 0)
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
