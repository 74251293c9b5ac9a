/**
 * Wraps localStorage and sessionStorage. If the browser rejects a write, the value is kept in memory until the page is
 * closed.
 */

export type StorageArea = 'localStorage' | 'sessionStorage'

const PREFIX = 'kubefold.'

const memoryFallback = new Map<string, string>()

/** Stores a value, or removes it if it is undefined. Returns false if the browser rejects the write. */
export function store(area: StorageArea, name: string, value: unknown): boolean {
  const text = JSON.stringify(value) as string | undefined
  memoryFallback.delete(name)
  try {
    if (text === undefined) globalThis[area].removeItem(PREFIX + name)
    else globalThis[area].setItem(PREFIX + name, text)
    return true
  } catch {
    if (text !== undefined) memoryFallback.set(name, text)
    return false
  }
}

/** The raw stored text. The caller validates it. */
export function loadText(area: StorageArea, name: string): string | undefined {
  try {
    return memoryFallback.get(name) ?? globalThis[area].getItem(PREFIX + name) ?? undefined
  } catch {
    return undefined
  }
}

export function load<T>(area: StorageArea, name: string): T | undefined {
  const text = loadText(area, name)
  try {
    return text === undefined ? undefined : (JSON.parse(text) as T)
  } catch {
    return undefined
  }
}
