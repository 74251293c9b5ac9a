/**
 * Moves each control of each figure in Chromium, and measures the time from the key press to the first animation frame
 * after the worker's answer. It then counts the frames of the running figure with the page's CPU slowed four times.
 * Arguments select pages. Prints one line of JSON.
 */
import type { Locator, Page } from 'playwright-core'
import { controlsOf, FIGURE_PAGES, figuresOn, moveControl, visitFigure } from '../browser/figure-pages.ts'
import { pagesMatching } from '../browser/lesson-pages.ts'
import { startSite } from '../browser/site.ts'

export interface FigureSpeed {
  readonly name: string
  /** For each control. */
  readonly responseMillis: readonly number[]
  readonly framesPerSecond: number
}

const SLOWDOWN = 4
const SAMPLE_MILLIS = 1500
/** A reader looks at a figure before touching it. */
const READING_MILLIS = 1000

type TimedWindow = typeof globalThis & { responseMillis?: number | undefined }

/** Runs in the page. A message of birpc has the call's id in `i`, and its arguments in `a`. */
function timeResponses(): void {
  let pressedAt = 0
  addEventListener('keydown', ({ timeStamp }) => {
    pressedAt = timeStamp
    Object.assign(globalThis, { responseMillis: undefined })
  })
  const { postMessage } = Worker.prototype
  Worker.prototype.postMessage = function (this: Worker, message: { i: string; a: [number, { control?: string }?] }) {
    const onReply = (event: MessageEvent<{ i?: string }>): void => {
      if (event.data.i !== message.i) return
      this.removeEventListener('message', onReply)
      requestAnimationFrame(() => Object.assign(globalThis, { responseMillis: performance.now() - pressedAt }))
    }
    if (message.a[1]?.control !== undefined) this.addEventListener('message', onReply)
    postMessage.call(this, message)
  }
}

async function responseOf(page: Page, control: Locator): Promise<number> {
  await page.waitForTimeout(READING_MILLIS)
  await moveControl(control)
  const measured = await page.waitForFunction(() => (globalThis as TimedWindow).responseMillis)
  return Math.round((await measured.jsonValue())!)
}

async function frameRate(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN })
  const rate = await page.evaluate(async (millis) => {
    const start = performance.now()
    let frames = 0
    for (; performance.now() - start < millis; frames++) await new Promise(requestAnimationFrame)
    return (frames * 1000) / (performance.now() - start)
  }, SAMPLE_MILLIS)
  await session.send('Emulation.setCPUThrottlingRate', { rate: 1 })
  return Math.round(rate)
}

const site = await startSite()
const speeds: FigureSpeed[] = []
try {
  for (const path of pagesMatching(FIGURE_PAGES, process.argv.slice(2))) {
    const { page } = await site.open(path, { width: 1440, height: 900 })
    await page.evaluate(timeResponses)
    for (const figure of await figuresOn(page)) {
      await visitFigure(figure)
      const responseMillis: number[] = []
      for (const control of await controlsOf(figure)) responseMillis.push(await responseOf(page, control))
      speeds.push({
        name: (await figure.getAttribute('data-figure'))!,
        responseMillis,
        framesPerSecond: await frameRate(page),
      })
    }
    await site.closePages()
  }
  console.log(JSON.stringify(speeds))
} finally {
  await site.close()
}
