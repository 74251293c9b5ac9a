/** Validates Checks for `--static`, as far as is possible without a simulation: their schema, their conditions and their files. */

import type { Sources } from '../load/discovery/discover.ts'
import type { CheckResult } from '../model/check-result.ts'
import type { FileTree } from '../model/file-tree.ts'
import { isError } from '../model/finding.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { environmentOfCheck } from './check-options.ts'
import { secretsOfCheck } from './inputs/check-secrets.ts'
import { variationErrors } from './limit/resolve-target.ts'
import { locatorFor, readCheck, writtenSetupOf } from './run-check.ts'
import { type CheckFlags, checkOptionsOf, checksIn, type FoundCheck, readInputs } from './run-checks.ts'
import { unusableInputFindings } from './unusable-inputs.ts'

export type ValidatedCheck = Pick<CheckResult, 'place' | 'findings'>

/** The controllers of a Check are not required, because only a simulation would run them. */
function validateCheck(files: FileTree, found: FoundCheck, flags: CheckFlags): ValidatedCheck {
  const { manifest, documents } = found
  const options = checkOptionsOf(files, found, flags)
  const locate = locatorFor(manifest)
  const { check, findings: ofFields } = readCheck(manifest)
  const inputs = check && options.inputsOf(check)
  const findings = [...ofFields]
  if (check && inputs) {
    const written = writtenSetupOf(check, inputs, options)
    findings.push(
      ...inputs.findings.filter(isError),
      ...unusableInputFindings(check, inputs, environmentOfCheck(check, options.environment), locate),
      ...(written ? variationErrors(written, locate) : []),
    )
  }
  if (findings.length === 0) return { place: manifest.place, findings }
  const { secrets } = secretsOfCheck(documents, inputs, flags.environment?.existing ?? [], flags.secrets)
  return { place: manifest.place, findings: maskResult(findings, secrets) }
}

/** Like a run, it calls `files.reject` if a path in `spec.manifests` does not exist. */
export const validateChecks = (
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  flags: CheckFlags,
): readonly ValidatedCheck[] => checksIn(checkFiles).map((found) => validateCheck(files, found, flags))

/** A Check of the base that names a missing path is left out, because the change may have repaired it. */
export const validateChecksOfBase = (
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  flags: CheckFlags,
): readonly ValidatedCheck[] =>
  checksIn(checkFiles)
    .filter((found) => readInputs(files, found, flags))
    .map((found) => validateCheck(files, found, flags))
