/** The project as a learner meets it: a failure with its replay, files that carry over, and the download. */
import { readFileSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { filesAfter } from '../course/project-files.ts'
import {
  HYDRATED,
  openMenu,
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  seriousViolations,
  startOver,
  startSite,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

const listedFile = (page: Page, name: string) => page.locator('.project-files code', { hasText: name })

async function useSolution(page: Page): Promise<void> {
  await page.locator(`${HYDRATED} .project-solution summary`).click()
  await page.locator('.project-solution button').click()
}

async function download(page: Page): Promise<Record<string, string>> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'shop.zip' }).click(),
  ])
  const entries = Object.entries(unzipSync(readFileSync(await file.path())))
  expect(entries.filter(([path]) => !path.startsWith('shop/'))).toEqual([])
  return Object.fromEntries(entries.map(([path, bytes]) => [path.replace('shop/', ''), strFromU8(bytes)]))
}

test('a learner fails a stage, passes it, and takes their files to a stage that they had only looked at', async () => {
  const { page, complaints } = await site.open('/project/', { width: 1440, height: 900, theme: 'light' })
  expect(await seriousViolations(page)).toEqual([])
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-overview.png` })
  await page.locator('.project-stages a').nth(3).click()
  await listedFile(page, 'budget.yaml').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-stage.png` })
  await page.locator('.lesson-links [rel=prev]').click()
  await page.waitForURL(/drain/)
  await listedFile(page, 'db.yaml').waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'kubectl apply -f shop')

  await press(page, 'Run the trials')
  await page.getByText('1 of 6 trials failed.').waitFor()
  await press(page, 'Show me the run that failed')
  const replay = page.locator('.player-panel')
  expect(await replay.locator('.player-moment').textContent()).toContain('has no ready Pod left')
  await replay.getByRole('button', { name: 'More' }).click()
  await replay
    .locator('.player-tabs')
    .getByRole('button', { name: /customer/ })
    .click()
  expect(await replay.locator('.shop-window').getAttribute('data-outcome')).not.toBe('shop')
  await replay.getByRole('slider').press('Home')
  await replay.locator('.shop-window[data-outcome=shop]').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-failure.png` })
  expect(await seriousViolations(page)).toEqual([])
  await press(page, 'Close')

  await runCommand(
    page,
    'kubectl create pdb mine --selector=app=web --min-available=1 --dry-run=client -o yaml > shop/mine.yaml',
  )
  await page.getByText('Your files have changed').waitFor()
  await press(page, 'Run the trials')
  await page.getByText('This stage is complete.').waitFor()

  await page.locator('.lesson-links [rel=next]').click()
  await page.waitForURL(/zones/)
  await listedFile(page, 'mine.yaml').waitFor()
  await page.locator('.lesson-links [rel=prev] .solved').waitFor()
  await useSolution(page)
  await listedFile(page, 'budget.yaml').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-solution.png` })
  await page.reload()
  await page.locator('.project-files summary').click()
  await press(page, 'Backup 1')
  await listedFile(page, 'mine.yaml').waitFor()
  expect(Object.keys(await download(page))).toEqual(['db.yaml', 'mine.yaml', 'web.yaml'])
  expect(complaints).toEqual([])
})

test('an edit outlasts Start over, and one that is undone stays as a backup', async () => {
  const { page } = await site.open('/project/compose/', { width: 1180, height: 900 })
  await listedFile(page, 'web.yaml').waitFor()
  await waitForPrompt(page)
  await runCommand(page, 'cp shop/web.yaml shop/db.yaml')
  await listedFile(page, 'db.yaml').waitFor()
  await startOver(page)
  // This button is disabled until the new cluster has started.
  await page.locator('.stage-actions button:enabled', { hasText: 'Wait' }).waitFor()
  await page.getByText('holds your files.').waitFor()
  await listedFile(page, 'db.yaml').waitFor()
  await runCommand(page, 'echo "# mine" >> shop/db.yaml')
  await page.waitForFunction(() => localStorage.getItem('kubefold.project')?.includes('# mine'))
  await press(page, 'Undo')
  await page.locator('.project-files summary').click()
  await page.getByRole('button', { name: 'Backup 1' }).waitFor()
  await press(page, 'Open the editor')
  await page.locator('.cm-content').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-editor.png` })
})

test('a learner starts at a late stage, on a phone and in Chinese', async () => {
  const { page, complaints } = await site.open('/zh-cn/project/data/', { width: 390, height: 844 })
  await listedFile(page, 'policy.yaml').waitFor()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-phone-stage.png` })
  await page.locator('.pane-bar button').nth(2).tap()
  await page.locator('.task-bar > button').tap()
  await page.locator('.task-bar .start-exercise button').tap()
  await page.locator('.task-bar [data-trial=database-restart].failed').waitFor()
  await page.locator('.pane-bar button').first().tap()
  await page.locator('.task-bar').waitFor({ state: 'detached' })
  await page.getByText('12 项考验中有 3 项未通过。').waitFor()
  await page.locator('[data-trial=database-restart]').scrollIntoViewIfNeeded()
  await page.screenshot({ path: `${SCREENSHOT_DIR}/project-phone-failure.png` })
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)

  await useSolution(page)
  await listedFile(page, 'claim.yaml').waitFor()
  await press(page, '开始考验')
  await page.getByText('本阶段完成').waitFor()
  expect(await download(page)).toEqual(filesAfter('data'))
  expect(complaints).toEqual([])
})

test('a new file counts in the trials and outlasts a reload, without a press of Save', async () => {
  const { page } = await site.open('/project/drain/', { width: 1440, height: 900 })
  await listedFile(page, 'web.yaml').waitFor()
  await waitForPrompt(page)
  await (await openMenu(page)).getByLabel('Group Pods by node').check()
  await page.keyboard.press('Escape')
  await page.locator('.map [data-kind=Node]', { hasText: /node-4.*zone b/ }).waitFor()
  await runCommand(page, 'cp shop/web.yaml stray.yaml')
  await press(page, 'Open the editor')
  await page.locator('.cm-content[aria-label="shop/web.yaml"]').waitFor()
  await page.getByLabel('File name').fill('budget.yaml')
  await page.keyboard.press('Enter')
  await page.locator('.cm-content[aria-label="shop/budget.yaml"]').click()
  await page.keyboard.insertText(filesAfter('drain')['budget.yaml'])
  await press(page, 'Run the trials')
  await page.getByText('Not applied: stray.yaml').waitFor()
  await page.getByText('This stage is complete.').waitFor()
  await page.reload()
  await listedFile(page, 'budget.yaml').waitFor()
  expect((await download(page))['budget.yaml']).toContain('maxUnavailable: 1')
})
