/** Draws frames of figures in Chromium without building the site. */

import { buildSync } from 'esbuild'
import type { PlayedClaim } from '../../lessons/site/features/figures/claims.ts'
import type { Figure } from '../../lessons/site/features/figures/file/figure.ts'
import { isDiagram } from '../../lessons/site/features/pictures/names.ts'
import { launchChromium } from '../../tests/browser/site.ts'
import type { Shot } from './sheet.tsx'
import { storyFrames } from './story-frames.ts'

export interface Sheet {
  readonly path: string
  readonly figure: Figure
  readonly played: readonly PlayedClaim[]
}

/** The width of a lesson's text in a window of 390 pixels. */
const NARROW = 358

/** The width of a figure beside the workspace in a window of 1366 × 650 pixels, which its first frame must fit. */
const LOW_SCREEN = 572

/** The wide shots tell the story of one claim. The narrow ones show the fullest frame, and the middle of the last claim. */
function shotsOf({ figure, played }: Sheet): readonly Shot[] {
  const last = played.at(-1)!.frames
  const fullest = figure.show.picture
    ? played[0]!.frames.at(-1)!
    : played.flatMap(({ frames }) => frames).toSorted((a, b) => b.pods.length - a.pods.length)[0]!
  return [
    ...storyFrames(played).map((frame): Shot => ({ figure, frame, width: LOW_SCREEN, language: 'en' })),
    { figure, frame: fullest, width: NARROW, language: 'en' },
    { figure, frame: last[Math.floor(last.length / 2)]!, width: NARROW, language: 'zh-cn' },
  ]
}

/** Bundles only the pictures that the figures show. */
function entryFor(sheets: readonly Sheet[]): string {
  const names = [...new Set(sheets.flatMap(({ figure }) => figure.show.picture?.name ?? []))]
  return [
    "import { pictureViews } from './scripts/figures/sheet.tsx'",
    "export * from './scripts/figures/sheet.tsx'",
    ...names.flatMap((name, index) => [
      `import { view as view${index} } from './lessons/site/features/${isDiagram(name) ? 'figures/diagrams' : 'pictures'}/${name}/view.tsx'`,
      `pictureViews.set('${name}', view${index})`,
    ]),
  ].join('\n')
}

export async function drawSheets(sheets: readonly Sheet[]): Promise<void> {
  const { outputFiles } = buildSync({
    stdin: { contents: entryFor(sheets), resolveDir: '.' },
    outdir: 'dist',
    write: false,
    bundle: true,
    globalName: 'sheet',
    jsx: 'automatic',
    jsxImportSource: 'preact',
  })
  const bundled = (extension: string): string => outputFiles.find(({ path }) => path.endsWith(extension))!.text
  const browser = await launchChromium()
  try {
    const page = await browser.newPage({ viewport: { width: 1780, height: 400 } })
    await page.setContent('<!doctype html><html data-theme="light"><body style="font-family: sans-serif">')
    await page.addStyleTag({ content: bundled('.css') })
    // A still frame cannot show where a request is.
    await page.addStyleTag({ content: '.live-dots { display: none }' })
    await page.addScriptTag({ content: bundled('.js') })
    for (const sheet of sheets) {
      await page.evaluate(`sheet.draw(${JSON.stringify(shotsOf(sheet))})`)
      await page.screenshot({ path: sheet.path, fullPage: true, animations: 'disabled' })
      const { height } = (await page.locator('.live').first().boundingBox())!
      console.log(`${sheet.path}: the first frame is ${LOW_SCREEN} × ${Math.ceil(height)}`)
    }
  } finally {
    await browser.close()
  }
}
