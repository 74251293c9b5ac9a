/**
 * Reduction: a moment counts for a fault only if something that the fault can affect has changed since the last one.
 *
 * Between two such changes the fault finds its target, and all that depends on it, in the same state. The moments in
 * between differ only in how long it is until the next change, so the first and the last of them are the extremes.
 */
import { targetTypeOf } from '../../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../../search/faults/kinds.ts'
import { memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { hasSorted } from '../../../../std/sorted.ts'
import { type CheckFile, conditionsOf } from '../../file/check-file.ts'
import { type Independence, startsAfterLastFault } from './independence.ts'
import { type Change, type Instant, MESSAGE_TIME, type Trace } from './trace.ts'

export type Relevance = (change: Change) => boolean

/** Accepts every change except the work of a controller. */
const ANY_STATE: Relevance = ({ type }) => type !== 'activity' && type !== 'write'

const ONLY_CLUSTER: Relevance = ({ type }) => type === 'step' || type === 'cluster'

/** For a fault that has no effect but on the time at which the run, or its last fault, ends. */
export const relevanceWithoutEffect = (check: CheckFile): Relevance =>
  startsAfterLastFault(check) ? ANY_STATE : ONLY_CLUSTER

/**
 * For each write of a controller, the event that sets it off, or else the write itself. A fault that begins between the
 * two is too late to hold the write back.
 */
const causesOfWrites = memoize(({ instants }: Trace): ReadonlySet<Change> => {
  const all = instants.flatMap(({ at, changes }) =>
    changes.flatMap((change) => ('client' in change ? { at, change } : [])),
  )
  const causes = new Set<Change>()
  for (const ofClient of groupBy(all, ({ change }) => change.client).values()) {
    let lastWrite = Number.NEGATIVE_INFINITY
    let sinceLastWrite: typeof all = []
    for (const one of ofClient) {
      if (one.at > lastWrite) sinceLastWrite.push(one)
      if (one.change.type !== 'write') continue
      causes.add((sinceLastWrite.find(({ at }) => one.at - at <= MESSAGE_TIME) ?? one).change)
      lastWrite = one.at
      sinceLastWrite = []
    }
  }
  return causes
}, 4)

/**
 * This controller acts when heartbeats are missing, so a fault can make it write at a time at which it otherwise would
 * not.
 */
const ACTS_ON_SILENCE = 'node-lifecycle-controller'

/** A fault shows from the controller's next piece of work until its own end, whatever the expectations do before that. */
function relevanceForController(trace: Trace, controller: string): Relevance {
  const common = relevanceWithoutEffect(trace.run.check)
  const causes = causesOfWrites(trace)
  return (change) =>
    common(change) ||
    (change.type === 'monitor' && controller === ACTS_ON_SILENCE) ||
    ('client' in change && change.client === controller && causes.has(change))
}

export function relevanceOf(
  trace: Trace,
  { groupOf, mayAffect }: Independence,
  kind: FaultKind,
  target: string,
  { pods, world }: Instant,
): Relevance {
  if (targetTypeOf(kind) === 'controller') return relevanceForController(trace, target)
  const { check } = trace.run
  const own = pods.get(target)
  const ofCluster = relevanceWithoutEffect(check)
  const common: Relevance = (change) =>
    ofCluster(change) || (change.type === 'monitor' && (!own || mayAffect(own.workload, change.expectation)))
  const seesRoutes = check.expect.flatMap(conditionsOf).some(({ view }) => view !== 'api')
  const withPods =
    (isRelevant: (change: Extract<Change, { type: 'pod' }>) => boolean): Relevance =>
    (change) =>
      common(change) || (change.type === 'routes' && seesRoutes) || (change.type === 'pod' && isRelevant(change))
  if (own) {
    const group = groupOf(own.workload)
    return withPods(({ pod, workload, changesAvailability }) =>
      changesAvailability ? groupOf(workload) === group : pod === target,
    )
  }
  // The target of a network partition is two nodes: `node-1 node-2`.
  const nodes = target.split(' ')
  if (!nodes.every((node) => hasSorted(world.machines, node))) return ANY_STATE
  // Without its kubelet, the containers of a node go on as they are until it has something to do.
  if (kind === 'KubeletCrash')
    return (change) => common(change) || (change.type === 'pod' && nodes.includes(change.node))
  return withPods(({ node, changesAvailability }) => changesAvailability || nodes.includes(node))
}
