/**
 * Keeps the learner's `~/shop` in localStorage, with one copy for each stage. Only the learner's own edits overwrite a
 * copy. Whatever else would lose a file, such as an import, another tab or `rm`, first leaves a backup.
 */
import { PROJECT_STAGES, type ShopFiles, type StageId, stageBefore } from '#exercises/project/stages.ts'
import { load, store } from '../../platform/storage.ts'

const KEY = 'project'
const FORMAT = 'kubefold project 1'

export interface StoredStage {
  /** Absent until the learner changes a file or passes the stage. */
  readonly files?: ShopFiles
  /** Oldest first. */
  readonly backups: readonly ShopFiles[]
}

export interface StoredProject {
  readonly format: typeof FORMAT
  readonly stages: Readonly<Partial<Record<StageId, StoredStage>>>
}

const NO_PROJECT: StoredProject = { format: FORMAT, stages: {} }

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The name becomes a path in the terminal and in the download. */
export const staysInFolder = (name: string): boolean =>
  name.split(/[/\\]/).every((part) => part !== '' && part !== '..')

const areFiles = (value: unknown): boolean =>
  isObject(value) && Object.values(value).every((text) => typeof text === 'string')

const isStoredStage = (value: unknown): boolean =>
  isObject(value) &&
  (value.files === undefined || areFiles(value.files)) &&
  Array.isArray(value.backups) &&
  value.backups.every(areFiles)

export const isStoredProject = (value: unknown): value is StoredProject =>
  isObject(value) &&
  value.format === FORMAT &&
  isObject(value.stages) &&
  Object.values(value.stages).every(isStoredStage)

export function loadProject(): StoredProject | undefined {
  const stored = load<unknown>('localStorage', KEY)
  return isStoredProject(stored) ? stored : undefined
}

export const storedStage = (stage: StageId): StoredStage => loadProject()?.stages[stage] ?? { backups: [] }

/** Leaves the data of a later release alone. The stage's session still holds the files then. */
function updateStage(stage: StageId, change: Partial<StoredStage>): boolean {
  const project = load<unknown>('localStorage', KEY) ?? NO_PROJECT
  if (!isStoredProject(project)) return false
  return store('localStorage', KEY, {
    ...project,
    stages: { ...project.stages, [stage]: { ...storedStage(stage), ...change } },
  })
}

const containsFiles = (all: ShopFiles, some: ShopFiles): boolean =>
  Object.entries(some).every(([name, text]) => all[name] === text)

export const areSameFiles = (one: ShopFiles, other: ShopFiles): boolean =>
  containsFiles(one, other) && containsFiles(other, one)

export function backUpFiles(stage: StageId, files: ShopFiles): boolean {
  const { backups } = storedStage(stage)
  const isKept = Object.keys(files).length === 0 || backups.some((backup) => containsFiles(backup, files))
  return isKept || updateStage(stage, { backups: [...backups, files] })
}

/** `editedFrom` is the version that the learner changed into `files`, if they did. */
export function saveStageFiles(stage: StageId, files: ShopFiles, editedFrom?: ShopFiles): boolean {
  const stored = storedStage(stage).files ?? {}
  const keepsEveryFile = Object.keys(stored).every((name) => Object.hasOwn(files, name))
  const isEdit = editedFrom !== undefined && areSameFiles(stored, editedFrom) && keepsEveryFile
  if (!isEdit && !containsFiles(files, stored)) backUpFiles(stage, stored)
  return updateStage(stage, { files })
}

export interface StartingFiles {
  readonly source: 'own' | 'carried' | 'reference'
  readonly files: ShopFiles
}

/** The learner's files of this stage, or else those of the stage before, or else the reference. */
export function startingFiles(stage: StageId, reference: ShopFiles): StartingFiles {
  const own = storedStage(stage).files
  if (own) return { source: 'own', files: own }
  const previous = stageBefore(stage)
  const carried = previous && storedStage(previous).files
  return carried ? { source: 'carried', files: carried } : { source: 'reference', files: reference }
}

/** Where this browser has other files for the stage, the imported ones become a backup. */
function importStage(stage: StageId, { files, backups }: StoredStage): boolean {
  const hasBackups = backups.map((backup) => backUpFiles(stage, backup)).every(Boolean)
  if (!files) return hasBackups
  const local = storedStage(stage).files
  const hasFiles = local ? areSameFiles(local, files) || backUpFiles(stage, files) : saveStageFiles(stage, files)
  return hasBackups && hasFiles
}

/** Returns false if a part could not be stored. */
export const importProject = ({ stages }: StoredProject): boolean =>
  PROJECT_STAGES.map(({ id }) => importStage(id, stages[id] ?? { backups: [] })).every(Boolean)
