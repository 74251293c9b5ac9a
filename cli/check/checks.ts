/** Runs the Checks (`kind: Check`) in a set of files. */
import type { Environment } from '../../engine/check/cluster/deploy.ts'
import type { Choice } from '../../engine/check/lints/lints.ts'
import type { Finding } from '../../engine/check/manifests/finding.ts'
import { type Manifest, readManifests } from '../../engine/check/manifests/manifest.ts'
import type { SourceOptions } from '../../engine/check/sources/discover.ts'
import { isCheck } from '../../engine/check/spec/check-file.ts'
import { inputSource } from '../../engine/check/spec/input-source.ts'
import { inputsFor } from '../../engine/check/spec/inputs.ts'
import type { CheckResult } from '../../engine/check/spec/result.ts'
import { runCheck } from '../../engine/check/spec/run-check.ts'
import type { Millis } from '../../engine/std/time.ts'
import { linkFor } from '../../lessons/site/page/link.ts'
import { startProgress } from '../progress.ts'
import { diskFiles, type ManifestFile } from './files.ts'

export interface CheckFlags extends Pick<SourceOptions, 'values' | 'set' | 'namespace'> {
  readonly seed: number
  /** Overrides the `runs` of every Check. */
  readonly runs: number | undefined
  readonly lints: Choice
  /** The address of the playground, for links. */
  readonly page: string
  readonly environment?: Environment
  readonly timeout: Millis
}

const REPLAYABLE_RULES = ['check/broken', 'check/step-failed']

async function withLink(result: CheckResult, page: string): Promise<CheckResult> {
  if (!result.shared) return result
  const link = `Replay it in the browser: ${await linkFor(result.shared, page)}`
  const linked = (finding: Finding): Finding =>
    REPLAYABLE_RULES.includes(finding.rule ?? '')
      ? { ...finding, because: [...(finding.because ?? []), link] }
      : finding
  return { ...result, findings: result.findings.map(linked) }
}

function runOne(manifest: Manifest, documents: readonly Manifest[], flags: CheckFlags): CheckResult {
  const { seed, runs, lints, environment, values, set, namespace } = flags
  const source = inputSource(diskFiles, manifest, documents, { config: environment?.config, values, set, namespace })
  const progress = startProgress()
  const { file } = manifest.place
  try {
    return runCheck({
      manifest,
      inputsOf: (check) => inputsFor(check, source),
      seed,
      timeout: flags.timeout,
      lints,
      ...(environment && { environment }),
      ...(runs !== undefined && { runs }),
      onRun: (done, of) => progress.update(() => `${file}: ${done <= of ? `run ${done} of ${of}` : 'shrinking'}…`),
    })
  } finally {
    progress.end()
  }
}

export function runChecks(files: readonly ManifestFile[], flags: CheckFlags): Promise<readonly CheckResult[]> {
  const results = files.flatMap(({ path, text }) => {
    const { manifests } = readManifests(text, path)
    return manifests.filter(({ object }) => isCheck(object)).map((manifest) => runOne(manifest, manifests, flags))
  })
  return Promise.all(results.map((result) => withLink(result, flags.page)))
}
