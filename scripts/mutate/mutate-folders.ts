/** Draws mutants from folders of source code, and reports those that no test catches. README.md in this folder describes the options. */
import { globSync, mkdirSync, readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { dirname, join, normalize } from 'node:path'
import { pathToFileURL } from 'node:url'
import { groupBy } from '../../engine/std/group-by.ts'
import { unique } from '../../engine/std/lists.ts'
import { counted } from '../../engine/std/plural.ts'
import { instrument, type Mutant } from './instrument.ts'
import {
  catches,
  cpuSeconds,
  digestOf,
  isolateTests,
  needsSetup,
  type RecordedTest,
  reaches,
  recordFile,
} from './run-tests.ts'
import { SWITCH, state } from './switch.ts'
import { fail } from './usage.ts'

export interface Options {
  readonly folders: readonly string[]
  readonly seed: string
  /** The number of mutants to draw from each folder. */
  readonly count: number
  /** The CPU seconds after which no further test is started for a mutant. */
  readonly budget: number
  readonly testFiles: readonly string[]
  /** Mutants to run instead of drawn ones. */
  readonly ids: readonly number[]
  /** The files and folders to which the mutants are limited. Unlike a smaller `folders`, this keeps the record of an earlier run. */
  readonly only: readonly string[]
  /** Lists the lines that no test reaches, and runs no mutant. */
  readonly listsUnreached: boolean
}

const TEST_API = new URL('test-api.ts', import.meta.url).href

/** Tests, their helpers and inputs, and generated code. */
const NOT_MUTATED = /\.(test|bench|generated|d)\.ts$|\bfixtures\b|\b(testdata|examples)[\\/]/

const sourcesIn = (folder: string): string[] =>
  globSync(join(folder, '**/*.ts'))
    .filter((file) => !NOT_MUTATED.test(file))
    .sort()

/** Makes Node load the folders with every mutant compiled in, and test files with `test-api.ts`. */
function installMutants(folders: readonly string[]): { mutants: readonly Mutant[]; digest: string } {
  const mutants: Mutant[] = []
  const sources = new Map<string, string>()
  for (const file of new Set(folders.flatMap(sourcesIn)))
    sources.set(pathToFileURL(file).href, instrument(file, readFileSync(file, 'utf8'), mutants))
  state.reached = new Uint8Array(mutants.length)
  Object.assign(globalThis, { $mutant: SWITCH })
  registerHooks({
    resolve: (specifier, context, next) => next(specifier === 'vitest' ? TEST_API : specifier, context),
    load(url, context, next) {
      const loaded = next(url, context)
      // A test adds a query to get a module with fresh state.
      const source = sources.get(url.split('?')[0]!)
      return source === undefined ? loaded : { ...loaded, source }
    },
  })
  return { mutants, digest: digestOf([...sources.values()].join()) }
}

function draw(mutants: readonly Mutant[], { seed, count, ids }: Options): readonly Mutant[] {
  if (ids.length > 0) return mutants.filter(({ id }) => ids.includes(id))
  const shuffled = mutants
    .map((mutant) => ({ mutant, key: digestOf(`${seed} ${mutant.id}`) }))
    .sort((one, other) => (one.key < other.key ? -1 : 1))
  return shuffled.slice(0, count).map(({ mutant }) => mutant)
}

type Recording = Readonly<Record<'usable' | 'unusable', readonly RecordedTest[]>>

async function recordTests(testFiles: readonly string[], cacheFolder: string): Promise<Recording> {
  mkdirSync(cacheFolder, { recursive: true })
  const files = [...new Set(testFiles)]
  const usable: RecordedTest[] = []
  const unusable: RecordedTest[] = []
  for (const [index, file] of files.entries()) {
    const start = cpuSeconds()
    const tests = await recordFile(file, cacheFolder)
    const seconds = (cpuSeconds() - start).toFixed(1)
    console.log(`[${index + 1}/${files.length}] recorded ${file}: ${tests.length} tests, ${seconds} s`)
    for (const test of tests) {
      if (test.error) console.log(`    not used, because it fails in this runner: ${test.title}: ${test.error}`)
      const list = test.error ? unusable : usable
      list.push(test)
    }
  }
  console.log(`Using ${usable.length} tests of ${files.length} files.\n`)
  return { usable, unusable }
}

/** These end the output, because a score or a list of unreached lines misleads without them. */
function printUnusable(tests: readonly RecordedTest[]): void {
  for (const [file, { length }] of groupBy(tests, (test) => test.file))
    console.log(`Warning: this runner could not use ${counted(length, 'test')} of ${file}. The reasons are above.`)
}

const reachesWithSetup = (test: RecordedTest, id: number): boolean => reaches(test, id) || reaches(test.setup, id)

/** A test in the mutant's own folder is more likely to catch it, so it counts as this much cheaper. */
const NEARBY_DISCOUNT = 5

/** The tests that reach a mutant, cheapest first. Tests of one file tend to observe the same things, so each counts as dearer than the last. */
function candidatesFor({ id, file: source }: Mutant, tests: readonly RecordedTest[]): readonly RecordedTest[] {
  const costOf = (test: RecordedTest): number => {
    const seconds = test.cpuSeconds + (needsSetup(test, id) ? test.setup.cpuSeconds : 0)
    return dirname(test.file) === dirname(source) ? seconds / NEARBY_DISCOUNT : seconds
  }
  const reaching = tests.filter((test) => reachesWithSetup(test, id))
  const byFile = groupBy(
    reaching.sort((one, other) => costOf(one) - costOf(other)),
    ({ file }) => file,
  )
  return [...byFile.values()]
    .flatMap((group) => group.map((test, rank) => ({ test, cost: costOf(test) * Math.sqrt(rank + 1) })))
    .sort((one, other) => one.cost - other.cost)
    .map(({ test }) => test)
}

const oneLine = (code: string): string => code.replace(/\s+/g, ' ').slice(0, 100)

/** Prints the outcome, and returns whether a test caught the mutant. */
async function tryMutant(mutant: Mutant, tests: readonly RecordedTest[], budget: number): Promise<boolean> {
  const { id, file, line, original, replacement } = mutant
  const heading = `#${id} ${file}:${line}  ${oneLine(original)}  ->  ${oneLine(replacement)}`
  const candidates = candidatesFor(mutant, tests)
  const deadline = cpuSeconds() + budget
  let tried = 0
  for (const test of candidates) {
    if (cpuSeconds() > deadline) break
    tried++
    if (!(await catches(test, id))) continue
    console.log(`caught   ${heading}\n    by ${test.file} > ${oneLine(test.title)}`)
    return true
  }
  const detail =
    candidates.length === 0 ? 'no test reaches it' : `ran ${tried} of the ${candidates.length} tests that reach it`
  console.log(`SURVIVED ${heading}\n    ${detail}`)
  return false
}

const holdsMutant = (path: string, { file }: Mutant): boolean => file === path || file.startsWith(normalize(`${path}/`))

function printUnreached(mutants: readonly Mutant[], tests: readonly RecordedTest[]): void {
  const unreached = mutants.filter(({ id }) => !tests.some((test) => reachesWithSetup(test, id)))
  for (const [file, inFile] of groupBy(unreached, (mutant) => mutant.file))
    console.log(`${file}: ${unique(inFile.map(({ line }) => line)).join(', ')}`)
  console.log(`No test reaches ${unreached.length} of ${mutants.length} mutants.`)
}

export async function mutateFolders(options: Options): Promise<void> {
  const { mutants, digest } = installMutants(options.folders)
  const unknown = options.ids.find((id) => id >= mutants.length)
  if (unknown !== undefined) fail(`--id ${unknown} is not one of the ${mutants.length} mutants of these folders.`)
  const selected = mutants.filter((mutant) => options.only.some((path) => holdsMutant(path, mutant)))
  if (selected.length === 0) fail(`There is no mutant in ${options.only.join(', ')}.`)
  isolateTests()
  // Loaded first, so that its cost is not taken for that of the first test file.
  await import(pathToFileURL('engine/index.ts').href)
  const { usable: tests, unusable } = await recordTests(options.testFiles, join('dist/mutate', digest))
  if (options.listsUnreached) {
    printUnreached(selected, tests)
    return printUnusable(unusable)
  }
  const summary: string[] = []
  for (const folder of options.folders) {
    const inFolder = selected.filter((mutant) => holdsMutant(folder, mutant))
    const drawn = draw(inFolder, options)
    let caught = 0
    for (const [index, mutant] of drawn.entries()) {
      process.stdout.write(`[${index + 1}/${drawn.length}] `)
      if (await tryMutant(mutant, tests, options.budget)) caught++
    }
    summary.push(`${folder}: caught ${caught} of ${drawn.length}, out of ${inFolder.length} possible mutants`)
  }
  console.log(`\n${summary.join('\n')}\nSeed ${options.seed}, ${cpuSeconds().toFixed(0)} s of CPU`)
  printUnusable(unusable)
}
