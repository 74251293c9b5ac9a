/**
 * Gathers the stored sessions and repairs into a submission, the file that a learner hands in. The course and each site that embeds exercises get
 * only their own sessions, also where the browser does not partition the storage of iframes.
 */

import { promiseIdOf } from '#exercises/promises/task.ts'
import {
  type EmbeddedExercise,
  exerciseOfPreset,
  folderOfPreset,
  SESSIONS_PER_EXERCISE,
  SUBMISSION_FORMAT,
  type Submission,
  type SubmittedPromise,
  type SubmittedSession,
} from '#shared/submission.ts'
import { defineStore, fieldsOf, type Store } from '../../platform/define-store.ts'
import { bestSessionStore } from '../../session/best-session.ts'
import { sessionStore } from '../../session/saved-session.ts'
import { loadProgress } from '../progress/progress.ts'
import { loadAllWork } from '../promises/work.ts'

interface StoredSession {
  /** The rest of its storage key. That of an embed starts with `embed.` and the URL of the embedding page. */
  readonly workspace: string
  readonly preset: string
  /** Undefined for a running session, whose score is not known. */
  readonly score: number | undefined
  readonly isSettled: boolean
  readonly session: Readonly<Record<string, unknown>>
}

function storedSessions(): readonly StoredSession[] {
  const running = sessionStore
    .ids()
    .map((workspace) => ({ workspace, score: undefined, isSettled: false, session: sessionStore.at(workspace).load() }))
  const best = bestSessionStore.ids().map((id) => {
    const { score, session } = bestSessionStore.at(id).load() ?? {}
    return { workspace: id.slice(id.indexOf('.') + 1), score, isSettled: id.startsWith('-settled.'), session }
  })
  return [...running, ...best].flatMap((stored) => {
    const session = fieldsOf(stored.session)
    return typeof session.preset === 'string' ? [{ ...stored, preset: session.preset, session }] : []
  })
}

/**
 * A running session may have gone on since it was last graded, so it comes before those that are known to be incomplete. A full score
 * after settling comes first, because an exam question that was solved at one moment may fail later.
 */
function rankOf({ score, isSettled }: StoredSession): number {
  if (score === undefined) return 1
  return score === 1 ? 2 + Number(isSettled) : score
}

const byPromise = (one: StoredSession, other: StoredSession): number =>
  rankOf(other) - rankOf(one) || other.preset.localeCompare(one.preset, 'en', { numeric: true })

/** Sessions before version 5 have `deeds` instead of `actions`. */
const actionsOf = ({ session }: StoredSession): string =>
  JSON.stringify([session.preset, session.seed, session.actions ?? session.deeds])

function submissionOf(
  name: string,
  identify: (stored: StoredSession) => EmbeddedExercise | undefined,
  solved: readonly string[],
  promises: readonly SubmittedPromise[] = [],
): Submission {
  const groups = new Map<string, SubmittedSession[]>()
  const seen = new Set<string>()
  for (const stored of storedSessions().toSorted(byPromise)) {
    const about = identify(stored)
    // A best session was graded at its own end, which a running session with the same actions may lie before.
    const key = `${actionsOf(stored)} ${stored.score === undefined ? '' : stored.session.until}`
    if (!about || seen.has(key)) continue
    seen.add(key)
    if (stored.score === 1) seen.add(`${actionsOf(stored)} `)
    groups.set(about.exercise, [...(groups.get(about.exercise) ?? []), { ...about, session: stored.session }])
  }
  const exercises = [...groups.keys(), ...promises.map(({ exercise }) => exercise)].sort()
  return {
    kubefoldSubmission: SUBMISSION_FORMAT,
    name: name.trim(),
    exercises,
    withoutSession: [...new Set(solved)].filter((id) => !exercises.includes(id)).sort(),
    sessions: exercises.flatMap((id) => groups.get(id)?.slice(0, SESSIONS_PER_EXERCISE) ?? []),
    promises,
  }
}

/** The repair that kept each promise, or else the present one, which the learner may not have tested. */
const submittedPromises = (): readonly SubmittedPromise[] =>
  Object.entries(loadAllWork())
    .map(([name, { kept, files, repairVersion }]) => ({
      exercise: promiseIdOf(name),
      version: repairVersion,
      files: kept ?? files,
    }))
    .filter(({ files }) => Object.keys(files).length > 0)

/** The course's exercises, exam questions, drills and promises. */
export function courseSubmission(name: string): Submission {
  // The progress of an exam lists its solved questions as tasks.
  const solved = Object.entries(loadProgress().exercises).flatMap(([id, { done, met }]) =>
    id.includes('/') ? (done ? [id] : []) : met,
  )
  const identify = ({ workspace, preset }: StoredSession): EmbeddedExercise | undefined => {
    const exercise =
      workspace.startsWith('embed.') || workspace.startsWith('review/') ? undefined : exerciseOfPreset(preset)
    return exercise === undefined ? undefined : { exercise }
  }
  return submissionOf(
    name,
    identify,
    // The project is graded by its files, not by a session.
    solved.filter((id) => /^[\w-]+\/[\w-]+$/.test(id) && !id.startsWith('project/')),
    submittedPromises(),
  )
}

/** What an embed notes about its exercise whenever it opens. */
export interface EmbedRecord {
  readonly folder: string
  readonly about: EmbeddedExercise
}

/** The id of an entry is the name under which the embed's session is saved. */
export const embedRecordStore: Store<EmbedRecord> = defineStore({
  key: 'about.*',
  read: (stored) =>
    typeof fieldsOf(fieldsOf(stored).about).exercise === 'string' ? (stored as EmbedRecord) : undefined,
})

/** The exercises that the pages of `origin` have embedded. */
export function embedSubmission(name: string, origin: string): Submission {
  const prefix = `embed.${origin}/`
  const records = embedRecordStore
    .ids()
    .filter((workspace) => workspace.startsWith(prefix))
    .flatMap((workspace) => embedRecordStore.at(workspace).load() ?? [])
  // A session of an earlier release has no record until its page is opened again. By default, the id is the name of the folder.
  const idOf = (folder: string): string =>
    records.find((record) => record.folder === folder)?.about.exercise ?? folder.split('/').at(-2)!
  const identify = ({ workspace, preset }: StoredSession): EmbeddedExercise | undefined => {
    const folder = workspace.startsWith(prefix) ? folderOfPreset(preset) : undefined
    if (folder === undefined) return undefined
    return embedRecordStore.at(workspace).load()?.about ?? { exercise: idOf(folder) }
  }
  // Progress is kept by folder and not by embedding page, so another site must not learn it by naming the folder.
  const solved = Object.entries(loadProgress().exercises).filter(
    ([id, { done }]) => done && id.startsWith(`${origin}/`),
  )
  return submissionOf(
    name,
    identify,
    solved.map(([folder]) => idOf(folder)),
  )
}
