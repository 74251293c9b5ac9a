/**
 * Starts every figure of a lesson in Chromium, scrolls away from all of them, and measures the time that the page then spends on
 * script, style and layout. A figure's worker has no timer, so it works only if the page does. Arguments select pages. Prints one line
 * of JSON.
 */
import type { Page } from 'playwright-core'
import { controlsOf, FIGURE_PAGES, figuresOn, moveControl, visitFigure } from '../browser/figure-pages.ts'
import { pagesMatching } from '../browser/lesson-pages.ts'
import { startSite } from '../browser/site.ts'

export interface UnseenCost {
  readonly name: string
  readonly millisPerSecond: number
}

/** Requests that are on their way still arrive, and a notice still fades. */
const SETTLING_MILLIS = 3000
const SAMPLE_MILLIS = 1000
const METRICS = ['ScriptDuration', 'RecalcStyleDuration', 'LayoutDuration']

/** Runs in the page. The cluster of the lesson's workspace starts when the reader passes a command, and its work is not the figures'. */
function silenceWorkspace(): void {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      if (options?.name === 'cluster') this.terminate()
    }
  }
}

/** Runs in the page. */
function scrollAway(): void {
  document.querySelector<HTMLElement>('.workspace-toggle[aria-expanded=true]')?.click()
  document.querySelector<HTMLElement>('.sl-markdown-content')!.style.paddingTop = '200vh'
  scrollTo({ top: 0, behavior: 'instant' })
}

async function costOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const secondsSpent = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics')
    return metrics.filter(({ name }) => METRICS.includes(name)).reduce((sum, { value }) => sum + value, 0)
  }
  await page.waitForTimeout(SETTLING_MILLIS)
  const before = await secondsSpent()
  await page.waitForTimeout(SAMPLE_MILLIS)
  const millis = 1000 * ((await secondsSpent()) - before)
  return Number(((millis * 1000) / SAMPLE_MILLIS).toFixed(1))
}

const site = await startSite()
const costs: UnseenCost[] = []
try {
  for (const name of pagesMatching(FIGURE_PAGES, process.argv.slice(2))) {
    const { page } = await site.open('/favicon.svg', { width: 1440, height: 900 })
    await page.addInitScript(silenceWorkspace)
    await page.goto(site.address + name)
    for (const figure of await figuresOn(page)) {
      await visitFigure(figure)
      await moveControl((await controlsOf(figure)).at(-1)!)
    }
    await page.evaluate(scrollAway)
    costs.push({ name, millisPerSecond: await costOf(page) })
    await site.closePages()
  }
  console.log(JSON.stringify(costs))
} finally {
  await site.close()
}
