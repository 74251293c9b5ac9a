/** The import graph of the site: a strict order of layers, and no cycle between the folders of any one folder. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { globWithSlashes } from '../helpers/glob.ts'
import { cyclesOf, pathOfImport } from './imports.ts'

const SITE = 'lessons/site/'

/** A layer imports only from itself and from the layers before it. ARCHITECTURE.md describes them. */
const LAYERS = ['platform', 'ui', 'session', 'features', 'workspace', 'build', 'screens', 'pages']

const files = globWithSlashes('lessons/{site,shared}/**/*.{ts,tsx,astro,css}').filter(
  (path) => !/\.test\.ts$|\/fixtures\.ts$/.test(path),
)

/** Type-only and lazy imports count. */
const imports = files.flatMap((path) =>
  [...readFileSync(path, 'utf8').matchAll(/(?:from |import ?\(?)['"]([.#][^'"?]+)/g)].map(([, specifier]) => ({
    path,
    target: pathOfImport(specifier, path),
  })),
)

const withinSite = imports.filter(({ path, target }) => path.startsWith(SITE) && target.startsWith(SITE))

const foldersOf = (path: string) => path.split('/').slice(0, -1)

/** The files beside the layers are entry points, which may import anything. */
const rankOf = (path: string) => (foldersOf(path).length > 2 ? LAYERS.indexOf(foldersOf(path)[2]) : LAYERS.length)

test('every folder of the site is a layer, and ARCHITECTURE.md has them in this order', () => {
  const folders = files.filter((path) => path.startsWith(SITE)).flatMap((path) => foldersOf(path)[2] ?? [])
  expect(new Set(folders)).toEqual(new Set(LAYERS))
  const rows = readFileSync('ARCHITECTURE.md', 'utf8').matchAll(/^\| `lessons\/site\/([a-z]+)\/` \|/gm)
  expect([...rows].map(([, layer]) => layer)).toEqual(LAYERS)
})

test('a layer imports only from the layers before it', () => {
  expect(withinSite.length).toBeGreaterThan(2000)
  expect(withinSite.filter(({ path, target }) => rankOf(target) > rankOf(path))).toEqual([])
})

test('no folder imports from a sibling that depends on it', () => {
  const edges = imports.flatMap(({ path, target }) => {
    const from = foldersOf(path)
    const to = foldersOf(target)
    const depth = from.findIndex((name, at) => at < to.length && name !== to[at])
    return depth < 0 ? [] : [[from, to].map((folders) => folders.slice(0, depth + 1).join('/'))]
  })
  const bySource = Map.groupBy(edges, ([from]) => from)
  expect(bySource.size).toBeGreaterThan(40)
  expect(cyclesOf([...bySource.keys()], (folder) => new Set(bySource.get(folder)?.map(([, to]) => to)))).toEqual([])
})

test('no component of the browser imports code that runs at build time', () => {
  const ofComponents = withinSite.filter(({ path }) => path.endsWith('.tsx') && !path.startsWith(`${SITE}build/`))
  expect(ofComponents.length).toBeGreaterThan(500)
  expect(ofComponents.filter(({ target }) => target.startsWith(`${SITE}build/`))).toEqual([])
})

test('what is shared imports neither the site nor the command, and the site does not import the command', () => {
  const shared = imports.filter(({ path }) => path.startsWith('lessons/shared/'))
  expect(shared.length).toBeGreaterThan(50)
  expect(shared.filter(({ target }) => target.startsWith(SITE))).toEqual([])
  expect(imports.filter(({ target }) => target.startsWith('cli/'))).toEqual([])
})

test('only one file starts workers', () => {
  const starting = files.filter((path) => /new Worker\(/.test(readFileSync(path, 'utf8')))
  expect(starting).toEqual([`${SITE}platform/worker-client.ts`])
})

test('each client of queries names the part of the module whose type it uses', () => {
  const clients = files.flatMap((path) =>
    [...readFileSync(path, 'utf8').matchAll(/queriesOf<typeof import\('([^']+)'\)>\(\s*'([^']+)'/g)].map(
      ([, specifier, part]) => ({ module: pathOfImport(specifier, path), part }),
    ),
  )
  const moduleOf = (part: string) =>
    part === 'session' ? `${SITE}session/worker/queries.ts` : `${SITE}features/${part}.ts`
  expect(clients.length).toBeGreaterThan(15)
  expect(clients.filter(({ module, part }) => module !== moduleOf(part))).toEqual([])
})
