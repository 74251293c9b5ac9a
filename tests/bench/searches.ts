/**
 * Measures searches and the player on the page /checks/ in Chromium, and prints JSON. Each search gets a new page, whose worker has had
 * time to warm up. The arguments select promises by a part of their path.
 */
import { globSync } from 'node:fs'
import type { Page } from 'playwright-core'
import type { CheckSource } from '../../engine/check/model/run-plan.ts'
import { readPromiseFolder } from '../../exercises/promises/disk.ts'
import { repairedSource } from '../../exercises/promises/task.ts'
import { sourceWith, webCheckYaml, webYaml } from '../../lessons/site/features/search/fixtures.ts'
import { startSite } from '../browser/site.ts'
import { openInWorkbench, SEARCH_BUTTON } from '../browser/workbench-search.ts'

export interface SearchSample {
  readonly measure: 'progress' | 'first-run' | 'stop' | 'step' | 'counterexample' | 'proof' | 'workers'
  readonly name: string
  readonly value: number
}

const WARM_UP_MILLIS = 3000
const LIMIT_MILLIS = 180_000
const HELD = '.search-view[data-outcome=held]'

const LONG_SEARCH = sourceWith(
  webCheckYaml('runs: 1000, faults: {kinds: [NodeCrash, NodeDrain]}, expect: [{always: "pods.size() < 20"}]'),
  webYaml(3),
)

/** Clicks, and returns for each selector the milliseconds until a frame with it has been drawn. */
const timesAfterClick = (page: Page, button: string, ...selectors: readonly string[]): Promise<readonly number[]> =>
  page.locator(button).evaluate(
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

async function openSource(source: CheckSource, cores = 2): Promise<Page> {
  await site.closePages()
  const { page } = await site.open('about:blank')
  await openInWorkbench(page, site.address, source, cores)
  await page.waitForTimeout(WARM_UP_MILLIS)
  return page
}

async function measurePromise(folder: string): Promise<readonly SearchSample[]> {
  const { task } = readPromiseFolder(folder)
  const { name } = task
  const page = await openSource(repairedSource(task, {}))
  const [progress, firstRun, found] = await timesAfterClick(
    page,
    SEARCH_BUTTON,
    '.search-verdict',
    '.search-cell',
    '.search-view .player',
  )
  const [back] = await timesAfterClick(page, '.player-buttons [aria-keyshortcuts=ArrowLeft]', '.player')
  const [next] = await timesAfterClick(page, '.player-buttons [aria-keyshortcuts=ArrowRight]', '.player')
  const [proof] = await timesAfterClick(await openSource(repairedSource(task, task.solution)), SEARCH_BUTTON, HELD)
  return [
    { measure: 'progress', name, value: progress! },
    { measure: 'first-run', name, value: firstRun! },
    { measure: 'counterexample', name, value: found! },
    { measure: 'step', name, value: Math.max(back!, next!) },
    { measure: 'proof', name, value: proof! },
  ]
}

async function measureLongSearch(): Promise<readonly SearchSample[]> {
  const [alone] = await timesAfterClick(await openSource(LONG_SEARCH, 1), SEARCH_BUTTON, HELD)
  const page = await openSource(LONG_SEARCH)
  const [shared] = await timesAfterClick(page, SEARCH_BUTTON, HELD)
  await page.click(SEARCH_BUTTON)
  await page.waitForTimeout(shared! / 4)
  const [stop] = await timesAfterClick(page, '.search-stop', '.search-view[data-status=stopped]')
  return [
    { measure: 'workers', name: `${alone} ms against ${shared} ms:`, value: Number((alone! / shared!).toFixed(2)) },
    { measure: 'stop', name: 'two workers', value: stop! },
  ]
}

try {
  const words = process.argv.slice(2)
  const samples = [...(await measureLongSearch())]
  for (const folder of globSync('lessons/[0-9]*/*/promises/*').sort())
    if (words.length === 0 || words.some((word) => folder.includes(word)))
      samples.push(...(await measurePromise(folder)))
  console.log(JSON.stringify(samples))
} finally {
  await site.close()
}
