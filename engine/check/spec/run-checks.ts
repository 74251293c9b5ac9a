/** Runs the Checks (`kind: Check`) in a set of files. */

import type { Millis } from '../../std/time.ts'
import type { Environment } from '../cluster/deploy.ts'
import type { Choice } from '../lints/lints.ts'
import type { Finding } from '../manifests/finding.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import type { SourceOptions, Sources } from '../sources/discover.ts'
import type { FileTree } from '../sources/file-tree.ts'
import { isCheck } from './check-file.ts'
import { inputSource } from './input-source.ts'
import { inputsFor } from './inputs.ts'
import { replayLink } from './link.ts'
import type { CheckResult } from './result.ts'
import { runCheck } from './run-check.ts'

export interface CheckFlags extends Pick<SourceOptions, 'values' | 'set' | 'namespace'> {
  readonly seed: number
  /** Overrides the `runs` of every Check. */
  readonly runs: number | undefined
  readonly lints: Choice
  /** The address of the playground, for links. */
  readonly page: string
  readonly environment?: Environment
  readonly timeout: Millis
  readonly onProgress?: (text: string) => void
}

const REPLAYABLE_RULES = ['check/broken', 'check/step-failed']

function withLink(result: CheckResult, page: string): CheckResult {
  if (!result.shared) return result
  const link = `Replay it in the browser: ${replayLink(result.shared, page)}`
  const linked = (finding: Finding): Finding =>
    REPLAYABLE_RULES.includes(finding.rule ?? '')
      ? { ...finding, because: [...(finding.because ?? []), link] }
      : finding
  return { ...result, findings: result.findings.map(linked) }
}

function runOne(files: FileTree, manifest: Manifest, documents: readonly Manifest[], flags: CheckFlags): CheckResult {
  const { seed, runs, lints, environment, values, set, namespace, onProgress } = flags
  const source = inputSource(files, manifest, documents, { config: environment?.config, values, set, namespace })
  const { file } = manifest.place
  return runCheck({
    manifest,
    inputsOf: (check) => inputsFor(check, source),
    seed,
    timeout: flags.timeout,
    lints,
    ...(environment && { environment }),
    ...(runs !== undefined && { runs }),
    onRun: (done, of) => onProgress?.(`${file}: ${done <= of ? `run ${done} of ${of}` : 'shrinking'}…`),
  })
}

export function runChecks(
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  flags: CheckFlags,
): readonly CheckResult[] {
  return checkFiles.flatMap(({ path, text }) => {
    const { manifests } = readManifests(text, path)
    const checks = manifests.filter(({ object }) => isCheck(object))
    return checks.map((manifest) => withLink(runOne(files, manifest, manifests, flags), flags.page))
  })
}
