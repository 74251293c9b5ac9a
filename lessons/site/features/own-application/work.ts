/**
 * The learner's files, in localStorage. They are kept as two drafts of the workbench, so they are exported, imported and erased with the
 * progress. Unlike the work on an author's promise, they are never graded or handed in.
 */
import { useState } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/run-plan.ts'
import type { Files } from '#exercises/promises/task.ts'
import { loadDraft, saveDraft } from '../workbench/drafts.ts'

const ATTACKED = 'own-application'
const REPAIR = 'own-application-repair'

export interface OwnFiles {
  /** The Check, and the manifests before the repair. */
  readonly attacked: CheckSource
  /** The files that the learner has edited since the attack. */
  readonly repair: Files
}

export const currentSource = ({ attacked, repair }: OwnFiles): CheckSource => ({
  ...attacked,
  files: { ...attacked.files, ...repair },
})

function loadOwnFiles(): OwnFiles | undefined {
  const attacked = loadDraft(ATTACKED)
  if (!attacked) return undefined
  // An import may have brought the repair of another application.
  const repaired = loadDraft(REPAIR)
  const files = repaired?.path === attacked.path ? Object.entries(repaired.files) : []
  const edited = files.filter(([path, text]) => Object.hasOwn(attacked.files, path) && attacked.files[path] !== text)
  return { attacked, repair: Object.fromEntries(edited) }
}

function saveOwnFiles(own: OwnFiles): void {
  saveDraft(ATTACKED, own.attacked)
  saveDraft(REPAIR, Object.keys(own.repair).length > 0 ? currentSource(own) : undefined)
}

export function useOwnFiles(): readonly [OwnFiles | undefined, (own: OwnFiles) => void] {
  const [own, setOwn] = useState(loadOwnFiles)
  const save = (next: OwnFiles): void => {
    setOwn(next)
    saveOwnFiles(next)
  }
  return [own, save]
}
