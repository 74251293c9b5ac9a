/** The web worker's features that the first render does not need: completion, inspection, manifest validation, invariants and exercises. */

import type { RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { History } from '#engine/cluster/history.ts'
import type { World } from '#engine/cluster/world.ts'
import { lazyPart } from '#engine/std/part.ts'
import { isDrill } from '#exercises/scene-names.ts'
import type { EditedFile, FileProblem } from '../../features/editor/problems.ts'
import type { TaskRunQuery } from '../../features/failed-run/task-run.ts'
import type { LiveVisit } from '../../features/storefront/live-visit.ts'
import type { TaskCauseQuery } from '../../features/tasks/grade.ts'
import type { Language } from '../../platform/language.ts'
import { objectAt } from '../../ui/cluster/scene.ts'
import type { Graded } from './exercise.ts'
import { drills, exerciseOf } from './exercise-store.ts'

export { complete } from '#engine/cluster/terminal/completion.ts'
export { inspect } from '../../features/inspector/inspect.ts'
export { exerciseWorld, withManifests } from './exercise.ts'

const answers = lazyPart<typeof import('../../features/why/answers.ts')>('answers')
const editor = lazyPart<typeof import('../../features/editor/problems.ts')>('editor')
const files = lazyPart<typeof import('../../features/files/read-files.ts')>('files')
const grading = lazyPart<typeof import('../../features/tasks/grade.ts')>('grading')
const invariants = lazyPart<typeof import('../../features/invariants/queries.ts')>('invariants')
const taskRuns = lazyPart<typeof import('../../features/failed-run/task-run.ts')>('task-run')
const storefront = lazyPart<typeof import('../../features/storefront/live-visit.ts')>('storefront')

export const problemsOf = (world: World, file: EditedFile, language: Language): readonly FileProblem[] =>
  editor().problemsOf(world, file, language)

export const readFiles: ReturnType<typeof files>['readFiles'] = (world, choice) => files().readFiles(world, choice)

export const haveInputsChanged: ReturnType<typeof files>['haveInputsChanged'] = (current, inputs) =>
  files().haveInputsChanged(current, inputs)

export const answerWhy: ReturnType<typeof answers>['answerWhy'] = (world, question, language) =>
  answers().answerWhy(world, question, language)

/** A page of the project loads the code for visits only once there is a shop. */
export const shopVisit = (world: World, attempt: number, language: Language): LiveVisit | undefined =>
  objectAt(world, 'services', 'default/web') && storefront().liveVisit(world, attempt, language)

export const answerInvariants: ReturnType<typeof invariants>['answerInvariants'] = (session, request) =>
  invariants().answerInvariants(session, request)

export const taskRun = (initial: World, history: History, query: TaskRunQuery): RecordedRun | undefined =>
  taskRuns().taskRunOf(exerciseOf(history.preset)?.exercise, initial, history, query)

export const gradeExercise = (preset: string, id: string, initial: World, world: World, settled = false): Graded =>
  grading().grade(isDrill(preset) ? drills().drillOf(preset) : exerciseOf(preset), id, initial, world, settled)

export const deferringChecks: ReturnType<typeof grading>['deferringChecks'] = (grade, finished) =>
  grading().deferringChecks(grade, finished)

/** In a drill, the cause would be a free hint. */
export const taskCause = (preset: string, initial: World, world: World, query: TaskCauseQuery): string | undefined =>
  isDrill(preset) ? undefined : grading().taskCause(exerciseOf(preset), initial, world, query)
