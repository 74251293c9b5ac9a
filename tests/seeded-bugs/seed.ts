/**
 * Seeds bugs into the engine as Node loads it, so shipped code has no switch for them. Each patched expression becomes
 * a choice between the original and the bug, so one process can try all bugs in turn.
 */
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { isDeepStrictEqual } from 'node:util'

export interface Patch {
  /** Relative to `engine/`. */
  readonly file: string
  /** An expression without side effects inside a function. Its text must occur exactly once in the file. */
  readonly replace: string
  readonly with: string
}

export interface SeededBug {
  /** `component: what it does wrong`. */
  readonly name: string
  readonly patches: readonly Patch[]
  /** By default `three-nodes`. */
  readonly preset?: string
  /** If only these workloads use the component, the runs that have none of them are skipped. */
  readonly workloads?: readonly string[]
  /** The description of the property that catches it, or its beginning. */
  readonly violates: string
  /** The types of the faults without which it does not show. The shrunk plan has at least one of them. */
  readonly needs?: readonly string[]
  /** The most actions that its shrunk plan may have. By default 4; that of a long run has at least 8. */
  readonly maxActions?: number
}

const ENGINE = new URL('../../engine/', import.meta.url)

/** Evaluates a patched expression. */
type Choice = (name: string, original: () => unknown, buggy: () => unknown) => unknown

/** The global variable that holds the current Choice. */
const CHOICE = 'chooseSeededBug'

const NO_BUGS: Choice = (_name, original) => original()

function patched(source: string, name: string, patch: Patch): string {
  const parts = source.split(patch.replace)
  if (parts.length === 2)
    return parts.join(`${CHOICE}(${JSON.stringify(name)}, () => (${patch.replace}), () => (${patch.with}))`)
  throw new Error(
    `seeded bug "${name}": engine/${patch.file} has ${parts.length - 1} occurrences of \`${patch.replace}\` and must have one. Update the patch in tests/seeded-bugs/.`,
  )
}

/** Call it before the engine is imported. Throws if a patch no longer applies. */
export function seedBugs(bugs: readonly SeededBug[], engine: URL = ENGINE): void {
  const sources = new Map<string, string>()
  for (const { name, patches } of bugs)
    for (const patch of patches) {
      const url = new URL(patch.file, engine)
      sources.set(url.href, patched(sources.get(url.href) ?? readFileSync(url, 'utf8'), name, patch))
    }
  Reflect.set(globalThis, CHOICE, NO_BUGS)
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context)
      return sources.has(url) ? { ...loaded, source: sources.get(url)! } : loaded
    },
  })
}

function withChoice<Result>(choice: Choice, body: () => Result): Result {
  const before: unknown = Reflect.get(globalThis, CHOICE)
  Reflect.set(globalThis, CHOICE, choice)
  try {
    return body()
  } finally {
    Reflect.set(globalThis, CHOICE, before)
  }
}

/** Runs `body` with these bugs and no others. */
export function withBugs<Result>(bugs: readonly SeededBug[], body: () => Result): Result {
  const active = new Set(bugs.map(({ name }) => name))
  return withChoice((name, original, buggy) => (active.has(name) ? buggy() : original()), body)
}

/** Runs `body` without bugs, and adds to `triggered` the names of those that would have changed a value. No other bug can affect it. */
export function recordingTriggers<Result>(triggered: Set<string>, body: () => Result): Result {
  return withChoice((name, original, buggy) => {
    const value = original()
    if (!triggered.has(name) && !isDeepStrictEqual(value, buggy())) triggered.add(name)
    return value
  }, body)
}
