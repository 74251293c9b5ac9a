/** A Check under test, and its run on the unchanged manifests. */

import type { FileTree } from '../../model/files/file-tree.ts'
import { headline, isBlockingError } from '../../model/findings/finding.ts'
import { nameOf } from '../../model/objects/identity.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { CheckOptions } from '../check-options.ts'
import type { CheckFile } from '../file/check-file.ts'
import { readCheckFile } from '../file/read-check.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import { runCheck } from '../run-check.ts'
import { type CheckFlags, checkOptionsOf, type FoundCheck } from '../run-checks.ts'
import type { TestedCheck } from './result.ts'
import { stopIfOutOfTime, unlessOutOfTime } from './time-limit.ts'

/** A Check that holds on the unchanged manifests. */
export interface Subject {
  readonly check: CheckFile
  readonly inputs: LoadedInputs
  readonly options: CheckOptions
  readonly original: CheckResult
}

export interface OriginalRun {
  readonly found: FoundCheck
  /** Undefined if the Check is invalid. */
  readonly inputs: LoadedInputs | undefined
  readonly summary: Omit<TestedCheck, 'expectations'>
  readonly subject: Subject | undefined
}

function judgeOriginal({ expectations, findings }: CheckResult): Pick<TestedCheck, 'original' | 'reason'> {
  const broken = expectations.find(({ verdict }) => verdict === 'broken')
  if (broken) return { original: 'failed', reason: `broken: ${broken.says}` }
  const open = expectations.find(({ verdict }) => verdict !== 'held')
  if (!open && expectations.length > 0) return { original: 'held' }
  const error = findings.find((finding) => isBlockingError(finding) && !finding.isInconclusive)
  return error ? { original: 'failed', reason: headline(error) } : { original: 'inconclusive', reason: open?.reason }
}

/** `onRun` is called after each run of the Check, also on a mutant. */
export function runOriginal(files: FileTree, found: FoundCheck, flags: CheckFlags, onRun: () => void): OriginalRun {
  const { manifest } = found
  const given = checkOptionsOf(files, found, flags)
  const { check } = readCheckFile(manifest.object)
  const inputs = check && given.inputsOf(check)
  const options: CheckOptions = {
    ...given,
    inputsOf: () => inputs!,
    isVerdictsOnly: true,
    scheduling: { isExhaustive: flags.isExhaustive, endsAtFirstFailure: true },
    onRun() {
      onRun()
      stopIfOutOfTime(flags.executor)
    },
  }
  const original = unlessOutOfTime(flags.executor, () => runCheck(options))
  const judged = original ? judgeOriginal(original) : { original: 'out of time' as const }
  const subject =
    check && inputs && original && judged.original === 'held' ? { check, inputs, options, original } : undefined
  return {
    found,
    inputs,
    subject,
    summary: { name: nameOf(manifest) ?? '(unnamed)', place: manifest.place, ...judged },
  }
}
