/** Finds and reads submissions, the untrusted files in which learners hand in their sessions. No message quotes a file's other contents. */
import { isUtf8 } from 'node:buffer'
import { type Dirent, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { NAME_LENGTH, SUBMISSION_FORMAT } from '#shared/submission.ts'
import { decodeText } from '../../engine/check/load/files/text.ts'
import type { ReplayRecording } from '../../engine/cluster/history.ts'
import { limitMessage } from '../../engine/std/budget.ts'
import { isRecord } from '../../engine/std/json-value.ts'
import { type Files, isRepair, PROMISES_VERSION, REPAIR_LENGTH } from '../../exercises/promises/task.ts'
import { UsageError } from '../arguments/command.ts'
import { FILE_SIZE, SESSIONS } from './limits.ts'
import { readSession } from './session.ts'

export interface Entry {
  /** The id that the file gives. It selects a teacher's exercise, and names a session that is damaged. */
  readonly exercise: string
  readonly scene: string | undefined
  readonly hasManifests: boolean
  /** The recorded session, or the reason why it cannot be graded. */
  readonly recording: ReplayRecording | string
}

export interface RepairEntry {
  /** The id of the promise. */
  readonly exercise: string
  /** The version of the course's promises that it was written for. */
  readonly version: number
  /** The repaired manifests, or the reason why they cannot be graded. */
  readonly repair: Files | string
}

export interface Learner {
  readonly file: string
  readonly name: string
  readonly withoutSession: readonly string[]
  readonly entries: readonly Entry[]
  readonly repairs: readonly RepairEntry[]
}

const MAX_ID_LENGTH = 200

const idOf = (value: unknown): string => (typeof value === 'string' ? value.slice(0, MAX_ID_LENGTH) : '')

function entryOf(value: unknown): Entry {
  const { exercise, scene, hasManifests, session } = isRecord(value) ? value : ({} as Record<string, unknown>)
  return {
    exercise: idOf(exercise),
    scene: typeof scene === 'string' ? scene : undefined,
    hasManifests: hasManifests === true,
    recording: readSession(session),
  }
}

const isVersionUpTo = (latest: number, version: number): boolean =>
  Number.isInteger(version) && version >= 1 && version <= latest

function repairEntryOf(value: unknown): RepairEntry {
  const { exercise, files, version = 1 } = isRecord(value) ? value : ({} as Record<string, unknown>)
  const entry = { exercise: idOf(exercise), version: typeof version === 'number' ? version : NaN }
  if (!isVersionUpTo(PROMISES_VERSION, entry.version))
    return { ...entry, repair: `"version" must be from 1 to ${PROMISES_VERSION}. For a later one, upgrade kubefold` }
  const repair = isRepair(files)
    ? files
    : `"files" must map names to texts, with at most ${REPAIR_LENGTH} characters in all`
  return { ...entry, repair }
}

const EXPORT_AGAIN = 'Ask for a new file from "Hand in your solutions"'

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Returns the reason if the file cannot be graded. */
export function parseSubmission(file: string, bytes: Uint8Array): Learner | string {
  // A ZIP file starts with `PK`.
  if (bytes[0] === 0x50 && bytes[1] === 0x4b)
    return 'it is a ZIP archive or an office document. Unpack an archive first'
  const text = decodeText(bytes)
  if (text === undefined) return `it is not a text file. ${EXPORT_AGAIN}`
  // The decoder replaces invalid bytes, which would garble the name and the commands.
  if (text.includes('\ufffd') && !isUtf8(bytes) && !bytes.includes(0))
    return 'it is not encoded in UTF-8. Save it as UTF-8, or ask for the original file'
  const value = parseJson(text.trim())
  if (value === undefined)
    return `it is ${text.trim() === '' ? 'empty' : 'not valid JSON, and may be cut off'}. ${EXPORT_AGAIN}`
  const fields = isRecord(value) ? value : ({} as Record<string, unknown>)
  const { kubefoldSubmission: format, name, sessions, withoutSession, promises = [] } = fields
  if (typeof fields.format === 'string' && fields.format.startsWith('kubefold progress '))
    return `it is a progress file, not a submission. ${EXPORT_AGAIN}`
  if (typeof format !== 'number') return `it is not a kubefold submission. ${EXPORT_AGAIN}`
  if (!isVersionUpTo(SUBMISSION_FORMAT, format))
    return `it has format ${format}, and this kubefold reads up to format ${SUBMISSION_FORMAT}. Upgrade kubefold`
  if (typeof name !== 'string' || name.trim() === '' || name.length > NAME_LENGTH)
    return `"name" must be text of 1 to ${NAME_LENGTH} characters. ${EXPORT_AGAIN}`
  if (!Array.isArray(sessions)) return `"sessions" must be a list. ${EXPORT_AGAIN}`
  if (!Array.isArray(promises)) return `"promises" must be a list. ${EXPORT_AGAIN}`
  if (sessions.length + promises.length > SESSIONS.max) return limitMessage(SESSIONS)
  return {
    file,
    name: name.trim(),
    withoutSession: Array.isArray(withoutSession) ? withoutSession.slice(0, SESSIONS.max).map(idOf) : [],
    entries: sessions.map(entryOf),
    repairs: promises.map(repairEntryOf),
  }
}

export function readSubmission(file: string): Learner | string {
  try {
    const stats = statSync(file)
    if (!stats.isFile()) return 'it is not a regular file'
    return stats.size > FILE_SIZE.max ? limitMessage(FILE_SIZE) : parseSubmission(file, readFileSync(file))
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    return `it cannot be read (${code})`
  }
}

export interface FoundFile {
  readonly path: string
  /** Why it must not be read. */
  readonly refusal?: string
}

/** A learner's archive can hold a link to any file, also to that of another learner, and a folder that cannot be read. */
function filesAt(path: string, entry: Dirent): readonly FoundFile[] {
  if (entry.isSymbolicLink())
    return [{ path, refusal: 'it is a symbolic link. If you trust its target, name it on the command line' }]
  try {
    return entry.isDirectory() ? filesIn(path) : [{ path }]
  } catch (error) {
    return [{ path, refusal: `the folder cannot be read (${(error as NodeJS.ErrnoException).code})` }]
  }
}

/** Leaves out what file managers and archivers add. */
const filesIn = (folder: string): readonly FoundFile[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !/^(\.|(__MACOSX|Thumbs\.db|desktop\.ini)$)/.test(name))
    .sort((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap((entry) => filesAt(join(folder, entry.name), entry))

export function realPathOf(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return path
  }
}

/** The files that the arguments name, each once. */
export function findFiles(paths: readonly string[]): readonly FoundFile[] {
  const files = paths.flatMap((path) => {
    try {
      return statSync(path).isDirectory() ? filesIn(path) : [{ path }]
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      throw new UsageError(`cannot read "${path}": ${code === 'ENOENT' ? 'it does not exist' : message}`)
    }
  })
  // A link that was refused inside a folder is read after all if the command line also names it.
  const kept = files.filter(({ path, refusal }) => refusal === undefined || !paths.includes(path))
  const keyOf = ({ path, refusal }: FoundFile): string => (refusal === undefined ? realPathOf(path) : path)
  return [...new Map(kept.map((file) => [keyOf(file), file])).values()]
}
