/** A Web Storage area for tests outside a browser. `limit` is the maximum length of all values together. */
export function memoryStorage(initial: Readonly<Record<string, string>> = {}, limit = Infinity): Storage {
  const items = new Map(Object.entries(initial))
  return {
    get length() {
      return items.size
    },
    key: (at) => [...items.keys()][at] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => {
      const size = [...new Map(items).set(key, value).values()].join('').length
      if (size > limit) throw new DOMException('The quota has been exceeded.', 'QuotaExceededError')
      items.set(key, value)
    },
    removeItem: (key) => void items.delete(key),
    clear: () => items.clear(),
  }
}
