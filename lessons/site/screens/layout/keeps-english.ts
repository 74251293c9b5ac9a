/** Remembers that a reader whose browser prefers Chinese has chosen the English course. */
import { load, store } from '../../platform/storage.ts'

const KEY = 'keeps-english'

/** Version 1 was a bare `true`. */
type StoredChoice = true | { readonly version: number; readonly keepsEnglish: boolean }

export function keepEnglish(): void {
  store('localStorage', KEY, { version: 2, keepsEnglish: true } satisfies StoredChoice)
}

export function keepsEnglish(): boolean {
  const stored = load<StoredChoice | null>('localStorage', KEY)
  return stored === true || stored?.keepsEnglish === true
}
