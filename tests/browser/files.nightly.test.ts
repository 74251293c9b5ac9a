/** Bringing files to the page, and the editor that saves as one types. */
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { strToU8, unzipSync, zipSync } from 'fflate'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  chooseInMenu,
  openMenu,
  runCommand,
  type Site,
  seriousViolations,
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

const MANIFEST = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tea}\n'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function drop(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    ([fileName, numbers]) => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([Uint8Array.from(numbers)], fileName))
      return transfer
    },
    [name, [...bytes]] as const,
  )
  await page.dispatchEvent('body', 'drop', { dataTransfer })
}

test('the files are downloaded as one folder, without the add-ons', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  const icon = Uint8Array.from([0x89, 0, 0xff, 1])
  await drop(page, 'tea.zip', zipSync({ tea: { 'a.yaml': strToU8(MANIFEST), 'icon.png': icon } }))
  await page.getByText('Added 2 files to ~/tea.').waitFor()
  await openMenu(page)
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download as a zip').click()])
  const files = unzipSync(readFileSync(await download.path()))
  expect(files['kubefold/tea/a.yaml']).toEqual(strToU8(MANIFEST))
  expect(files['kubefold/tea/icon.png']).toEqual(icon)
  expect(Object.keys(files).filter((path) => !/^kubefold\/(?!add-ons\/)/.test(path))).toEqual([])
  expect(complaints).toEqual([])
})

test('a dropped zip arrives, outlasts a reload, and is undone in one step', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  const repository = { 'a.yaml': strToU8(MANIFEST), 'app.jar': new Uint8Array(50_000), '.git': { HEAD: strToU8('a') } }
  await drop(page, 'tea-main.zip', zipSync({ 'tea-main': repository }))
  await page.getByText('Added 2 files to ~/tea-main.').waitFor()
  await page.getByText('These files and folders are always left out: .git.').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await page.reload()
  await waitForPrompt(page)
  await button(page, 'Files').click()
  await button(page, 'tea-main/a.yaml').waitFor()
  await page.getByRole('button', { name: /^Undo/ }).click()
  await button(page, 'tea-main/a.yaml').waitFor({ state: 'detached' })
  expect(await button(page, 'tea-main/app.jar').count()).toBe(0)
  expect(complaints).toEqual([])
})

test('files are chosen by keyboard in Chinese, and a link that would be too large is refused', async () => {
  const { page } = await site.open('/zh-cn/playground/')
  await waitForPrompt(page)
  await openMenu(page)
  const chooser = page.waitForEvent('filechooser')
  await button(page, '添加文件或 zip').press('Enter')
  const buffer = () => Buffer.from(randomBytes(500_000).toString('base64'))
  await (await chooser).setFiles(['a.txt', 'b.txt'].map((name) => ({ name, mimeType: 'text/plain', buffer: buffer() })))
  await page.getByText('已将 2 个文件添加到').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await chooseInMenu(page, '分享链接')
  await page.getByText('没有生成链接').waitFor()
  expect(page.url()).not.toContain('#s=')
})

test('a new file has the focus, and the next command reads what was typed', async () => {
  const { page } = await site.open('/playground/')
  await waitForPrompt(page)
  await button(page, 'Files').click()
  await page.getByLabel('File name').fill('tea.yaml')
  await page.keyboard.press('Enter')
  await page.keyboard.type(MANIFEST)
  await page.locator('.cm-content[aria-label="tea.yaml"]:focus').waitFor()
  await runCommand(page, 'kubectl apply -f tea.yaml')
  await waitForOutput(page, /configmap\/tea created/)
})
