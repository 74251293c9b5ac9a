/** Remembers that a reader whose browser prefers Chinese has chosen the English course. */
import { defineStore, fieldsOf, type Store } from '../../platform/define-store.ts'

/** Version 1 was a bare `true`. */
export const englishStore: Store<{ readonly keepsEnglish: boolean }> = defineStore({
  key: 'keeps-english',
  version: 2,
  opensUntagged: true,
  read: (stored) => ({ keepsEnglish: stored === true || fieldsOf(stored).keepsEnglish === true }),
})

export const keepEnglish = (): void => void englishStore.save({ keepsEnglish: true })

export const keepsEnglish = (): boolean => englishStore.load()?.keepsEnglish === true
