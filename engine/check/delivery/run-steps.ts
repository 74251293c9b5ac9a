/**
 * Performs the steps of an installation or upgrade (apply, run hooks, wait, delete) against the simulated API server, as kubectl, Helm,
 * Flux or Argo CD would. A stall is a hook or workload that the tool waits for and that never finishes. A `World` is a snapshot of the
 * simulated cluster.
 */
import type { KubeObject } from '../../api/object.ts'
import type { History } from '../../cluster/history.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import {
  type Applied,
  createMissingNamespaces,
  kindToWrite,
  newSession,
  PREPARATION_TIME,
  phaseOf,
  servedKindOf,
} from '../manifests/apply.ts'
import { kindOf, objectIdOf, titleOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { isCustomResource } from '../manifests/unknown-kind.ts'
import { checkAdoption } from './adoption.ts'
import type { Delivered, DeliveryFailure } from './delivered.ts'
import type { Step, WriteMethod } from './delivery.ts'
import { orderFailure, writtenBy } from './order.ts'
import type { Write } from './requests.ts'
import { advance, deleteItem, getLive, type Item, note, type Run, type StepOptions, storedIn, worldOf } from './run.ts'
import { toolOfManager } from './tools.ts'
import { type Awaited, isFinished, isWorkload, type Stall, waitFor } from './waits.ts'
import { deleteToRecreate, writeObject } from './write.ts'

type Failures = readonly DeliveryFailure[]

type StepOf<Type extends Step['type']> = Extract<Step, { readonly type: Type }>

/** How objects are written, and what becomes of one that does not finish. An installation handles both in its own way. */
export interface Strategy {
  readonly write: (run: Run, write: Write) => Failures
  readonly onStall: (run: Run, stall: Stall) => Failures
}

export const newRun = (history: History, options: StepOptions): Run => ({
  session: newSession(history, options),
  options,
  deletions: [],
  leftBehind: [],
  failures: [],
  log: [],
  jobEvidence: new Map(),
  tool: 'kubectl',
})

const itemsOf = ({ session }: Run, manifests: readonly Manifest[]): readonly Item[] =>
  manifests.flatMap((manifest) => {
    const served = servedKindOf(session, manifest)
    return served ? [{ manifest, served }] : []
  })

/** Resolves the kind of a manifest. An unknown kind is added to `failures`, so it ends the upgrade as a rejection does. */
function writableItem({ session }: Run, manifest: Manifest, failures: DeliveryFailure[]): Item | undefined {
  const [rejected, reported] = [session.rejected.length, session.findings.length]
  const served = kindToWrite(session, manifest)
  if (session.rejected.length > rejected)
    failures.push(
      ...session.findings.splice(reported).map((finding) => ({ cause: 'invalid', manifest, finding }) as const),
    )
  return served && { manifest, served }
}

/** Writes namespaces, CRDs and quotas first, and gives the controllers time to act on new ones. */
function writeAll(run: Run, manifests: readonly Manifest[], write: (item: Item) => Failures): Failures {
  const failures: DeliveryFailure[] = []
  const writePhase = (phase: number): void => {
    for (const manifest of manifests.filter((one) => phaseOf(one) === phase)) {
      const item = writableItem(run, manifest, failures)
      if (item) failures.push(...write(item))
    }
  }
  const { revision } = worldOf(run).server.store
  run.session.seen.clear()
  writePhase(0)
  createMissingNamespaces(run.session, manifests)
  writePhase(1)
  if (worldOf(run).server.store.revision !== revision) advance(run, PREPARATION_TIME)
  writePhase(2)
  return failures
}

function keepExisting(run: Run, item: Item): Failures {
  run.session.applied.push({ ...item, object: getLive(run, item) as unknown as KubeObject })
  return []
}

function apply(run: Run, step: StepOf<'apply'>, { write }: Strategy): Failures {
  const { manifests, methodOf, owner, onlyCreates, isAtomic, previous = [] } = step
  const old = new Map(previous.map((manifest) => [objectIdOf(manifest), manifest]))
  const writeOf = (item: Item): Write => ({
    ...item,
    method: methodOf(item.manifest),
    owner,
    previous: old.get(objectIdOf(item.manifest)),
  })
  const isKept = (item: Item): boolean => onlyCreates === true && storedIn(worldOf(run), item) !== undefined
  if (manifests[0]) run.tool = toolOfManager(methodOf(manifests[0]).manager)
  if (isAtomic) {
    const tried = itemsOf(run, manifests).filter((item) => !isKept(item))
    createMissingNamespaces(run.session, manifests)
    const refused = tried.flatMap((item) => writeObject(run, writeOf(item), true))
    if (refused.length > 0) return refused
  }
  return writeAll(run, manifests, (item) => (isKept(item) ? keepExisting(run, item) : write(run, writeOf(item))))
}

/** Deleting a hook of these kinds loses data. */
const HOLDS_DATA = ['PersistentVolumeClaim', 'PersistentVolume', 'Namespace', 'CustomResourceDefinition', 'StatefulSet']

function waitForAll(run: Run, items: readonly Awaited[], timeout: number | undefined, { onStall }: Strategy): Failures {
  return waitFor(run, items, timeout).flatMap((stall) => onStall(run, stall))
}

function runHooks(run: Run, step: StepOf<'hook'>, later: readonly Step[], strategy: Strategy): Failures {
  const { event, manifests, deletesBefore, timeout } = step
  const methodOf = (manifest: Manifest): WriteMethod =>
    typeof step.method === 'function' ? step.method(manifest) : step.method
  const awaited: Awaited[] = []
  const refused = writeAll(run, manifests, (item) => {
    const { manifest } = item
    const method = methodOf(manifest)
    run.tool = toolOfManager(method.manager)
    // Helm waits for no other kinds. Argo CD does, and adds a step for them.
    const runsToCompletion = isWorkload(item) && ['Job', 'Pod'].includes(kindOf(manifest))
    const failure = runsToCompletion && orderFailure(worldOf(run), run.tool, manifest, event, writtenBy(later))
    if (failure) return strategy.onStall(run, { item: { ...item, event }, failure, isMisordered: true })
    // A hook with generateName gets a new name in each run, for which the checker has one fixed name.
    const isFresh = deletesBefore(manifest) || jsonAtPath(manifest.object, 'metadata', 'generateName') !== undefined
    const stuck = isFresh ? deleteToRecreate(run, item, HOLDS_DATA.includes(kindOf(manifest))) : []
    const failures = stuck.length > 0 ? stuck : strategy.write(run, { ...item, method })
    if (runsToCompletion) awaited.push({ ...item, event })
    return failures
  })
  if (refused.length > 0) return refused
  for (const { manifest } of awaited) note(run, `${run.tool} waits for the ${event} hook ${titleOf(manifest)}`)
  return waitForAll(run, awaited, timeout, strategy)
}

function wait(run: Run, { manifests, timeout }: StepOf<'wait'>, later: readonly Step[], strategy: Strategy): Failures {
  const items = itemsOf(run, manifests)
    .filter(isWorkload)
    .map((item) => ({ ...item, event: undefined }))
  const written = writtenBy(later)
  const blocked = items.flatMap((item): readonly Stall[] => {
    // A DaemonSet may have no Pods at all.
    if (kindOf(item.manifest) === 'DaemonSet' || isFinished(worldOf(run), item)) return []
    const failure = orderFailure(worldOf(run), run.tool, item.manifest, undefined, written)
    return failure ? [{ item, failure, isMisordered: true }] : []
  })
  if (blocked.length > 0) return blocked.flatMap((stall) => strategy.onStall(run, stall))
  return waitForAll(run, items, timeout, strategy)
}

function remove(run: Run, { manifests, isHook }: StepOf<'delete'>): Failures {
  for (const manifest of manifests) {
    const [item] = itemsOf(run, [manifest])
    // A custom resource without a CRD is in the real cluster only.
    const unstored = isCustomResource(manifest) ? (manifest.object as unknown as KubeObject) : undefined
    const object = item ? storedIn(worldOf(run), item) : unstored
    if (!object) continue
    if (!isHook || HOLDS_DATA.includes(kindOf(manifest))) {
      run.deletions.push({ manifest, object, at: worldOf(run).now, isRecreated: false })
      note(run, `${titleOf(manifest)} is deleted`)
    }
    if (item) deleteItem(run, item)
  }
  return []
}

/** @param later The steps that follow it. */
export function performStep(run: Run, step: Step, later: readonly Step[], strategy: Strategy): Failures {
  switch (step.type) {
    case 'adopt':
      return itemsOf(run, step.manifests).flatMap((item) => checkAdoption(run, item, step.owner))
    case 'apply':
      return apply(run, step, strategy)
    case 'hook':
      return runHooks(run, step, later, strategy)
    case 'wait':
      return wait(run, step, later, strategy)
    case 'delete':
      return remove(run, step)
    case 'keep':
      run.leftBehind.push(...step.manifests.map((manifest) => ({ manifest, reason: step.reason })))
      return []
  }
}

function endUnlessDoubtful(run: Run, stall: Stall): Failures {
  if ('failure' in stall) return [stall.failure]
  note(run, `${titleOf(stall.item.manifest)} is assumed to succeed: ${stall.doubt}`)
  return []
}

const STOP_ON_FAILURE: Strategy = { write: (run, write) => writeObject(run, write), onStall: endUnlessDoubtful }

/** A hook can be written for several events. Its last version counts. */
export const lastOfEach = (applied: readonly Applied[]): readonly Applied[] => [
  ...new Map(applied.map((one) => [`${objectIdOf(one.manifest)} ${one.object.metadata.name}`, one])).values(),
]

export function runSteps(history: History, steps: readonly Step[], options: StepOptions = {}): Delivered {
  const run = newRun(history, options)
  for (const [index, step] of steps.entries()) {
    run.failures.push(...performStep(run, step, steps.slice(index + 1), STOP_ON_FAILURE))
    if (run.failures.length > 0) break
  }
  const { session, deletions, leftBehind, failures, log } = run
  const { applied, unvalidated, findings } = session
  return {
    history: session.history,
    applied: lastOfEach(applied),
    unvalidated: [...new Set(unvalidated)],
    deletions,
    leftBehind,
    failures,
    findings,
    log,
  }
}
