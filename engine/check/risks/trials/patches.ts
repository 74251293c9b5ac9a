/**
 * Merges the fixes of each workload into one patch, and shows it.
 *
 * `--verbose` shows it as strategic merge patches, in which `null` removes a field, so that the user can copy the
 * fields or use a document as a patch in a kustomization. A new object is marked with a comment, and shown in full.
 */
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy } from '../../../std/lists.ts'
import { diffOf, renderedChanges } from '../../fixes/patch/diff.ts'
import { mergePatchLines } from '../../fixes/patch/merge-patch.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import { targetsIn } from '../../fixes/remedies/catalogue.ts'
import { deploymentHarmOf } from '../../fixes/remedies/deployment-harm.ts'
import { titleOfTarget } from '../../fixes/remedies/remedy.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { RiskPatch } from '../../model/risks/risk-report.ts'
import type { CandidateFix } from '../experiment/experiment.ts'
import { fixOf, remediesOfFix } from '../experiment/suspects/fixes.ts'

/** A fix, or the whole patch, of one workload. It is not masked. */
export interface WorkloadFix extends Pick<RiskPatch, 'object' | 'name'> {
  readonly fix: CandidateFix
}

const placeOfChange = (change: ObjectChange): string =>
  change.type === 'add'
    ? titleOf({ ...change.beside, object: change.object })
    : JSON.stringify([titleOf(change.target), change.path])

/** Two fixes may make the same change, such as a budget for a workload that both concern. */
export const distinctChanges = (fixes: readonly CandidateFix[]): readonly ObjectChange[] =>
  distinctBy(
    fixes.flatMap(({ changes }) => changes),
    placeOfChange,
  )

export const patchesOf = (fixes: readonly WorkloadFix[]): readonly WorkloadFix[] =>
  [...groupBy(fixes, ({ object }) => object)].map(([object, own]) => {
    const merged = fixOf(own.flatMap(({ fix }) => remediesOfFix(fix)))
    return { object, name: own[0]!.name, fix: { ...merged, changes: distinctChanges([merged]) } }
  })

export const changesOfPatches = (fixes: readonly WorkloadFix[]): readonly ObjectChange[] =>
  distinctChanges(patchesOf(fixes).map(({ fix }) => fix))

export const patchKey = ({ object }: WorkloadFix, all: readonly WorkloadFix[]): string =>
  changesOfPatches(all.filter((one) => one.object === object))
    .map((change) => placeOfChange(change) + JSON.stringify(change.type === 'add' ? change.object : change.value))
    .sort()
    .join()

/** Undefined if every workload keeps serving while the changes are deployed. */
export function deploymentWarningOf(
  manifests: readonly Manifest[],
  changes: readonly ObjectChange[],
): string | undefined {
  const patched = new Map(targetsIn(withChanges(manifests, changes), {}).map((one) => [titleOfTarget(one), one]))
  const harm = targetsIn(manifests, {})
    .map((before) => deploymentHarmOf({ before, after: patched.get(titleOfTarget(before)) ?? before }))
    .find(Boolean)
  return harm && `When the edit is deployed, ${harm}.`
}

export function shownPatchOf({ object, name, fix: { summary, changes } }: WorkloadFix, secrets: Secrets): RiskPatch {
  const lines = renderedChanges(changes, secrets).flatMap((change) => diffOf(change, secrets).trimEnd().split('\n'))
  return { object, name, summary, patches: [{ type: 'rendered', lines }], compact: mergePatchLines(changes, secrets) }
}
