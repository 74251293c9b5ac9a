/** What the preview image of each page shows. */
import { getCollection } from 'astro:content'
import type { Language } from '../../platform/language.ts'
import { languageOf, plainId } from '../../platform/paths.ts'
import { modulesIn } from '../curriculum.ts'
import { nameOf, PAGES } from '../manual/files.ts'
import { renderPage } from '../manual/render.ts'
import { NAVIGATION_LINKS } from '../navigation.ts'
import { stillFigure } from '../simulations/results.ts'
import { type Drawing, drawingOf } from './drawing.ts'
import type { Preview } from './image.ts'
import { previewName } from './tags.ts'

interface Page {
  readonly id: string
  readonly body?: string
  readonly data: { readonly title: string }
}

type NamedPreview = readonly [name: string, preview: Preview]

const DEFAULT_FIGURE = 'self-healing'
const LANGUAGES: readonly Language[] = ['en', 'zh-cn']

/** The first of the page's figures that has something on a node, or else the default figure. */
async function drawingFor(text = ''): Promise<Drawing> {
  const names = [...text.matchAll(/<Figure name="([^"]+)"/g)].map(([, name]) => name!)
  const figures = await Promise.all([...names, DEFAULT_FIGURE].map(stillFigure))
  return figures.flatMap(({ figure, still }) => drawingOf(figure, still) ?? [])[0]!
}

async function coursePreviews(language: Language): Promise<readonly NamedPreview[]> {
  const modules = await modulesIn(language)
  const chapterOf = (id: string): string =>
    modules.find(({ lessons }) => lessons.some((lesson) => lesson.id === id))?.title ??
    NAVIGATION_LINKS.find((link) => id.startsWith(`${link.id}/`))?.[language] ??
    ''
  const pages = ((await getCollection('docs')) as readonly Page[]).filter(
    ({ id }) => languageOf(id.split('/')[0]) === language,
  )
  const embeds: readonly Page[] = ['embed', 'embed/figure'].map((id) => ({ id, data: { title: 'kube-fold' } }))
  const previewOf = async ({ id, body, data }: Page): Promise<NamedPreview> => [
    previewName(language, plainId(id)),
    { title: data.title, chapter: chapterOf(plainId(id)), drawing: await drawingFor(body) },
  ]
  return Promise.all([...pages, ...embeds].map(previewOf))
}

async function manualPreviews(): Promise<readonly NamedPreview[]> {
  const drawing = await drawingFor()
  const previewOf = async (file: string): Promise<NamedPreview> => {
    const { title } = await renderPage(file, import.meta.env.BASE_URL)
    return [previewName('en', `docs/${nameOf(file)}`), { title, chapter: 'Manual', drawing }]
  }
  const index: NamedPreview = [previewName('en', 'docs'), { title: 'Manual', chapter: '', drawing }]
  return [index, ...(await Promise.all(PAGES.map(previewOf)))]
}

export const allPreviews = async (): Promise<ReadonlyMap<string, Preview>> =>
  new Map((await Promise.all([...LANGUAGES.map(coursePreviews), manualPreviews()])).flat())
