/** Stores the edited files of each example, link and of the user's own work apart, so that opening one never loses another. */
import type { CheckSource } from '#engine/check/model/run-plan.ts'
import { sourceShape } from '../../platform/shapes.ts'
import { load, store, storedNames, watchOtherTabs } from '../../platform/storage.ts'

const FORMAT = 'kubefold workbench 1'
const DRAFT = 'workbench.draft.'
const LINK = 'link-'

const isSource = sourceShape()

export function loadDraft(work: string): CheckSource | undefined {
  const { format, source } = load<Readonly<Record<string, unknown>>>('localStorage', DRAFT + work) ?? {}
  return format === FORMAT && isSource(source) ? (source as CheckSource) : undefined
}

export const saveDraft = (work: string, source: CheckSource | undefined): void =>
  void store('localStorage', DRAFT + work, source && { format: FORMAT, source })

export const isLinked = (work: string): boolean => work.startsWith(LINK)

/** The names of the work that began with a link. */
export const linkedWork = (): readonly string[] =>
  storedNames()
    .filter((name) => name.startsWith(DRAFT + LINK))
    .map((name) => name.slice(DRAFT.length))
    .sort()

/** Returns the name of the work, which is new unless there is one with these very files. */
export function keepLinked(source: CheckSource): string {
  const text = JSON.stringify(source)
  const work = linkedWork().find((one) => JSON.stringify(loadDraft(one)) === text) ?? LINK + Date.now()
  saveDraft(work, source)
  return work
}

export const lastWork = (): string => String(load<unknown>('localStorage', 'workbench.open'))

export const rememberWork = (work: string): void => void store('localStorage', 'workbench.open', work)

export const watchDraft = (work: string, listener: () => void): (() => void) => watchOtherTabs(DRAFT + work, listener)
