/**
 * Validates Checks for `--static`, as far as is possible without a simulation: their schema, their conditions and their files. A file
 * that is missing only gives a note, because a hook may run before the build that generates it.
 */

import { checkNotRunRule } from '../findings/checks/check-not-run.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import { causeUnder, createFinding } from '../findings/rule.ts'
import type { Sources } from '../load/discovery/discover.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { type Finding, type FindingLocation, isError } from '../model/findings/finding.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import type { CheckFile } from './file/check-file.ts'
import { secretsOfCheck } from './inputs/check-secrets.ts'
import type { LoadedInputs } from './inputs/inputs.ts'
import { inputFindingsOf, locatorFor, readCheck } from './run-check.ts'
import { type CheckFlags, checkOptionsOf, checksIn, type FoundCheck } from './run-checks.ts'

export type ValidatedCheck = Pick<CheckResult, 'place' | 'findings'>

interface ValidatedInputs {
  /** Undefined if they could not be read. */
  readonly inputs: LoadedInputs | undefined
  readonly findings: readonly Finding[]
}

const unreadInputNote = ({ place }: FindingLocation, problem: string): Finding =>
  createFinding(checkNotRunRule, { place }, { type: 'unread-input', problem })

/**
 * Turns an error about a missing file or an empty folder into a note. A step may name a generated file, and the folder
 * of generated manifests may still be empty.
 */
function asNoteIfFileIsMissing(finding: Finding): Finding {
  const type = causeUnder(invalidCheckRule, finding)?.type
  return type === 'step-file-missing' || type === 'empty-manifests'
    ? unreadInputNote(finding, finding.message)
    : finding
}

/**
 * Loads the manifests and files that the Check names, and reports what is wrong with them. Its controllers are not
 * required, because only a simulation would run them.
 */
function validateInputs(files: FileTree, found: FoundCheck, check: CheckFile, flags: CheckFlags): ValidatedInputs {
  // If a path in `spec.manifests` cannot be used, `files.reject` would end the whole command with a usage error. It is
  // replaced here, so that only this Check gets a finding.
  let rejection: Error | undefined
  const reject: FileTree['reject'] = (message, cause) => {
    rejection = new Error(message, { cause })
    throw rejection
  }
  const options = { ...checkOptionsOf({ ...files, reject }, found, flags), validatesVary: true }
  try {
    const inputs = options.inputsOf(check)
    // The warnings about the manifests themselves are left to the applications that have them.
    const isReported = (finding: Finding): boolean => isError(finding) || !inputs.findings.includes(finding)
    return { inputs, findings: inputFindingsOf(check, inputs, options).filter(isReported).map(asNoteIfFileIsMissing) }
  } catch (thrown) {
    if (!rejection || thrown !== rejection) throw thrown
    const location = locatorFor(found.manifest)(['spec', 'manifests'])
    const { message, cause } = rejection
    const finding =
      cause === 'missing-file'
        ? unreadInputNote(location, message)
        : createFinding(invalidCheckRule, location, { type: 'unusable-path', error: message })
    return { inputs: undefined, findings: [finding] }
  }
}

function validateCheck(files: FileTree, found: FoundCheck, flags: CheckFlags): ValidatedCheck {
  const { manifest, documents } = found
  const { check, findings: ofFields } = readCheck(manifest)
  const validated = check && validateInputs(files, found, check, flags)
  const findings = [...ofFields, ...(validated?.findings ?? [])]
  if (findings.length === 0) return { place: manifest.place, findings }
  const { secrets } = secretsOfCheck(documents, validated?.inputs, flags.environment?.existing ?? [], flags.secrets)
  return { place: manifest.place, findings: maskResult(findings, secrets) }
}

export const validateChecks = (
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  flags: CheckFlags,
): readonly ValidatedCheck[] => checksIn(checkFiles).map((found) => validateCheck(files, found, flags))
