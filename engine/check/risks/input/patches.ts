/** Turns the tried fixes of risks into edits of the user's files. */

import { isSameList } from '../../../std/lists.ts'
import { isWithin } from '../../../std/paths.ts'
import { mergeFileChanges } from '../../fixes/patch/merge.ts'
import { patchFor } from '../../fixes/patch/patch-for.ts'
import type { Application } from '../../model/application.ts'
import type { FileTree } from '../../model/file-tree.ts'
import { changedManifestOf, type FileChange, type ObjectChange, type Patch } from '../../model/remedy.ts'
import type { Risk } from '../../model/risk-report.ts'
import type { Secrets } from '../../model/secrets.ts'
import { shownRisksOf } from '../../report/risks/wording.ts'
import { distinctChanges } from '../rank/trials.ts'
import type { FoundRisks } from '../search-risks.ts'

export interface PatchContext {
  readonly files: FileTree
  readonly examined: readonly Application[]
  /** Only files in these are edited. */
  readonly checkedPaths: readonly string[]
  readonly secrets: Secrets
}

export type FixDecision =
  | { readonly type: 'edited'; readonly risk: Risk }
  | { readonly type: 'conditional' | 'no-fix' | 'needs-decision'; readonly risk: Risk }
  | { readonly type: 'not-editable'; readonly risk: Risk; readonly patches: readonly Patch[] }

export interface RiskEdits {
  /** One for each risk that is shown. */
  readonly decisions: readonly FixDecision[]
  readonly changes: readonly ObjectChange[]
  /** The texts are not masked. */
  readonly edits: readonly FileChange[]
}

/** An overlay gets its own patches, because the other users of its base were not examined. */
function patchesFor(context: PatchContext, changes: readonly ObjectChange[]): readonly Patch[] {
  const { files, examined, secrets } = context
  return examined.flatMap((application) => {
    const { type, path, manifests } = application
    const own = changes.filter((change) => manifests.includes(changedManifestOf(change)))
    if (own.length === 0) return []
    const isOverlay =
      type === 'kustomize' && context.checkedPaths.some((root) => isWithin(files.realPath(path), files.realPath(root)))
    return patchFor(files, { ...application, checkedPaths: isOverlay ? [path] : context.checkedPaths, secrets }, own)
  })
}

function editsOf({ files }: PatchContext, patches: readonly Patch[]): readonly FileChange[] | undefined {
  if (!patches.every((patch) => patch.type === 'files')) return undefined
  const merged = mergeFileChanges(
    files,
    patches.flatMap((patch) => patch.files),
  )
  return merged.type === 'merged' ? merged.files : undefined
}

const contradicts = (one: ObjectChange, other: ObjectChange): boolean =>
  one.type === 'set' &&
  other.type === 'set' &&
  one.target === other.target &&
  isSameList(one.path, other.path) &&
  JSON.stringify(one.value) !== JSON.stringify(other.value)

/** Takes the risks in their order. Of two fixes that set one field differently, that of the worse risk is written. */
export function editsForRisks({ report, fixes }: FoundRisks, context: PatchContext): RiskEdits {
  let changes: readonly ObjectChange[] = []
  let edits: readonly FileChange[] = []
  const decisions = shownRisksOf(report).map((risk, index): FixDecision => {
    const tried = fixes[index]!
    const writable = tried.filter(({ needsDecision }) => !needsDecision)
    if (risk.condition) return { type: 'conditional', risk }
    if (writable.length === 0) return { type: tried.length === 0 ? 'no-fix' : 'needs-decision', risk }
    if (writable.some((fix) => fix.changes.some((change) => changes.some((other) => contradicts(change, other)))))
      return { type: 'needs-decision', risk }
    const together = distinctChanges([{ summary: '', changes }, ...writable])
    const edited = editsOf(context, patchesFor(context, together))
    if (!edited) return { type: 'not-editable', risk, patches: patchesFor(context, distinctChanges(writable)) }
    changes = together
    edits = edited
    return { type: 'edited', risk }
  })
  return { decisions, changes, edits }
}
