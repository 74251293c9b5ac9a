/** Lets a test reach a limit on work without doing all that work. `tests/manual/limits-doc.test.ts` pins the real values. */
import { onTestFinished } from 'vitest'
import type { Limit } from '../../engine/std/budget.ts'

/** Lowers a limit until the current test ends. Keep the real value in a test which shows that the stack or the memory suffices for it. */
export function lowerLimit(limit: Limit, max: number): void {
  const original = limit.max
  if (max >= original) throw new Error(`${max} is not lower than the limit of ${original} ${limit.what}`)
  Object.assign(limit, { max })
  onTestFinished(() => void Object.assign(limit, { max: original }))
}
