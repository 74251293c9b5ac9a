/**
 * Applies the checked manifests to a simulated cluster, after the objects that the user lists under
 * `cluster.existing` and the placeholders.
 */

import type { History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Millis } from '../../../std/time.ts'
import { aboutExistingObject } from '../../findings/manifests/invalid-manifest.ts'
import { BUNDLED_GROUPS } from '../../load/crds/bundled-crds.ts'
import { isAdmissionPolicyOrBinding } from '../../load/references/admission-policies.ts'
import { deliveryOf } from '../../load/steps/kubectl.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { builtInKindOf, isBuiltIn, kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { applyManifests } from '../apply/apply.ts'
import { installInSteps, type StepInstallation, waitsBetweenWrites } from '../delivery/installation.ts'
import type { StepOptions } from '../delivery/run.ts'
import { runSteps } from '../delivery/run-steps.ts'
import { lateStepFinding } from '../delivery/stalled-steps.ts'
import { isMadeUp } from '../setup/planning.ts'
import { withWebhooksForInstallation } from '../setup/webhooks.ts'
import { withoutPlaceholderFindings } from './placeholder-findings.ts'

export interface InstallResult
  extends Pick<StepInstallation, 'timedOutStep' | 'beforeLateHooks' | 'succeededHooks' | 'failedJobSnapshots'> {
  readonly history: History
  /** When the first object of the application was applied. */
  readonly startedAt: Millis
  /** The manifests of the input that the API server accepted. */
  readonly applied: readonly AppliedManifest[]
  readonly rejected: readonly Manifest[]
  /** Custom resources without a CRD. */
  readonly unvalidated: readonly Manifest[]
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

/** How the tool waits for hooks and sync waves. */
type Waiting = Pick<StepOptions, 'timeout' | 'pacer' | 'stopsAtFailedWait'>

const NOT_VALIDATED =
  'These custom resources were not validated, and their operators were not simulated. Add their CRDs or a schema catalog to cluster.crds in kubefold.yaml.'

export const isAboutUnvalidated = ({ type }: Assumption): boolean => type === 'unvalidated-custom-resource'

export const customResourceAssumptions = (unvalidated: readonly Manifest[]): readonly Assumption[] =>
  [...groupBy(unvalidated, (one) => `${kindOf(one)} (${String(one.object.apiVersion)})`)].map(([subject, [first]]) => ({
    type: 'unvalidated-custom-resource',
    topic: 'custom-resources',
    subject,
    message: NOT_VALIDATED,
    place: first!.place,
  }))

/** If the apply order does not matter and no upgrade follows (`writesAsTool`), plain creation gives the same cluster at less cost. */
function applyInput(
  history: History,
  setup: ClusterSetup,
  placeholders: readonly Manifest[],
  waiting: Waiting,
): StepInstallation & Pick<InstallResult, 'startedAt'> {
  const { input, substitutes, ignoresUnknownFields, writesAsTool = false } = setup
  const options = { substitutes, assumedGroups: BUNDLED_GROUPS, ignoresUnknownFields }
  const delivery = deliveryOf(setup)
  const needsSteps =
    writesAsTool || (setup.delivery && waitsBetweenWrites(delivery.steps('install', [], input.manifests)))
  if (!needsSteps) {
    const result = applyManifests(history, [...placeholders, ...input.manifests], options)
    const startedAt = result.history.world.now
    return { ...result, startedAt, timedOutStep: undefined, succeededHooks: [], failedJobSnapshots: new Map() }
  }
  const prepared = applyManifests(history, placeholders, options)
  const result = installInSteps(prepared.history, input.manifests, delivery, {
    ...options,
    setup,
    ...waiting,
    writesAsTool,
  })
  return { ...result, startedAt: prepared.history.world.now, findings: [...prepared.findings, ...result.findings] }
}

/** The size of a made-up claim is not the user's, so no LimitRange or quota may judge it. */
function placeholdersBeforeLimits({ knownObjects, placeholders }: ClusterSetup): readonly Manifest[] {
  const hasLimits = ['LimitRange', 'ResourceQuota'].some((kind) => knownObjects.all(kind).length > 0)
  return hasLimits ? placeholders.filter((one) => isMadeUp(one) && builtInKindOf(one)?.namespaced) : []
}

export function install(
  start: History,
  setup: ClusterSetup,
  existing: readonly Manifest[],
  waiting: Waiting = {},
): InstallResult {
  const { placeholders, substitutes } = setup
  const existingObjects = existing.filter((manifest) => !isBuiltIn(manifest, 'Node'))
  const options = { substitutes, assumedGroups: BUNDLED_GROUPS }
  const withWebhooks = withWebhooksForInstallation(start, setup)
  const early = placeholdersBeforeLimits(setup)
  const first = early.length > 0 ? applyManifests(withWebhooks, early, options) : undefined
  const history = first?.history ?? withWebhooks
  // The admission policies of other applications judge only the input, so they come after everything else that it needs.
  const policies = placeholders.filter(isAdmissionPolicyOrBinding)
  const others = placeholders.filter((one) => !policies.includes(one) && !early.includes(one))
  const needed = [...others, ...existingObjects]
  const prepared = existingObjects.length + policies.length > 0 ? applyManifests(history, needed, options) : undefined
  const withPolicies = prepared && policies.length > 0 ? applyManifests(prepared.history, policies, options) : prepared
  const result = applyInput(withPolicies?.history ?? history, setup, prepared ? [] : others, waiting)
  const existingTitles = new Set(existingObjects.map(titleOf))
  const earlier = [...(first?.findings ?? []), ...(prepared?.findings ?? [])]
  const existingObjectFindings = earlier.filter(({ object = '' }) => existingTitles.has(object))
  const placeholderTitles = new Set(placeholders.map(titleOf))
  const isFromInput = (manifest: Manifest): boolean => !placeholderTitles.has(titleOf(manifest))
  const { findings, assumptions } = withoutPlaceholderFindings(setup, result.findings, earlier)
  return {
    ...result,
    applied: result.applied.filter(({ manifest }) => isFromInput(manifest)),
    rejected: result.rejected.filter(isFromInput),
    // `completeInstall` deletes these hooks, which matters only if an upgrade follows.
    succeededHooks: setup.writesAsTool ? result.succeededHooks : [],
    findings: [
      ...existingObjectFindings.filter(({ rule }) => rule === 'invalid-manifest').map(aboutExistingObject),
      // `target` is the user's Kubernetes version, if one is configured.
      ...(setup.target?.explain(findings, setup) ?? findings),
    ],
    assumptions: [...assumptions, ...customResourceAssumptions(result.unvalidated)],
  }
}

/** The history from which an upgrade continues, once the installed objects have been judged in `world`. */
export function completeInstall({ history, succeededHooks }: InstallResult, world: World): History {
  if (succeededHooks.length === 0) return { ...history, world }
  return runSteps({ ...history, world }, [{ type: 'delete', manifests: succeededHooks, isHook: true }]).history
}

/** Reports a hook or sync wave that timed out and became ready later, which shows that the apply order is the cause. */
export function unfinishedWaitFindings(
  { timedOutStep }: InstallResult,
  verdicts: ReadonlyMap<AppliedManifest, string>,
): readonly Finding[] {
  if (!timedOutStep) return []
  const { failure, deployedBy } = timedOutStep
  const isReady = [...verdicts].some(
    ([{ manifest }, verdict]) => verdict === 'ready' && titleOf(manifest) === titleOf(failure.manifest),
  )
  return isReady ? [lateStepFinding(failure, deployedBy)] : []
}
