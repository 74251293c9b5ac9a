/** What the session cannot tell about the reader's way through an essay. The tab keeps it, so that it survives a reload. */
import { defineStore, type Store } from '../../platform/define-store.ts'
import type { PreviousSession, ProgressQuery } from './model.ts'

export interface TabRecord {
  readonly attention: ProgressQuery['attention']
  readonly previous?: PreviousSession | undefined
}

export const tabRecordStore: Store<TabRecord> = defineStore({
  key: 'steps.*',
  area: 'sessionStorage',
  version: 1,
  read(stored) {
    const { attention, previous } = stored as Partial<TabRecord>
    const entries = Object.entries(attention ?? {}).filter(([, entry]) => Array.isArray(entry?.inView))
    return { attention: Object.fromEntries(entries), previous }
  },
})

export const loadRecord = (preset: string): TabRecord => tabRecordStore.at(preset).load() ?? { attention: {} }

export const changeRecord = (preset: string, change: Partial<TabRecord>): void =>
  void tabRecordStore.at(preset).save({ ...loadRecord(preset), ...change })
