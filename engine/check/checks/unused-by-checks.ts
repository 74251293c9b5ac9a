/**
 * Takes the files that Checks use out of those that the load has left unused. A report lists the files that no
 * application uses, and a file that only a Check reads does not belong on that list.
 */
import { recordUses } from '../load/discovery/unused-files.ts'
import type { Revision } from '../load/revision.ts'
import type { Skipped } from '../model/applications/application.ts'
import { type CheckFlags, checksIn, readInputs } from './run-checks.ts'

/** The inputs are read here, because a Check may run on another thread, or not at all: its result is known, or a flag leaves it out. */
export function unusedByChecks(
  revision: Revision,
  flags: CheckFlags,
): Pick<Revision, 'uncheckedValues'> & { readonly skipped: readonly Skipped[] } {
  const { skipped, otherFiles, checkFiles } = revision.sources
  const { files, isUsed } = recordUses(revision.files)
  const others = new Set(otherFiles.map(({ path }) => path))
  // The inputs are read only so that `recordUses` notes their paths.
  if (skipped.some(({ file }) => others.has(file)))
    for (const check of checksIn(checkFiles)) readInputs(files, check, flags)
  return {
    skipped: skipped.filter(({ file }) => !others.has(file) || !isUsed(file)),
    uncheckedValues: revision.uncheckedValues.filter(({ place }) => !isUsed(place.file)),
  }
}
