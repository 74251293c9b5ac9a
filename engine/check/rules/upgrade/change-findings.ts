/**
 * Collects the findings of a simulated upgrade, and merges them with those of a plain check (a first installation) of the new revision, so
 * that each problem is reported once.
 */

import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { failingObjectsInBoth, rejectedObjectsIn } from '../../deploy/upgrade/revision.ts'
import { failedCallOf } from '../../findings/calls/failed-call.ts'
import { type ChangeNotCheckedCause, changeNotCheckedRule } from '../../findings/changes/change-not-checked.ts'
import { lastingOutageText, type OutageSubject } from '../../findings/changes/upgrade-outage.ts'
import { changeOfMissingObject } from '../../findings/cluster/missing-object.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withImpact } from '../../model/findings/grade.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import { downgradeUpgradeFinding } from '../guesses/guessed-findings.ts'
import { failingPathFindings, unwatchedCallAssumptions } from './failing-paths.ts'
import { leftBehindFindings } from './left-behind.ts'
import { type Outages, outagesOf } from './outages.ts'
import { rejectionsOf } from './rejections.ts'
import { removedReplicasFindings } from './removed-replicas.ts'
import { stuckRolloutsOf } from './stuck-rollouts.ts'

/** Whether `finding`, of a lint or a scenario, predicts the finding `shown` of the change. */
function isPredictionOf(shown: Finding, finding: Finding): boolean {
  if (shown.rule === 'upgrade-rejected') return finding.rule === 'hook-failed' && finding.object === shown.object
  if (shown.rule === 'connection-closed') return finding.object === shown.object && isSameFailedCall(shown, finding)
  if (shown.rule === 'upgrade-outage') return finding.object === shown.object && isAboutBackend(shown, finding)
  const isPrediction =
    finding.rule === 'stuck-rollout' ||
    finding.predictedBy?.includes('stuck-rollout') === true ||
    changeOfMissingObject(finding) !== undefined
  return shown.rule === 'rollout-stuck' && finding.object === shown.object && isPrediction
}

/** The lints about addresses report a failed call with the same cause as `connection-closed`. */
function isSameFailedCall(shown: Finding, finding: Finding): boolean {
  const one = failedCallOf(shown)
  const other = failedCallOf(finding)
  if (!one || !other || one.setting !== other.setting || one.failure.type !== other.failure.type) return false
  return one.address.host === other.address.host && one.address.port === other.address.port
}

const isAboutBackend = (shown: Finding, { rule }: Finding): boolean =>
  rule === 'missing-ingress-backend' &&
  (shown.cause.type === 'backend-deleted' || shown.cause.type === 'backend-port-removed')

const notCheckedNote = (manifest: Manifest, cause: ChangeNotCheckedCause): Finding =>
  createFinding(changeNotCheckedRule, locationIn(manifest, ['metadata', 'name']), cause)

/** The old versions of these objects are not in the simulated cluster, so nothing could reject their update. */
function notDeployedNotes({ from, to, manifests }: SimulatedUpgrade): readonly Finding[] {
  const before = rejectedObjectsIn(from)
  const after = rejectedObjectsIn(to)
  return manifests
    .filter((manifest) => before.has(titleOf(manifest)) && !after.has(titleOf(manifest)))
    .map((manifest) => notCheckedNote(manifest, { type: 'rejected-in-base' }))
}

/** Notes that the tool failed on an object that is broken in the base too. Its finding is not new, so it would be hidden. */
function stoppedNotes({ from, to, deliveryResult, action }: SimulatedUpgrade): readonly Finding[] {
  const broken = failingObjectsInBoth(from, to)
  const failure = deliveryResult.failures.find(({ manifest }) => broken.has(titleOf(manifest)))
  // kubectl continues after a failure and applies the other objects, so nothing stays unchecked.
  if (!failure || to.delivery.tool === 'kubectl') return []
  return [notCheckedNote(failure.manifest, { type: 'broken-in-base', action })]
}

/** Lists what stays unavailable once: under the failure of the object or its workload, or else under the first failure. */
function withLastingOutages(
  failures: readonly Finding[],
  { lostByFailure, workloadsBehind }: Outages,
): readonly Finding[] {
  const failureBehind = (subject: OutageSubject): Finding | undefined => {
    const titles = [subject.object, ...workloadsBehind(subject)]
    return failures.find(({ object = '' }) => titles.includes(object)) ?? failures[0]
  }
  return failures.map((finding) => {
    const lost = lostByFailure.filter((subject) => failureBehind(subject) === finding)
    if (lost.length === 0) return finding
    return { ...finding, because: [...(finding.because ?? []), ...lost.map(lastingOutageText)] }
  })
}

/** @param others Further findings of the change. */
export function mergeUpgradeFindings(
  change: SimulatedUpgrade,
  others: readonly Finding[],
): Pick<ApplicationResult, 'findings' | 'assumptions'> {
  const { to, deliveryResult } = change
  const rejections = rejectionsOf(change)
  const unreachable = others.filter(({ rule }) => rule === 'volume-unreachable')
  const stuck = stuckRolloutsOf(change, unreachable)
  const outages = outagesOf(change)
  const failures = withLastingOutages([...rejections.findings, ...stuck.findings, ...unreachable], outages)
  const hasStopped = deliveryResult.failures.length > 0 && to.delivery.tool !== 'kubectl'
  const leftBehind = hasStopped ? [] : leftBehindFindings(change)
  const failingPaths = failingPathFindings(change).filter(
    ({ object }) => !others.some((other) => other.rule === 'connection-closed' && other.object === object),
  )
  const shown = [
    ...failures,
    ...outages.findings,
    ...failingPaths,
    ...removedReplicasFindings(change),
    ...others.filter((one) => !unreachable.includes(one)),
    ...leftBehind,
  ]
  const plainFindings = to.result.findings.filter(
    (finding) =>
      !rejections.replaced.includes(finding) && !shown.some((shownFinding) => isPredictionOf(shownFinding, finding)),
  )
  // A finding that replaces the error about a broken link is an error too.
  const withImpactOfReplaced = (finding: Finding): Finding =>
    to.result.findings.some((one) => one.isLint && one.severity === 'error' && isPredictionOf(finding, one))
      ? withImpact(finding, 'error')
      : finding
  const unjudged = stuck.inconclusive.map(({ manifest, reason, fix }) =>
    notCheckedNote(manifest, { type: 'rollout-undecided', reason, fix }),
  )
  return {
    findings: [
      ...plainFindings,
      ...shown.map((finding) => downgradeUpgradeFinding(to.application, withImpactOfReplaced(finding))),
      ...notDeployedNotes(change),
      ...(failures.length === 0 ? stoppedNotes(change) : []),
      ...unjudged,
    ],
    assumptions: [...to.result.assumptions, ...change.assumptions, ...unwatchedCallAssumptions(change)],
  }
}
