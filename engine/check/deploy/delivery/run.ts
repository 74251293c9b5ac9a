/**
 * The state of one simulated installation or upgrade by kubectl, Helm, Flux or Argo CD (a `DeliveryRun`), and the
 * operations that its steps share: reading and deleting objects, and advancing time.
 */
import { type KubeObject, keyFor } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { run as runWorld } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'
import { collectionPath } from '../../model/applications/api-access.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Deletion, DeliveryFailure, DeliveryObserver, DeliveryResult } from '../../model/applications/delivered.ts'
import type { ToolName } from '../../model/applications/delivery.ts'
import { nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplyOptions, type ApplySession, isRejection, send } from '../apply/apply.ts'
import type { Pacer } from '../readiness/pacing.ts'

export interface StepOptions extends ApplyOptions {
  /** An installation ends at a hook that fails, as that of the real tool does. */
  readonly stopsAtFailedWait?: boolean
  readonly observer?: DeliveryObserver | undefined
  /** Advances the cluster if there is no observer. */
  readonly pacer?: Pacer | undefined
  /** Limits a wait for which the tool has no timeout. By default 15 minutes. */
  readonly timeout?: Millis | undefined
  /**
   * The placeholder objects that kubefold created for those that the manifests need and lack. A failure that they may cause is not an
   * error.
   */
  readonly setup?: Pick<ClusterSetup, 'placeholders' | 'usingPlaceholders'> | undefined
  /** True if kubefold chose the size of the nodes. A Pod that does not fit is then not an error. */
  readonly hasInferredNodes?: boolean | undefined
  /** By their ids, the objects as a real cluster has them before these steps. */
  readonly liveObjects?: Readonly<Record<string, JsonObject>> | undefined
}

export interface DeliveryRun {
  readonly session: ApplySession
  readonly options: StepOptions
  readonly deletions: Deletion[]
  /** Objects that the new revision lacks and that the tool does not delete. */
  readonly leftBehind: DeliveryResult['leftBehind'][number][]
  readonly failures: DeliveryFailure[]
  readonly log: DeliveryResult['log'][number][]
  /** For each Job, the last snapshot of the cluster that shows why its Pods fail. */
  readonly failedJobSnapshots: Map<string, World>
  /** The tool that made the last write. */
  tool: ToolName
}

/** A manifest of a kind that the cluster serves. */
export interface ManifestWithKind {
  readonly manifest: Manifest
  readonly served: ServedKind
}

export const worldOf = ({ session }: DeliveryRun): World => session.history.world

export function logStep(run: DeliveryRun, manifest: Manifest, text: string): void {
  run.log.push({ at: worldOf(run).now, object: titleOf(manifest), text })
}

export const storeKeyOf = ({ manifest, served }: ManifestWithKind): string =>
  keyFor(served.namespaced ? namespaceOf(manifest) : undefined, nameOf(manifest) ?? '')

export const storedObjectOf = ({ server }: World, item: ManifestWithKind): KubeObject | undefined =>
  getObject(server.store, resourceNameOf(item.served), storeKeyOf(item))

export const apiPathOf = ({ manifest, served }: ManifestWithKind): string =>
  `${collectionPath(served, namespaceOf(manifest))}/${encodeURIComponent(nameOf(manifest) ?? '')}`

/** The object as a client reads it, in the manifest's API version. */
export function getLive(run: DeliveryRun, item: ManifestWithKind): JsonObject | undefined {
  if (!storedObjectOf(worldOf(run), item)) return undefined
  const response = send(run.session, 'GET', apiPathOf(item))
  return isRejection(response) ? undefined : (response.body as JsonObject)
}

const TOOL_POLL_INTERVAL = seconds(1)

function poll({ options }: DeliveryRun, start: World, until: Millis, isDone: (world: World) => boolean): World {
  const runTo = options.pacer?.run ?? runWorld
  let world = start
  while (world.now < until && !isDone(world)) world = runTo(world, Math.min(until, world.now + TOOL_POLL_INTERVAL))
  return world
}

/**
 * Runs the cluster until `isDone` or for `duration`, and returns `isDone`. Its result is cached by store revision, so it may read only
 * stored objects.
 */
export function advanceRun(
  run: DeliveryRun,
  duration: Millis,
  isDone: (world: World) => boolean = () => false,
): boolean {
  let judgedRevision = -1
  let answer = false
  const cached = (world: World): boolean => {
    const { revision } = world.server.store
    if (revision !== judgedRevision) answer = isDone(world)
    judgedRevision = revision
    return answer
  }
  const start = worldOf(run)
  if (cached(start)) return true
  const until = start.now + duration
  const advance = run.options.observer?.advance
  const world = advance ? advance(start, until, cached) : poll(run, start, until, cached)
  run.session.history = { ...run.session.history, world }
  return cached(world)
}

export const notifyWriteObserver = (run: DeliveryRun): void => run.options.observer?.onWrite(worldOf(run))

/** Deletes with background propagation, as kubectl, Helm, Flux and Argo CD all do. */
export function deleteInBackground(run: DeliveryRun, item: ManifestWithKind): void {
  send(run.session, 'DELETE', apiPathOf(item), {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    propagationPolicy: 'Background',
  })
  notifyWriteObserver(run)
}

const DELETION_TIMEOUT = minutes(5)

/** False if a finalizer keeps the object. */
export function deleteAndWait(run: DeliveryRun, item: ManifestWithKind): boolean {
  deleteInBackground(run, item)
  return advanceRun(run, DELETION_TIMEOUT, (world) => !storedObjectOf(world, item))
}
