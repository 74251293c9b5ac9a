/** A lesson follows its reader: the essay and its figures first, and the workspace when there is something to type. */
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { runCommand, type Site, seriousViolations, startSite, waitForOutput, waitForPrompt } from './site.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const LAPTOP = { width: 1366, height: 650 }

/** Returns the element's height on the screen, before the page has reacted. */
const scrollTo = (target: Locator): Promise<number> =>
  target.evaluate((element) => {
    element.scrollIntoView({ block: 'center' })
    return element.getBoundingClientRect().top
  })

const waitForWorkspace = (page: Page, state: 'visible' | 'hidden') => page.locator('.stage').waitFor({ state })

test('the first lesson runs its figure without any input, and prepares its terminal out of sight', async () => {
  const { page, complaints } = await site.open('/before-the-cluster/what-is-kubernetes/', LAPTOP)
  await page.locator('.live[data-state=live]').waitFor()
  await waitForOutput(page, /\$/)
  expect(await page.locator('.stage').isVisible()).toBe(false)
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

test('the workspace opens at a command and closes at a figure, and keeps its session', async () => {
  const { page, complaints } = await site.open('/workloads/rollouts/', LAPTOP)
  const command = page.locator('.ec-line.command').first()
  const before = await scrollTo(command)
  await waitForWorkspace(page, 'visible')
  expect(Math.abs((await command.boundingBox())!.y - before)).toBeLessThan(2)
  await waitForOutput(page, /\$/)
  await runCommand(page, 'echo kept')
  await scrollTo(page.locator('[data-figure]').first())
  await waitForWorkspace(page, 'hidden')

  await page.reload()
  await page.locator('.live[data-state=live]').first().waitFor()
  await scrollTo(command)
  await waitForOutput(page, /^kept/m)
  expect(complaints).toEqual([])
})

test("the reader's choice outlasts scrolling and a reload, and a command's button opens the workspace", async () => {
  const { page } = await site.open('/workloads/rollouts/', LAPTOP)
  const toggle = page.getByRole('button', { name: 'Workspace', exact: true })
  const command = page.locator('.ec-line.command').first()
  const isOpenAt = async (target: Locator): Promise<boolean> => {
    await scrollTo(target)
    await page.waitForTimeout(500)
    return page.locator('.stage').isVisible()
  }
  await toggle.click()
  await page.reload()
  expect(await isOpenAt(page.locator('[data-figure]').first())).toBe(true)
  await toggle.click()
  expect(await isOpenAt(command)).toBe(false)
  await command.getByRole('button').click()
  await waitForWorkspace(page, 'visible')
  await page.locator('.live-output', { hasText: 'created' }).waitFor()
})

test('a lesson with a stored session resumes it at once', async () => {
  const { page, context } = await site.open('/pods/your-first-pod/', LAPTOP)
  await page.getByRole('button', { name: 'Workspace', exact: true }).click()
  await waitForOutput(page, /\$/)
  await runCommand(page, 'echo kept')
  await page.waitForFunction(() => localStorage.getItem('kubefold.session.pods/your-first-pod') !== null)

  const newTab = await context.newPage()
  await newTab.goto(page.url())
  await waitForWorkspace(newTab, 'visible')
  await waitForOutput(newTab, /^kept/m)
})

test('a cluster on standby keeps its time, and follows the work of another tab', async () => {
  const { page, context } = await site.open('/workloads/rollouts/', LAPTOP)
  await waitForOutput(page, /\$/)
  const clock = () => page.locator('.stage .clock').textContent()
  const before = await clock()
  await page.waitForTimeout(1500)
  expect(await clock()).toBe(before)

  const otherTab = await context.newPage()
  await otherTab.goto(page.url())
  await waitForPrompt(otherTab)
  await runCommand(otherTab, 'echo kept')
  await waitForOutput(page, /^kept/m)
  await page.getByRole('button', { name: 'Workspace', exact: true }).click()
  const opened = await clock()
  await expect.poll(clock, { timeout: 60_000 }).not.toBe(opened)
})

test('a browser that saves data loads no cluster until the workspace is opened', async () => {
  const { page, context } = await site.open('/glossary/', LAPTOP)
  await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
  await page.goto(`${site.address}workloads/rollouts/`, { waitUntil: 'networkidle' })
  expect(page.workers()).toEqual([])
  await waitForPrompt(page)
})

test("a lesson requests its cluster's parts without waiting for the engine", async () => {
  const { page, context } = await site.open('/glossary/', LAPTOP)
  const requested = new Set<string>()
  await context.route(/\/_astro\/(engine|terminal|uncommon|network|programs|control-plane)-[\w-]{8}\.js$/, (route) => {
    requested.add(
      route
        .request()
        .url()
        .replace(/.*\/|-.{8}\.js$/g, ''),
    )
  })
  await page.goto(`${site.address}control-plane/electing-a-leader/`)
  await expect
    .poll(() => [...requested].sort(), { timeout: 60_000 })
    .toEqual(['control-plane', 'engine', 'network', 'programs', 'terminal', 'uncommon'])
})
