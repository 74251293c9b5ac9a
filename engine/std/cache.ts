/**
 * Every cache of the engine, and the switch that turns off all optimisations.
 *
 * A cache holds only what a pure function would compute again, so it never changes a result. Objects are immutable, so
 * results can be cached by reference. With optimisations off, every lookup here is a miss, and the code that writes compact
 * forms or takes fast paths uses its reference path instead.
 * `tests/world/optimizations.long.test.ts` checks that clients see the same in both modes.
 *
 * Each optimisation is described in the file where it lives. Some economies are part of the model, and stay on in both modes: per-Pod names
 * and Events are stored packed, heartbeats and steady probes are computed when they are read, idle controllers get no watch events, Events
 * and deleted namespaces expire without a timer, and large clusters batch their steps (`engine/client/time-quantum.ts`).
 */

let isEnabled = true

/** Whether caches, compact forms and fast paths may be used. */
export const optimizationsEnabled = (): boolean => isEnabled

/**
 * Runs `body` without caches, compact forms and fast paths. The results are the same, only slower.
 * @internal Tests compare both modes.
 */
export function withoutOptimizations<Result>(body: () => Result): Result {
  const previous = isEnabled
  isEnabled = false
  try {
    return body()
  } finally {
    isEnabled = previous
  }
}

export interface Cache<Key, Value> {
  readonly get: (key: Key) => Value | undefined
  readonly set: (key: Key, value: Value) => void
}

export function getOrCompute<Key, Value>(cache: Cache<Key, Value>, key: Key, compute: (key: Key) => Value): Value {
  const cached = cache.get(key)
  if (cached !== undefined) return cached
  const value = compute(key)
  cache.set(key, value)
  return value
}

/** Keeps an entry for as long as its key is reachable. */
export function weakCache<Key extends object, Value>(): Cache<Key, Value> {
  const entries = new WeakMap<Key, Value>()
  return {
    get: (key) => (isEnabled ? entries.get(key) : undefined),
    set: (key, value) => void (isEnabled && entries.set(key, value)),
  }
}

const MAX_ENTRIES = 10_000

/** A cache for keys that are compared by value. It is cleared when it is full. */
export function boundedCache<Key, Value>(maxEntries: number = MAX_ENTRIES): Cache<Key, Value> {
  const entries = new Map<Key, Value>()
  return {
    get: (key) => (isEnabled ? entries.get(key) : undefined),
    set: (key, value) => {
      if (!isEnabled) return
      if (entries.size >= maxEntries) entries.clear()
      entries.set(key, value)
    },
  }
}

/**
 * A cache for values whose sizes differ widely. It has two generations of at most `generationSize` each, so an entry is evicted only
 * if it is not read while a whole generation of others is added.
 */
export function sizedCache<Key, Value>(generationSize: number, sizeOf: (value: Value) => number): Cache<Key, Value> {
  let latest = new Map<Key, Value>()
  let earlier = new Map<Key, Value>()
  let size = 0
  const set = (key: Key, value: Value): void => {
    const added = sizeOf(value)
    const replaced = latest.get(key)
    if (!isEnabled || added > generationSize) return
    size += added - (replaced === undefined ? 0 : sizeOf(replaced))
    if (size > generationSize) [earlier, latest, size] = [latest, new Map(), added]
    latest.set(key, value)
  }
  const get = (key: Key): Value | undefined => {
    if (!isEnabled) return undefined
    const recent = latest.get(key)
    const old = recent === undefined ? earlier.get(key) : undefined
    if (old !== undefined) set(key, old)
    return recent ?? old
  }
  return { get, set }
}

/** A cache with one entry. The caller checks whether the entry fits its input. */
export interface CacheSlot<Value> {
  readonly get: () => Value | undefined
  /** Stores the value and returns it. */
  readonly set: (value: Value) => Value
}

export function cacheSlot<Value>(): CacheSlot<Value> {
  let entry: Value | undefined
  return {
    get: () => (isEnabled ? entry : undefined),
    set: (value) => {
      if (isEnabled) entry = value
      return value
    },
  }
}

/** A constant that is computed when it is first read. It has no input, so it stays cached with optimisations off. */
export function lazy<Value extends object>(compute: () => Value): () => Value {
  let value: Value | undefined
  return () => {
    value ??= compute()
    return value
  }
}

/**
 * A constant table, such as one derived from the API schema, whose entries are computed when they are first read. Like
 * `lazy`, it stays cached with optimisations off. `link` runs once an entry is stored, so entries can form cycles.
 */
export function lazyTable<Key, Value extends object | null>(
  compute: (key: Key) => Value,
  link?: (value: Value, key: Key) => void,
): (key: Key) => Value {
  const entries = new Map<Key, Value>()
  return (key) => {
    const stored = entries.get(key)
    if (stored !== undefined) return stored
    const value = compute(key)
    entries.set(key, value)
    link?.(value, key)
    return value
  }
}

const DIRECT_MAPPED_SIZE = 16

/**
 * A few entries, chosen by a hash, for hot paths that must not allocate. The caller checks whether the entry fits its
 * input, and overwrites it if not.
 */
export function directMappedCache<Entry>(blank: () => Entry): (hash: number) => Entry {
  const entries = Array.from({ length: DIRECT_MAPPED_SIZE }, blank)
  return (hash) => (isEnabled ? entries[hash & (DIRECT_MAPPED_SIZE - 1)]! : blank())
}

const GENERATION_SIZE = 250

/** A WeakMap with two generations. An entry is evicted if it is not read while one or two generations of others are added. */
export function boundedWeakCache<Key extends object, Value>(
  generationSize: number = GENERATION_SIZE,
): Cache<Key, Value> {
  let latest = new WeakMap<Key, Value>()
  let earlier = latest
  let remaining = generationSize
  // Fast path for repeated lookups of one key.
  let lastKey: Key | undefined
  let lastValue: Value | undefined
  const set = (key: Key, value: Value) => {
    if (!isEnabled) return
    if (remaining-- === 0) [earlier, latest, remaining] = [latest, new WeakMap(), generationSize]
    latest.set(key, value)
    lastKey = key
    lastValue = value
  }
  const lookUp = (key: Key) => {
    const cached = latest.get(key)
    if (cached !== undefined || earlier === latest) return cached
    const old = earlier.get(key)
    if (old !== undefined) set(key, old)
    return old
  }
  const get = (key: Key) => {
    if (!isEnabled) return undefined
    if (key !== lastKey) lastValue = lookUp(key)
    lastKey = key
    return lastValue
  }
  return { get, set }
}

/** The generation size for caches with an entry for each object that clients list. */
export const LIST_GENERATION = 20_000

/** Marks a cached `undefined`. */
const NONE = Symbol('none')

export function memoize<Argument extends object, Answer>(
  compute: (argument: Argument) => Answer,
  generationSize?: number,
): (argument: Argument) => Answer {
  const cache = boundedWeakCache<Argument, Answer | typeof NONE>(generationSize)
  return (argument) => {
    const cached = cache.get(argument)
    if (cached !== undefined) return cached === NONE ? (undefined as Answer) : (cached as Answer)
    const result = compute(argument)
    cache.set(argument, result === undefined ? NONE : result)
    return result
  }
}

/** Like `memoize`, with a second argument that rarely changes. Caches only the result for its latest value. */
export function memoizeWithDependency<Argument extends object, Basis, Answer>(
  compute: (argument: Argument, basis: Basis) => Answer,
  generationSize?: number,
): (argument: Argument, basis: Basis) => Answer {
  const cache = boundedWeakCache<Argument, { readonly basis: Basis; readonly result: Answer }>(generationSize)
  return (argument, basis) => {
    const cached = cache.get(argument)
    if (cached && cached.basis === basis) return cached.result
    const result = compute(argument, basis)
    cache.set(argument, { basis, result: result })
    return result
  }
}

/** Memoizes by string, for small domains such as quantities and CIDRs. */
export function memoizeByString<Answer extends object | string | number>(
  compute: (text: string) => Answer,
): (text: string) => Answer {
  const cache = boundedCache<string, Answer>()
  return (text) => getOrCompute(cache, text, compute)
}

const TEXT_GENERATION = 500_000

/** Memoizes by the content of a file, for results that grow with it. It keeps those of the recent texts, and at least two. */
export function memoizeByText<Answer>(compute: (text: string) => Answer): (text: string) => Answer {
  const cache = sizedCache<string, { answer: Answer; size: number }>(TEXT_GENERATION, ({ size }) => size)
  return (text) => {
    const cached = cache.get(text)
    if (cached) return cached.answer
    const answer = compute(text)
    cache.set(text, { answer, size: Math.min(text.length, TEXT_GENERATION / 2) })
    return answer
  }
}

const recentValueOf = memoize((compute: () => unknown) => compute(), 8)

/** Like `lazy`, for a large value of which each application has its own. Only the recent ones are kept, and the others are computed again. */
export const evictableLazy =
  <Value>(compute: () => Value): (() => Value) =>
  () =>
    recentValueOf(compute) as Value
