/** Runs the checks (`kind: Check`) that lie among manifests, and makes findings of what they find. */
import { dirname, join, relative } from 'node:path'
import type { Environment } from '../../engine/check/cluster/deploy.ts'
import type { Choice } from '../../engine/check/lints/lints.ts'
import { titleOf } from '../../engine/check/manifests/apply.ts'
import { type Manifest, readManifests } from '../../engine/check/manifests/manifest.ts'
import { isCheck } from '../../engine/check/spec/check-file.ts'
import { inputsFor, type ReadBeside } from '../../engine/check/spec/inputs.ts'
import type { CheckResult } from '../../engine/check/spec/result.ts'
import { runCheck } from '../../engine/check/spec/run-check.ts'
import { linkFor } from '../../lessons/site/page/link.ts'
import { startProgress } from '../progress.ts'
import { type ManifestFile, manifestFiles } from './files.ts'

export interface CheckFlags {
  readonly seed: number
  /** Instead of what the check says. */
  readonly runs: number | undefined
  /** Before what the check says. */
  readonly lints: Choice
  readonly page: string
  readonly environment?: Environment
}

interface Found {
  readonly manifest: Manifest
  /** Of the file in which the check stands. */
  readonly neighbours: readonly Manifest[]
}

/** As somebody would name them from where the command runs. */
const besideIn =
  (folder: string): ReadBeside =>
  (path) =>
    manifestFiles([join(folder, path)]).map((file) => ({ ...file, path: relative('', file.path) || file.path }))

const foundBy =
  (read: ReadBeside): ReadBeside =>
  (path) => {
    try {
      return read(path)
    } catch {
      return []
    }
  }

// ---- trying ----

/** A link is long, so it comes last. */
async function withLink(tried: CheckResult, page: string): Promise<CheckResult> {
  if (!tried.shared) return tried
  const link = `to see it: ${await linkFor(tried.shared, page)}`
  return { ...tried, findings: tried.findings.map((one) => ({ ...one, because: [...(one.because ?? []), link] })) }
}

function tryOne(found: Found, { seed, runs, lints, environment }: CheckFlags): CheckResult {
  const progress = startProgress()
  const name = titleOf(found.manifest)
  const read = besideIn(dirname(found.manifest.place.file))
  const tried = runCheck({
    manifest: found.manifest,
    inputsOf: (check) => inputsFor(check, { neighbours: found.neighbours, read, find: foundBy(read) }),
    seed,
    lints,
    ...(environment && { environment }),
    ...(runs !== undefined && { runs }),
    onRun: (done, of) =>
      progress.note(() => `${name}: ${done <= of ? `${done} of ${of} runs` : 'making what was found smaller'}…`),
  })
  progress.end()
  return tried
}

/** One after another, each as its file says. */
export async function runChecks(files: readonly ManifestFile[], flags: CheckFlags): Promise<readonly CheckResult[]> {
  const tried = files.flatMap(({ path, text }) => {
    const { manifests } = readManifests(text, path)
    const checks = manifests.filter(({ object }) => isCheck(object))
    return checks.map((manifest) => tryOne({ manifest, neighbours: manifests }, flags))
  })
  return Promise.all(tried.map((one) => withLink(one, flags.page)))
}
