/** Conventions of the code base: determinism of the engine, function length, file headers and file names. */

import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, normalize, relative, sep } from 'node:path'
import { type ESTree, parseSync, Visitor } from 'vite'
import { expect, test } from 'vitest'
import { lazyTable } from '../../engine/std/cache.ts'
import { mutableHolders } from './module-state.ts'

const ROOT = join(import.meta.dirname, '../..')

const files = (folder: string, accept: (path: string) => boolean): string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => normalize(join(folder, name)).split(sep).join('/'))
    .filter((path) => accept(path) && !path.includes('node_modules') && !path.includes('.generated.'))
    .sort()

const isSource = (path: string) => /\.tsx?$/.test(path) && !/\.test\.ts$|\.bench\.ts$/.test(path)
const engine = files('engine', isSource)
const sources = new Map(engine.map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]))

function importsOf(path: string): string[] {
  const found = [...(sources.get(path) ?? '').matchAll(/(?:from |import ?\(?)'(\.[^']+)'/g)]
  return found.map(([, target]) =>
    relative(ROOT, join(ROOT, dirname(path), target!))
      .split(sep)
      .join('/'),
  )
}

test('every lazy module is registered under the name that code requests', () => {
  const asked = [...sources].flatMap(([path, source]) =>
    [...source.matchAll(/lazyPart<typeof import\('([^']+)'\)>\('([^']+)'\)/g)].map(
      ([, file, name]) => [`engine/parts/${name}.ts`, normalize(join(dirname(path), file!))] as const,
    ),
  )
  const notBrought = asked.filter(([part, code]) => !importsOf(part).includes(code))
  const index = importsOf('engine/parts/index.ts')
  expect(asked.length).toBeGreaterThan(1)
  expect(notBrought).toEqual([])
  expect(asked.filter(([part]) => !index.includes(part))).toEqual([])
})

test('the engine has at most ten lazy parts', () => {
  const parts = importsOf('engine/parts/index.ts').filter((path) => path.startsWith('engine/parts/'))
  expect(parts.length).toBeLessThanOrEqual(10)
})

const BANNED: readonly (readonly [pattern: RegExp, instead: string, exemptFile?: string])[] = [
  [/\bDate\b(?!\w)(?=\s*[.(]|\))/, 'Date: use `now` and engine/std/time.ts'],
  [/\bMath\.random\b/, 'Math.random: use a draw with a purpose'],
  [/\basync\b|(?<!\w-)\bawait\b|\bnew Promise\b/, 'async: put a fact on the agenda'],
  [/^\s*(export\s+)?(abstract\s+)?class\s/m, 'class: use plain data and functions'],
  [/\bexport default\b/, 'default export: use a named export'],
  [/\blocaleCompare\b|\btoLocale\w+/, 'locale: compare code units'],
  [/\bIntl\b/, 'locale: use engine/std/time-zone.ts for time zones', 'engine/std/time-zone.ts'],
  [/\bsetTimeout\b|\bsetInterval\b|\bconsole\.|\bprocess\.\w/, 'outside world: the engine has none'],
  [/@ts-ignore|@ts-nocheck|biome-ignore-all/, 'silenced checker: say what is meant instead'],
]

const withoutComments = (source: string): string =>
  source
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/(^|[^:'"`\\])\/\/.*$/gm, '$1')
    .replace(/'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\.)*`/g, "''")

test('the engine has no clock, randomness, promise, class or locale', () => {
  const found: string[] = []
  for (const [path, source] of sources) {
    const code = withoutComments(source)
    for (const [pattern, instead, exemptFile] of BANNED)
      if (path !== exemptFile && pattern.test(code)) found.push(`${path}: ${instead}`)
  }
  expect(sources.size).toBeGreaterThan(10)
  expect(found).toEqual([])
})

/** The files that may build a JavaScript regular expression inside a function, and why that is safe. */
const DYNAMIC_REGEXPS: Readonly<Record<string, string>> = {
  'cli/exercise/mutate/wording.ts': 'escaped text',
  'engine/api/custom/formats.ts': 'constant sources',
  'engine/api/validate/formats.ts': 'constant sources',
  'engine/apiserver/admission/refusal-phrases.ts': 'constant sources',
  'engine/diagnosis/refusals/messages.ts': 'constant sources',
  'engine/grading/variants.ts': 'escaped text',
  'engine/check/load/discovery/classify.ts': 'constant keys',
  'engine/check/checks/run/commands.ts': 'escaped text',
  'engine/check/checks/verdicts/evidence/step-intent.ts': 'constant subcommands',
  'engine/helm/chart/render.ts': 'constant markers',
  'engine/images/http-clients.ts': 'constant option letters',
  'engine/node/programs/container-commands.ts': 'constant command names',
}

/** Whether a function in the file calls `RegExp`. Module-level constants cannot depend on input. */
function buildsRegExp(path: string): boolean {
  const text = readFileSync(join(ROOT, path), 'utf8')
  const offsets = [...text.matchAll(/\bRegExp\(/g)].map(({ index }) => index)
  if (offsets.length === 0) return false
  let isFound = false
  const check = ({ start, end }: ESTree.Function | ESTree.ArrowFunctionExpression) => {
    isFound ||= offsets.some((offset) => start < offset && offset < end)
  }
  const { program } = parseSync(path, text)
  new Visitor({ FunctionDeclaration: check, FunctionExpression: check, ArrowFunctionExpression: check }).visit(program)
  return isFound
}

test('user input never becomes a JavaScript regular expression, which can take exponential time', () => {
  const found = [...engine, ...files('cli', isSource), ...files('lessons/shared', isSource)].filter(buildsRegExp)
  const unlisted = found.filter((path) => !Object.hasOwn(DYNAMIC_REGEXPS, path))
  expect(found.length).toBeGreaterThan(0)
  expect(unlisted, 'use engine/lang/regexp, or a glob of engine/shell/pattern.ts').toEqual([])
})

interface Measured {
  readonly place: () => string
  readonly lines: number
}

const linesOf = (text: string): number => text.split('\n').length

function functionsOf(path: string, program: ESTree.Program, text: string): Measured[] {
  const measured: Measured[] = []
  const measure = ({ start, end, body }: ESTree.Function | ESTree.ArrowFunctionExpression) => {
    const place = () => `${path}:${linesOf(text.slice(0, start))}`
    if (body) measured.push({ place, lines: linesOf(text.slice(start, end)) })
  }
  new Visitor({
    FunctionDeclaration: measure,
    FunctionExpression: measure,
    ArrowFunctionExpression: measure,
  }).visit(program)
  return measured
}

/** What the tests need from the syntax tree of a file, which is slow to build and too large to keep. */
const syntaxOf = lazyTable((path: string) => {
  const text = readFileSync(join(ROOT, path), 'utf8')
  const { program, errors } = parseSync(path, text)
  expect(errors).toEqual([])
  return {
    functions: functionsOf(path, program, text),
    holders: sources.has(path) ? mutableHolders(program, text) : [],
  }
})

const STATEFUL_FILES = [
  'engine/std/cache.ts',
  'engine/std/notice.ts',
  'engine/std/part.ts',
  'engine/library/other-cluster.ts',
]

test('only the files that ARCHITECTURE.md names have module-level mutable state', () => {
  const found = engine
    .filter((path) => !STATEFUL_FILES.includes(path))
    .flatMap((path) => syntaxOf(path).holders.map((name) => `${path}: ${name}`))
  expect(found, 'use a cache from engine/std/cache.ts, or pass the value as an argument').toEqual([])
})

test.each([
  ['export let state = 0', ['state']],
  ['const state = new WeakMap<object, number>()', ['state']],
  ['const state = { count: 0 }; const next = () => state.count++', ['state']],
  ['const state: string[] = []; function log(line: string) { state.push(line) }', ['state']],
  ['const state = {} as Table; const get = (key: string) => (state[key] ??= 1)', ['state']],
  ['const state = (() => { let count = 0; return () => count++ })()', ['state']],
  ['const NONE: ReadonlySet<string> = new Set(); const TABLE = new Map([[1, 2]])', []],
  ['const cache = weakCache(); function put(key: object) { let value = 1; cache.set(key, value) }', []],
])('the mutable holders in `%s` are %j', (source, names) => {
  expect(mutableHolders(parseSync('example.ts', source).program, source)).toEqual(names)
})

const MAX_LINES = 70

test('no function has more than seventy lines', () => {
  const all = ['engine', 'cli', 'scripts', 'lessons', 'tests', 'exercises'].flatMap((folder) => files(folder, isSource))
  const functions = all.flatMap((path) => syntaxOf(path).functions)
  expect(functions.length).toBeGreaterThan(100)
  const tooLong = functions.filter(({ lines }) => lines > MAX_LINES)
  expect(tooLong.map(({ place, lines }) => `${place()} has ${lines} lines`)).toEqual([])
})

test('every file of the engine has a header comment', () => {
  const silent = [...sources].filter(([, source]) => !source.startsWith('/**')).map(([path]) => path)
  expect(silent).toEqual([])
})

test('file names are specific and in lower case', () => {
  const vague = engine.filter((path) => /(utils?|helpers?|impl|misc|common)(\.ts|\/)/.test(path) || /[A-Z_]/.test(path))
  expect(vague).toEqual([])
})

test('every kind folder has a kind.ts', () => {
  const folders = new Set(
    engine
      .filter((path) => /^engine\/kinds\/[^/]+\/[^/]+\//.test(path))
      .map((path) => path.split('/').slice(0, 4).join('/')),
  )
  const without = [...folders].filter((folder) => !engine.includes(`${folder}/kind.ts`))
  expect(folders.size).toBeGreaterThan(5)
  expect(without).toEqual([])
})

test('no file contains a path of a development machine', () => {
  const everything = ['engine', 'cli', 'scripts', 'lessons', 'tests', 'exercises'].flatMap((folder) =>
    files(folder, (path) => /\.(tsx?|mdx?|astro|css|ya?ml|sh|txt|mjs)$/.test(path)),
  )
  const machine = new RegExp(['/work/' + 'main', '/work/' + 'shared', '/root' + '/\\.'].join('|'))
  const naming = everything.filter((path) => machine.test(readFileSync(join(ROOT, path), 'utf8')))
  expect(everything.length).toBeGreaterThan(20)
  expect(naming).toEqual([])
})
