/**
 * Simulates a first installation by Helm, Flux or Argo CD, in the order of its hooks and sync waves. Unlike the real tool, it continues
 * after a failure and keeps succeeded hooks, so that every manifest is checked.
 */

import type { History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import { crdDefinesKindOf, crdsIn } from '../../load/steps/helm-new-kinds.ts'
import { toolOfManager } from '../../load/steps/tools.ts'
import type { DeliveryStep, DeliveryTool, ToolName } from '../../model/applications/delivery.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { hookEvents, runsOnInstall } from '../../model/objects/hooks.ts'
import { isBuiltIn, objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplyResult, applyOne, createMissingNamespaces, servedKindOf } from '../apply/apply.ts'
import { awaitedHookFindings, isLateHook } from './awaited-hooks.ts'
import { applyOrderFailure, deletedHookFindings, hooksDeletedBy, manifestsWrittenBy } from './order.ts'
import { type DeliveryRun, type StepOptions, worldOf } from './run.ts'
import { lastWriteOfEachObject, newDeliveryRun, performStep, type StepHandlers } from './run-steps.ts'
import { type StalledStepFailure, stalledInstallationFinding } from './stalled-steps.ts'
import type { UnfinishedWait } from './waits.ts'
import { writeObject } from './write.ts'

export interface StepInstallation extends ApplyResult {
  /** The hook or wave for which the tool would have waited in vain. The cause may be the order, or the object itself. */
  readonly timedOutStep: { readonly failure: StalledStepFailure; readonly deployedBy: ToolName } | undefined
  /** The cluster before the first post-install or PostSync hook. */
  readonly beforeLateHooks?: World | undefined
  /** The hooks that the tool deletes. They are still in the cluster. */
  readonly succeededHooks: readonly Manifest[]
  /** For each Job, the last snapshot of the cluster that shows why its Pods fail. */
  readonly failedJobSnapshots: ReadonlyMap<string, World>
}

const isWrite = ({ type }: DeliveryStep): boolean => type === 'apply' || type === 'hook'

/** Whether the tool waits for something before it writes something else. */
export const waitsBetweenWrites = (steps: readonly DeliveryStep[]): boolean =>
  steps.some(({ type }, index) => type === 'hook' || (type === 'wait' && steps.slice(index).some(isWrite)))

/**
 * Finds the pre-install hooks that have the same identity as a regular object of the chart. `manifests` lists each object only once, so
 * it lacks them.
 */
function hooksNamedLikeObjects(
  delivery: DeliveryTool,
  manifests: readonly Manifest[],
  world: World,
): readonly Manifest[] {
  const isPreInstall = ({ object }: Manifest): boolean => hookEvents(object).includes('pre-install')
  if (!manifests.some(isPreInstall)) return []
  const regularIds = new Set(manifests.filter((one) => !isPreInstall(one)).map(objectIdOf))
  return (delivery.render?.('install', world).manifests ?? []).filter(
    (one) => isPreInstall(one) && regularIds.has(objectIdOf(one)),
  )
}

/** After a wait has failed, the remaining steps wait for nothing. Undefined for a step that an installation leaves out. */
function stepForInstallation(
  step: DeliveryStep,
  later: readonly DeliveryStep[],
  hasUnfinishedWait: boolean,
): DeliveryStep | undefined {
  // An atomic step would write nothing if a dry run rejected one of its objects.
  if (step.type === 'apply') return { ...step, isAtomic: false }
  if (step.type !== 'hook' && (step.type !== 'wait' || !later.some(isWrite))) return undefined
  return hasUnfinishedWait ? { ...step, timeout: 0 } : step
}

/** What the API server may refuse until a later step has run: a custom resource without its CRD, or a Pod without what it needs. */
function manifestsNeedingLaterSteps(
  run: DeliveryRun,
  step: DeliveryStep,
  later: readonly DeliveryStep[],
): readonly Manifest[] {
  const written = manifestsWrittenBy(later)
  const definitions = crdsIn(written)
  const lacksDefinition = (one: Manifest): boolean =>
    definitions.some((definition) => crdDefinesKindOf(definition, one)) && !servedKindOf(run.session, one)
  const isBlockedPod = (one: Manifest): boolean => {
    if (step.type !== 'apply' || !isBuiltIn(one, 'Pod')) return false
    const tool = toolOfManager(step.methodOf(one).manager)
    // Helm fails if the Pod is rejected, and otherwise does not wait for it.
    const failure = tool !== 'Helm' && applyOrderFailure(worldOf(run), tool, one, undefined, written)
    if (failure && tool === 'Argo CD') run.session.findings.push(stalledInstallationFinding(failure, tool))
    return Boolean(failure)
  }
  return manifestsWrittenBy([step]).filter((one) => lacksDefinition(one) || isBlockedPod(one))
}

/** Objects that need a later step are written last, so that they are validated and judged like the others. Returns `beforeLateHooks`. */
function performInstallSteps(
  run: DeliveryRun,
  steps: readonly DeliveryStep[],
  handlers: StepHandlers,
  hasUnfinishedWait: () => boolean,
): World | undefined {
  const postponed: DeliveryStep[] = []
  let beforeLateHooks: World | undefined
  const perform = (step: DeliveryStep, later: readonly DeliveryStep[]): void => {
    if (run.options.stopsAtFailedWait && hasUnfinishedWait()) return
    const performed = stepForInstallation(step, later, hasUnfinishedWait())
    if (performed)
      run.session.findings.push(...performStep(run, performed, later, handlers).map(({ finding }) => finding))
  }
  for (const [index, step] of steps.entries()) {
    const later = steps.slice(index + 1)
    if (isLateHook(step)) beforeLateHooks ??= worldOf(run)
    const premature = manifestsNeedingLaterSteps(run, step, later)
    if (premature.length > 0) postponed.push({ ...step, manifests: premature })
    perform({ ...step, manifests: step.manifests.filter((one) => !premature.includes(one)) }, later)
  }
  for (const step of postponed) perform(step, [])
  return beforeLateHooks
}

/** A hook for two events is written twice. */
const withoutRepeatedFindings = (findings: readonly Finding[]): readonly Finding[] => [
  ...new Map(findings.map((one) => [`${one.object} ${placeText(one.place)} ${one.message}`, one])).values(),
]

/** @param writesAsTool Objects get the tool's field manager and metadata, which a later upgrade depends on. */
export function installInSteps(
  history: History,
  manifests: readonly Manifest[],
  delivery: DeliveryTool,
  options: StepOptions & { readonly writesAsTool: boolean },
): StepInstallation {
  const repeated = hooksNamedLikeObjects(delivery, manifests, history.world)
  const steps = delivery.steps('install', [], [...manifests, ...repeated])
  const run = newDeliveryRun(history, options)
  const { session } = run
  const unfinishedWaits: UnfinishedWait[] = []
  const written = new Set<Manifest>()
  const handlers: StepHandlers = {
    write: (_run, write) => {
      written.add(write.manifest)
      // If the tool's write is rejected, a plain apply reports the problem in the usual words.
      if (!options.writesAsTool || writeObject(run, write).length > 0) applyOne(session, write.manifest, write.served)
      return []
    },
    onUnfinishedWait: (_run, unfinished) => {
      unfinishedWaits.push(unfinished)
      return []
    },
  }
  const beforeLateHooks = performInstallSteps(run, steps, handlers, () => unfinishedWaits.length > 0)
  const blocked = unfinishedWaits.flatMap((unfinished) =>
    'failure' in unfinished && unfinished.needsLaterObject ? [unfinished.failure] : [],
  )
  const listed = new Set(manifestsWrittenBy(steps))
  const isInstalled = ({ object }: Manifest): boolean =>
    hookEvents(object).length === 0 || runsOnInstall(hookEvents(object))
  // What no step has written is applied at the end, so that it is still validated.
  const rest = [
    ...new Set(blocked.map(({ manifest }) => manifest).filter((one) => !written.has(one))),
    ...manifests.filter((one) => !listed.has(one) && isInstalled(one)),
  ]
  // An object that a step has already seen is not a duplicate here.
  session.seen.clear()
  createMissingNamespaces(session, rest)
  for (const manifest of rest) applyOne(session, manifest)
  const [first] = unfinishedWaits
  const hasTimedOut = first && 'failure' in first && !first.needsLaterObject
  const misordered = blocked.map((failure) => stalledInstallationFinding(failure, delivery.tool))
  const aboutHooks = [...deletedHookFindings(steps, run.tool), ...awaitedHookFindings(steps, delivery.tool)]
  return {
    history: session.history,
    applied: lastWriteOfEachObject(session.applied.filter(({ manifest }) => !repeated.includes(manifest))),
    rejected: [...new Set(session.rejected)],
    unvalidated: [...new Set(session.unvalidated)].filter((one) => !repeated.includes(one)),
    findings: withoutRepeatedFindings([...session.findings, ...misordered, ...aboutHooks]),
    timedOutStep: hasTimedOut ? { failure: first.failure, deployedBy: delivery.tool } : undefined,
    beforeLateHooks,
    succeededHooks: options.stopsAtFailedWait && first ? [] : hooksDeletedBy(steps).map(([hook]) => hook),
    failedJobSnapshots: run.failedJobSnapshots,
  }
}
