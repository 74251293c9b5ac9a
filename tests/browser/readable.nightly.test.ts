/**
 * Checks accessibility and layout, and takes screenshots, for the main pages and two lessons: in both languages, at
 * desktop and mobile widths, in light and dark themes.
 */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { STRINGS, type Strings } from '../../lessons/site/ui/strings.ts'
import {
  HYDRATED,
  openPane,
  runCommand,
  SCREENSHOT_DIR,
  type Site,
  seriousViolations,
  startSite,
  typeInto,
  waitForPrompt,
} from './site.ts'

let site: Site

beforeAll(async () => {
  site = await startSite()
})

afterEach(() => site.closePages())

afterAll(() => site.close())

const LESSONS = [
  { path: 'pods/your-first-pod/', run: 'kubectl run hello --image=nginx:1.27', pods: 1 },
  { path: 'workloads/deployments/', run: 'kubectl create deployment web --image=nginx:1.27 --replicas=4', pods: 4 },
]

type Theme = 'light' | 'dark'

/**
 * Covers each lesson in each language and each theme, but not every combination, because each case starts a cluster.
 */
const CASES = LESSONS.flatMap((lesson, index) =>
  ['', 'zh-cn/'].map((locale, localeIndex) => {
    const theme: Theme = (index + localeIndex) % 2 === 0 ? 'light' : 'dark'
    return { ...lesson, locale, theme, name: locale + lesson.path }
  }),
)

const stringsOf = (locale: string): Strings => STRINGS[locale === '' ? 'en' : 'zh-cn']

const screenshotPath = (path: string, locale: string, theme: string, width: number, suffix: string): string =>
  join(SCREENSHOT_DIR, `${path.replaceAll('/', '-')}${locale === '' ? 'en' : 'zh-cn'}-${theme}-${width}${suffix}.png`)

test.each(CASES)('$name in $theme at 1280 pixels', async ({ path, locale, theme, run, pods }) => {
  const { page, complaints } = await site.open(`/${locale}${path}`, { theme })
  await waitForPrompt(page)
  await runCommand(page, run)
  await openPane(page, stringsOf(locale).map)
  await page
    .locator('.map [data-kind=Pod][data-tone=normal]')
    .nth(pods - 1)
    .waitFor()
  await runCommand(page, 'kubectl get pods -o wide')
  await page.locator('.exercise').scrollIntoViewIfNeeded()
  await page.waitForTimeout(1000)
  await page.screenshot({ path: screenshotPath(path, locale, theme, 1280, '-exercise') })
  await page.evaluate(() => scrollTo(0, 0))
  await page.screenshot({ path: screenshotPath(path, locale, theme, 1280, '') })
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

test.each(CASES)('$name in $theme at 390 pixels', async ({ path, locale, theme, run }) => {
  const { page, complaints } = await site.open(`/${locale}${path}`, { theme, width: 390, height: 844 })
  const overflowsHorizontally = () => page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
  const panes = page.locator(`${HYDRATED} .pane-bar button`)
  await page.screenshot({ path: screenshotPath(path, locale, theme, 390, '') })
  expect(await overflowsHorizontally()).toBe(false)
  await panes.filter({ hasText: stringsOf(locale).terminal }).click()
  await waitForPrompt(page)
  await typeInto(page.locator('.touch-line input'), run)
  await page.locator('.touch-line button[type=submit]').click()
  await waitForPrompt(page)
  await page.screenshot({ path: screenshotPath(path, locale, theme, 390, '-terminal') })
  expect(await overflowsHorizontally()).toBe(false)
  await openPane(page, stringsOf(locale).map)
  await page.locator('.map [data-kind=Pod][data-tone=normal]').first().waitFor()
  await page.screenshot({ path: screenshotPath(path, locale, theme, 390, '-map') })
  expect(await overflowsHorizontally()).toBe(false)
  expect(await seriousViolations(page)).toEqual([])
  expect(complaints).toEqual([])
})

const PAGES = ['', 'playground/', 'checks/', 'exams/cka/', 'left-out/', 'no-such-page/']

test.each(PAGES.flatMap((path) => [`/${path}`, `/zh-cn/${path}`]))(
  '%s is accessible at desktop and mobile widths',
  async (path) => {
    for (const width of [1280, 390]) {
      const { page } = await site.open(path, { width, theme: 'light' })
      await page.waitForTimeout(600)
      expect(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)).toBe(false)
      expect(await seriousViolations(page)).toEqual([])
      await page.screenshot({ path: join(SCREENSHOT_DIR, `page${path.replaceAll('/', '-')}${width}.png`) })
      await page.context().close()
    }
  },
)
