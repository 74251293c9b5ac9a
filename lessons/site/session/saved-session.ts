/**
 * Stores a page's session as a `ReplayRecording`, the replayable recording of the user's actions. All tabs use one copy
 * in localStorage, and a tab replaces that copy only if it has seen its latest actions. Otherwise the tab is in
 * conflict, and saves to its own sessionStorage until the user chooses a version.
 */
import type { ReplayRecording } from '#engine/cluster/history.ts'
import { migrateSession } from '#engine/cluster/migrations/session-5.ts'
import { defineStore, fieldsOf, type Store } from '../platform/define-store.ts'
import { loadText, migrateTabStorage, namesIn, readArea, retryUnsaved, store } from '../platform/storage.ts'

/** A session has the version of a share link. The worker validates and migrates it when it opens (`readShared`). */
export const sessionStore: Store<Readonly<Record<string, unknown>>> = defineStore({ key: 'session.*', read: fieldsOf })

export const sessionName = (name: string): string => sessionStore.at(name).name

export interface SessionSlot {
  /** The session to open, if there is one. */
  readonly text: string | undefined
  readonly hasConflict: () => boolean
  /** Saves the session, or removes it if it is undefined or has no actions. */
  readonly save: (session: ReplayRecording | undefined) => void
  /** Resolves a conflict in favour of this tab. */
  readonly overwrite: (session: ReplayRecording | undefined) => void
  /** Resolves a conflict in favour of the shared version. The slot must then be opened again. */
  readonly discardOwn: () => void
}

/** The actions of a session, one per line. The elapsed time is left out, because it changes in any open tab. */
function actionsOf(session: ReplayRecording | undefined): string {
  const line = ({ at, fact }: ReplayRecording['actions'][number]) =>
    JSON.stringify([session?.preset, session?.seed, at, fact])
  return session?.actions.map((action) => `${line(action)}\n`).join('') ?? ''
}

/** Each save compares the stored session several times, and imported files make it large. */
let lastParsed = { text: '', actions: '' }

function actionsIn(text = ''): string {
  try {
    if (text !== lastParsed.text)
      lastParsed = { text, actions: text && actionsOf(migrateSession(JSON.parse(text)) as ReplayRecording) }
    return lastParsed.actions
  } catch {
    return ''
  }
}

/** `linked` is the session of a share link, which takes precedence but does not replace other saved work. */
export function openSlot(page: string, linked?: string): SessionSlot {
  migrateTabStorage()
  const name = sessionName(page)
  const sharedActions = () => actionsIn(readArea('localStorage', name))
  const discardOwn = () => void store('sessionStorage', name, undefined)
  const tabActions = actionsIn(loadText('sessionStorage', name))
  if (tabActions !== sharedActions() && sharedActions().startsWith(tabActions)) discardOwn()
  const text = linked ?? loadText('localStorage', name)
  /** The actions in localStorage that this tab's session continues. Undefined if it does not continue them. */
  let base = actionsIn(text).startsWith(sharedActions()) ? sharedActions() : undefined
  const hasConflict = () => sharedActions() !== base && sharedActions() !== ''
  const write = (area: 'localStorage' | 'sessionStorage', session: ReplayRecording | undefined) =>
    store(area, name, session?.actions.length ? session : undefined)
  const overwrite = (session: ReplayRecording | undefined) => {
    if (write('localStorage', session))
      lastParsed = { text: readArea('localStorage', name) ?? '', actions: actionsOf(session) }
    base = sharedActions()
  }
  const save = (session: ReplayRecording | undefined) => {
    // A session that another tab has deleted is saved again only after a new action.
    if (sharedActions() === '' && base !== '' && actionsOf(session) === base) return
    if (hasConflict()) write('sessionStorage', session)
    else overwrite(session)
  }
  return { text, hasConflict, save, overwrite, discardOwn }
}

/** Frees storage by deleting the sessions of all lessons but one. Exams, drills and progress are kept. */
export function deleteOtherSessions(page: string | undefined): void {
  const isOther = (name: string) => /^session\.(?!(exams|drills)\/)/.test(name) && name !== sessionName(page ?? '')
  for (const name of namesIn('localStorage').filter(isOther)) store('localStorage', name, undefined)
  retryUnsaved()
}
