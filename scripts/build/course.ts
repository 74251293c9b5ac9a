/** The build targets that Astro writes: the course in dist/site, and its first pages for `npm start`. */

import { PAGES_IN_ROOT } from '../../lessons/site/build/manual/files.ts'
import { PREVIEW_FOLDER, previewName } from '../../lessons/site/build/previews/tags.ts'
import { installTools } from '../tools/install.ts'
import { descriptions } from './bundle.js'
import { runNode } from './run-node.ts'
import type { Target } from './targets.js'

/** A larger young generation saves time in the garbage collector. */
const ASTRO_BUILD = ['--max-semi-space-size=64', 'node_modules/astro/bin/astro.mjs', 'build']

const SOURCES = [
  'engine',
  'exercises',
  'lessons',
  'docs',
  'tests/checks',
  'README.md',
  ...PAGES_IN_ROOT,
  'scripts/build',
  'scripts/site-simulations',
  'scripts/tools/previews',
  'astro.config.mjs',
  'ec.config.mjs',
  'package-lock.json',
  descriptions.output,
]

/** Vitest sets these variables, and a build that a test starts would inherit them. With DEV or NODE_ENV=test, the site would lack its search. */
const PRODUCTION = {
  NODE_ENV: 'production',
  MODE: undefined,
  DEV: undefined,
  PROD: undefined,
  SSR: undefined,
  BASE_URL: undefined,
}

const SETTINGS = `${process.env.SITE_URL ?? ''}${process.env.SITE_BASE ?? ''}`

/** What Astro prints when each phase begins. */
const PHASES: readonly (readonly [marker: string, phase: string])[] = [
  ['', 'reading the lessons'],
  ['Building static entrypoints', 'compiling the pages'],
  ['built in', 'bundling, and simulating the figures'],
  ['generating static routes', 'writing the pages'],
  ['Building search index', 'indexing for the search'],
]

function phaseAfter(output: string): string {
  const index = PHASES.findLastIndex(([marker]) => output.includes(marker))
  return `${index + 1}/${PHASES.length}: ${PHASES[index]![1]}`
}

export interface CourseOptions {
  /** Shows the output of Astro. */
  readonly verbose?: boolean | undefined
  /** Whether the site needs its link previews. The default is true. */
  readonly previews?: boolean
}

function astroBuild(folder: string, variables: NodeJS.ProcessEnv, verbose = false): Pick<Target, 'phase' | 'build'> {
  let printed = ''
  return {
    phase: () => phaseAfter(printed),
    build: () =>
      runNode([...ASTRO_BUILD, '--outDir', folder], {
        verbose,
        variables: { ...PRODUCTION, ...variables },
        onOutput: (output) => (printed = output),
      }),
  }
}

/**
 * The sites with and without previews share one stamp, and differ in the file that must exist. A whole site is therefore
 * up to date for both, and a site without previews is out of date for a build that needs them.
 */
export function course({ verbose = false, previews = true }: CourseOptions): Target {
  const astro = astroBuild('dist/site', { SITE_PREVIEWS: String(previews), SITE_PAGES: 'all' }, verbose)
  return {
    name: 'course',
    sources: SOURCES,
    settings: SETTINGS,
    output: previews ? `dist/site/${PREVIEW_FOLDER}${previewName('en', '')}.png` : 'dist/site/index.html',
    ...astro,
    async build() {
      if (previews) await installTools('previews')
      await astro.build()
    },
  }
}

export const FIRST_PAGES_FOLDER = 'dist/first-pages'

/** The same build with fewer pages (only-first-pages.ts). The build of the course finds its results in the site's cache. */
export const firstPages: Target = {
  name: 'first-pages',
  sources: SOURCES,
  settings: SETTINGS,
  output: `${FIRST_PAGES_FOLDER}/index.html`,
  ...astroBuild(FIRST_PAGES_FOLDER, { SITE_PREVIEWS: 'false', SITE_PAGES: 'first' }),
}
