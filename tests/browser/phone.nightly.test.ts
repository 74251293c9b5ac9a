/** A lesson on a phone: the map with the terminal, the command field, and the tables of every page. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import {
  SCREENSHOT_DIR,
  SITE,
  type Site,
  seriousViolations,
  startSite,
  terminalText,
  typeInto,
  waitForOutput,
  waitForPrompt,
} from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test.each([844, 664])('at a height of %i, a command is drawn once, and its Pods appear above it', async (height) => {
  const { page, complaints } = await site.open('/workloads/deployments/', { width: 390, height })
  const field = page.locator('.touch-line input')
  const run = page.locator('.touch-line [type=submit]')
  const timeline = page.locator('.prose [data-inline-picture="timeline"]')
  await waitForPrompt(page)
  await timeline.scrollIntoViewIfNeeded()
  await timeline.locator('.picture-empty button').tap()
  await waitForOutput(page, /kubectl create/)
  expect(await field.inputValue()).toBe('')
  await run.tap()
  await waitForOutput(page, /created/)
  await waitForPrompt(page)
  expect((await terminalText(page)).match(/kubectl create/g)).toHaveLength(1)

  await typeInto(field, 'kubectl scale deploy demo --replicas=4')
  await run.tap()
  await page.locator('.map [data-kind=Pod][data-tone=normal]').nth(3).waitFor()
  const map = (await page.locator('.map').boundingBox())!
  for (const pod of await page.locator('.map [data-kind=Pod]').all()) {
    const box = (await pod.boundingBox())!
    expect(box.y).toBeGreaterThan(map.y)
    expect(box.y + box.height).toBeLessThan(map.y + map.height)
  }
  await page.screenshot({ path: join(SCREENSHOT_DIR, `phone-${height}.png`) })

  await field.tap()
  await page.getByRole('button', { name: '↑' }).tap()
  await field.tap()
  await expect.poll(() => field.inputValue()).toBe('kubectl scale deploy demo --replicas=4')
  await waitForPrompt(page)
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

test.each(['docs', 'zh-cn', '!(docs|zh-cn)'])('no table of a page in %s scrolls sideways', async (folder) => {
  const { context } = await site.open('/no-such-page/')
  const page = await context.browser()!.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } })
  const paths = globSync(`${folder}/**/index.html`, { cwd: SITE })
  const withTables = paths.filter((path) => readFileSync(join(SITE, path), 'utf8').includes('<table'))
  expect(withTables.length).toBeGreaterThan(10)
  const tooWide: string[] = []
  for (const path of withTables) {
    await page.goto(new URL(path, site.address).href)
    const excess = await page
      .locator('table')
      .evaluateAll((tables) => Math.max(...tables.map((table) => table.scrollWidth - table.clientWidth)))
    if (excess > 1) tooWide.push(`${path}: ${excess}px`)
  }
  expect(tooWide).toEqual([])
})

/** The visible controls that are less than 44 pixels wide or high, apart from the objects on the map. */
const smallControls = (page: Page): Promise<readonly string[]> =>
  page.locator(':is(button, summary, select, .top a, .answer > input):not(.map *):visible').evaluateAll((controls) =>
    controls.flatMap((control) => {
      const { width, height } = control.getBoundingClientRect()
      return Math.round(Math.min(width, height)) < 44 ? `${width} × ${height}: ${control.outerHTML.slice(0, 100)}` : []
    }),
  )

test('one tap saves the file of a command, runs the command and shows its output in the text', async () => {
  const { page } = await site.open('/pods/your-first-pod/', { width: 390 })
  await page.locator('.ec-line.command', { hasText: 'apply -f web.yaml' }).first().locator('.command-button').tap()
  await page.locator('.live-output.is-pressed', { hasText: /pod\/\S+ created/ }).waitFor()
  expect(await page.locator('.screen.active').isVisible()).toBe(false)
  expect(await page.locator('.step-notice').count()).toBe(0)
  expect(await smallControls(page)).toEqual([])
})

test('the tasks are above the terminal, and take an answer while a command is running', async () => {
  const { page, complaints } = await site.open('/pods/your-first-pod/', { width: 390 })
  await page.locator('.start-exercise button').tap()
  await typeInto(page.locator('.touch-line input'), 'kubectl get nodes -w\n')
  await waitForOutput(page, /node-1/)
  await page.getByRole('button', { name: /^Task 1 of/ }).tap()
  await typeInto(page.locator('.task-bar .answer > input').first(), 'node-9\n')
  const confirmation = page.locator('.task-bar').getByText('You submitted: node-9')
  await confirmation.waitFor()
  await page.getByRole('button', { name: 'Ctrl-C' }).tap()
  await waitForPrompt(page)
  expect(await confirmation.count()).toBe(1)
  expect(await terminalText(page)).not.toContain('node-9')
  expect(await smallControls(page)).toEqual([])
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

test("on a short phone, a drill's tasks leave the tabs in view", async () => {
  const { page } = await site.open('/drills/?code=17-pi14', { width: 390, height: 553 })
  const tabs = page.locator('.pane-bar')
  await tabs.getByRole('button', { name: 'Terminal' }).tap()
  await waitForPrompt(page)
  await page.locator('.task-bar > button').tap()
  await page.locator('.task-bar > .tasks').waitFor()
  expect(await tabs.evaluate((bar) => bar.getBoundingClientRect().bottom)).toBeCloseTo(553, 0)
})

test('the terminal and its task fit above an on-screen keyboard, which the extra keys leave open', async () => {
  const { page } = await site.open('/pods/your-first-pod/', { width: 390 })
  const setVisibleHeight = (height: number) =>
    page.evaluate((value) => {
      Object.defineProperty(visualViewport, 'height', { value, configurable: true })
      visualViewport!.dispatchEvent(new Event('resize'))
    }, height)
  await page.locator('.start-exercise button').tap()
  await typeInto(page.locator('.touch-line input'), 'echo a')
  await page.locator('.task-bar').waitFor()
  await setVisibleHeight(400)
  await page.getByRole('button', { name: '/', exact: true }).tap()
  await page.keyboard.type('b\n')
  await waitForOutput(page, /^a\/b$/m)
  expect(await page.locator('.touch-line').evaluate((line) => line.getBoundingClientRect().bottom)).toBeCloseTo(400, 0)
  expect((await page.locator('.screen').boundingBox())!.height).toBeGreaterThan(170)
  await setVisibleHeight(800)
  expect(await page.locator('.stage nav:visible button').allTextContents()).toEqual([
    'Lesson',
    'Terminal',
    'Map',
    'Files',
  ])
})
