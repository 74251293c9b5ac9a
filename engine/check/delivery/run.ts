/**
 * The state of one simulated installation or upgrade by kubectl, Helm, Flux or Argo CD (a `Run`), and the operations that its steps
 * share: reading and deleting objects, and advancing time. A `World` is a snapshot of the simulated cluster.
 */
import { type KubeObject, keyFor } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import { run as runWorld } from '../../cluster/run.ts'
import type { World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import type { Planning } from '../cluster/planning.ts'
import { type ApplyOptions, collectionPath, isRejection, type Session, send } from '../manifests/apply.ts'
import { nameOf, namespaceOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Deletion, Delivered, DeliveryFailure, Observer } from './delivered.ts'
import type { ToolName } from './delivery.ts'

export interface StepOptions extends ApplyOptions {
  readonly observer?: Observer | undefined
  /** Limits a wait for which the tool has no timeout. By default 15 minutes. */
  readonly timeout?: Millis | undefined
  /**
   * The placeholder objects that kubefold created for those that the manifests need and lack. A failure that they may cause is not an
   * error.
   */
  readonly planning?: Pick<Planning, 'placeholders' | 'usingPlaceholders'> | undefined
  /** True if kubefold chose the size of the nodes. A Pod that does not fit is then not an error. */
  readonly hasInferredNodes?: boolean | undefined
}

export interface Run {
  readonly session: Session
  readonly options: StepOptions
  readonly deletions: Deletion[]
  readonly leftBehind: Delivered['leftBehind'][number][]
  readonly failures: DeliveryFailure[]
  readonly log: Delivered['log'][number][]
  /** For each Job, the last snapshot of the cluster that shows why its Pods fail. */
  readonly jobEvidence: Map<string, World>
  /** The tool that made the last write. */
  tool: ToolName
}

/** A manifest of a kind that the cluster serves. */
export interface Item {
  readonly manifest: Manifest
  readonly served: ServedKind
}

export const worldOf = ({ session }: Run): World => session.history.world

export const note = (run: Run, text: string): void => void run.log.push({ at: worldOf(run).now, text })

export const keyOfItem = ({ manifest, served }: Item): string =>
  keyFor(served.namespaced ? namespaceOf(manifest) : undefined, nameOf(manifest) ?? '')

export const storedIn = ({ server }: World, item: Item): KubeObject | undefined =>
  getObject(server.store, resourceNameOf(item.served), keyOfItem(item))

export const pathOfItem = ({ manifest, served }: Item): string =>
  `${collectionPath(served, namespaceOf(manifest))}/${encodeURIComponent(nameOf(manifest) ?? '')}`

/** The object as a client reads it, in the manifest's API version. */
export function getLive(run: Run, item: Item): JsonObject | undefined {
  if (!storedIn(worldOf(run), item)) return undefined
  const response = send(run.session, 'GET', pathOfItem(item))
  return isRejection(response) ? undefined : (response.body as JsonObject)
}

const POLL_INTERVAL = seconds(1)

function poll(start: World, until: Millis, isDone: (world: World) => boolean): World {
  let world = start
  while (world.now < until && !isDone(world)) world = runWorld(world, Math.min(until, world.now + POLL_INTERVAL))
  return world
}

/**
 * Runs the cluster until `isDone` or for `duration`, and returns `isDone`. Its result is cached by store revision, so it may read only
 * stored objects.
 */
export function advance(run: Run, duration: Millis, isDone: (world: World) => boolean = () => false): boolean {
  let [revision, answer] = [-1, false]
  const cached = (world: World): boolean => {
    if (world.server.store.revision !== revision) [revision, answer] = [world.server.store.revision, isDone(world)]
    return answer
  }
  const start = worldOf(run)
  if (cached(start)) return true
  const world = (run.options.observer?.advance ?? poll)(start, start.now + duration, cached)
  run.session.history = { ...run.session.history, world }
  return cached(world)
}

export const announceWrite = (run: Run): void => run.options.observer?.onWrite(worldOf(run))

/** Deletes with background propagation, as kubectl, Helm, Flux and Argo CD all do. */
export function deleteItem(run: Run, item: Item): void {
  send(run.session, 'DELETE', pathOfItem(item), {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    propagationPolicy: 'Background',
  })
  announceWrite(run)
}

const DELETION_TIMEOUT = minutes(5)

/** False if a finalizer keeps the object. */
export function deleteAndWait(run: Run, item: Item): boolean {
  deleteItem(run, item)
  return advance(run, DELETION_TIMEOUT, (world) => !storedIn(world, item))
}
