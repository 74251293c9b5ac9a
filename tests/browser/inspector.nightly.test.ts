/** Tests the inspector's Events and logs, and a lesson that begins with its map folded. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  chooseInMenu,
  openPane,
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

afterAll(() => site.close())

test.each([
  ['', 'Map', 'Events', 'Logs', 'Before the last restart'],
  ['/zh-cn', '拓扑图', '事件', '日志', '上次重启之前'],
])('%s/security/certificates/ unfolds its map, and inspects a Pod', async (prefix, map, events, logs, previous) => {
  const { page, complaints } = await site.open(`${prefix}/security/certificates/`)
  const inspector = page.locator('.inspector')
  const terminalHeight = async () => (await page.locator('.terminal-pane').boundingBox()).height
  await waitForPrompt(page)
  expect(await page.locator('.map').isVisible()).toBe(false)
  const whileFolded = await terminalHeight()
  await runCommand(page, `kubectl run crash --image=busybox -- sh -c 'echo failed; exit 1'; sleep 5; echo slept`)
  await waitForOutput(page, /^slept/m)

  await openPane(page, map)
  await page.locator('.map [data-kind=Pod]').press('Enter')
  expect(await terminalHeight()).toBeLessThan(whileFolded - 100)
  await inspector.getByRole('button', { name: events, exact: true }).press('Enter')
  await inspector.getByText('Scheduled', { exact: true }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await inspector.getByRole('button', { name: logs, exact: true }).press('Enter')
  await inspector.getByText('failed', { exact: true }).waitFor()
  await inspector.getByLabel(previous).press('Space')
  await inspector.getByText('kubectl logs crash -n default --previous').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await inspector.locator('.same-command').press('Enter')
  await waitForOutput(page, /--previous/)

  await chooseInMenu(page, prefix ? '只显示终端' : 'Terminal only')
  await expect.poll(terminalHeight).toBe(whileFolded)
  expect(complaints).toEqual([])
})
