/**
 * Implements `kubefold check --each`, which runs Checks with other manifests in place of their own, to see which
 * manifests pass.
 */

import { memoizeByString } from '../../std/cache.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { Environment } from '../model/applications/environment.ts'
import { isBlockingError } from '../model/findings/finding.ts'
import { isCheck } from '../model/objects/kinds.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { diagnoseOwnType } from '../model/objects/own-documents.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import { readCheckFile } from './file/read-check.ts'
import { type InputSource, inputsFor, manifestsIn, NO_STEP_FILES, type TextFile } from './inputs/inputs.ts'
import { runCheck } from './run-check.ts'

export interface EachOptions {
  readonly seed: number
  /** Overrides the Check's `runs`. */
  readonly runs?: number
  /** The Config, the objects that the cluster already has, and the controllers that may run. */
  readonly environment?: Environment
  /** Finds the files that steps use. */
  readonly find?: InputSource['find']
  /** Takes the place of `runCheck`, for a caller that shows the search. */
  readonly run?: typeof runCheck | undefined
}

/** The result of one Check with the manifests of one file. */
export interface FileCheckResult {
  readonly check: string
  /** `held`: every expectation held. `broken`: one was violated. `unknown`: the Check could not run or decide. */
  readonly is: 'held' | 'broken' | 'unknown'
  /** The expectation that is broken, or why the result is unknown. */
  readonly text: string
}

function toFileCheckResult({ name, expectations, findings }: CheckResult): FileCheckResult {
  const broken = expectations.find(({ verdict }) => verdict === 'broken')
  // `because` is the author's reason for the expectation, and `says` is the expectation as it was written.
  if (broken) return { check: name, is: 'broken', text: broken.because ?? broken.name ?? broken.says }
  const undecidedExpectation = expectations.find(({ verdict }) => verdict !== 'held')
  if (expectations.length > 0 && !undecidedExpectation) return { check: name, is: 'held', text: '' }
  const error = findings.find(isBlockingError)
  const subject = error?.object && error.object !== `Check ${name}` ? `${error.object}: ` : ''
  return {
    check: name,
    is: 'unknown',
    text: error ? `${subject}${error.message}` : (undecidedExpectation?.reason ?? ''),
  }
}

/** A Check with a mistake in its type is included, so that its schema reports the mistake. */
const checksIn = ({ text, path }: TextFile): readonly Manifest[] =>
  readManifests(text, path).manifests.filter(
    ({ object }) => isCheck(object) || diagnoseOwnType(object)?.kind === 'Check',
  )

function runAll(
  checks: TextFile,
  file: TextFile,
  { find = () => NO_STEP_FILES, run = runCheck, ...options }: EachOptions,
): readonly FileCheckResult[] {
  const source: InputSource = { own: manifestsIn([file]), load: () => manifestsIn([]), find }
  const inputsOf: Parameters<typeof runCheck>[0]['inputsOf'] = (check) => inputsFor({ ...check, manifests: [] }, source)
  return checksIn(checks).map((manifest) =>
    toFileCheckResult(run({ manifest, inputsOf, isVerdictsOnly: true, ...options })),
  )
}

/** Exercises are graded again after every edit, and most of their files stay the same. */
const cached = memoizeByString((key) => runAll(...(JSON.parse(key) as Parameters<typeof runAll>)))

const usesStepFiles = (checks: TextFile, find: InputSource['find']): boolean =>
  checksIn(checks).some(({ object }) => {
    const { check } = readCheckFile(object)
    return check !== undefined && !jsonEquals(find(check), NO_STEP_FILES)
  })

/** Runs each Check in `checks` with the manifests of `file`. */
export function runChecksWith(checks: TextFile, file: TextFile, options: EachOptions): readonly FileCheckResult[] {
  const { environment, find, run, seed, runs } = options
  // The JSON key of the cache has neither the functions of an environment nor the files that steps use.
  if (environment || run || (find && usesStepFiles(checks, find))) return runAll(checks, file, options)
  return cached(JSON.stringify([checks, file, { seed, runs }]))
}

const resultText = ({ is, text }: FileCheckResult): string => (text === '' ? is : `${is}: ${text}`)

/** One line for each file and Check, in two columns. */
export function tableText(rows: readonly (readonly [file: string, results: readonly FileCheckResult[]])[]): string {
  const lines = rows.flatMap(([file, results]) =>
    results.map((result) => [results.length === 1 ? file : `${file} ${result.check}`, resultText(result)] as const),
  )
  const width = Math.max(0, ...lines.map(([name]) => name.length))
  return lines.map(([name, text]) => `${name.padEnd(width)}  ${text}\n`).join('')
}
