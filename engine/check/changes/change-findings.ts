/** Joins what a change showed with what a plain check of the new revision found, so that each problem has one finding. */
import { excused } from '../application.ts'
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding } from '../manifests/finding.ts'
import { titleOf } from '../manifests/identity.ts'
import type { Attempt } from './attempt.ts'
import { leftBehindFindings } from './left-behind.ts'
import { outagesOf } from './outages.ts'
import { rejectionsOf } from './rejections.ts'
import { stuckRollouts } from './stuck-rollouts.ts'

/** A lint or a scenario that predicts what the change has shown. */
function isPredictionOf(shown: Finding, finding: Finding): boolean {
  if (shown.rule === 'upgrade-outage')
    return shown.severity === 'error' && finding.object === shown.object && isAboutBackend(shown, finding)
  const isPrediction = finding.lint === 'stuck-rollout' || finding.predictedBy?.includes('stuck-rollout') === true
  return shown.rule === 'rollout-stuck' && finding.object === shown.object && isPrediction
}

const isAboutBackend = (shown: Finding, { lint, message }: Finding): boolean =>
  lint !== undefined && shown.message.includes('its backend') && /Service "/.test(message)

/** The objects of the new revision whose old versions are not in the simulated cluster, so that nothing could reject their update. */
function notDeployedAssumptions({ from, manifests }: Attempt): readonly Assumption[] {
  const deployed = new Set(from.result.objects.map(({ object }) => object))
  const rejected = new Set(from.application.manifests.map(titleOf).filter((title) => !deployed.has(title)))
  return manifests
    .filter((manifest) => rejected.has(titleOf(manifest)))
    .map((manifest) => ({
      topic: 'behavior',
      subject: titleOf(manifest),
      message:
        'Their upgrade could not be judged, because the API server rejects them in the base. They were created instead.',
      place: manifest.place,
    }))
}

/** @param others Further findings of the change. */
export function findingsOf(change: Attempt, others: readonly Finding[]) {
  const { to, delivered } = change
  const [rejections, stuck, outages] = [rejectionsOf(change), stuckRollouts(change), outagesOf(change)]
  const failures = [...rejections.findings, ...stuck.findings].map((finding, index) =>
    index === 0 ? { ...finding, because: [...(finding.because ?? []), ...outages.consequences] } : finding,
  )
  const left = delivered.failures.length > 0 && to.delivery.tool !== 'kubectl' ? [] : leftBehindFindings(change)
  const shown = [...failures, ...outages.findings, ...others, ...left]
  const own = to.result.findings.filter(
    (finding) => !rejections.replaced.includes(finding) && !shown.some((one) => isPredictionOf(one, finding)),
  )
  const unjudged = stuck.unjudged.map(
    ([{ workload }, reason]): Assumption => ({
      topic: 'behavior',
      subject: workload.title,
      message: `Its rollout did not finish, and could not be judged: ${reason}.`,
      place: workload.applied.manifest.place,
    }),
  )
  return {
    findings: [...own, ...shown.map((finding) => excused(to.application, finding))],
    assumptions: [...to.result.assumptions, ...change.assumptions, ...notDeployedAssumptions(change), ...unjudged],
  }
}
