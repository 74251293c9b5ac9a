/** Implements `kubefold risks --fix`. */
import { shownPatches } from '../../engine/check/fixes/patch/shown-patches.ts'
import { findRiskFixes, type RiskFixes } from '../../engine/check/fixes/search/fix-risks.ts'
import { inOrderUntil, inTime } from '../../engine/check/model/executor.ts'
import { patchIntroduction } from '../../engine/check/report/results/fix-wording.ts'
import { headlineOf } from '../../engine/check/report/risks/wording.ts'
import { type ExaminedRisks, findRisks } from '../../engine/check/risks/find-risks.ts'
import { resolvedOptions } from '../../engine/check/run.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { type Applied, applyEdits } from '../check/fix/apply-edits.ts'
import { timeOf } from '../parallel/flags.ts'
import { printable } from '../process/printable.ts'
import { startProgress } from '../process/progress.ts'
import { interrupting } from './deadline.ts'
import type { Options } from './input.ts'
import { leftToWriteLines } from './left-to-write.ts'

const OUT_OF_TIME =
  '--time ran out before every patch was verified, and only verified patches are written. Run the command again with more time.'

const NO_PATCH = 'No risk without a condition has a tried fix that needs no decision of yours.'

/** @param narrowed Options that `found` was not found with, so that the search is repeated. */
function findWithProgress(
  found: ExaminedRisks,
  given: Options,
  args: ParsedArgs,
  narrowed?: Pick<Options, 'skippedRemedies'>,
): RiskFixes {
  const { files, deadline } = given
  const time = timeOf(args)
  const isOutOfTime = (): boolean => time !== undefined && performance.now() >= time
  const inOrder = { ...inOrderUntil(isOutOfTime), isOutOfTime }
  const executor = deadline === undefined ? inOrder : interrupting(inOrder, deadline)
  const progress = startProgress()
  const onProgress = (text: string): void => progress.update(() => `verifying the patches: ${printable(text)}`)
  try {
    const options = { ...given, ...resolvedOptions(files, given), ...narrowed, executor, onProgress }
    const repeated = narrowed && inTime(executor, () => findRisks(files, options))
    return findRiskFixes(files, options, repeated ?? found)
  } finally {
    progress.end()
  }
}

const leftLines = ({ left, isOutOfTime }: RiskFixes): readonly string[] => [
  ...left.flatMap(({ name, reason, patches }) => [
    `Left ${name}, because ${reason}.`,
    ...patches
      .flatMap((patch) => [...patchIntroduction(patch, { patches }), ...patch.lines.map((line) => `  ${line}`)])
      .map((line) => `  ${line}`),
  ]),
  ...(isOutOfTime ? [OUT_OF_TIME] : []),
]

const remainingText = ({ remaining }: RiskFixes): string =>
  remaining.applications?.examined.length === 0
    ? 'The application is now the same as in the base.'
    : `Searched the changed files. ${headlineOf(remaining)} For their report, run the command without --fix.`

function outcomeLines(risks: ExaminedRisks, { found, written, refusal }: Applied<RiskFixes>): readonly string[] {
  const { edits, fixed, secondReplicas } = found
  const left = leftLines(found)
  const toWrite = found.isOutOfTime ? [] : leftToWriteLines(risks, written.length > 0 ? found.remaining : risks.report)
  if (refusal) {
    const diff = shownPatches({ type: 'files', files: edits }, risks.secrets).flatMap(({ lines }) => lines)
    return [`No file was changed. ${refusal}`, ...diff, ...left, ...toWrite]
  }
  if (written.length === 0) return ['No file was changed.', ...(left.length > 0 ? left : [NO_PATCH]), ...toWrite]
  return [
    `Wrote ${written.join(', ')}.`,
    ...fixed.flatMap(({ name, summary, caveat }) => [
      `Patched ${name}: ${summary}.`,
      ...(caveat ? [`  ${caveat}`] : []),
    ]),
    ...left,
    ...(secondReplicas.length > 0 ? [`These now have a second replica: ${secondReplicas.join(', ')}.`] : []),
    remainingText(found),
    ...toWrite,
  ]
}

export interface FixOutcome {
  /** They say what was written, and what was left. */
  readonly lines: readonly string[]
  readonly hasWriteFailed: boolean
}

export async function fixRisks(risks: ExaminedRisks, options: Options, args: ParsedArgs): Promise<FixOutcome> {
  const applied = await applyEdits(findWithProgress(risks, options, args), {
    name: 'risks',
    files: options.files,
    options,
    args,
    findWith: (narrowed) => findWithProgress(risks, options, args, narrowed),
  })
  return { lines: outcomeLines(risks, applied), hasWriteFailed: applied.hasWriteFailed ?? false }
}
