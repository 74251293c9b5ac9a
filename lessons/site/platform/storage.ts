/**
 * Browser storage. Values belong in localStorage. If the browser rejects a write, the value is kept in memory and, if
 * possible, in the tab's sessionStorage, and the write is retried later. Version 0.1.0 kept sessions and exams in
 * sessionStorage, so a tab's own copy always takes precedence.
 */

export type StorageArea = 'localStorage' | 'sessionStorage'

export type StorageProblem = 'full' | 'blocked'

const PREFIX = 'kubefold.'

/** The values that the browser rejected. */
const unsaved: Record<StorageArea, Map<string, string>> = { localStorage: new Map(), sessionStorage: new Map() }
const problemListeners = new Set<(problem: StorageProblem | undefined) => void>()
let lastProblem: StorageProblem | undefined

function write(area: StorageArea, name: string, text: string | undefined): StorageProblem | undefined {
  try {
    if (text === undefined) globalThis[area].removeItem(PREFIX + name)
    else globalThis[area].setItem(PREFIX + name, text)
    return undefined
  } catch (error) {
    return (error as Error).name === 'QuotaExceededError' ? 'full' : 'blocked'
  }
}

/** What one area holds, without any fallback. */
export function readArea(area: StorageArea, name: string): string | undefined {
  try {
    return globalThis[area].getItem(PREFIX + name) ?? undefined
  } catch {
    return undefined
  }
}

export function namesIn(area: StorageArea): readonly string[] {
  try {
    const keys = Array.from({ length: globalThis[area].length }, (_, at) => globalThis[area].key(at) ?? '')
    return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length))
  } catch {
    return []
  }
}

/** The names of all values that `loadText` finds, also of those that the browser rejected. */
export const storedNames = (): readonly string[] => [
  ...new Set(
    (['localStorage', 'sessionStorage'] as const).flatMap((area) => [...namesIn(area), ...unsaved[area].keys()]),
  ),
]

function reportProblem(problem: StorageProblem | undefined): void {
  lastProblem = unsaved.localStorage.size === 0 ? undefined : (problem ?? lastProblem)
  for (const listener of problemListeners) listener(lastProblem)
}

/** Reports, now and after every write, why some values are not stored durably. */
export function watchStorageProblem(listener: (problem: StorageProblem | undefined) => void): () => void {
  problemListeners.add(listener)
  listener(lastProblem)
  return () => problemListeners.delete(listener)
}

function storeText(area: StorageArea, name: string, text: string | undefined): boolean {
  const problem = write(area, name, text)
  for (const values of Object.values(unsaved)) values.delete(name)
  if (problem && text !== undefined) unsaved[area].set(name, text)
  if (area === 'localStorage') write('sessionStorage', name, problem ? text : undefined)
  reportProblem(problem)
  return problem === undefined
}

/** Stores a value, or removes it if it is undefined. Returns false if the browser rejects the write. */
export const store = (area: StorageArea, name: string, value: unknown): boolean =>
  storeText(area, name, JSON.stringify(value) as string | undefined)

export function retryUnsaved(): void {
  for (const [name, text] of [...unsaved.localStorage]) storeText('localStorage', name, text)
}

/** The raw stored text. The caller validates it. */
export function loadText(area: StorageArea, name: string): string | undefined {
  const own = unsaved.sessionStorage.get(name) ?? unsaved.localStorage.get(name) ?? readArea('sessionStorage', name)
  return own ?? readArea(area, name)
}

export function load<T>(area: StorageArea, name: string): T | undefined {
  const text = loadText(area, name)
  try {
    return text === undefined ? undefined : (JSON.parse(text) as T)
  } catch {
    return undefined
  }
}

/** Moves the tab's values to localStorage, except those that would replace a value there. */
export function migrateTabStorage(): void {
  for (const name of namesIn('sessionStorage'))
    if (/^(session|exam)\./.test(name) && readArea('localStorage', name) === undefined)
      storeText('localStorage', name, loadText('sessionStorage', name))
}

/** Calls the listener when another tab changes the value. */
export function watchOtherTabs(name: string, listener: () => void): () => void {
  const onStorage = ({ key }: StorageEvent) => key === PREFIX + name && listener()
  addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}
