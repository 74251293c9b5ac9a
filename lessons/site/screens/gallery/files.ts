/** Reads the example Checks of the gallery pages at build time. */
import { getCollection } from 'astro:content'
import type { Language } from '../../platform/language.ts'

const FILES = import.meta.glob<string>('../../../gallery/*/*.yaml', { query: '?raw', import: 'default', eager: true })

export const galleryFile = (name: string, file: 'check' | 'fixed'): string =>
  FILES[`../../../gallery/${name}/${file}.yaml`]!

interface GalleryPage {
  readonly id: string
  readonly data: {
    readonly title: string
    readonly description: string
    readonly sidebar: { readonly order: number; readonly label: string }
  }
}

export async function galleryPages(language: Language): Promise<readonly GalleryPage[]> {
  const prefix = language === 'en' ? 'gallery/' : `${language}/gallery/`
  const pages = ((await getCollection('docs')) as readonly GalleryPage[]).filter(({ id }) => id.startsWith(prefix))
  return pages.toSorted((one, other) => one.data.sidebar.order - other.data.sidebar.order)
}
