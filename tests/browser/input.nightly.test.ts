/** Input that must not get lost: keys typed while the editor loads, text without key events, and pasted commands. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  clickTerminal,
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  startCommand,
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

/** Delays the editor's code until the returned function is called. */
async function delayEditor(page: Page): Promise<() => void> {
  let load = () => {}
  const isAllowed = new Promise<void>((resolve) => (load = resolve))
  await page.route('**/yaml-editor*.js', (route) => isAllowed.then(() => route.continue()))
  return load
}

test.each([1280, 700])('at %i pixels, keys typed while vi loads reach it, and later ones the shell', async (width) => {
  const { page, complaints } = await site.open('/playground/', { width })
  const load = await delayEditor(page)
  await waitForPrompt(page)
  await startCommand(page, 'vi notes')
  await page.keyboard.type('iOne a\n')
  await page.locator('.single-file').waitFor()
  await page.keyboard.type('two')
  await page.keyboard.press('Escape')
  await page.keyboard.type('yyp:wq\npaste -sd, notes\n')
  load()
  expect(await waitForOutput(page, /^One a,two,two$/m)).not.toContain('iOne')
  expect(complaints).toEqual([])
})

test('vi edits a file on a node', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await startCommand(page, 'ssh node-1')
  await waitForOutput(page, /root@node-1/)
  await page.keyboard.type('vi notes; echo $(hostname) has $(cat notes)\n')
  await page.locator('.cm-focused').waitFor()
  await page.keyboard.type('itea')
  await page.keyboard.press('Escape')
  await page.keyboard.type(':wq\n')
  await waitForOutput(page, /^node-1 has tea$/m)
  expect(complaints).toEqual([])
})

test('keys go to kubectl edit if it opens the editor, and to the shell if it fails', async () => {
  const { page } = await site.open('/playground/')
  await waitForPrompt(page)
  await startCommand(page, 'kubectl edit pod missing')
  await page.keyboard.type('kubectl create configmap a --from-literal=colour=red\n')
  await waitForOutput(page, /configmap\/a created/)
  await waitForPrompt(page)
  const load = await delayEditor(page)
  await startCommand(page, 'kubectl edit configmap a')
  await page.keyboard.type(':%s/: red/: blue/\n:wq\n')
  load()
  await waitForOutput(page, /configmap\/a edited/)
})

test('the editor has room beside an enlarged terminal, which gets its size back afterwards', async () => {
  const { page } = await site.open('/playground/', { width: 1366, height: 650 })
  const heightOf = async (selector: string) => (await page.locator(selector).boundingBox())!.height
  await waitForPrompt(page)
  await page.locator('.splitter-upper').press('Home')
  const enlarged = await heightOf('.terminal-pane')
  await startCommand(page, 'nano notes')
  await page.keyboard.type('some text')
  await page.locator('.cm-line', { hasText: /^some text$/ }).waitFor()
  expect(await heightOf('.editor')).toBeGreaterThan(180)
  await page.getByRole('button', { name: 'Save and close' }).click()
  await expect.poll(() => heightOf('.terminal-pane')).toBe(enlarged)
})

test('dictated, typed and composed text each reach the prompt once', async () => {
  const { page, context } = await site.open('/playground/')
  await waitForPrompt(page)
  await clickTerminal(page)
  await page.keyboard.insertText('echo 你好')
  await page.keyboard.type(' Ab ')
  const session = await context.newCDPSession(page)
  await session.send('Input.imeSetComposition', { text: 'shijie', selectionStart: 6, selectionEnd: 6 })
  await page.keyboard.insertText('世界')
  await waitForOutput(page, /世界/)
  await page.keyboard.insertText('。')
  await page.keyboard.press('Enter')
  await waitForOutput(page, /^你好 Ab 世界。$/m)
})

test("a pasted command offers the lesson's file, and never replaces the reader's without asking", async () => {
  const { page, complaints } = await site.open('/networking/services/')
  await waitForPrompt(page)
  const name = (await page.locator('.frame.has-title .title').first().textContent())!
  const line = page.locator('.ec-line.command .code', { hasText: `apply -f ${name}` }).first()
  const command = (await line.textContent())!.slice(2)
  const offer = page.locator('.file-offer', { hasText: name })
  await line.scrollIntoViewIfNeeded()
  await page.evaluate((text) => navigator.clipboard.writeText(text), command)
  await clickTerminal(page)
  await page.keyboard.press('Shift+Insert')
  await offer.getByRole('button', { name: 'Save file' }).waitFor()
  await page.screenshot({ path: join(SCREENSHOT_DIR, 'file-offer.png') })
  await page.keyboard.press('Control+u')
  await runCommand(page, `echo mine > ${name}`)
  await runCommand(page, command)
  expect(await terminalText(page)).not.toContain('created')
  await offer.getByRole('button', { name: 'Replace my version' }).click()
  await page.keyboard.press('Enter')
  await waitForOutput(page, / created/)
  expect(await offer.count()).toBe(0)
  expect(complaints).toEqual([])
})
