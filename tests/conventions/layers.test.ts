/** The import graph of the engine and the command: a strict order of folders, and no cycle between files. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, sep } from 'node:path'
import { parseSync } from 'vite'
import { expect, test } from 'vitest'
import { cyclesOf, pathOfImport } from './imports.ts'

const ROOT = join(import.meta.dirname, '../..')

/** A folder imports only from itself and from the folders before it. ARCHITECTURE.md describes them. */
const LAYERS = [
  'std',
  'traffic',
  'lang',
  'shell',
  'api',
  'kinds',
  'etcd',
  'apiserver',
  'client',
  'scheduler',
  'controllers',
  'kubectl',
  'helm',
  'images',
  'links',
  'node',
  'metrics',
  'cluster',
  'diagnosis',
  'conditions',
  'search',
  'properties',
  'check',
  'grading',
  'parts',
  'library',
  'index.ts',
]

/** The same order for the folders of `engine/check`. Checks use the remedies of `fixes/`, and its search runs Checks. */
const CHECKER_LAYERS = [
  'model',
  'queries',
  'knowledge',
  'findings',
  'schema',
  'load',
  'deploy',
  'rules',
  'report',
  'fixes/patch',
  'fixes/remedies',
  'plain-check',
  'config',
  'mutations',
  'checks',
  'app-model',
  'starter-check',
  'changes',
  'chart-values',
  'options.ts',
  'risks',
  'fixes/search',
  'run.ts',
  'audit.ts',
  'each.ts',
  'init.ts',
  'mutate.ts',
  'render.ts',
  'terminal',
]

const modulesIn = (folder: string) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.split(sep).join('/')}`)
    .filter((path) => path.endsWith('.ts'))

const sourcesIn = (folder: string) => modulesIn(folder).filter((path) => !path.endsWith('.test.ts'))

const sources = sourcesIn('engine')

/** `all` includes type-only imports. `values` are evaluated when the module loads, and `lazy` are reached through a part. */
function importsOf(path: string) {
  const text = readFileSync(join(ROOT, path), 'utf8')
  const resolve = (specifier: string) => pathOfImport(specifier, path)
  const all = [...text.matchAll(/(?:from |import ?\(?)'([.#][^']+)'/g)].map(([, specifier]) => resolve(specifier!))
  const { staticImports, staticExports } = parseSync(path, text).module
  const values = [
    ...staticImports.filter(({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType)),
    ...staticExports.flatMap(({ entries }) => entries.filter(({ isType }) => !isType)),
  ].flatMap(({ moduleRequest }) => (moduleRequest?.value.startsWith('.') ? resolve(moduleRequest.value) : []))
  const lazy = [...text.matchAll(/lazyPart<typeof import\('([^']+)'\)>\('([^']+)'\)/g)].map(([, specifier, part]) => ({
    target: resolve(specifier!),
    part: part!,
  }))
  return { all, values, lazy }
}

const graph = new Map(sources.map((path) => [path, importsOf(path)]))

const rankOf = (path: string) => (path.startsWith('engine/') ? LAYERS.indexOf(path.split('/')[1]!) : LAYERS.length)

test('every folder of the engine has a rank, and every rank a folder', () => {
  expect(new Set(sources.map((path) => path.split('/')[1]))).toEqual(new Set(LAYERS))
})

test('a folder imports only from the folders below it', () => {
  const imports = [...graph].flatMap(([path, { all }]) => all.map((target) => [path, target] as const))
  expect(imports.length).toBeGreaterThan(5000)
  const upward = imports.filter(([path, target]) => rankOf(target) > rankOf(path))
  expect(upward.map((pair) => pair.join(' imports '))).toEqual([])
})

const cyclesAmong = (files: readonly string[], imports: 'all' | 'values'): readonly string[] =>
  cyclesOf(files, (path) => graph.get(path)![imports])

test('no file imports a value from a file that depends on it', () => {
  expect([...graph.values()].flatMap(({ values }) => values).length).toBeGreaterThan(3000)
  expect(cyclesAmong(sources, 'values')).toEqual([])
})

/** The files whose values a file uses, directly or not, through static and lazy imports. */
function dependenciesOf(start: string): ReadonlySet<string> {
  const found = new Set([start])
  for (const path of found) {
    const { values = [], lazy = [] } = graph.get(path) ?? {}
    for (const target of [...values, ...lazy.map((edge) => edge.target)]) found.add(target)
  }
  return found
}

/** Code that a part calls back, such as the kubelet or the reducer, reaches the part through an interface instead. */
test('a lazy part hides no cycle', () => {
  const edges = [...graph].flatMap(([path, { lazy }]) => lazy.map((edge) => ({ path, ...edge })))
  const onCycle = edges.filter(({ path, target }) => dependenciesOf(target).has(path))
  expect(edges.length).toBeGreaterThan(5)
  expect(onCycle).toEqual([])
})

test('the reader of exercises needs no fault, kubelet or API server, because pages download it apart from the engine', () => {
  const dependencies = [...dependenciesOf('engine/grading/resolve-preset.ts')]
  expect(dependencies).toContain('engine/grading/exercise.ts')
  expect(dependencies.filter((path) => !/^engine\/(std|grading)\//.test(path))).toEqual([
    'engine/search/faults/kinds.ts',
  ])
})

test('engine/node has no import cycle, even of types', () => {
  const files = sources.filter((path) => path.startsWith('engine/node/'))
  expect(files.length).toBeGreaterThan(300)
  expect(cyclesAmong(files, 'all')).toEqual([])
})

test.each(['cluster', 'scheduler', 'metrics', 'std'])('engine/%s has no import cycle, even of types', (folder) => {
  const files = sources.filter((path) => path.startsWith(`engine/${folder}/`))
  expect(files.length).toBeGreaterThan(10)
  expect(cyclesAmong(files, 'all')).toEqual([])
})

const isInChecker = (path: string) => path.startsWith('engine/check/')

test("only the checker imports the causes of a Check's run, so that no lesson downloads them with the diagnosis", () => {
  const isRunCause = (path: string) => path.startsWith('engine/diagnosis/causes/runs/')
  const importers = [...graph].filter(([, { all }]) => all.some(isRunCause)).map(([path]) => path)
  expect(importers.length).toBeGreaterThan(10)
  expect(importers.filter((path) => !isInChecker(path) && !isRunCause(path))).toEqual([])
})

/** Includes type-only imports. A file named `fixtures.ts` belongs to the tests of its folder. */
const checkerImports = [...graph]
  .filter(([path]) => isInChecker(path) && !path.endsWith('/fixtures.ts'))
  .flatMap(([path, { all }]) => all.filter(isInChecker).map((target) => ({ path, target })))

const checkerLayerOf = (path: string) => /^engine\/check\/((?:fixes\/)?[^/]+)/.exec(path)![1]!

test('every folder of the checker is a layer, and every layer a folder', () => {
  expect(new Set(sources.filter(isInChecker).map(checkerLayerOf))).toEqual(new Set(CHECKER_LAYERS))
})

test('the tables of ARCHITECTURE.md have the layers in this order', () => {
  const rows = readFileSync(join(ROOT, 'ARCHITECTURE.md'), 'utf8').matchAll(/^\| `([a-z][a-z/-]*[a-z])` \|/gm)
  const foldersOf = (layers: readonly string[]) => layers.filter((layer) => !layer.endsWith('.ts'))
  expect([...rows].map(([, folder]) => folder)).toEqual([...foldersOf(LAYERS), ...foldersOf(CHECKER_LAYERS)])
})

test('a layer of the checker imports only from the layers before it', () => {
  const rankOf = (path: string) => CHECKER_LAYERS.indexOf(checkerLayerOf(path))
  expect(checkerImports.length).toBeGreaterThan(2000)
  expect(checkerImports.filter(({ path, target }) => rankOf(target) > rankOf(path))).toEqual([])
})

test('no folder of the checker imports from a folder that depends on it', () => {
  const betweenFolders = checkerImports.filter(({ path, target }) => posix.dirname(path) !== posix.dirname(target))
  const importsByFolder = Map.groupBy(betweenFolders, ({ path }) => posix.dirname(path))
  const targetsOf = (folder: string) => new Set(importsByFolder.get(folder)?.map(({ target }) => posix.dirname(target)))
  expect(importsByFolder.size).toBeGreaterThan(40)
  expect(cyclesOf([...importsByFolder.keys()], targetsOf)).toEqual([])
})

/** The same order for the folders of `cli`. The files beside them are the entry points of the command, the library and the reports' script. */
const COMMAND_LAYERS = [
  'arguments',
  'process',
  'help',
  'disk',
  'simulation',
  'parallel',
  'merge',
  'base',
  'fetch',
  'cluster',
  'why',
  'check',
  'init',
  'render',
  'risks',
  'serve',
  'ctl',
  'envtest',
  'explore',
  'shell',
  'drill',
  'exercise',
  'grade',
  'course',
  'explain',
  'completion',
  'start',
  'cache',
  'subcommands',
]

const commandLayerOf = (path: string) => /^cli\/([^/]+)\//.exec(path)?.[1]

test('a folder of the command imports only from the folders before it', () => {
  const files = sourcesIn('cli').filter(commandLayerOf)
  expect(new Set(files.map(commandLayerOf))).toEqual(new Set(COMMAND_LAYERS))
  const rankOf = (path: string) => COMMAND_LAYERS.indexOf(commandLayerOf(path))
  const imports = files.flatMap((path) => importsOf(path).all.map((target) => ({ path, target })))
  expect(imports.length).toBeGreaterThan(500)
  expect(imports.filter(({ path, target }) => rankOf(target) > rankOf(path))).toEqual([])
})

test('the command imports nothing from the course but what is shared', () => {
  const files = sourcesIn('cli')
  const imports = files.flatMap((path) => importsOf(path).all.map((target) => `${path} imports ${target}`))
  expect(imports.length).toBeGreaterThan(500)
  expect(imports.filter((line) => / imports lessons\/(?!shared\/)/.test(line))).toEqual([])
})

test('the exercises and their tests import nothing from the command or the site', () => {
  const imports = modulesIn('exercises').flatMap((path) => importsOf(path).all.map((target) => ({ path, target })))
  expect(imports.length).toBeGreaterThan(500)
  expect(imports.filter(({ target }) => /^(cli|lessons)\//.test(target))).toEqual([])
})
