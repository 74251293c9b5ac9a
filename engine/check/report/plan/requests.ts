/** Sums the CPU, memory and storage requests of an application, without Jobs and CronJobs. */
import { resourceNameOf } from '../../../api/schema-table.ts'
import type {
  LimitRange,
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  Pod,
  StatefulSet,
} from '../../../api/types.generated.ts'
import { withDefaults } from '../../../apiserver/admission/limit-ranger.ts'
import { podRequests } from '../../../scheduler/pod-requests.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { sum } from '../../../std/lists.ts'
import { parseQuantity, valueOfQuantity } from '../../../std/quantity.ts'
import { storedFormOf } from '../../deploy/calls/defaulted.ts'
import { builtInKindOf, isBuiltIn } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { Requests } from '../../model/results/change-result.ts'
import { storedObject } from '../../rules/lints/input/lint-input.ts'
import type { DesiredState } from './revision.ts'

/**
 * A manifest without `spec.replicas` leaves the count to others.
 *
 * An autoscaled workload counts with the minimum of its autoscaler.
 */
function replicasOf({ manifest, namespace, name, replicas }: Workload, world: DesiredState['world']): number {
  const served = builtInKindOf(manifest)
  if (!served || jsonAtPath(manifest.object, 'spec', 'replicas') !== undefined) return replicas
  const stored = jsonAtPath(storedObject(world, resourceNameOf(served), namespace, name), 'spec', 'replicas')
  return typeof stored === 'number' ? Math.max(stored, replicas) : replicas
}

/** A DaemonSet that was not simulated counts one Pod for each node, or one if there are no nodes. */
export function podCountOf(workload: Workload, { world }: DesiredState): number {
  const { object, namespace, name } = workload
  if (object.kind !== 'DaemonSet') return replicasOf(workload, world)
  const desired = jsonAtPath(
    storedObject(world, 'daemonsets.apps', namespace, name),
    'status',
    'desiredNumberScheduled',
  )
  if (world.machines.size === 0) return 1
  return typeof desired === 'number' ? desired : world.machines.size
}

export const longRunningWorkloadsOf = ({ applicationObjects }: DesiredState): readonly Workload[] =>
  indexManifests(applicationObjects).workloads.filter(
    ({ object, spec }) => object.kind !== 'Job' && object.kind !== 'CronJob' && spec.containers,
  )

/** Requests default to limits, and then to the values of LimitRanges. */
function admittedPod({ manifest, spec, namespace }: Workload, state: DesiredState): Pod {
  const object = { apiVersion: 'v1', kind: 'Pod', metadata: { namespace }, spec } as unknown as typeof manifest.object
  const ranges = state.all<LimitRange>('LimitRange').filter(({ metadata }) => metadata.namespace === namespace)
  return ranges.reduce(withDefaults, storedFormOf({ ...manifest, object }) as Pod)
}

function bytesOf(spec: PersistentVolumeClaimSpec | undefined): number {
  const quantity = parseQuantity(spec?.resources?.requests?.storage ?? '')
  return quantity ? valueOfQuantity(quantity) : 0
}

/** The claims that one template of a StatefulSet gives. */
interface ClaimGroup {
  readonly count: number
  readonly bytes: number
  readonly policy: StatefulSet['spec']['persistentVolumeClaimRetentionPolicy']
}

const claimGroupsOf = (state: DesiredState): ReadonlyMap<string, ClaimGroup> =>
  new Map(
    longRunningWorkloadsOf(state).flatMap(({ object, namespace, name, replicas: count }) => {
      const { volumeClaimTemplates = [], persistentVolumeClaimRetentionPolicy: policy } = (object as StatefulSet).spec
      return volumeClaimTemplates.map(
        ({ metadata, spec }) =>
          [`${namespace}/${name} ${metadata?.name}`, { count, bytes: bytesOf(spec), policy }] as const,
      )
    }),
  )

/** By default, the claims of a StatefulSet outlive the Pods that it removes. */
function retainedBytes(earlier: DesiredState, groups: ReadonlyMap<string, ClaimGroup>): number {
  const retained = [...claimGroupsOf(earlier)].map(([key, { count, bytes, policy }]) => {
    const now = groups.get(key)
    const isDeleted = (now ? now.policy?.whenScaled : policy?.whenDeleted) === 'Delete'
    return isDeleted ? 0 : Math.max(0, count - (now?.count ?? 0)) * bytes
  })
  return sum(retained)
}

/** @param earlier The state that this one follows. */
export function totalRequests(state: DesiredState, earlier?: DesiredState): Requests {
  const pods = longRunningWorkloadsOf(state).map((workload) => {
    const { cpu = 0, memory = 0 } = podRequests(admittedPod(workload, state)).requests
    const storage = sum(
      (workload.spec.volumes ?? []).map(({ ephemeral }) => bytesOf(ephemeral?.volumeClaimTemplate?.spec)),
    )
    const count = podCountOf(workload, state)
    return { cpu: cpu * count, memory: memory * count, storage: storage * count }
  })
  const claims = state.applicationObjects
    .filter((manifest) => isBuiltIn(manifest, 'PersistentVolumeClaim'))
    .map(storedFormOf) as PersistentVolumeClaim[]
  const groups = claimGroupsOf(state)
  return {
    milliCpu: sum(pods.map(({ cpu }) => cpu)),
    memoryBytes: sum(pods.map(({ memory }) => memory)),
    storageBytes: sum([
      ...pods.map(({ storage }) => storage),
      ...claims.map(({ spec }) => bytesOf(spec)),
      ...[...groups.values()].map(({ count, bytes }) => count * bytes),
      earlier ? retainedBytes(earlier, groups) : 0,
    ]),
  }
}
