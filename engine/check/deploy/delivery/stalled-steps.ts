/** Makes the findings for a hook or a sync wave that never finishes: `upgrade-rejected` in an upgrade, `hook-failed` in an installation. */
import { upgradeRejectedRule } from '../../findings/changes/upgrade-rejected.ts'
import { hookFailedRule } from '../../findings/cluster/hook-failed.ts'
import type { StalledStep } from '../../findings/cluster/stalled-step.ts'
import { createFinding } from '../../findings/rule.ts'
import type { DeliveryFailure } from '../../model/applications/delivered.ts'
import type { ToolName } from '../../model/applications/delivery.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface StalledStepFailure extends DeliveryFailure {
  readonly location: FindingLocation
  readonly step: StalledStep
}

export const stalledStepFailure = (
  manifest: Manifest,
  location: FindingLocation,
  step: StalledStep,
): StalledStepFailure => ({
  cause: step.hookPhase ? 'hook' : 'timeout',
  manifest,
  finding: createFinding(upgradeRejectedRule, location, step),
  location,
  step,
})

/** @param deployedBy The tool that deploys the application, such as Flux for a release whose hooks Helm runs. */
export const stalledInstallationFinding = ({ location, step }: StalledStepFailure, deployedBy: ToolName): Finding =>
  createFinding(hookFailedRule, location, { ...step, deployedBy })

/** For a step that timed out in an installation, and became ready after the remaining objects were applied. */
export const lateStepFinding = ({ location, step }: StalledStepFailure, deployedBy: ToolName): Finding =>
  createFinding(hookFailedRule, location, { ...step, deployedBy, succeedsLater: true })
