/** Describes a cluster and the Pods of one workload without simulating them, for the tests of the root causes. */

import { nodes } from '../../../cluster/presets/cluster.ts'
import type { World } from '../../../cluster/world.ts'
import type { WorkloadSymptom } from '../../../diagnosis/outages/explain.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import type { Track } from '../../deploy/monitor/tracks.ts'
import { deployedWorkloadsOf } from '../../deploy/monitor/workload.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { applyValid, deployment, type Fields, labelled, object, tracedManifestsOf } from '../fixtures.ts'
import type { LocatedCause, ScenarioBaseline } from './experiment.ts'
import { locateCause } from './locate.ts'

interface Situation {
  readonly objects?: readonly Fields[]
  /** The node of each Pod. Zone "a" has node-1 and node-2, and zone "b" has node-3. */
  readonly on?: readonly string[]
  /** The status of each Pod. */
  readonly status?: object
  readonly imageRules?: readonly object[]
  readonly isRollout?: boolean
  readonly hasInferredNodes?: boolean
}

export const zonedNode = (name: string, zone: string, spec: object = {}): Fields =>
  labelled({ 'topology.kubernetes.io/zone': zone }, object('v1', 'Node', name, { spec }))

const ZONED_NODES = [zonedNode('node-1', 'a'), zonedNode('node-2', 'a'), zonedNode('node-3', 'b')]

/** An Event about the first Pod. */
export const podEvent = (reason: string, message: string): Fields =>
  object('v1', 'Event', 'web', {
    involvedObject: { kind: 'Pod', namespace: 'default', name: 'web-0', uid: 'web-0' },
    reason,
    message,
  })

interface Stall {
  readonly baseline: ScenarioBaseline
  readonly world: World
  readonly track: Track
  readonly isRollout: boolean
}

export function stallOf({
  objects = [deployment()],
  on = ['node-1', 'node-1'],
  status,
  imageRules = [],
  isRollout = false,
  hasInferredNodes = true,
}: Situation): Stall {
  const cluster = applyValid(tracedManifestsOf(ZONED_NODES), startCluster(NO_NODES, 1, nodes(3)))
  const { history, applied } = applyValid(tracedManifestsOf(objects), cluster.history)
  const { world } = history
  const workload = deployedWorkloadsOf(applied)[0]!
  const pods = on.map((nodeName, index) => ({
    metadata: { uid: `web-${index}`, namespace: 'default', labels: workload.labels },
    spec: { ...workload.spec, nodeName },
    status,
  }))
  const uids = new Set(pods.map(({ metadata }) => metadata.uid))
  const track = { workload, initialPods: pods, pods, uids, entries: [], points: [{ at: 0 }], progressAt: world.now }
  const baseline = {
    world,
    hasInferredNodes,
    deployed: { applied, setup: { input: indexManifests([]) }, images: { rules: imageRules } },
  }
  return { baseline, world, track, isRollout } as unknown as Stall
}

export const causeOfSymptom = ({ baseline, world, track }: Stall, symptom: WorkloadSymptom): LocatedCause | undefined =>
  locateCause({ baseline, monitor: { world } }, track, symptom)
