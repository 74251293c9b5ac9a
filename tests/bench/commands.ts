/**
 * Presses the first buttons of each lesson on the core path in Chromium, and prints as JSON how long each command took to begin to show.
 * Before a click, it waits as a reader would. The arguments select lessons by a part of their id.
 */
import type { Locator } from 'playwright-core'
import { PATHS } from '../../lessons/site/build/course.ts'
import { startSite, waitForPrompt } from '../browser/site.ts'

export interface CommandSample {
  readonly name: string
  readonly millis: number
}

const BUTTONS_OF_A_LESSON = 3
const READING_MILLIS = 1500
/** From when the pointer reaches a button until the click. */
const AIMING_MILLIS = 300
const LIMIT_MILLIS = 60_000

/** The milliseconds until a frame has been drawn in which the command is marked as run, or has its live output. */
const timeAfterClick = (line: Locator): Promise<number> =>
  line.evaluate(async (element: HTMLElement, limit) => {
    const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    const hasBegun = (): boolean =>
      element.dataset.step === 'done' || Boolean(element.nextElementSibling?.querySelector('.live-output'))
    const start = performance.now()
    element.querySelector('button')!.click()
    do {
      await nextFrame()
      if (performance.now() - start > limit) throw new Error(`${element.textContent} showed nothing`)
    } while (!hasBegun())
    return Math.round(performance.now() - start)
  }, LIMIT_MILLIS)

const site = await startSite()

async function measureLesson(lesson: string): Promise<readonly CommandSample[]> {
  await site.closePages()
  const { page } = await site.open(`/${lesson}/`, { width: 1366, height: 768 })
  const lines = await page.locator('.ec-line.command:has(button):visible').all()
  const samples: CommandSample[] = []
  for (const [index, line] of lines.slice(0, BUTTONS_OF_A_LESSON).entries()) {
    await line.scrollIntoViewIfNeeded()
    await waitForPrompt(page)
    await page.waitForTimeout(READING_MILLIS)
    await line.getByRole('button').first().hover()
    await page.waitForTimeout(AIMING_MILLIS)
    samples.push({ name: `${lesson}#${index + 1}`, millis: await timeAfterClick(line) })
  }
  return samples
}

try {
  const words = process.argv.slice(2)
  const samples: CommandSample[] = []
  for (const lesson of PATHS.find(({ id }) => id === 'core')!.lessons)
    if (words.length === 0 || words.some((word) => lesson.includes(word)))
      samples.push(...(await measureLesson(lesson)))
  console.log(JSON.stringify(samples))
} finally {
  await site.close()
}
