/**
 * Wraps localStorage and sessionStorage. If the browser rejects a write, the value is kept in memory until the page is
 * closed.
 */

export type Place = 'localStorage' | 'sessionStorage'

const PREFIX = 'kubefold.'

const refused = new Map<string, string>()

/** Stores a value, or removes it if it is undefined. Returns false if the browser rejects the write. */
export function keep(place: Place, name: string, value: unknown): boolean {
  const text = JSON.stringify(value) as string | undefined
  refused.delete(name)
  try {
    if (text === undefined) globalThis[place].removeItem(PREFIX + name)
    else globalThis[place].setItem(PREFIX + name, text)
    return true
  } catch {
    if (text !== undefined) refused.set(name, text)
    return false
  }
}

/** The raw stored text. The caller validates it. */
export function keptText(place: Place, name: string): string | undefined {
  try {
    return refused.get(name) ?? globalThis[place].getItem(PREFIX + name) ?? undefined
  } catch {
    return undefined
  }
}

export function kept<T>(place: Place, name: string): T | undefined {
  const text = keptText(place, name)
  try {
    return text === undefined ? undefined : (JSON.parse(text) as T)
  } catch {
    return undefined
  }
}
