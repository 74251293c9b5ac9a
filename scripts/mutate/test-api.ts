/**
 * Replaces the module `vitest` for test files. It collects their tests and hooks, so that one process can run each test many
 * times, in any order. The assertions are Vitest's own.
 *
 * Left out: module mocks, `expect.poll`, the test context, and inline snapshots of anything but a string.
 */
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { format } from 'node:util'
import { expect as vitestExpect, vi as vitestVi } from 'vitest'
import { type Hook, newSuite, running, type Suite, type Test } from './suite.ts'

type Body = (...values: unknown[]) => unknown

/** The file that is being evaluated, its tests so far, and the `describe` blocks that are open. */
let collection = { file: '', tests: [] as Test[], suites: [newSuite()] }

/** Returns the tests that `evaluate` declares. */
export async function collectTests(file: string, evaluate: () => unknown): Promise<readonly Test[]> {
  collection = { file, tests: [], suites: [newSuite()] }
  await evaluate()
  return collection.tests
}

/** Options and a timeout can come before or after the body. */
const bodyIn = (parameters: readonly unknown[]): Body => parameters.find((one) => typeof one === 'function') as Body

function withEach(declare: (title: string, body: Body) => void) {
  const each =
    (rows: readonly unknown[]) =>
    (title: string, ...rest: unknown[]) => {
      const spreadsRows = rows.every(Array.isArray)
      for (const row of rows) {
        const values = spreadsRows ? (row as unknown[]) : [row]
        declare(format(title, ...values.slice(0, title.split('%').length - 1)), () => bodyIn(rest)(...values))
      }
    }
  return Object.assign((title: string, ...rest: unknown[]) => declare(title, bodyIn(rest)), { each })
}

function withModifiers(declare: (title: string, body: Body) => void) {
  const skip = withEach(() => {})
  const skipIf = (condition: unknown) => (condition ? skip : withEach(declare))
  return Object.assign(withEach(declare), { skip, skipIf, runIf: (condition: unknown) => skipIf(!condition) })
}

export const test = withModifiers((title, body) => {
  collection.tests.push({ file: collection.file, title, body, suites: [...collection.suites] })
})

export const it = test

export const describe = withModifiers((_title, body) => {
  collection.suites.push(newSuite())
  body()
  collection.suites.pop()
})

const hookOf = (kind: keyof Suite) => (hook: Hook) => void collection.suites.at(-1)![kind].push(hook)

export const beforeAll = hookOf('beforeAll')
export const afterAll = hookOf('afterAll')
export const beforeEach = hookOf('beforeEach')
export const afterEach = hookOf('afterEach')
export const onTestFinished = (hook: Hook): void => void running.onFinished.push(hook)

/** Removes the indentation that an inline snapshot has in its test file. */
function unindented(snapshot: string): string {
  const indentation = /^\n( *)/.exec(snapshot)?.[1] ?? ''
  return snapshot.replaceAll(`\n${indentation}`, '\n').trim()
}

/** Vitest's snapshots need its runner. These only compare, and never write a snapshot. */
function assertion(value: unknown, message?: string) {
  function compareWithFile(path: string): void {
    const snapshot = readFileSync(resolve(dirname(running.file), path), 'utf8')
    vitestExpect(String(value).trim()).toBe(snapshot.trim())
  }
  const compareInline = (snapshot: string): void => vitestExpect(`"${value}"`).toBe(unindented(snapshot))
  return Object.defineProperties(vitestExpect(value, message), {
    toMatchFileSnapshot: { value: compareWithFile },
    toMatchInlineSnapshot: { value: compareInline },
  })
}

export const expect = Object.assign(assertion, vitestExpect, { soft: assertion })

const originalVariables = new Map<string, string | undefined>()

function setVariable(name: string, value: string | undefined): void {
  if (value === undefined) delete process.env[name]
  else process.env[name] = value
}

/** Vitest's stubs of environment variables need its runner. */
export const vi = {
  ...vitestVi,
  stubEnv(name: string, value: string | undefined): void {
    if (!originalVariables.has(name)) originalVariables.set(name, process.env[name])
    setVariable(name, value)
  },
  unstubAllEnvs(): void {
    for (const [name, value] of originalVariables) setVariable(name, value)
    originalVariables.clear()
  },
}

/** Vitest's fake timers read their settings from the state of its worker, and need nothing else of it. */
export function enableFakeTimers(): void {
  const fakeTimers = { loopLimit: 10_000, shouldClearNativeTimers: true }
  Object.assign(globalThis, { __vitest_worker__: { config: { fakeTimers } } })
}

/** Undoes the fake timers, spies and stubs that a test has left behind. */
export function restoreGlobals(): void {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  vi.unstubAllGlobals()
}
