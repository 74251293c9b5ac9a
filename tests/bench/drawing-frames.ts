/**
 * Restarts a Deployment of 30 Pods again and again, in a figure and on the Map, and reads from Chromium's trace how much CPU time the
 * page's thread spends on each frame, apart from painting. Only frames with a new layout count, because idle ones would flatter the
 * result. Prints one line of JSON.
 */
import type { Page } from 'playwright-core'
import { TICK_MILLIS } from '../../lessons/site/features/figures/protocol.ts'
import { runCommand, type Site, startSite, waitForPrompt } from '../browser/site.ts'

export interface FrameTimes {
  readonly name: string
  readonly frames: number
  readonly p95Millis: number
}

interface TraceEvent {
  readonly name: string
  readonly pid: number
  readonly tid: number
  /** Its start and its CPU time, in microseconds. */
  readonly ts: number
  readonly tdur?: number
}

const RESTARTS = 4
const MILLIS_PER_RESTART = 5000
const LAPTOP = { width: 1440, height: 900 }
const CATEGORIES = ['devtools.timeline', 'disabled-by-default-devtools.timeline']
const PAINTING = ['PrePaint', 'Paint', 'Layerize', 'Commit']

/** A frame ends with the task in which the page commits it. Steps of painting can be nested, and only the outer ones are subtracted. */
function frameMillisIn(trace: readonly TraceEvent[]): readonly number[] {
  const { pid, tid } = trace.find(({ name }) => name === 'Layout')!
  const events = trace.filter((event) => event.pid === pid && event.tid === tid).toSorted((a, b) => a.ts - b.ts)
  const frames: number[] = []
  let micros = 0
  let names = new Set<string>()
  for (const { name, tdur = 0 } of events) {
    if (name === 'RunTask') micros += tdur
    if (PAINTING.includes(name) && !names.has(name)) micros -= tdur
    names.add(name)
    if (name !== 'Commit') continue
    if (names.has('Layout')) frames.push(micros / 1000)
    micros = 0
    names = new Set()
  }
  return frames
}

/** Runs in the page. Without frames, the work of a whole pause would be counted for the frame that ends it. */
function requestFrames(): void {
  requestAnimationFrame(requestFrames)
}

async function measure(name: string, page: Page, restart: () => Promise<void>): Promise<FrameTimes> {
  const browser = page.context().browser()!
  await page.evaluate(requestFrames)
  await browser.startTracing(page, { categories: CATEGORIES })
  for (let count = 0; count < RESTARTS; count++) {
    await restart()
    await page.waitForTimeout(MILLIS_PER_RESTART)
  }
  const frames = frameMillisIn(JSON.parse(String(await browser.stopTracing())).traceEvents).toSorted((a, b) => a - b)
  await page.close()
  return { name, frames: frames.length, p95Millis: Number(frames[Math.ceil(0.95 * frames.length) - 1]!.toFixed(1)) }
}

async function measureFigure(site: Site): Promise<FrameTimes> {
  const { page } = await site.open('/favicon.svg', LAPTOP)
  const body = '<!doctype html><script src="embed.js"></script><kube-fold figure="thirty-pods.yaml"></kube-fold>'
  await page.route('**/bench.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.route('**/thirty-pods.yaml', (route) => route.fulfill({ path: 'tests/bench/thirty-pods.yaml' }))
  await page.goto(`${site.address}bench.html`)
  const figure = page.frameLocator('iframe')
  await figure.locator('.live[data-state=live] [data-kind=Pod]').nth(29).waitFor()
  const button = (await figure.getByRole('button', { name: 'Restart', exact: true }).elementHandle())!
  // At its own pace, the figure would show too few acts for a percentile.
  await figure.getByRole('button', { name: 'Next act' }).evaluate((next: HTMLElement, millis) => {
    setInterval(() => next.click(), millis)
  }, TICK_MILLIS)
  return measure('figure', page, () => button.evaluate((element: HTMLElement) => element.click()))
}

async function measureMap(site: Site): Promise<FrameTimes> {
  const { page } = await site.open('/playground/', LAPTOP)
  await waitForPrompt(page)
  await runCommand(page, 'kubectl create deployment web --image=nginx --replicas=30')
  await runCommand(page, 'kubectl expose deployment web --port=80')
  await runCommand(page, 'kubectl rollout status deployment web')
  // A key for each frame would add many cheap frames.
  return measure('Map', page, async () => {
    await page.keyboard.insertText('kubectl rollout restart deployment web')
    await page.keyboard.press('Enter')
  })
}

const site = await startSite()
try {
  console.log(JSON.stringify([await measureFigure(site), await measureMap(site)]))
} finally {
  await site.close()
}
