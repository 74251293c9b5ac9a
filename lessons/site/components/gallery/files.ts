/** Reads the example Checks of the gallery pages at build time. */
import type { CheckExample } from '../Checker.tsx'

const FILES = import.meta.glob<string>('../../../gallery/*/*.yaml', { query: '?raw', import: 'default', eager: true })

export const galleryFile = (name: string, file: 'check' | 'fixed'): string =>
  FILES[`../../../gallery/${name}/${file}.yaml`]!

/** Each file has the name of its Check. */
export const GALLERY_EXAMPLES: readonly CheckExample[] = Object.entries(FILES).map(([path, text]) => ({
  name: `${path.split('/').at(-2)}${path.endsWith('/fixed.yaml') ? '-fixed' : ''}`,
  text,
}))
