/** Runs one of the gallery's example Checks, so that its page shows what the current simulator finds. */

import { withoutChecks } from '#engine/check/checks/inputs/inputs.ts'
import { runCheck } from '#engine/check/checks/run-check.ts'
import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import type { CheckResult } from '#engine/check/model/results/check-result.ts'
import { bundledEnvironment } from '#engine/library/check-controllers.ts'
import { memoizeByString } from '#engine/std/cache.ts'
import '#engine/parts/index.ts'

/** The Check is the first document, and the others are its manifests. */
function run(text: string): CheckResult {
  const { manifests } = readManifests(text, 'check.yaml')
  const inputs = { manifests: withoutChecks(manifests), files: {}, findings: [] }
  return runCheck({
    manifest: manifests[0]!,
    inputsOf: () => inputs,
    seed: 1,
    environment: bundledEnvironment(),
    recordsPlaybacks: true,
  })
}

/** Memoized, because several tests examine the same result. */
export const runGalleryCheck: (text: string) => CheckResult = memoizeByString(run)
