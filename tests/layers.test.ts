/** The import graph of the engine: a strict order of folders, and no cycle between files. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, sep } from 'node:path'
import { parseSync } from 'vite'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '..')

/** A folder imports only from itself and from the folders before it. ARCHITECTURE.md describes them. */
const LAYERS = [
  'std',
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
  'node',
  'metrics',
  'cluster',
  'check',
  'parts',
  'library',
  'index.ts',
]

const sources = readdirSync(join(ROOT, 'engine'), { recursive: true, encoding: 'utf8' })
  .map((name) => `engine/${name.split(sep).join('/')}`)
  .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts'))

/** `all` includes type-only and lazy imports; `values` has those that are evaluated when the module loads. */
function importsOf(path: string) {
  const text = readFileSync(join(ROOT, path), 'utf8')
  const resolve = (specifier: string) => posix.join(posix.dirname(path), specifier)
  const all = [...text.matchAll(/(?:from |import ?\(?)'(\.[^']+)'/g)].map(([, specifier]) => resolve(specifier!))
  const { staticImports, staticExports } = parseSync(path, text).module
  const values = [
    ...staticImports.filter(({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType)),
    ...staticExports.flatMap(({ entries }) => entries.filter(({ isType }) => !isType)),
  ].flatMap(({ moduleRequest }) => (moduleRequest?.value.startsWith('.') ? resolve(moduleRequest.value) : []))
  return { all, values }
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

test('no file imports a value from a file that depends on it', () => {
  const done = new Set<string>()
  const cycles: string[] = []
  const visit = (path: string, stack: readonly string[]): void => {
    if (stack.includes(path)) cycles.push([...stack.slice(stack.indexOf(path)), path].join(' → '))
    if (stack.includes(path) || done.has(path)) return
    for (const target of graph.get(path)?.values ?? []) visit(target, [...stack, path])
    done.add(path)
  }
  for (const path of sources) visit(path, [])
  expect([...graph.values()].flatMap(({ values }) => values).length).toBeGreaterThan(3000)
  expect(cycles).toEqual([])
})

test('the part "network" does not depend on a file that loads it', () => {
  const reached = new Set(['engine/cluster/traffic.ts'])
  for (const path of reached) for (const target of graph.get(path)?.values ?? []) reached.add(target)
  expect(reached).toContain('engine/cluster/pod-connections.ts')
  expect([...reached].filter((path) => readFileSync(join(ROOT, path), 'utf8').includes(">('network')"))).toEqual([])
})
