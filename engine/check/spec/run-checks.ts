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

export interface CheckFlags extends Pick<SourceOptions, 'paths' | 'values' | 'set' | 'namespace'> {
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

function withLink(result: CheckResult, page: string, embedded: readonly string[]): CheckResult {
  if (!result.shared) return result
  const link = `Replay it in the browser: ${replayLink(result.shared, page)}`
  const contents = `The link contains the objects and files from ${embedded.join(', ')}, including any Secrets in them.`
  const linked = (finding: Finding): Finding =>
    REPLAYABLE_RULES.includes(finding.rule ?? '')
      ? { ...finding, because: [...(finding.because ?? []), link, contents] }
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

const recordingReads = (files: FileTree, read: Set<string>): FileTree => ({
  ...files,
  read(path) {
    read.add(path)
    return files.read(path)
  },
})

/** The files that are not below any of `paths` once symbolic links are resolved. */
function filesOutside(files: FileTree, read: readonly string[], paths: readonly string[]): readonly string[] {
  const roots = paths.map((path) => `${files.realPath(path).replace(/\/$/, '')}/`)
  return read.filter((path) => !roots.some((root) => `${files.realPath(path)}/`.startsWith(root)))
}

export function runChecks(
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  flags: CheckFlags,
): readonly CheckResult[] {
  return checkFiles.flatMap(({ path, text }) => {
    const { manifests } = readManifests(text, path)
    const checks = manifests.filter(({ object }) => isCheck(object))
    return checks.map((manifest) => {
      const read = new Set([path])
      const result = runOne(recordingReads(files, read), manifest, manifests, flags)
      const outsideFiles = filesOutside(files, [...read].slice(1), flags.paths)
      return withLink({ ...result, ...(outsideFiles.length > 0 && { outsideFiles }) }, flags.page, [...read])
    })
  })
}
