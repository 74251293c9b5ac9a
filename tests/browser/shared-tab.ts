/**
 * One tab for the tests of a `describe` block that visit many pages in the same way. Unlike `site.open`, which starts with empty caches in a
 * new process, it keeps the downloaded files and the code that V8 has compiled. What the site has stored is erased after each test.
 *
 * const visit = sharedTab({ width: 390 })
 * test.each(paths)('%s has no errors', async (path) => expect((await visit(path)).complaints).toEqual([]))
 */
import { chromium, type Page } from 'playwright-core'
import { afterEach, beforeAll } from 'vitest'
import type { Serving } from '../../cli/course/site-server.ts'
import {
  collectErrors,
  contextOptions,
  launchOptions,
  type OpenedPage,
  type PageOptions,
  prepareContext,
  serveBuiltSite,
  urlOf,
} from './site.ts'

type Visit = (path: string, theme?: PageOptions['theme']) => Promise<Omit<OpenedPage, 'context'>>

/** The page is left first, because it saves its session when it closes. A file of the same origin keeps the process alive. */
async function leaveAndErase(page: Page, serving: Serving): Promise<void> {
  await page.goto(urlOf(serving, 'favicon.svg'))
  await page.evaluate(() => sessionStorage.clear())
  const session = await page.context().newCDPSession(page)
  await session.send('Storage.clearDataForOrigin', { origin: new URL(serving.address).origin, storageTypes: 'all' })
  await session.detach()
  await page.mouse.move(-1, -1)
}

export function sharedTab(options: PageOptions = {}): Visit {
  let serving: Serving
  let page: Page
  let complaints: string[]

  beforeAll(async () => {
    serving = await serveBuiltSite()
    // Chromium caches compiled code only in a profile on disk. With an empty path, Playwright makes a temporary one.
    const context = await chromium.launchPersistentContext('', { ...launchOptions(), ...contextOptions(options) })
    await prepareContext(context, options)
    page = context.pages()[0]!
    complaints = collectErrors(page, serving.address)
    return () => Promise.all([context.close(), serving.close()])
  })

  afterEach(() => leaveAndErase(page, serving))

  return async (path, theme = options.theme ?? 'dark') => {
    complaints.length = 0
    await page.emulateMedia({ colorScheme: theme })
    await page.goto(urlOf(serving, path))
    return { page, complaints }
  }
}
