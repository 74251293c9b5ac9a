/**
 * Exports, imports and erases the learner's progress. The file holds everything that erasing removes. It also holds the
 * project's files, which erasing keeps.
 */

import {
  type BestSessions,
  eraseBestSessions,
  importBestSessions,
  isBestSessions,
  loadBestSessions,
} from '../../session/best-session.ts'
import { addResults, type DrillResult, eraseDrillProgress, loadDrillProgress, readResults } from '../drills/progress.ts'
import { addPractice, erasePractice, loadPractice, type PracticeRecord, readPractice } from '../practice/record.ts'
import { loadLastLesson, storeLastLesson } from '../progress/last-lesson.ts'
import { eraseProgress, importProgress, isProgress, loadProgress, type Progress } from '../progress/progress.ts'
import { importProject, isStoredProject, loadProject } from '../project/stored-files.ts'
import { type AllWork, eraseAllWork, importAllWork, isAllWork, loadAllWork } from '../promises/work.ts'

const FORMAT = 'kubefold progress 3'
/** It has no `promises`. */
const FORMAT_2 = 'kubefold progress 2'
/** It also has no `solutions` and no `lastLesson`. The exercises are still stored in this format. */
const FORMAT_1: Progress['format'] = 'kubefold progress 1'

export interface ProgressFile {
  readonly progress: Progress
  readonly drills: readonly DrillResult[]
  readonly practice: PracticeRecord | undefined
  readonly project: Parameters<typeof importProject>[0] | undefined
  readonly solutions: BestSessions
  readonly promises: AllWork
  readonly lastLesson: string | undefined
}

export function exportAllProgress(): string {
  const file = {
    format: FORMAT,
    exercises: loadProgress().exercises,
    drills: loadDrillProgress(),
    practice: loadPractice(),
    project: loadProject(),
    solutions: loadBestSessions(),
    promises: loadAllWork(),
    lastLesson: loadLastLesson(),
  }
  return `${JSON.stringify(file, null, 2)}\n`
}

function fieldsIn(text: string): Readonly<Record<string, unknown>> {
  try {
    return JSON.parse(text) ?? {}
  } catch {
    return {}
  }
}

/** Undefined if any part of the file is invalid. */
export function readProgressFile(text: string): ProgressFile | undefined {
  const fields = fieldsIn(text)
  const { format, exercises, project, solutions = {}, promises = {}, lastLesson } = fields
  const progress = { format: format === FORMAT || format === FORMAT_2 ? FORMAT_1 : format, exercises }
  const drills = fields.drills === undefined ? [] : readResults(fields.drills)
  const practice = readPractice(fields.practice)
  if (!isProgress(progress) || !drills || !isBestSessions(solutions) || !isAllWork(promises)) return undefined
  if (fields.practice !== undefined && !practice) return undefined
  if (project !== undefined && !isStoredProject(project)) return undefined
  if (lastLesson !== undefined && typeof lastLesson !== 'string') return undefined
  return { progress, drills, practice, project, solutions, promises, lastLesson }
}

/** Merges an exported file into the stored progress. Returns false if the file is invalid, or a part could not be stored. */
export function importAllProgress(text: string): boolean {
  const file = readProgressFile(text)
  if (!file) return false
  const { progress, drills, practice, project, solutions, promises, lastLesson } = file
  if (loadLastLesson() === undefined) storeLastLesson(lastLesson)
  return [
    importProgress(JSON.stringify(progress)),
    !practice || addPractice(practice),
    drills.length === 0 || addResults(drills),
    !project || importProject(project),
    importBestSessions(solutions),
    importAllWork(promises),
  ].every(Boolean)
}

export function eraseAllProgress(): void {
  eraseProgress()
  eraseDrillProgress()
  erasePractice()
  eraseBestSessions()
  eraseAllWork()
  storeLastLesson(undefined)
}
