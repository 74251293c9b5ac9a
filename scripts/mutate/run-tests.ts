/** Runs tests in this process: once to record which mutants each of them reaches, and then with one mutant at a time. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { deserialize, serialize } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { vi } from 'vitest'
import { NO_MUTANT, state } from './switch.ts'
import { type Test, takeTests } from './test-api.ts'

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
  /** The import of the test's file, which can run the code under test too. */
  readonly setup: Measurement
}

/** Stops an endless loop that reaches no mutant, and so is not counted in steps. */
const TIMEOUT_MILLIS = 120_000

export const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16)

export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/** Returns the first line of the error, if `body` fails. */
async function attempt(body: () => unknown, active: number, maxSteps: number): Promise<string | undefined> {
  Object.assign(state, { active, steps: 0, maxSteps })
  try {
    await runInNewContext('body()', { body }, { timeout: TIMEOUT_MILLIS })
    return undefined
  } catch (error) {
    return String(error).split('\n')[0]!.slice(0, 200)
  } finally {
    vi.restoreAllMocks()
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

let imports = 0

/** Evaluates a test file again. The modules that it imports are evaluated only once. */
async function importTests(file: string): Promise<readonly Test[]> {
  takeTests()
  await import(`${pathToFileURL(file).href}?${imports++}`)
  return takeTests()
}

const testsByFile = new Map<string, readonly Test[]>()

/** Runs each test of a file without a mutant. The result is kept in `cacheFolder` until the file changes. */
export async function recordFile(file: string, cacheFolder: string): Promise<readonly RecordedTest[]> {
  const cachePath = join(cacheFolder, digestOf(file + readFileSync(file, 'utf8')))
  if (existsSync(cachePath)) return deserialize(readFileSync(cachePath))
  const setup = await measure(async () => testsByFile.set(file, await importTests(file)))
  const recorded: RecordedTest[] = setup.error ? [{ ...setup, file, index: 0, title: 'all tests', setup }] : []
  for (const [index, { title, body }] of (testsByFile.get(file) ?? []).entries())
    recorded.push({ ...(await measure(body)), file, index, title, setup })
  writeFileSync(cachePath, serialize(recorded))
  return recorded
}

export const reaches = ({ reached }: Measurement, id: number): boolean => reached.includes(id)

/** Whether the test fails with the mutant and then passes without it. The second run rules out a cache that a mutant has spoiled. */
export async function catches(test: RecordedTest, id: number): Promise<boolean> {
  const { file, index, setup } = test
  if (!testsByFile.has(file)) testsByFile.set(file, await importTests(file))
  const importAndRun = async () => (await importTests(file))[index]!.body()
  const body = reaches(setup, id) ? importAndRun : testsByFile.get(file)![index]!.body
  const maxSteps = 3 * (test.steps + setup.steps) + 100_000
  if ((await attempt(body, id, maxSteps)) === undefined) return false
  return (await attempt(body, NO_MUTANT, maxSteps)) === undefined
}
