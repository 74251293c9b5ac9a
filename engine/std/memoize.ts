/** Memoization for pure functions. Objects are immutable, so results can be cached by reference. */
const GENERATION_SIZE = 250

export interface BoundedWeakCache<Key extends object, Value> {
  readonly get: (key: Key) => Value | undefined
  readonly set: (key: Key, value: Value) => void
}

/** A WeakMap with two generations. An entry is evicted if it is not read while a few hundred others are added. */
export function boundedWeakCache<Key extends object, Value>(): BoundedWeakCache<Key, Value> {
  let latest = new WeakMap<Key, Value>()
  let earlier = latest
  let remaining = GENERATION_SIZE
  // Fast path for repeated lookups of one key.
  let lastKey: Key | undefined
  let lastValue: Value | undefined
  const set = (key: Key, value: Value) => {
    if (remaining-- === 0) [earlier, latest, remaining] = [latest, new WeakMap(), GENERATION_SIZE]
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
    if (key !== lastKey) lastValue = lookUp(key)
    lastKey = key
    return lastValue
  }
  return { get, set }
}

/** Marks a cached `undefined`. */
const NONE = Symbol('none')

export function memoize<Argument extends object, Answer>(
  compute: (argument: Argument) => Answer,
): (argument: Argument) => Answer {
  const cache = boundedWeakCache<Argument, Answer | typeof NONE>()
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
): (argument: Argument, basis: Basis) => Answer {
  const cache = boundedWeakCache<Argument, { readonly basis: Basis; readonly answer: Answer }>()
  return (argument, basis) => {
    const cached = cache.get(argument)
    if (cached && cached.basis === basis) return cached.answer
    const result = compute(argument, basis)
    cache.set(argument, { basis, answer: result })
    return result
  }
}

const MAX_ENTRIES = 10_000

/** Memoizes by string, for small domains such as quantities and CIDRs. Clears the cache when it is full. */
export function memoizeByString<Answer extends object | string | number>(
  compute: (text: string) => Answer,
): (text: string) => Answer {
  const cache = new Map<string, Answer>()
  return (text) => {
    const cached = cache.get(text)
    if (cached !== undefined) return cached
    if (cache.size >= MAX_ENTRIES) cache.clear()
    const result = compute(text)
    cache.set(text, result)
    return result
  }
}
