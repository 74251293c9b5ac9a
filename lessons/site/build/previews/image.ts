/**
 * Renders a preview image. Satori turns the text into outlines of a packaged font, so the machine's fonts play no part.
 * The build draws one for each page, from the first frame of a figure. `npm start` builds the site without these images and their tags.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { h, type VNode } from 'preact'
import sharp from 'sharp'
import { lazy } from '#engine/std/cache.ts'
import { COLOURS, type Drawing, type Label } from './drawing.ts'
import { PREVIEW_SIZE } from './tags.ts'

export interface Preview {
  readonly title: string
  /** Empty for a page outside the chapters. */
  readonly chapter: string
  readonly drawing: Drawing
}

/** The build runs in the project's root, and installs `scripts/tools/previews` here. */
const TOOLS = resolve('dist/tools/previews/node_modules')

type Satori = (element: VNode, options: object) => Promise<string>

const loadSatori = lazy((): Satori => createRequire(TOOLS)('satori').default)

const fonts = lazy((): readonly object[] =>
  ['latin', 'chinese-simplified'].map((subset) => ({
    name: subset,
    weight: 700,
    data: readFileSync(`${TOOLS}/@fontsource/noto-sans-sc/files/noto-sans-sc-${subset}-700-normal.woff`),
  })),
)

const LOGO = `<path d="M16 2.5 28 9v14l-12 6.5L4 23V9zM4 9l12 7 12-7M16 16v13.5" transform="translate(58 62) scale(1.6)"
  fill="none" stroke="${COLOURS.accent}" stroke-width="2.6" stroke-linejoin="round"/>`

type Style = Readonly<Record<string, string | number>>

const block = (style: Style, children: string | VNode[]): VNode =>
  h('div', { style: { display: 'flex', ...style } }, children) as VNode

/** In halves of the font size. A Chinese character is twice as wide as a letter. */
const widthOf = (text: string): number => text.length + (text.match(/[\u2e80-\uffef]/g)?.length ?? 0)

function labelBlock({ text, x, y, width, height }: Label): VNode {
  const fontSize = Math.min(19, Math.ceil((0.85 * width) / (0.6 * widthOf(text))))
  const place = { position: 'absolute', left: x, top: y, width, height }
  return block({ ...place, alignItems: 'center', justifyContent: 'center', whiteSpace: 'nowrap', fontSize }, text)
}

const TITLE_WIDTH = 548

const segmenter = new Intl.Segmenter('zh', { granularity: 'word' })

/** The parts between which a line may break. Satori would also break inside a Chinese word. */
export function wordsOf(title: string): readonly string[] {
  const words: string[] = []
  for (const { segment, isWordLike } of segmenter.segment(title)) {
    const last = words.at(-1)
    const mayBegin = isWordLike || /^[\p{Ps}\p{Pi}]/u.test(segment) || /\s$/.test(last ?? '')
    if (last === undefined || (mayBegin && !/([\p{Ps}\p{Pi}]|(^|\s)-+)$/u.test(last))) words.push(segment)
    else words[words.length - 1] += segment
  }
  return words
}

function titleBlock(title: string): VNode {
  const words = wordsOf(title)
  const preferredSize = widthOf(title) <= 28 ? 64 : 54
  const fontSize = Math.min(preferredSize, ...words.map((word) => Math.floor(TITLE_WIDTH / (0.6 * widthOf(word)))))
  const blocks = words.map((word) => block({ whiteSpace: 'pre' }, word))
  return block({ flexWrap: 'wrap', fontSize, lineHeight: 1.2 }, blocks)
}

function textOf({ title, chapter, drawing }: Preview): VNode {
  const column = { position: 'absolute', left: 64, top: 130, width: TITLE_WIDTH, height: 410 }
  return block({ ...PREVIEW_SIZE, color: COLOURS.ink, fontFamily: 'latin', fontWeight: 700 }, [
    block({ position: 'absolute', left: 120, top: 60, fontSize: 36 }, 'kubefold'),
    block({ ...column, flexDirection: 'column', justifyContent: 'center' }, [
      block({ marginBottom: 16, fontSize: 28, color: COLOURS.accent }, chapter),
      titleBlock(title),
    ]),
    ...drawing.labels.map(labelBlock),
  ])
}

/** A palette keeps the PNG small. */
export async function renderPreview(preview: Preview): Promise<Buffer<ArrayBuffer>> {
  const text = await loadSatori()(textOf(preview), {
    ...PREVIEW_SIZE,
    fonts: fonts(),
    loadAdditionalAsset: (_script: string, characters: string) => {
      throw new Error(`The preview image of "${preview.title}": Noto Sans SC has no "${characters}". Reword the title.`)
    },
  })
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${PREVIEW_SIZE.width}" height="${PREVIEW_SIZE.height}">
    <rect width="100%" height="100%" fill="${COLOURS.paper}"/>${LOGO}${preview.drawing.shapes}${text}</svg>`
  const image = sharp(Buffer.from(svg)).removeAlpha()
  // The package contains an image for every page, so each should be small.
  const png = image.png({ palette: true, colours: 16, quality: 60, dither: 0, effort: 1, compressionLevel: 9 })
  return Buffer.from(await png.toBuffer())
}
