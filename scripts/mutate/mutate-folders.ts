/** Draws mutants from folders of source code, and reports those that no test catches. CONTRIBUTING.md describes the options. */
import { globSync, mkdirSync, readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { join, normalize } from 'node:path'
import { pathToFileURL } from 'node:url'
import { groupBy } from '../../engine/std/group-by.ts'
import { instrument, type Mutant } from './instrument.ts'
import { catches, cpuSeconds, digestOf, type RecordedTest, reaches, recordFile } from './run-tests.ts'
import { SWITCH, state } from './switch.ts'
import { fail } from './usage.ts'

export interface Options {
  readonly folders: readonly string[]
  readonly seed: string
  /** The number of mutants to draw from each folder. */
  readonly count: number
  /** The CPU seconds after which no further test is started for a mutant. */
  readonly budget: number
  /** Globs of test files. */
  readonly tests: readonly string[]
  /** Mutants to run instead of drawn ones. */
  readonly ids: readonly number[]
}

const TEST_API = new URL('test-api.ts', import.meta.url).href

const sourcesIn = (folder: string): string[] =>
  globSync(join(folder, '**/*.ts'))
    .filter((file) => !/\.(test|bench|generated)\.ts$|testdata/.test(file))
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
      return sources.has(url) ? { ...loaded, source: sources.get(url)! } : loaded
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

async function recordTests(globs: readonly string[], cacheFolder: string): Promise<readonly RecordedTest[]> {
  mkdirSync(cacheFolder, { recursive: true })
  const files = new Set(globs.flatMap((glob) => globSync(glob).sort()))
  const usable: RecordedTest[] = []
  for (const file of files)
    for (const test of await recordFile(file, cacheFolder))
      if (test.error) console.log(`not used, because it fails in this runner: ${file} > ${test.title}: ${test.error}`)
      else usable.push(test)
  console.log(`Using ${usable.length} tests of ${files.size} files: ${globs.join(' ')}`)
  return usable
}

/** The tests that reach a mutant, cheapest first. Tests of one file tend to observe the same things, so each counts as dearer than the last. */
function candidatesFor({ id }: Mutant, tests: readonly RecordedTest[]): readonly RecordedTest[] {
  const costOf = (test: RecordedTest) => test.cpuSeconds + (reaches(test.setup, id) ? test.setup.cpuSeconds : 0)
  const reaching = tests.filter((test) => reaches(test, id) || reaches(test.setup, id))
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

export async function mutateFolders(options: Options): Promise<void> {
  const { mutants, digest } = installMutants(options.folders)
  const unknown = options.ids.find((id) => id >= mutants.length)
  if (unknown !== undefined) fail(`--id ${unknown} is not one of the ${mutants.length} mutants of these folders.`)
  // Loaded first, so that its cost is not taken for that of the first test file.
  await import(pathToFileURL('engine/index.ts').href)
  const tests = await recordTests(options.tests, join('dist/mutate', digest))
  const summary: string[] = []
  for (const folder of options.folders) {
    const inFolder = mutants.filter(({ file }) => file.startsWith(normalize(`${folder}/`)))
    const drawn = draw(inFolder, options)
    let caught = 0
    for (const mutant of drawn) if (await tryMutant(mutant, tests, options.budget)) caught++
    summary.push(`${folder}: caught ${caught} of ${drawn.length}, out of ${inFolder.length} possible mutants`)
  }
  console.log(`\n${summary.join('\n')}\nSeed ${options.seed}, ${cpuSeconds().toFixed(0)} s of CPU`)
}
