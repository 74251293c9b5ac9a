/** Stores the edited files of each example, link and of the user's own work apart, so that opening one never loses another. */
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { defineStore, fieldsOf, readText, type Store } from '../../platform/define-store.ts'
import { sourceShape } from '../../platform/shapes.ts'

const LINK = 'link-'

const isSource = sourceShape()

export interface Draft {
  readonly source: CheckSource
}

export const draftStore: Store<Draft> = defineStore({
  key: 'workbench.draft.*',
  format: 'kubefold workbench',
  version: 1,
  read: (stored) => (isSource(fieldsOf(stored).source) ? (stored as Draft) : undefined),
})

/** The name of the work that was open last. */
export const openWorkStore: Store<string> = defineStore({ key: 'workbench.open', read: readText })

export const loadDraft = (work: string): CheckSource | undefined => draftStore.at(work).load()?.source

export const saveDraft = (work: string, source: CheckSource | undefined): boolean =>
  draftStore.at(work).save(source && { source })

export const isLinked = (work: string): boolean => work.startsWith(LINK)

/** The names of the work that began with a link. */
export const linkedWork = (): readonly string[] => draftStore.ids().filter(isLinked).sort()

/** The name of the linked work with these very files, or else a new name. */
export function linkedNameFor(source: CheckSource): string {
  const text = JSON.stringify(source)
  const taken = linkedWork()
  let time = Date.now()
  while (taken.includes(LINK + time)) time++
  return taken.find((one) => JSON.stringify(loadDraft(one)) === text) ?? LINK + time
}

/** Returns the name of the work. */
export function keepLinked(source: CheckSource): string {
  const work = linkedNameFor(source)
  saveDraft(work, source)
  return work
}
