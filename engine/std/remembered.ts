/** Memoization for pure functions. Objects are immutable, so results can be cached by reference. */
const ENOUGH = 250

export interface Forgetful<Key extends object, Value> {
  readonly get: (key: Key) => Value | undefined
  readonly set: (key: Key, value: Value) => void
}

/** A WeakMap with two generations. An entry is evicted if it is not read while a few hundred others are added. */
export function forgetful<Key extends object, Value>(): Forgetful<Key, Value> {
  let latest = new WeakMap<Key, Value>()
  let earlier = latest
  let left = ENOUGH
  // Fast path for repeated lookups of one key.
  let lastKey: Key | undefined
  let lastValue: Value | undefined
  const set = (key: Key, value: Value) => {
    if (left-- === 0) [earlier, latest, left] = [latest, new WeakMap(), ENOUGH]
    latest.set(key, value)
    lastKey = key
    lastValue = value
  }
  const lookUp = (key: Key) => {
    const known = latest.get(key)
    if (known !== undefined || earlier === latest) return known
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

export function remembered<Argument extends object, Answer>(
  compute: (argument: Argument) => Answer,
): (argument: Argument) => Answer {
  const answers = forgetful<Argument, Answer | typeof NONE>()
  return (argument) => {
    const known = answers.get(argument)
    if (known !== undefined) return known === NONE ? (undefined as Answer) : (known as Answer)
    const answer = compute(argument)
    answers.set(argument, answer === undefined ? NONE : answer)
    return answer
  }
}

/** Like `memoize`, with a second argument that rarely changes. Caches only the result for its latest value. */
export function rememberedWhile<Argument extends object, Basis, Answer>(
  compute: (argument: Argument, basis: Basis) => Answer,
): (argument: Argument, basis: Basis) => Answer {
  const answers = forgetful<Argument, { readonly basis: Basis; readonly answer: Answer }>()
  return (argument, basis) => {
    const known = answers.get(argument)
    if (known && known.basis === basis) return known.answer
    const answer = compute(argument, basis)
    answers.set(argument, { basis, answer })
    return answer
  }
}

const MOST_TEXTS = 10_000

/** Memoizes by string, for small domains such as quantities and CIDRs. Clears the cache when it is full. */
export function rememberedByText<Answer extends object | string | number>(
  compute: (text: string) => Answer,
): (text: string) => Answer {
  const answers = new Map<string, Answer>()
  return (text) => {
    const known = answers.get(text)
    if (known !== undefined) return known
    if (answers.size >= MOST_TEXTS) answers.clear()
    const answer = compute(text)
    answers.set(text, answer)
    return answer
  }
}
