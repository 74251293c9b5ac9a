/**
 * No figure has text that is cut off or overlaps, in its first frame or in the middle of its action. It needs no build of the site.
 * `-t NAME` selects figures, and a figure that fails is drawn to tests/browser/shots/text-NAME-WIDTH-LANGUAGE.png.
 */
import { buildSync } from 'esbuild'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { figureFileNamed, figureFiles, figureNameOf } from '../../lessons/site/features/figures/catalogue.ts'
import { playClaim } from '../../lessons/site/features/figures/claims.ts'
import { loadFigure } from '../../lessons/site/features/figures/load.ts'
import { loadPictureData } from '../../lessons/site/features/figures/picture-data.ts'
import { storyFrames } from '../../scripts/figures/story-frames.ts'
import { launchChromium, SCREENSHOT_DIR } from './site.ts'

/** The widths that a figure has in each window. On a laptop, it is narrower beside the workspace, and wider in a low window. */
const FIGURE_WIDTHS = new Map([
  [390, [358]],
  [1366, [572, 768, 1024]],
])

let browser: Browser
let script: string
const pages = new Map<number, Page>()

beforeAll(async () => {
  const { outputFiles } = buildSync({
    entryPoints: ['tests/browser/figure-text/in-page.ts'],
    outdir: 'dist',
    write: false,
    bundle: true,
    globalName: 'inPage',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    loader: { '.woff2': 'dataurl' },
  })
  const bundled = (extension: string): string => outputFiles.find(({ path }) => path.endsWith(extension))!.text
  script = bundled('.js')
  browser = await launchChromium()
  for (const width of FIGURE_WIDTHS.keys()) {
    const page = await browser.newPage({ viewport: { width, height: 768 }, hasTouch: width < 500 })
    await page.setContent('<!doctype html><html data-theme="light"><body>')
    await page.addStyleTag({ content: bundled('.css') })
    await page.addScriptTag({ content: script })
    pages.set(width, page)
  }
})

afterAll(() => browser.close())

test.each([
  ['<p style="width: 30px; overflow: hidden">unreadable</p>', ['"unreadable" (.sample) is cut off']],
  ['<p style="width: 30px; height: 1lh; overflow: hidden">two lines</p>', ['"two lines" (.sample) is cut off']],
  ['<p style="width: 30px; contain: paint">unreadable</p>', ['"unreadable" (.sample) is cut off']],
  ['<p>one</p><p style="margin-top: -1lh">two</p>', ['"one" (.sample) overlaps "two" (.sample)']],
  ['<p style="margin-left: 190px">outside</p>', ['"outside" (.sample) leaves its box']],
  ['<p style="width: 6ch; font: 12px monospace; overflow: hidden; text-overflow: ellipsis">six666</p>', []],
  [
    '<p style="width: calc(6ch - 0.5px); font: 12px monospace; overflow: hidden; text-overflow: ellipsis">six666</p>',
    ['"six666" (.sample) is cut off'],
  ],
  ['<p style="width: 1px; height: 1px; overflow: hidden"><b>for screen readers</b></p>', []],
  ['<p style="width: 30px; overflow: auto">scrollable</p>', []],
  ['<p style="line-height: 1">one<br>two</p>', []],
])('the faults of %s are %j', async (html, expected) => {
  const page = await browser.newPage()
  await page.setContent(`<style>p { margin: 0 }</style><div class="sample" style="width: 200px">${html}</div>`)
  await page.addScriptTag({ content: script })
  expect(await page.evaluate('inPage.textFaults(document.querySelector(".sample"))')).toEqual(expected)
  await page.close()
})

test.each(figureFiles().map(figureNameOf))('all text can be read in %s', async (name) => {
  const { figure, claims } = loadFigure(figureFileNamed(name))
  if (figure.show.picture) await loadPictureData(figure.show.picture.name)
  const played = claims.map((claim) => playClaim(figure, claim))
  const frames = [...new Set([played[0]!.frames[0]!, ...storyFrames(played).slice(1)])]
  const places = new Map<string, Set<string>>()
  for (const [windowWidth, widths] of FIGURE_WIDTHS) {
    const page = pages.get(windowWidth)!
    for (const language of ['en', 'zh-cn']) {
      const shots = widths.flatMap((width) => frames.map((frame) => ({ figure, frame, width, language })))
      const faults = await page.evaluate<string[][]>(`inPage.faultsOfShots(${JSON.stringify(shots)})`)
      for (const [index, { width }] of shots.entries())
        for (const fault of faults[index]!) places.set(fault, new Set(places.get(fault)).add(`${width} px ${language}`))
      if (faults.flat().length > 0)
        await page.screenshot({ path: `${SCREENSHOT_DIR}/text-${name}-${windowWidth}-${language}.png`, fullPage: true })
    }
  }
  expect([...places].map(([fault, where]) => `${fault} at ${[...where].join(', ')}`)).toEqual([])
})
