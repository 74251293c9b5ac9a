/**
 * Opens each lesson in Chromium with an empty cache. Its first load is all that it downloads without any input, until
 * the figures on its first screen run and its terminal is ready. A second visit, again with an empty cache, measures the
 * time to the prompt. Arguments select pages. Prints one line of JSON.
 */
import { brotliSize, millisToPrompt, visitLesson } from '../browser/first-load.ts'
import { hostSite } from '../browser/hosting.ts'
import { LESSON_PAGES, pagesMatching } from '../browser/lesson-pages.ts'
import { launchBrowser } from '../browser/site.ts'
import { behindSlowLink } from '../browser/slow-link.ts'

export interface FirstLoad {
  readonly name: string
  readonly requests: number
  /** With Brotli. */
  readonly kilobytes: number
  /** The total once the reader has also opened the workspace and run a command. */
  readonly kilobytesWithCommand: number
  /** Real time after the first paint, at 10 Mbit/s. */
  readonly promptMillis: number
}

const kilobytesOf = (files: readonly string[]): number => Math.round(brotliSize(files) / 1000)

const pages = pagesMatching(LESSON_PAGES, process.argv.slice(2))
const browser = await launchBrowser()
const host = await hostSite()
const link = await behindSlowLink(host.address)
try {
  const loads: FirstLoad[] = []
  for (const name of pages) {
    const { firstLoad, withCommand } = await visitLesson(browser, host.address, name)
    await link.prepare(withCommand)
    loads.push({
      name,
      requests: firstLoad.length,
      kilobytes: kilobytesOf(firstLoad),
      kilobytesWithCommand: kilobytesOf(withCommand),
      promptMillis: await millisToPrompt(browser, link.address, name),
    })
  }
  console.log(JSON.stringify(loads))
} finally {
  await browser.close()
  await link.close()
  await host.close()
}
