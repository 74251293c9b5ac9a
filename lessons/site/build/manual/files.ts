/** The files of the manual, and where the site publishes each. Paths are relative to the project's root, in which the build runs. */
import { globSync } from 'node:fs'
import { posix, sep } from 'node:path'

/** Its table "Documentation" is the index and the navigation. */
export const README = 'README.md'

const find = (pattern: string): readonly string[] =>
  globSync(pattern)
    .map((path) => path.split(sep).join('/'))
    .sort()

export const PAGES_IN_ROOT: readonly string[] = ['ARCHITECTURE.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md']

export const PAGES: readonly string[] = [...find('docs/*.md'), ...PAGES_IN_ROOT]

/** `node scripts/pictures/main.ts` writes this folder. The site leaves it out of the offline copy. */
export const PICTURE_FOLDER = 'docs/pictures/'

/** The examples and the pictures, which are published unchanged, under their own paths. */
export const ASSETS: readonly string[] = [...find('docs/examples/**/*.*'), ...find(`${PICTURE_FOLDER}*.png`)]

export const nameOf = (page: string): string => posix.basename(page, '.md').toLowerCase()

/** The path below the site's root, or undefined if the site does not have the file. */
export function sitePathOf(file: string): string | undefined {
  if (file === README) return 'docs/'
  if (PAGES.includes(file)) return `docs/${nameOf(file)}/`
  return ASSETS.includes(file) ? file : undefined
}

export interface Target {
  readonly file: string
  /** Empty, or with its `#`. */
  readonly hash: string
}

/** What a link in the file `from` leads to. Undefined for a URL. */
export function targetOf(from: string, href: string): Target | undefined {
  if (/^(?:[a-z][a-z0-9+.-]*:|\/\/)/i.test(href)) return undefined
  const [, path = '', hash = ''] = /^([^#]*)(.*)$/.exec(href)!
  return { file: path ? posix.join(posix.dirname(from), path) : from, hash }
}
