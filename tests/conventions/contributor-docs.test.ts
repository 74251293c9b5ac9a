/** The files, folders and npm scripts that the pages for contributors name all exist. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { globWithSlashes } from '../helpers/glob.ts'

const ROOT = join(import.meta.dirname, '../..')

const PAGES = [
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'engine/README.md',
  'engine/check/README.md',
  'engine/diagnosis/README.md',
  'exercises/README.md',
  'exercises/review/README.md',
  'exercises/versions/README.md',
  'lessons/README.md',
  'lessons/site/README.md',
  'scripts/README.md',
  'scripts/bench/README.md',
  'scripts/mutate/README.md',
  'scripts/tools/README.md',
  'tests/README.md',
  'tests/manual/README.md',
]

const FOLDERS = ['.ci', '.github', 'cli', 'docs', 'engine', 'exercises', 'lessons', 'scripts', 'tests']

/** One line for each file and folder. Each starts and ends with a slash. */
const PATHS = globWithSlashes(['*', ...FOLDERS.map((folder) => `${folder}/**`)], { cwd: ROOT })
  .map((path) => `/${path}/`)
  .join('\n')

const isFromRoot = (path: string): boolean => path.includes('/') && FOLDERS.includes(path.split('/')[0]!)

const looksLikePath = (word: string): boolean =>
  /^[\w.][\w./-]*$/.test(word) &&
  (isFromRoot(word) || /\w(\/|\.(ts|tsx|js|json|yaml|yml|md|mdx|sh|txt|mod|astro))$/.test(word))

/** The words of the page's code. The filters of a test run are not paths, and neither installed nor built files are in the repository. */
function pathsIn(page: string): readonly string[] {
  const code = [...page.matchAll(/```\w*\n([^`]*)```|`([^`]+)`/g)].map(([, block, span]) => block ?? span!)
  const words = code.flatMap((text) => text.replace(/vitest run .*/g, '').split(/\s+/))
  return words.filter((word) => looksLikePath(word) && !/^(node_modules|dist)\//.test(word))
}

/** A path that does not start at the root may be the end of any path. `NAME`, `GROUP` and `STAGE` stand for any name. */
function exists(path: string): boolean {
  const pattern = path
    .replace(/\/$/, '')
    .replaceAll('.', '\\.')
    .replace(/\b(NAME|GROUP|STAGE)\b/g, '[^/\\n]+')
  return new RegExp(`${isFromRoot(path) ? '^' : ''}/${pattern}/$`, 'm').test(PATHS)
}

const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8')

test('a wrong path is noticed', () => {
  const page =
    '`engine/std/cache.ts`, `docs/NAME.md`, `line/entered`, `node engine/cache.ts`, `no-such-file.ts` and `no-such-folder/`'
  expect(pathsIn(page).filter((path) => !exists(path))).toEqual([
    'engine/cache.ts',
    'no-such-file.ts',
    'no-such-folder/',
  ])
})

test.each(PAGES)('every path in %s exists', (file) => {
  const paths = pathsIn(read(file))
  expect(paths.length).toBeGreaterThan(0)
  expect(paths.filter((path) => !exists(path))).toEqual([])
})

test('every npm script that they name exists', () => {
  const scripts = PAGES.flatMap((file) => [...read(file).matchAll(/\bnpm run ([\w:-]+)/g)].map(([, name]) => name!))
  expect(scripts.length).toBeGreaterThan(10)
  expect(scripts.filter((name) => !Object.hasOwn(manifest.scripts, name))).toEqual([])
})

test('package.json has at most 16 scripts, and none is an alias', () => {
  expect(Object.keys(manifest.scripts).length).toBeLessThanOrEqual(16)
  // npm and Yarn call different ones of `prepare` and `prepack` to install from a git URL.
  const { prepack: _, ...scripts } = manifest.scripts
  expect(new Set(Object.values(scripts)).size).toBe(Object.keys(scripts).length)
})

test('every npm script is listed', () => {
  const pages = read('CONTRIBUTING.md') + read('scripts/README.md')
  const isListed = (name: string): boolean => pages.includes(`\`npm run ${name}\``) || pages.includes(`\`${name}\``)
  expect(Object.keys(manifest.scripts).filter((name) => !isListed(name))).toEqual([])
})
