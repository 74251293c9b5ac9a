/**
 * The learner's files, in localStorage. They are kept as a draft of the workbench, so they are exported, imported and erased with the
 * progress. Unlike the work on an author's promise, they are never graded or handed in.
 *
 * The draft has the files as they are now. For a file that a repair has changed, such as `deploy/app.yaml`, it also has the version that
 * was attacked, as `.before-repair/deploy/app.yaml`. One draft for both means that an import cannot mix two applications.
 */
import { useEffect, useState } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { Files } from '#exercises/promises/task.ts'
import { draftStore, loadDraft, saveDraft } from '../workbench/drafts.ts'

const DRAFT = 'own-application'
const BEFORE_REPAIR = '.before-repair/'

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

export function draftOf(own: OwnFiles): CheckSource {
  const { path, files } = currentSource(own)
  const originals = Object.keys(own.repair).map((name) => [BEFORE_REPAIR + name, own.attacked.files[name]])
  return { path, files: { ...files, ...Object.fromEntries(originals) } }
}

export function ownFilesOf({ path, files }: CheckSource): OwnFiles {
  const current = Object.entries(files).filter(([name]) => !name.startsWith(BEFORE_REPAIR))
  const attacked = current.map(([name, text]) => [name, files[BEFORE_REPAIR + name] ?? text])
  const repair = current.filter(([name]) => Object.hasOwn(files, BEFORE_REPAIR + name))
  return { attacked: { path, files: Object.fromEntries(attacked) }, repair: Object.fromEntries(repair) }
}

function loadOwnFiles(): OwnFiles | undefined {
  const draft = loadDraft(DRAFT)
  return draft && ownFilesOf(draft)
}

/** It follows the changes of other tabs, so that an edit here does not overwrite them. */
export function useOwnFiles(): readonly [OwnFiles | undefined, (own: OwnFiles) => void] {
  const [own, setOwn] = useState(loadOwnFiles)
  useEffect(() => draftStore.at(DRAFT).watch(() => setOwn(loadOwnFiles())), [])
  const save = (next: OwnFiles): void => {
    setOwn(next)
    saveDraft(DRAFT, draftOf(next))
  }
  return [own, save]
}
