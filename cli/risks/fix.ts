/** Implements `kubefold risks --fix`. Each fix has passed a trial of its own, so the search is repeated with all of them before they are written. */

import { withChangedFiles } from '../../engine/check/fixes/patch/draft.ts'
import { withChanges } from '../../engine/check/fixes/patch/with-changes.ts'
import { targetsIn } from '../../engine/check/fixes/remedies/catalogue.ts'
import { titleOfTarget } from '../../engine/check/fixes/remedies/remedy.ts'
import { shownPatches } from '../../engine/check/fixes/search/fix-subjects.ts'
import { getsSecondReplica, reachedWorkloads } from '../../engine/check/fixes/search/reached-workloads.ts'
import { headline } from '../../engine/check/model/finding.ts'
import type { ShownPatch } from '../../engine/check/model/fix-result.ts'
import type { Manifest } from '../../engine/check/model/manifest.ts'
import type { ObjectChange } from '../../engine/check/model/remedy.ts'
import { type ExperimentResult, HARM_TYPES, harmRankOf, type RiskReport } from '../../engine/check/model/risk-report.ts'
import type { Secrets } from '../../engine/check/model/secrets.ts'
import { editablePathsOf } from '../../engine/check/options.ts'
import type { ExaminedRisks } from '../../engine/check/risks/find-risks.ts'
import { editsForRisks, type FixDecision } from '../../engine/check/risks/input/patches.ts'
import { counted } from '../../engine/std/plural.ts'
import { confirmSecondReplicas } from '../check/fix/confirm-replicas.ts'
import { refusalToWrite, writeFixes } from '../check/fix/write-fixes.ts'
import type { ParsedArgs } from '../command.ts'
import { type Options, searchWithProgress } from './input.ts'

const WHY_LEFT = {
  conditional: 'it depends on a condition',
  'no-fix': 'no fix has passed a trial',
  'needs-decision': 'its fix needs your decision',
}

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `     ${line}`)

function patchLines({ type, chart, reason, lines }: ShownPatch): readonly string[] {
  const introduction =
    type === 'values'
      ? `Add these values for the chart ${chart}:`
      : `Make this change yourself${reason ? `, because ${reason}` : ''}:`
  return [`   ${introduction}`, ...indented(lines)]
}

function decisionLines(decision: FixDecision, number: number, secrets: Secrets): readonly string[] {
  if (decision.type === 'not-editable')
    return [
      `${number}. Left, because no edit of the files makes its fix.`,
      ...decision.patches.flatMap((patch) => shownPatches(patch, secrets)).flatMap(patchLines),
    ]
  if (decision.type !== 'edited') return [`${number}. Left, because ${WHY_LEFT[decision.type]}.`]
  const left = decision.risk.instances.filter(({ fix }) => !fix || fix.needsDecision).map(({ name }) => name)
  return [`${number}. Fixed${left.length > 0 ? `, except for ${left.join(', ')}` : ''}.`]
}

function secondReplicasOf(
  { examined }: ExaminedRisks,
  changes: readonly ObjectChange[],
  { config }: Options,
): readonly string[] {
  const manifests = examined.flatMap((one) => one.manifests)
  const sourceOf = (objects: readonly Manifest[]) => [
    { id: '', name: '', targets: () => targetsIn(objects, { images: config.images }) },
  ]
  return reachedWorkloads(sourceOf(manifests), sourceOf(withChanges(manifests, changes)))
    .filter(getsSecondReplica)
    .map(({ before }) => titleOfTarget(before))
}

/** Completes "With all fixes together, …". */
function newHarm(before: RiskReport, after: RiskReport): string | undefined {
  const finding = after.findings.find(
    (one) => !before.findings.some((old) => old.rule === one.rule && old.object === one.object),
  )
  if (finding) return `there is a new problem: ${headline(finding)}`
  // Several experiments have one trigger, such as the drains of different nodes.
  const isKnown = (one: ExperimentResult): boolean =>
    before.experiments
      .filter((old) => old.trigger === one.trigger && !old.condition && harmRankOf(old) <= harmRankOf(one))
      .some(({ targets }) => one.targets.length === 0 || one.targets.some((target) => targets.includes(target)))
  const isComparable = ({ trigger }: ExperimentResult): boolean =>
    before.experiments.some((old) => old.trigger === trigger)
  const worse = after.experiments.find(
    (one) => !one.condition && harmRankOf(one) < HARM_TYPES.indexOf('outage') && isComparable(one) && !isKnown(one),
  )
  return (
    worse &&
    `${worse.harm?.type === 'data-loss' ? 'data is lost' : 'something does not recover or finish'} when ${worse.trigger}`
  )
}

/** Returns the lines that say what it has written, and what it has left. */
export async function fixRisks(found: ExaminedRisks, options: Options, args: ParsedArgs): Promise<readonly string[]> {
  const { files } = options
  const { secrets } = found
  const checkedPaths = editablePathsOf(files, options)
  const { decisions, changes, edits } = editsForRisks(found, { ...found, files, checkedPaths })
  const lines = decisions.flatMap((decision, index) => decisionLines(decision, index + 1, secrets))
  if (edits.length === 0) return ['No file was changed.', ...lines]
  const unwritten = (reason: string): readonly string[] => [
    `No file was changed. ${reason}`,
    ...shownPatches({ type: 'files', files: edits }, secrets).flatMap((patch) => patch.lines),
  ]
  const writeOptions = { checkedPaths, allowsDirty: args.isSet('allow-dirty'), cache: args.text('cache') }
  const refusal = refusalToWrite(edits, writeOptions)
  if (refusal?.type === 'refused') return unwritten(refusal.message)
  const doubled = secondReplicasOf(found, changes, options)
  const answer = await confirmSecondReplicas(doubled)
  if (answer === 'cancelled') return unwritten('The second replica was not confirmed.')
  const quietly = { ...options, onRisk: undefined }
  if (answer === 'no') {
    if (options.skippedRemedies?.includes('replicas')) return unwritten('The fixes need a second replica.')
    const narrowed = { ...quietly, skippedRemedies: [...(options.skippedRemedies ?? []), 'replicas' as const] }
    return fixRisks(searchWithProgress(narrowed), narrowed, args)
  }
  const applicationName =
    options.applicationName ?? (found.examined.length === 1 ? found.report.applications?.examined[0] : undefined)
  const after = searchWithProgress({
    ...quietly,
    applicationName,
    files: withChangedFiles(files, edits),
    skipsFixTrials: true,
  })
  const objection = newHarm(found.report, after.report)
  if (objection) return unwritten(`With all fixes together, ${objection}.`)
  const outcome = writeFixes(edits, writeOptions)
  if (outcome.type === 'refused') return unwritten(outcome.message)
  const remaining = after.report.risks.length
  return [
    `Wrote ${outcome.paths.join(', ')}.`,
    ...lines,
    ...(doubled.length > 0
      ? [`Confirm that two copies of these programs can run at once: ${doubled.join(', ')}.`]
      : []),
    remaining > 0
      ? `The changed files have ${counted(remaining, 'risk')}. Run the command again to see ${remaining === 1 ? 'it' : 'them'}.`
      : 'No risk was found in the changed files.',
  ]
}
