/**
 * For a run with `--base`, which simulates the upgrade from the old revision: finds the objects whose change was not
 * simulated to its end, so that a later outage or rejection was not seen.
 */
import { type RolloutStuckCause, rolloutStuckRule } from '../../findings/changes/rollout-stuck.ts'
import { type UpgradeRejectedCause, upgradeRejectedRule } from '../../findings/changes/upgrade-rejected.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import { isWorkload } from '../results/coverage.ts'

/**
 * Whether the finding only says that the real upgrade may fail, while the simulated one went on. The severity does not
 * tell, because the user can change it.
 */
function isOnlyForecast(finding: Finding): boolean {
  const cause = finding.cause as UpgradeRejectedCause | RolloutStuckCause
  // Helm finds an object that is not part of the release. The cause has been reduced to its type, so only
  // the doubt that the object exists tells whether that stopped the upgrade.
  if (cause.type === 'not-adopted') return finding.doubts?.some(({ about }) => about === 'surroundings') === true
  // Something else may install the CRD of a new kind first, and a rollout that finished on the same node did finish.
  return cause.type === 'new-kind' || cause.type === 'finished-on-same-node'
}

/**
 * The titles of the objects that were rejected, or whose rollout got stuck. kubectl goes on after a rejection, but
 * every other tool stops, which leaves all workloads unfinished.
 */
export function objectsWithUnfinishedChange(application: ApplicationResult): readonly string[] {
  const { findings, accepted = [], objects, change } = application
  const stoppingFindingsOf = (name: string): readonly Finding[] =>
    [...findings, ...accepted].filter((one) => one.rule === name && !isOnlyForecast(one))
  const rejections = stoppingFindingsOf(upgradeRejectedRule.name)
  const hasToolStopped = rejections.length > 0 && change?.tool !== 'kubectl'
  return [
    ...rejections,
    ...stoppingFindingsOf(rolloutStuckRule.name),
    ...(hasToolStopped ? objects.filter(isWorkload) : []),
  ].flatMap(({ object }) => object ?? [])
}
