/** Works out, in memory, the edits of `kubefold risks --fix`. Each passes the safety gate, and the search is then repeated on the edited files. */
import { lazy } from '../../../std/cache.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { changedManifestOf, type Patch } from '../../model/applications/remedy.ts'
import { inTime } from '../../model/executor.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { ShownPatch } from '../../model/results/fix-result.ts'
import type { RiskReport } from '../../model/risks/risk-report.ts'
import { editablePathsOf } from '../../options.ts'
import { maskResult } from '../../report/mask/mask-results.ts'
import { examinationsOf } from '../../risks/examinations.ts'
import { type ExaminedRisks, findRisks, type RiskOptions } from '../../risks/find-risks.ts'
import { changesOfPatches, patchesOf, type WorkloadFix } from '../../risks/trials/patches.ts'
import { withChangedFiles } from '../patch/draft.ts'
import { editedFilesOf, whyNotWritable } from '../patch/edited-files.ts'
import { patchFor } from '../patch/patch-for.ts'
import { shownPatches } from '../patch/shown-patches.ts'
import { addedRisks } from './added-risks.ts'
import { applicationId, pathsInScope } from './application-subject.ts'
import { loadSubjects } from './find-fixes.ts'
import { type Advance, type Fixer, reachFixedPoint } from './fixed-point.ts'
import { type GateInput, type GateState, judgeEdits, type SafeEdits, uneditedState } from './safety-gate.ts'

/** Only `edits` is not masked. */
export interface RiskFixes extends SafeEdits {
  readonly fixed: readonly { readonly name: string; readonly summary: string; readonly caveat?: string | undefined }[]
  /** `reason` completes "because …". `patches` has what the user can apply, if no edit of the files makes the change. */
  readonly left: readonly { readonly name: string; readonly reason: string; readonly patches: readonly ShownPatch[] }[]
  /** The report on the edited files. */
  readonly remaining: RiskReport
  readonly isOutOfTime: boolean
}

interface State {
  readonly files: FileTree
  readonly found: ExaminedRisks
  /** Absent before the first edit. */
  readonly gate?: GateState
  readonly applied: readonly WorkloadFix[]
}

/** An overlay gets its own patches, because the risks of the other users of its base were not examined. */
function sourcePatches({ files, found }: State, fixes: readonly WorkloadFix[], options: RiskOptions): readonly Patch[] {
  const changes = changesOfPatches(fixes)
  const context = { files, checkedPaths: editablePathsOf(files, options) }
  return found.examined.flatMap((application) => {
    const own = changes.filter((change) => application.manifests.includes(changedManifestOf(change)))
    const checkedPaths = pathsInScope(context, application, 'own')
    return own.length > 0 ? patchFor(files, { ...application, checkedPaths, secrets: found.secrets }, own) : []
  })
}

function fixerOf(files: FileTree, options: RiskOptions): Fixer<State> {
  const { executor } = options
  const onTrial = (name: string): void => options.onProgress?.(`${name}: checking the patched files…`)
  const input: GateInput = { files, load: (tree) => loadSubjects(tree, options, onTrial) }
  // Leaving out a workload and patching it last often leads to files that were searched before.
  const searched = new Map<string, ExaminedRisks>()
  const unedited = lazy(() => uneditedState(input))

  const passGate = (state: State, fixes: readonly WorkloadFix[]): ReturnType<typeof judgeEdits> => {
    const patches = sourcePatches(state, fixes, options)
    const edited = editedFilesOf(state.files, patches)
    if (!edited) return { objection: whyNotWritable(patches) }
    const ids = state.found.examined.map(applicationId)
    return judgeEdits(input, state.gate ?? unedited(), edited, { type: 'application', ids })
  }

  const advance = (state: State, workloads: readonly string[]): Advance<State> => {
    const fixes = state.found.patches.filter(({ object }) => workloads.includes(object))
    const decision = passGate(state, fixes)
    if ('objection' in decision) {
      // The gate costs far less than a search, so it is asked about each patch.
      const refused = fixes.filter((fix) => fixes.length === 1 || 'objection' in passGate(state, [fix]))
      return { objections: refused.map(({ object }) => ({ reason: decision.objection, workloads: [object] })) }
    }
    const edited = withChangedFiles(files, decision.state.edits)
    const key = JSON.stringify(decision.state.edits.map(({ path, after }) => [path, after]).sort())
    const found = searched.get(key) ?? findRisks(edited, { ...options, onRisk: undefined, triesOnlyPatches: true })
    searched.set(key, found)
    if (executor?.isOutOfTime?.()) return 'out-of-time'
    return { state: { files: edited, found, gate: decision.state, applied: [...state.applied, ...fixes] } }
  }

  return {
    patchable: ({ found }) => found.patches.map(({ object }) => object),
    advance: (state, workloads) =>
      (!executor?.isOutOfTime?.() && inTime(executor, () => advance(state, workloads))) || 'out-of-time',
    addedRisks: (before, after) => addedRisks(before.found.report, after.found.report),
  }
}

/** The fixes of another application may have changed a file that both include. */
function upToDate(files: FileTree, options: RiskOptions, found: ExaminedRisks): ExaminedRisks {
  const objectsOf = ({ examined }: Pick<ExaminedRisks, 'examined'>) =>
    examined.map(({ manifests }) => manifests.map(({ object }) => object))
  if (found.patches.length === 0) return found
  const current = examinationsOf(files, options).examinations[0]!
  return jsonEquals(objectsOf(current), objectsOf(found))
    ? found
    : findRisks(files, { ...options, triesOnlyPatches: true })
}

/**
 * A patch can uncover another risk, as when a drain that was blocked now stops Pods. So the whole search is repeated on
 * the edited files, which may write more than the report showed, and takes at least twice as long as the report. In
 * return, a second `--fix` changes nothing, unless `--time` cut the first one short. When the time runs out, only the
 * patches that have been verified by then are written.
 * @param options Those with which `earlier` was found. Their executor must compute on this thread, which alone has the
 * edited files.
 */
export function findRiskFixes(files: FileTree, options: RiskOptions, earlier: ExaminedRisks): RiskFixes {
  const found = inTime(options.executor, () => upToDate(files, options, earlier)) ?? earlier
  const { secrets, report } = found
  // An added risk cannot be told from one that an incomplete search has missed.
  if (report.untriedExperiments > 0 || options.executor?.isOutOfTime?.())
    return { edits: [], secondReplicas: [], fixed: [], left: [], remaining: report, isOutOfTime: true }
  const { state, left, isOutOfTime } = reachFixedPoint(fixerOf(files, options), { files, found, applied: [] })
  const toApply = (fix: WorkloadFix): readonly ShownPatch[] => {
    const patches = inTime(options.executor, () => sourcePatches(state, [fix], options)) ?? []
    return editedFilesOf(state.files, patches) ? [] : patches.flatMap((patch) => shownPatches(patch, secrets))
  }
  const described = {
    fixed: patchesOf(state.applied).map(({ name, fix: { summary, caveat } }) => ({ name, summary, caveat })),
    left: state.found.patches
      .filter(({ object }) => left.has(object))
      .map((fix) => ({ name: fix.name, reason: left.get(fix.object)!, patches: toApply(fix) })),
  }
  const { edits = [], secondReplicas = [] } = state.gate ?? {}
  return { edits, secondReplicas, ...maskResult(described, secrets), remaining: state.found.report, isOutOfTime }
}
