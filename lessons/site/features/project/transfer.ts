/** The files of the course's project in the progress file. */
import { PROJECT_STAGES } from '#exercises/project/stages.ts'
import { type Transfer, transferOf } from '../../platform/transfer.ts'
import { areSameFiles, projectStore, type StoredProject, type StoredStage, withBackup } from './stored-files.ts'

/** Where this browser has other files for the stage, the imported ones become a backup. */
function mergeStage(local: StoredStage, imported: StoredStage): StoredStage {
  const backups = imported.backups.reduce(withBackup, local.backups)
  if (!local.files || !imported.files) return { ...imported, ...local, backups }
  return {
    ...local,
    backups: areSameFiles(local.files, imported.files) ? backups : withBackup(backups, imported.files),
  }
}

function mergeProject(local: StoredProject | undefined, imported: StoredProject): StoredProject {
  const stages = { ...local?.stages }
  for (const { id } of PROJECT_STAGES) {
    const stage = imported.stages[id]
    if (stage) stages[id] = mergeStage(stages[id] ?? { backups: [] }, stage)
  }
  return { stages }
}

export const TRANSFERS: readonly Transfer[] = [
  transferOf(projectStore, { field: 'project', merge: mergeProject, outlastsErasing: true }),
]
