/**
 * Performs the steps of an installation or upgrade (apply, run hooks, wait, delete) against the simulated API server,
 * as kubectl, Helm, Flux or Argo CD would.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { History } from '../../../cluster/history.ts'
import { toolOfManager } from '../../load/steps/tools.ts'
import type { DeliveryFailure, DeliveryResult } from '../../model/applications/delivered.ts'
import type { DeliveryStep, WriteMethod } from '../../model/applications/delivery.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import { kindOf, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import {
  type ApplyPhase,
  createMissingNamespaces,
  kindToWrite,
  newSession,
  PREPARATION_TIME,
  phaseOf,
  servedKindOf,
} from '../apply/apply.ts'
import { checkAdoption } from './adoption.ts'
import { applyOrderFailure, manifestsWrittenBy } from './order.ts'
import { failureAt } from './rejections.ts'
import type { ObjectWrite } from './requests.ts'
import {
  advanceRun,
  type DeliveryRun,
  deleteInBackground,
  getLive,
  logStep,
  type ManifestWithKind,
  type StepOptions,
  storedObjectOf,
  worldOf,
} from './run.ts'
import { type AwaitedObject, isAwaited, isFinished, type UnfinishedWait, waitFor } from './waits.ts'
import { deleteToRecreate, writeObject } from './write.ts'

type Failures = readonly DeliveryFailure[]

type StepOf<Type extends DeliveryStep['type']> = Extract<DeliveryStep, { readonly type: Type }>

/** How objects are written, and what becomes of one that does not finish. An installation handles both in its own way. */
export interface StepHandlers {
  readonly write: (run: DeliveryRun, write: ObjectWrite) => Failures
  readonly onUnfinishedWait: (run: DeliveryRun, unfinished: UnfinishedWait) => Failures
}

export const newDeliveryRun = (history: History, options: StepOptions): DeliveryRun => ({
  session: newSession(history, options),
  options,
  deletions: [],
  leftBehind: [],
  failures: [],
  log: [],
  failedJobSnapshots: new Map(),
  tool: 'kubectl',
})

const withServedKinds = ({ session }: DeliveryRun, manifests: readonly Manifest[]): readonly ManifestWithKind[] =>
  manifests.flatMap((manifest) => {
    const served = servedKindOf(session, manifest)
    return served ? [{ manifest, served }] : []
  })

/** Resolves the kind of a manifest. An unknown kind is added to `failures`, so it ends the upgrade as a rejection does. */
function resolveKindForWrite(
  { session }: DeliveryRun,
  manifest: Manifest,
  failures: DeliveryFailure[],
): ManifestWithKind | undefined {
  const rejectedBefore = session.rejected.length
  const reportedBefore = session.findings.length
  const served = kindToWrite(session, manifest)
  if (session.rejected.length > rejectedBefore)
    failures.push(
      ...session.findings.splice(reportedBefore).map((finding) => ({ cause: 'invalid', manifest, finding }) as const),
    )
  return served && { manifest, served }
}

/** Writes namespaces, CRDs and quotas first, and gives the controllers time to act on new ones. */
function writeAll(
  run: DeliveryRun,
  manifests: readonly Manifest[],
  write: (item: ManifestWithKind) => Failures,
): Failures {
  const failures: DeliveryFailure[] = []
  const writePhase = (phase: ApplyPhase): void => {
    for (const manifest of manifests.filter((one) => phaseOf(one) === phase)) {
      const item = resolveKindForWrite(run, manifest, failures)
      if (item) failures.push(...write(item))
    }
  }
  const { revision } = worldOf(run).server.store
  // `seen` detects duplicates. Another step may write the same object again, as with a hook for two events.
  run.session.seen.clear()
  writePhase('namespaces')
  createMissingNamespaces(run.session, manifests)
  writePhase('preparation')
  if (worldOf(run).server.store.revision !== revision) advanceRun(run, PREPARATION_TIME)
  writePhase('rest')
  return failures
}

function keepExisting(run: DeliveryRun, item: ManifestWithKind): Failures {
  run.session.applied.push({ ...item, object: getLive(run, item) as unknown as KubeObject })
  return []
}

function performApply(run: DeliveryRun, step: StepOf<'apply'>, { write }: StepHandlers): Failures {
  const { manifests, methodOf, owner, onlyCreates, isAtomic: needsDryRunFirst, previous = [] } = step
  const old = new Map(previous.map((manifest) => [objectIdOf(manifest), manifest]))
  const writeOf = (item: ManifestWithKind): ObjectWrite => ({
    ...item,
    method: methodOf(item.manifest),
    owner,
    previous: old.get(objectIdOf(item.manifest)),
  })
  const isKept = (item: ManifestWithKind): boolean =>
    onlyCreates === true && storedObjectOf(worldOf(run), item) !== undefined
  if (manifests[0]) run.tool = toolOfManager(methodOf(manifests[0]).manager)
  // Nothing is written unless a dry run accepts all objects.
  if (needsDryRunFirst) {
    const tried = withServedKinds(run, manifests).filter((item) => !isKept(item))
    createMissingNamespaces(run.session, manifests)
    const refused = tried.flatMap((item) => writeObject(run, writeOf(item), { isDryRun: true }))
    if (refused.length > 0) return refused
  }
  return writeAll(run, manifests, (item) => (isKept(item) ? keepExisting(run, item) : write(run, writeOf(item))))
}

/** Deleting a hook of these kinds loses data, so it is reported, unlike the deletion of other hooks. */
const STATEFUL_HOOK_KINDS = [
  'PersistentVolumeClaim',
  'PersistentVolume',
  'Namespace',
  'CustomResourceDefinition',
  'StatefulSet',
]

function waitForAll(
  run: DeliveryRun,
  items: readonly AwaitedObject[],
  timeout: number | undefined,
  { onUnfinishedWait }: StepHandlers,
): Failures {
  return waitFor(run, items, timeout).flatMap((unfinished) => onUnfinishedWait(run, unfinished))
}

function performHooks(
  run: DeliveryRun,
  step: StepOf<'hook'>,
  later: readonly DeliveryStep[],
  handlers: StepHandlers,
): Failures {
  const { hookPhase, manifests, deletesBefore, timeout } = step
  const methodOf = (manifest: Manifest): WriteMethod =>
    typeof step.method === 'function' ? step.method(manifest) : step.method
  const awaited: AwaitedObject[] = []
  const refused = writeAll(run, manifests, (item) => {
    const { manifest } = item
    const method = methodOf(manifest)
    run.tool = toolOfManager(method.manager)
    // Helm waits for no other kinds. Argo CD does, and adds a step for them.
    const runsToCompletion = isAwaited(item) && ['Job', 'Pod'].includes(kindOf(manifest))
    const failure =
      runsToCompletion && applyOrderFailure(worldOf(run), run.tool, manifest, hookPhase, manifestsWrittenBy(later))
    if (failure)
      return handlers.onUnfinishedWait(run, { item: { ...item, hookPhase }, failure, needsLaterObject: true })
    // A hook with generateName gets a new name in each run, for which the checker has one fixed name.
    const isFresh = deletesBefore(manifest) || writtenMetadata(manifest.object).generateName !== undefined
    const isReported = STATEFUL_HOOK_KINDS.includes(kindOf(manifest))
    const stuck = isFresh ? deleteToRecreate(run, item, isReported) : []
    const failures = stuck.length > 0 ? stuck : handlers.write(run, { ...item, method })
    if (runsToCompletion) awaited.push({ ...item, hookPhase })
    return failures
  })
  if (refused.length > 0) return refused
  for (const { manifest } of awaited)
    logStep(run, manifest, `${run.tool} waits for the ${hookPhase} hook ${titleOf(manifest)}`)
  return waitForAll(run, awaited, timeout, handlers)
}

function performWait(
  run: DeliveryRun,
  { manifests, timeout }: StepOf<'wait'>,
  later: readonly DeliveryStep[],
  handlers: StepHandlers,
): Failures {
  const items = withServedKinds(run, manifests)
    .filter(isAwaited)
    .map((item) => ({ ...item, hookPhase: undefined }))
  const written = manifestsWrittenBy(later)
  const blocked = items.flatMap((item): readonly UnfinishedWait[] => {
    // A DaemonSet may have no Pods at all.
    if (kindOf(item.manifest) === 'DaemonSet' || isFinished(worldOf(run), item)) return []
    const failure = applyOrderFailure(worldOf(run), run.tool, item.manifest, undefined, written)
    return failure ? [{ item, failure, needsLaterObject: true }] : []
  })
  if (blocked.length > 0) return blocked.flatMap((unfinished) => handlers.onUnfinishedWait(run, unfinished))
  return waitForAll(run, items, timeout, handlers)
}

function performDelete(run: DeliveryRun, { manifests, isHook }: StepOf<'delete'>): Failures {
  for (const manifest of manifests) {
    const [item] = withServedKinds(run, [manifest])
    // A custom resource without a CRD is in the real cluster only.
    const unstored = isCustomResource(manifest) ? (manifest.object as unknown as KubeObject) : undefined
    const object = item ? storedObjectOf(worldOf(run), item) : unstored
    if (!object) continue
    if (!isHook || STATEFUL_HOOK_KINDS.includes(kindOf(manifest))) {
      run.deletions.push({ manifest, object, at: worldOf(run).now, isRecreated: false })
      logStep(run, manifest, `${titleOf(manifest)} is deleted`)
    }
    if (item) deleteInBackground(run, item)
  }
  return []
}

/** @param later The steps that follow it. */
export function performStep(
  run: DeliveryRun,
  step: DeliveryStep,
  later: readonly DeliveryStep[],
  handlers: StepHandlers,
): Failures {
  switch (step.type) {
    case 'adopt':
      return withServedKinds(run, step.manifests).flatMap((item) => checkAdoption(run, item, step.owner))
    case 'apply':
      return performApply(run, step, handlers)
    case 'hook':
      return performHooks(run, step, later, handlers)
    case 'wait':
      return performWait(run, step, later, handlers)
    case 'delete':
      return performDelete(run, step)
    case 'keep':
      if (step.blocksSync) return [failureAt('invalid', step.manifests[0]!, [], { type: step.blocksSync })]
      run.leftBehind.push(...step.manifests.map((manifest) => ({ manifest, reason: step.reason })))
      return []
  }
}

function failUnlessSimulationLimitation(run: DeliveryRun, unfinished: UnfinishedWait): Failures {
  if ('failure' in unfinished) return [unfinished.failure]
  logStep(
    run,
    unfinished.item.manifest,
    `${titleOf(unfinished.item.manifest)} is assumed to succeed: ${unfinished.simulationLimitation}`,
  )
  return []
}

const STOP_ON_FAILURE: StepHandlers = {
  write: (run, write) => writeObject(run, write),
  onUnfinishedWait: failUnlessSimulationLimitation,
}

/** A hook can be written for several events. Its last version counts. */
export const lastWriteOfEachObject = (applied: readonly AppliedManifest[]): readonly AppliedManifest[] => [
  ...new Map(applied.map((one) => [`${objectIdOf(one.manifest)} ${one.object.metadata.name}`, one])).values(),
]

export function runSteps(history: History, steps: readonly DeliveryStep[], options: StepOptions = {}): DeliveryResult {
  const run = newDeliveryRun(history, options)
  for (const [index, step] of steps.entries()) {
    run.failures.push(...performStep(run, step, steps.slice(index + 1), STOP_ON_FAILURE))
    if (run.failures.length > 0) break
  }
  const { session, deletions, leftBehind, failures, log } = run
  const { applied, unvalidated, findings } = session
  return {
    history: session.history,
    applied: lastWriteOfEachObject(applied),
    unvalidated: [...new Set(unvalidated)],
    deletions,
    leftBehind,
    failures,
    findings,
    log,
  }
}
