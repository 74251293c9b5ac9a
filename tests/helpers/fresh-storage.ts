/** Gives each test of a file an empty browser storage. */
import { afterEach, beforeEach, vi } from 'vitest'
import { store, storedNames } from '../../lessons/site/platform/storage.ts'
import { memoryStorage } from './memory-storage.ts'

/** Also forgets the values that were kept in memory after a rejected write, because test files share their modules. */
function emptyStorage(): void {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  // The last write also clears a reported problem.
  for (const name of [...storedNames(), '']) store('localStorage', name, undefined)
}

export function withFreshStorage(): void {
  beforeEach(emptyStorage)
  afterEach(() => {
    emptyStorage()
    vi.unstubAllGlobals()
  })
}
