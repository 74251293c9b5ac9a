/** What the session cannot tell about the reader's way through an essay. The tab keeps it, so that it survives a reload. */
import { load, store } from '../../platform/storage.ts'
import type { PreviousSession, ProgressQuery } from './model.ts'

export interface TabRecord {
  readonly version: 1
  readonly attention: ProgressQuery['attention']
  readonly previous?: PreviousSession | undefined
}

const nameOf = (preset: string): string => `steps.${preset}`

export function loadRecord(preset: string): TabRecord {
  const stored = load<Partial<TabRecord> | null>('sessionStorage', nameOf(preset))
  if (stored?.version !== 1) return { version: 1, attention: {} }
  const entries = Object.entries(stored.attention ?? {}).filter(([, entry]) => Array.isArray(entry?.inView))
  return { version: 1, attention: Object.fromEntries(entries), previous: stored.previous }
}

export const changeRecord = (preset: string, change: Partial<TabRecord>): void =>
  void store('sessionStorage', nameOf(preset), { ...loadRecord(preset), ...change })
