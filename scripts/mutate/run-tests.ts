/** Runs tests in this process: once to record which mutants each of them reaches, and then with one mutant at a time. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import os from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { deserialize, serialize } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { enterSuite, finishTest, leaveSuite, runAlone, runTest, type Suite, type Test } from './suite.ts'
import { NO_MUTANT, state } from './switch.ts'
import { collectTests, enableFakeTimers, restoreGlobals } from './test-api.ts'

interface Measurement {
  readonly cpuSeconds: number
  readonly steps: number
  readonly reached: Uint32Array
  readonly error?: string
}

export interface RecordedTest extends Measurement {
  readonly file: string
  readonly index: number
  readonly title: string
  /** The import of the test's file and its `beforeAll` hooks, which can run the code under test too. */
  readonly setup: Measurement
  /** The file has `beforeAll` or `afterAll` hooks, so one evaluation of it serves only one run. */
  readonly hasSuiteHooks: boolean
}

/** Stops an endless loop that reaches no mutant, and so is not counted in steps, and a promise that never settles. */
const TIMEOUT_MILLIS = 120_000

/** A test may have replaced the global ones. */
const { setTimeout, clearTimeout, setImmediate } = globalThis

export const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16)

export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/** Fails the test that is running. */
let interrupt: ((error: unknown) => void) | undefined

function fail(error: unknown): never {
  throw error
}

/** Gives the tests the environment of vitest.config.ts, and keeps their work and their uncaught errors in the runner. */
export function isolateTests(): void {
  process.env.KUBEFOLD_CACHE = resolve('dist/empty-cache')
  process.env.KUBEFOLD_NO_CACHE = '1'
  // The command uses a worker thread for each further core, and a worker would load the sources without mutants.
  os.availableParallelism = () => 1
  syncBuiltinESMExports()
  process.on('unhandledRejection', (error) => interrupt?.(error))
  // Outside a test, it is an error of the runner.
  process.on('uncaughtException', (error) => (interrupt ?? fail)(error))
  // Node has nothing left to do, so the test would wait for its timeout in vain.
  process.on(
    'beforeExit',
    () => interrupt && setImmediate(interrupt, new Error('the test waits for a promise that never settles')),
  )
  enableFakeTimers()
}

/** Returns the first line of the error, if `body` fails. */
async function attempt(body: () => unknown, active: number, maxSteps: number): Promise<string | undefined> {
  Object.assign(state, { active, steps: 0, maxSteps })
  const interruption = new Promise((_resolve, reject) => {
    interrupt = reject
  })
  const timer = setTimeout(() => interrupt?.(new Error('the test timed out')), TIMEOUT_MILLIS).unref()
  try {
    await Promise.race([interruption, (async () => runInNewContext('body()', { body }, { timeout: TIMEOUT_MILLIS }))()])
    // An error that the test has left unhandled must fail this test, and not the next.
    await Promise.race([interruption, new Promise((resolve) => setImmediate(resolve))])
    return undefined
  } catch (error) {
    return String(error).split('\n')[0]!.slice(0, 200)
  } finally {
    clearTimeout(timer)
    interrupt = undefined
    Object.assign(state, { active: NO_MUTANT, maxSteps: Number.POSITIVE_INFINITY })
  }
}

async function measure(body: () => unknown): Promise<Measurement> {
  state.reached.fill(0)
  const start = cpuSeconds()
  const error = await attempt(body, NO_MUTANT, Number.POSITIVE_INFINITY)
  const reached: number[] = []
  for (let id = state.reached.indexOf(1); id >= 0; id = state.reached.indexOf(1, id + 1)) reached.push(id)
  const { steps } = state
  return { cpuSeconds: cpuSeconds() - start, steps, reached: Uint32Array.from(reached), ...(error && { error }) }
}

function combined(first: Measurement, second: Measurement): Measurement {
  const error = first.error ?? second.error
  return {
    cpuSeconds: first.cpuSeconds + second.cpuSeconds,
    steps: first.steps + second.steps,
    reached: Uint32Array.from(new Set([...first.reached, ...second.reached])),
    ...(error && { error }),
  }
}

let imports = 0

/** Evaluates a test file again. The modules that it imports are evaluated only once. */
const importTests = (file: string): Promise<readonly Test[]> =>
  collectTests(file, () => import(`${pathToFileURL(file).href}?${imports++}`))

/** Runs the tests in order, each suite's between its `beforeAll` and `afterAll` hooks. */
async function recordInOrder(file: string, tests: readonly Test[], imported: Measurement): Promise<RecordedTest[]> {
  const hasSuiteHooks = tests.some(({ suites }) => suites.some((one) => one.beforeAll.length + one.afterAll.length > 0))
  const setups = new Map<Suite, Measurement>()
  const recorded: RecordedTest[] = []
  for (const [index, test] of tests.entries()) {
    let setup = imported
    for (const suite of test.suites) {
      if (!setups.has(suite)) setups.set(suite, combined(setup, await measure(() => enterSuite(suite))))
      setup = setups.get(suite)!
    }
    const measurement = setup.error ? setup : await measure(() => runTest(test))
    recorded.push({ ...measurement, file, index, title: test.title, setup, hasSuiteHooks })
    const finished = test.suites.filter((suite) => !tests[index + 1]?.suites.includes(suite))
    for (const suite of finished.reverse()) await measure(() => leaveSuite(suite))
  }
  return recorded
}

/** A test that an earlier runner could not use may work in this one. */
const RUNNER = ['run-tests.ts', 'suite.ts', 'test-api.ts']
  .map((name) => readFileSync(new URL(name, import.meta.url)))
  .join()

/** Runs each test of a file without a mutant. The result is kept in `cacheFolder` until the file or the runner changes. */
export async function recordFile(file: string, cacheFolder: string): Promise<readonly RecordedTest[]> {
  const cachePath = join(cacheFolder, digestOf(RUNNER + file + readFileSync(file, 'utf8')))
  if (existsSync(cachePath)) return deserialize(readFileSync(cachePath))
  let tests: readonly Test[] = []
  const setup = await measure(async () => {
    tests = await importTests(file)
  })
  const recorded = setup.error
    ? [{ ...setup, file, index: 0, title: 'all tests', setup, hasSuiteHooks: false }]
    : await recordInOrder(file, tests, setup)
  restoreGlobals()
  writeFileSync(cachePath, serialize(recorded))
  return recorded
}

export const reaches = ({ reached }: Measurement, id: number): boolean => reached.includes(id)

/** Whether a run of the test with this mutant has to evaluate the test's file again. */
export const needsSetup = (test: RecordedTest, id: number): boolean => test.hasSuiteHooks || reaches(test.setup, id)

const testsByFile = new Map<string, readonly Test[]>()

/**
 * Whether the test fails with the mutant and then passes without it. The second run rules out a cache that a mutant has spoiled, and a
 * test that depends on an earlier one.
 */
export async function catches(test: RecordedTest, id: number): Promise<boolean> {
  const { file, index, setup } = test
  const importsAgain = needsSetup(test, id)
  if (!importsAgain && !testsByFile.has(file)) testsByFile.set(file, await importTests(file))
  const importAndRun = async () => runAlone((await importTests(file))[index]!)
  const body = importsAgain ? importAndRun : () => runTest(testsByFile.get(file)![index]!)
  const maxSteps = 3 * (test.steps + setup.steps) + 100_000
  async function passesWith(active: number): Promise<boolean> {
    const error = await attempt(body, active, maxSteps)
    if (error) await attempt(finishTest, NO_MUTANT, Number.POSITIVE_INFINITY)
    restoreGlobals()
    return error === undefined
  }
  return !(await passesWith(id)) && (await passesWith(NO_MUTANT))
}
