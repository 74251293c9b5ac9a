/**
 * Replaces the module `vitest` for test files. It collects their tests, so that one process can run each of them many
 * times, in any order. The assertions are Vitest's own.
 */
import { readFileSync } from 'node:fs'
import { format } from 'node:util'
import { expect as vitestExpect } from 'vitest'

export { vi } from 'vitest'

type Body = (...values: unknown[]) => unknown

export interface Test {
  readonly title: string
  readonly body: Body
}

const tests: Test[] = []

/** Returns the tests that were declared since the last call. */
export const takeTests = (): readonly Test[] => tests.splice(0)

function withEach(declare: (title: string, ...bodyAndOptions: Body[]) => unknown) {
  const each = (rows: readonly unknown[]) => (title: string, body: Body) => {
    for (const row of rows) {
      const values = Array.isArray(row) ? row : [row]
      declare(format(title, ...values.slice(0, title.split('%').length - 1)), () => body(...values))
    }
  }
  return Object.assign(declare, { each })
}

export const test = withEach((title, ...rest) =>
  tests.push({ title, body: rest.find((one) => typeof one === 'function')! }),
)
export const it = test
export const describe = withEach((_title, body) => body?.())

/** Vitest's snapshots need its runner. */
function assertion(value: unknown) {
  const compareWithFile = (path: string) => vitestExpect(String(value).trim()).toBe(readFileSync(path, 'utf8').trim())
  return Object.defineProperty(vitestExpect(value), 'toMatchFileSnapshot', { value: compareWithFile })
}

export const expect = Object.assign(assertion, vitestExpect, { soft: vitestExpect })
