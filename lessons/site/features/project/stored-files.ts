/**
 * Keeps the learner's `~/shop` in localStorage, with one copy for each stage. Only the learner's own edits overwrite a
 * copy. Whatever else would lose a file, such as an import, another tab or `rm`, first leaves a backup.
 */
import { type ShopFiles, type StageId, stageBefore } from '#exercises/project/stages.ts'
import { defineStore, type Store } from '../../platform/define-store.ts'
import { isText, listOf, optional, shape, tableOf } from '../../platform/shapes.ts'

export interface StoredStage {
  /** Absent until the learner changes a file or passes the stage. */
  readonly files?: ShopFiles
  /** Oldest first. */
  readonly backups: readonly ShopFiles[]
}

export interface StoredProject {
  readonly stages: Readonly<Partial<Record<StageId, StoredStage>>>
}

/** The name becomes a path in the terminal and in the download. */
export const staysInFolder = (name: string): boolean =>
  name.split(/[/\\]/).every((part) => part !== '' && part !== '..')

const areFiles = tableOf(isText)

const isStoredProject = shape({ stages: tableOf(shape({ files: optional(areFiles), backups: listOf(areFiles) })) })

/** While an unreadable value blocks saving, the stage's session still holds the files. */
export const projectStore: Store<StoredProject> = defineStore({
  key: 'project',
  format: 'kubefold project',
  version: 1,
  protects: 'unreadable',
  read: (stored) => (isStoredProject(stored) ? (stored as StoredProject) : undefined),
})

export const storedStage = (stage: StageId): StoredStage => projectStore.load()?.stages[stage] ?? { backups: [] }

const updateStage = (stage: StageId, change: Partial<StoredStage>): boolean =>
  projectStore.save({ stages: { ...projectStore.load()?.stages, [stage]: { ...storedStage(stage), ...change } } })

const containsFiles = (all: ShopFiles, some: ShopFiles): boolean =>
  Object.entries(some).every(([name, text]) => all[name] === text)

export const areSameFiles = (one: ShopFiles, other: ShopFiles): boolean =>
  containsFiles(one, other) && containsFiles(other, one)

/** Returns the same list if a backup has these files already. */
export function withBackup(backups: readonly ShopFiles[], files: ShopFiles): readonly ShopFiles[] {
  const isKept = Object.keys(files).length === 0 || backups.some((backup) => containsFiles(backup, files))
  return isKept ? backups : [...backups, files]
}

export function backUpFiles(stage: StageId, files: ShopFiles): boolean {
  const before = storedStage(stage).backups
  const backups = withBackup(before, files)
  return backups === before || updateStage(stage, { backups })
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
