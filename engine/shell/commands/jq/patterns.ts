/** Destructuring in `as`, `reduce` and `foreach`, including alternatives (`?//`). */
import { spend } from '../../../std/budget.ts'
import type { Json } from './json.ts'
import { eachValue, guarded, itemOf, type Next, type Scope, type Step, withBinding } from './machine.ts'
import { elementOf } from './paths.ts'
import type { Pattern } from './syntax.ts'

export const variablesOf = (pattern: Pattern): readonly string[] =>
  pattern.kind === 'variable' ? [pattern.name] : pattern.parts.flatMap(({ value }) => variablesOf(value))

function bind(pattern: Pattern, value: Json, scope: Scope, next: (scope: Scope) => Step): Step {
  if (pattern.kind === 'variable') return next(withBinding(scope, pattern.name, { value }))
  const bindFrom = (at: number, inner: Scope): Step => {
    const part = pattern.parts[at]
    if (!part) return next(inner)
    return eachValue(part.key, inner, itemOf(value), (key) =>
      bind(part.value, elementOf(value, key, scope.machine.budget), inner, (bound) => bindFrom(at + 1, bound)),
    )
  }
  return bindFrom(0, scope)
}

/** Runs `body` with the first pattern for which neither destructuring nor the body fails. */
export function destructure(
  patterns: readonly Pattern[],
  value: Json,
  scope: Scope,
  next: Next,
  body: (scope: Scope, next: Next) => Step,
): Step {
  if (patterns.length === 1) return bind(patterns[0]!, value, scope, (inner) => body(inner, next))
  const names = patterns.flatMap(variablesOf)
  spend(scope.machine.budget, names.length * 2)
  const defaults = names.reduce((inner, name) => withBinding(inner, name, { value: null }), scope)
  const attempt = (at: number): Step => {
    const run = (leave: () => void): Step =>
      bind(patterns[at]!, value, defaults, (inner) =>
        body(inner, (output) => {
          leave()
          return () => next(output)
        }),
      )
    return at === patterns.length - 1 ? run(() => undefined) : guarded(scope.machine, run, () => attempt(at + 1))
  }
  return attempt(0)
}
