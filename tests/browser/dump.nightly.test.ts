/** A dump of a real cluster in the playground. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { sampleDump } from '../helpers/sample-dump.ts'
import {
  openMenu,
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  seriousViolations,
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

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** Spaces fill the file up to `size`. */
async function drop(page: Page, text: string, size = 0): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    ([start, length]) => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([start.padEnd(length)], 'cluster.json'))
      return transfer
    },
    [text, size] as const,
  )
  await page.dispatchEvent('body', 'drop', { dataTransfer })
}

/** The address, both kinds of web storage, and every record of IndexedDB. */
const everythingKept = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const resultOf = <Result>(request: IDBRequest<Result>) =>
      new Promise<Result>((resolve) => request.addEventListener('success', () => resolve(request.result)))
    const records: unknown[] = []
    for (const { name } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name!))
      for (const store of database.objectStoreNames)
        records.push(await resultOf(database.transaction(store).objectStore(store).getAll()))
      database.close()
    }
    return JSON.stringify([location.href, { ...localStorage }, { ...sessionStorage }, records])
  })

async function openDump(page: Page): Promise<void> {
  await drop(page, sampleDump())
  await button(page, 'Open as a cluster').click()
  await page.getByText('Dump, read-only').waitFor()
  await waitForPrompt(page)
}

async function expectOwnCluster(page: Page): Promise<void> {
  await waitForOutput(page, /configmap\/mine created/)
  expect(await terminalText(page)).not.toContain('till-0')
  expect(await page.getByText('Dump, read-only').count()).toBe(0)
}

test('a dump opens read-only, is kept nowhere, and the own cluster returns', async () => {
  const { page, complaints } = await site.open('/playground/')
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create configmap mine')
  await waitForOutput(page, /configmap\/mine created/)
  await openDump(page)
  await runCommand(page, 'kubectl get pods; kubectl delete pod till-0')
  await waitForOutput(page, /till-0 +0\/1 +ImagePullBackOff +0 +5m.*read-only/s)
  await page.locator('.map-pane').getByText('ledger').first().waitFor()
  expect(await page.locator('.why-mark').count()).toBe(1)
  await page.screenshot({ path: `${SCREENSHOT_DIR}/dump.png` })
  expect(await seriousViolations(page)).toEqual([])
  await page.locator('.why-mark').click()
  await page.getByText('registry.example/till:9').first().waitFor()
  const menu = await openMenu(page)
  await menu.getByRole('checkbox').first().waitFor()
  expect(await menu.textContent()).not.toMatch(/Share|link|Download|Files|Browser|Rewind|Start over/)
  await page.screenshot({ path: `${SCREENSHOT_DIR}/dump-why.png` })
  await page.keyboard.press('Escape')
  const kept = await everythingKept(page)
  expect(kept).toContain('configmap mine')
  expect(kept).not.toMatch(/till-0|ledger|cluster\.json/)
  await button(page, 'Back to the playground').click()
  await expectOwnCluster(page)
  await openDump(page)
  await page.reload()
  await expectOwnCluster(page)
  expect(complaints).toEqual([])
})

test('a dump that is too large or cut off is refused, also in Chinese on a phone', async () => {
  const { page, complaints } = await site.open('/zh-cn/playground/', { width: 390, height: 800 })
  await waitForPrompt(page)
  await drop(page, sampleDump(), 32 * 2 ** 20 + 1)
  await page.getByText('最多打开 32 MiB').waitFor()
  expect(await button(page, '作为集群打开').count()).toBe(0)
  await drop(page, sampleDump().slice(0, 400))
  await button(page, '作为集群打开').click()
  await page.getByText('无法打开这份转储').waitFor()
  await drop(page, sampleDump())
  await button(page, '作为集群打开').click()
  await button(page, '返回练习场').waitFor()
  await waitForPrompt(page)
  await page.screenshot({ path: `${SCREENSHOT_DIR}/dump-phone.png` })
  expect(complaints).toEqual([])
})
