/** Regular expressions in CEL, which have RE2 syntax. */
import { compileRe2 } from '../regexp/lazy-re2.ts'
import type { Re2 } from '../regexp/re2.ts'
import { errorValue, type Value } from './values.ts'

/** Calls `use` with the compiled pattern. An invalid pattern is an evaluation error. */
export function withPattern(source: string, use: (pattern: Re2) => Value): Value {
  const pattern = compileRe2(source)
  return 'problem' in pattern ? errorValue(pattern.problem) : use(pattern)
}
