/**
 * Plays each promise in its lesson in Chromium, and runs a long search on the page /checks/. It prints the times as JSON. Before a
 * click, it waits as a reader would, and the workers warm up, record the likely moves and begin the first search. The arguments select promises by a part of their path.
 */
import type { Locator, Page } from 'playwright-core'
import { readPromiseFolder } from '../../exercises/promises/disk.ts'
import type { PromiseTask } from '../../exercises/promises/task.ts'
import { lessonOfPromise, promiseFoldersOf } from '../../lessons/site/features/promises/catalogue.ts'
import { sourceWith, webCheckYaml, webYaml } from '../../lessons/site/features/search/fixtures.ts'
import { startSite } from '../browser/site.ts'
import { openInWorkbench, SEARCH_BUTTON } from '../browser/workbench-search.ts'

export interface SearchSample {
  readonly measure:
    | 'click'
    | 'fault'
    | 'progress'
    | 'stop'
    | 'step'
    | 'counterexample'
    | 'whole-search'
    | 'proof'
    | 'workers'
  readonly name: string
  readonly value: number
}

const WARM_UP_MILLIS = 3000
const LIMIT_MILLIS = 180_000
const HELD = '.search-view[data-outcome=held]'
const GAME = '.promise-game'
const TARGET = `${GAME} .drawing [aria-haspopup]`
const VERDICT = `${GAME} .player-verdict`
const BACK = `${GAME} [aria-keyshortcuts=ArrowLeft]`
const NEXT = `${GAME} [aria-keyshortcuts=ArrowRight]`

const LONG_SEARCH = sourceWith(
  webCheckYaml('runs: 1000, faults: {kinds: [NodeCrash, NodeDrain]}, expect: [{always: "pods.size() < 20"}]'),
  webYaml(3),
)

/** Clicks, and returns for each selector the milliseconds until a frame with it has been drawn. */
const timesAfterClick = (button: Locator, ...selectors: readonly string[]): Promise<readonly number[]> =>
  button.evaluate(
    async (element: HTMLElement, { awaited, limit }) => {
      const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
      const start = performance.now()
      const times: number[] = []
      element.click()
      for (const selector of awaited) {
        do {
          await nextFrame()
          if (performance.now() - start > limit) throw new Error(`${selector} did not appear`)
        } while (!document.querySelector(selector))
        times.push(Math.round(performance.now() - start))
      }
      return times
    },
    { awaited: selectors, limit: LIMIT_MILLIS },
  )

const site = await startSite()

const buttonIn = (page: Page, name: string): Locator => page.locator(GAME).getByRole('button', { name, exact: true })

async function openPromise(folder: string, { condition }: PromiseTask): Promise<Page> {
  await site.closePages()
  const { page } = await site.open(`/${lessonOfPromise(folder)}/`, { width: 1366, height: 768 })
  await page.locator('.promise').scrollIntoViewIfNeeded()
  await page.getByRole('button', { name: 'Try to break it' }).click()
  if (condition) await buttonIn(page, 'Skip').click()
  await page.locator(TARGET).first().waitFor()
  await page.waitForTimeout(WARM_UP_MILLIS)
  return page
}

async function enterSolution(page: Page, { solution }: PromiseTask): Promise<void> {
  const editor = page.locator(`${GAME} .cm-content`)
  await buttonIn(page, 'Repair it').click()
  await editor.waitFor()
  for (const [file, text] of Object.entries(solution)) {
    await page.locator('.promise-editor').getByText(file, { exact: true }).filter({ visible: true }).first().click()
    await editor.press('ControlOrMeta+a')
    await page.keyboard.insertText(text)
  }
  await page.waitForTimeout(WARM_UP_MILLIS)
}

/** The search begins unseen with the first fault, or after five seconds. Here the click comes before both, and so starts it. */
async function timeOfWholeSearch(folder: string, task: PromiseTask): Promise<number> {
  const page = await openPromise(folder, task)
  const [found] = await timesAfterClick(buttonIn(page, 'Let the search try'), BACK)
  return found!
}

async function measurePromise(folder: string): Promise<readonly SearchSample[]> {
  const { task } = readPromiseFolder(folder)
  const { name } = task
  const whole = await timeOfWholeSearch(folder, task)
  const page = await openPromise(folder, task)
  const [menu] = await timesAfterClick(page.locator(TARGET).first(), '.drawing-menu')
  // The drawing marks the target at once, and the chart gets its mark from the simulated run.
  const [marked, simulated] = await timesAfterClick(
    page.getByRole('menuitem').first(),
    `${GAME} :is([data-tone=changed], .player-mark.is-fault)`,
    `${GAME} .player-mark.is-fault`,
  )
  // A fault that breaks the promise would replace the button of the search.
  await buttonIn(page, 'Undo').click()
  await page.waitForTimeout(WARM_UP_MILLIS)
  const [progress, found] = await timesAfterClick(
    buttonIn(page, 'Let the search try'),
    `${VERDICT}.is-idle, ${BACK}`,
    BACK,
  )
  const [next] = await timesAfterClick(page.locator(NEXT), GAME)
  const [back] = await timesAfterClick(page.locator(BACK), GAME)
  await enterSolution(page, task)
  const [proof] = await timesAfterClick(buttonIn(page, 'Test the repair'), `${VERDICT}.is-holds`)
  return [
    { measure: 'click', name, value: Math.max(menu!, marked!) },
    { measure: 'fault', name, value: simulated! },
    { measure: 'progress', name, value: progress! },
    { measure: 'counterexample', name, value: found! },
    { measure: 'whole-search', name, value: whole },
    { measure: 'step', name, value: Math.max(back!, next!) },
    { measure: 'proof', name, value: proof! },
  ]
}

/** Returns the button that starts it. */
async function openLongSearch(cores: number): Promise<Locator> {
  await site.closePages()
  const { page } = await site.open('about:blank')
  await openInWorkbench(page, site.address, LONG_SEARCH, cores)
  await page.waitForTimeout(WARM_UP_MILLIS)
  return page.locator(SEARCH_BUTTON)
}

async function measureLongSearch(): Promise<readonly SearchSample[]> {
  const [alone] = await timesAfterClick(await openLongSearch(1), HELD)
  const start = await openLongSearch(2)
  const [shared] = await timesAfterClick(start, HELD)
  await start.click()
  await start.page().waitForTimeout(shared! / 4)
  const [stop] = await timesAfterClick(start.page().locator('.search-stop'), '.search-view[data-status=stopped]')
  return [
    { measure: 'workers', name: `${alone} ms against ${shared} ms:`, value: Number((alone! / shared!).toFixed(2)) },
    { measure: 'stop', name: 'two workers', value: stop! },
  ]
}

try {
  const words = process.argv.slice(2)
  const samples = [...(await measureLongSearch())]
  for (const folder of promiseFoldersOf('*'))
    if (words.length === 0 || words.some((word) => folder.includes(word)))
      samples.push(...(await measurePromise(folder)))
  console.log(JSON.stringify(samples))
} finally {
  await site.close()
}
