/**
 * Builds the `upgrade-rejected` findings for a simulated upgrade that the API server or the deployment tool refuses. If a plain check of
 * the new revision already explains the refusal, its finding is reused. A plain check simulates a first installation.
 */

import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { errorsAbout, failingObjectsIn, failingObjectsInBoth } from '../../deploy/upgrade/revision.ts'
import { asRenderRejection, asUpgradeRejection } from '../../findings/changes/upgrade-rejected.ts'
import type { Application } from '../../model/applications/application.ts'
import type { DeliveryFailure } from '../../model/applications/delivered.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { changeTimeline } from './timeline.ts'

export interface Rejections {
  readonly findings: readonly Finding[]
  /** The findings of the plain check that those replace. */
  readonly replaced: readonly Finding[]
}

/** The failures that may keep other objects from working. kubectl continues after an object that it could never apply. */
export function blockingFailures({ from, to, deliveryResult }: SimulatedUpgrade): readonly DeliveryFailure[] {
  if (to.delivery.tool !== 'kubectl') return deliveryResult.failures
  const broken = failingObjectsInBoth(from, to)
  return deliveryResult.failures.filter(({ manifest, cause }) => cause !== 'invalid' || !broken.has(titleOf(manifest)))
}

function rejectionOf(upgrade: SimulatedUpgrade, { manifest }: DeliveryFailure, finding: Finding): Finding {
  const { deliveryResult, action, to } = upgrade
  const end = to.delivery.tool === 'kubectl' ? 'fails, and has applied the other objects' : 'fails'
  const timeline = changeTimeline(
    upgrade,
    [titleOf(manifest)],
    [{ at: deliveryResult.history.world.now, text: `${action} ${end}` }],
  )
  return asUpgradeRejection(finding, timeline)
}

const isRenderFailure = ({ rule, gap, cause }: Finding): boolean =>
  rule === 'helm-render' && !gap && (cause.type === 'helm-error' || cause.type === 'needs-values')

/** A chart that rendered in the base and no longer does. A missing dependency says nothing about the upgrade. */
export function renderRejections(before: Application | undefined, findings: readonly Finding[]): readonly Finding[] {
  if (!before?.delivery?.release) return findings
  return findings.map((finding) => (isRenderFailure(finding) ? asRenderRejection(finding) : finding))
}

/** A wait that timed out is reported by what kept the object from becoming ready. */
export function rejectionsOf(upgrade: SimulatedUpgrade): Rejections {
  const { from, to, deliveryResult, unfinishedRollouts } = upgrade
  const findings: Finding[] = []
  const replaced = new Set<Finding>()
  const wasBroken = failingObjectsIn(from)
  const isBroken = failingObjectsIn(to)
  for (const failure of deliveryResult.failures) {
    const title = titleOf(failure.manifest)
    const isWaitExplained = isBroken.has(title) || wasBroken.has(title) || unfinishedRollouts.length > 0
    if (failure.cause === 'timeout' && isWaitExplained) continue
    const plainErrors = failure.cause === 'invalid' || failure.cause === 'hook' ? errorsAbout(to, title) : []
    if (plainErrors.length === 0) findings.push(rejectionOf(upgrade, failure, failure.finding))
    // kubectl has no upgrade to refuse: it rejects an invalid manifest in every cluster alike.
    if (to.delivery.tool === 'kubectl') continue
    const errorsOfBase = new Set(errorsAbout(from, title).map(({ message }) => message))
    const newErrors = plainErrors.filter((error) => !errorsOfBase.has(error.message) && !replaced.has(error))
    for (const error of newErrors) {
      replaced.add(error)
      findings.push({ ...rejectionOf(upgrade, failure, error), predictedBy: [error.rule] })
    }
  }
  return { findings, replaced: [...replaced] }
}
