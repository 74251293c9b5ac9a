/** A hook or a sync wave at which an installation or an upgrade stops. `hook-failed` and `upgrade-rejected` both report it. */
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import type { ToolName } from '../../model/applications/delivery.ts'
import { type Place, placeText } from '../../model/findings/finding.ts'
import type { FindingText } from '../rule.ts'
import { describeRootCause, type RootCauseWithEvidence } from './root-cause.ts'

interface WaitingTool {
  readonly tool: ToolName
  /** When the hook runs, such as `pre-upgrade` or `PreSync`. Undefined for an ordinary workload. */
  readonly hookPhase: string | undefined
}

/** The step needs an object that the tool creates only afterwards. */
interface NeedsLaterObject extends WaitingTool {
  readonly type: 'needs-later-object'
  readonly field: string
  /** The title of the needed object. */
  readonly target: string
  readonly definedAt: Place
  /** Otherwise the Pod is created, and does not start. */
  readonly isRequiredByAdmission: boolean
}

interface UnfinishedStep extends WaitingTool {
  readonly type: 'unfinished-step'
  /** The Job or Pod has failed, or the Deployment has passed its progress deadline. Otherwise the tool's time is up. */
  readonly hasFailed: boolean
  readonly timeout: Millis | undefined
  readonly rootCause: RootCauseWithEvidence
}

export type StalledStep = NeedsLaterObject | UnfinishedStep

/** How to have the object created before the step that waits for it. */
function applyOrderFix({ tool, target, hookPhase }: NeedsLaterObject): string {
  if (tool === 'Helm' && hookPhase)
    return `Make ${target} a ${hookPhase} hook with a lower helm.sh/hook-weight, or run this hook after the release's objects are applied.`
  return hookPhase && hookPhase !== 'Sync'
    ? `Make ${target} a ${hookPhase} hook with a lower argocd.argoproj.io/sync-wave, or make this hook a Sync hook in a later wave than that object.`
    : `Give ${target} an argocd.argoproj.io/sync-wave that is no higher than that of this object.`
}

function describeNeedsLaterObject(cause: NeedsLaterObject): FindingText {
  const { tool, hookPhase, field, target } = cause
  const step = hookPhase ? `the ${hookPhase} hook` : 'the sync wave'
  const effect = cause.isRequiredByAdmission ? 'its Pod cannot be created' : 'its Pod cannot start'
  return {
    message: `${field}: ${target} does not exist yet, so ${effect} and ${step} never finishes`,
    because: [`${tool} creates ${target} (${placeText(cause.definedAt)}) only after ${step} has finished.`],
    fix: applyOrderFix(cause),
  }
}

function unfinishedStepText({ hookPhase, hasFailed, timeout }: UnfinishedStep): string {
  const within = hasFailed || timeout === undefined ? '' : ` within ${formatDuration(timeout)}`
  if (!hookPhase) return `the object does not become ready${within}`
  return hasFailed ? `the ${hookPhase} hook fails` : `the ${hookPhase} hook does not finish${within}`
}

export function describeStalledStep(cause: StalledStep): FindingText {
  if (cause.type === 'needs-later-object') return describeNeedsLaterObject(cause)
  const text = describeRootCause(cause.rootCause, `${unfinishedStepText(cause)}, so ${cause.tool} does not continue`)
  if (!cause.rootCause.isUndecided || cause.hasFailed) return text
  if ('chain' in cause.rootCause) return { ...text, severity: 'warning' }
  return {
    ...text,
    severity: 'warning',
    fix: 'Nothing is known to be wrong. Make it faster, or raise the timeout of the tool.',
  }
}
