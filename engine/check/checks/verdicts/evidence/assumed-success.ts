/**
 * Finds an expectation that a Job succeeds, although only a stand-in ran in that Job. Unless an image rule describes
 * it, a stand-in always succeeds. So "the migration completes" holds whatever the real migration does, and the verdict
 * gets a remark that says so.
 */

import type { Pod } from '../../../../api/types.generated.ts'
import { imageSettingsOf } from '../../../../cluster/configure-images.ts'
import { nextPodOf } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { statesOnlyPorts } from '../../../../images/registry/image-settings.ts'
import { standInOf } from '../../../../node/programs/program-registry.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { cronJobsSeenBy, jobsSeenBy } from '../../run/seen-jobs.ts'

const READS_OUTCOME = /succe|fail|complet|active/i

export const readsOutcomeOfJobs = (expectation: Expectation): boolean =>
  conditionsOf(expectation).some(({ readsStatus, text }) => readsStatus && READS_OUTCOME.test(text))

/** Returns the image of the first such stand-in. */
export function assumedSuccessOf(run: CheckRun, expectation: Expectation): string | undefined {
  if (!readsOutcomeOfJobs(expectation)) return undefined
  const state = snapshotOf(run)
  const undescribedImagesOf = (pod: Pod): readonly string[] =>
    pod.spec.containers.flatMap((container) => {
      const standIn = standInOf(imageSettingsOf(run.world), pod, container)
      return standIn && (!standIn.rule || statesOnlyPorts(standIn.rule)) ? (container.image ?? []) : []
    })
  return [...jobsSeenBy(expectation, state), ...cronJobsSeenBy(expectation, state)]
    .map(nextPodOf)
    .flatMap(undescribedImagesOf)[0]
}
