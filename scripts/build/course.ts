/** The build target of the course, which Astro writes to dist/site. */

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

/**
 * The sites with and without previews share one stamp, and differ in the file that must exist. A whole site is therefore
 * up to date for both, and a site without previews is out of date for a build that needs them.
 */
export function course({ verbose = false, previews = true }: CourseOptions): Target {
  let printed = ''
  return {
    name: 'course',
    sources: SOURCES,
    settings: `${process.env.SITE_URL ?? ''}${process.env.SITE_BASE ?? ''}`,
    output: previews ? `dist/site/${PREVIEW_FOLDER}${previewName('en', '')}.png` : 'dist/site/index.html',
    phase: () => phaseAfter(printed),
    async build() {
      if (previews) await installTools('previews')
      // A test that packs the project passes on NODE_ENV=test, with which the site would lack its search.
      const variables = { NODE_ENV: 'production', SITE_PREVIEWS: String(previews) }
      await runNode(ASTRO_BUILD, { verbose, variables, onOutput: (output) => (printed = output) })
    },
  }
}
