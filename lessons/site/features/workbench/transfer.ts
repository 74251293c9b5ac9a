/** The files on the workbench in the progress file. */
import { type Transfer, transferOf } from '../../platform/transfer.ts'
import { type Draft, draftStore, linkedNameFor, saveDraft } from './drafts.ts'

/** Where this browser has other files for the work, the imported ones are kept beside them, like those of a link. */
function mergeDrafts(local: Draft | undefined, imported: Draft): Draft | undefined {
  if (!local || JSON.stringify(local.source) === JSON.stringify(imported.source)) return imported
  return saveDraft(linkedNameFor(imported.source), imported.source) ? local : undefined
}

export const TRANSFERS: readonly Transfer[] = [transferOf(draftStore, { field: 'drafts', merge: mergeDrafts })]
