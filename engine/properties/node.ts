/** Properties of the actual state of machines and their network, independent of what the API reports. */

import type { KubeObject } from '../api/object.ts'
import { isTcp } from '../api/port-protocol.ts'
import type { Pod, Service } from '../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../api/well-known-names.ts'
import { machinesOf } from '../cluster/network.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, listObjects, objectsByIndex } from '../etcd/store.ts'
import { uidOnMachine } from '../kinds/core/pod/pod-state.ts'
import { containersIn, recordsIn, type StoredPod } from '../node/kubelet/compact-pod.ts'
import { isFinished } from '../node/kubelet/pod-record.ts'
import type { Machine } from '../node/machine-state.ts'
import { connect } from '../node/network/trace.ts'
import { always, eventually, type Property, sometimes, type Violation } from '../search/property.ts'
import { getSorted, hasSorted, sortedValues } from '../std/sorted.ts'
import { minutes } from '../std/time.ts'
import { hasNodes, isRunningPodDeleted } from './preconditions.ts'

/** Reads compact Pod state without expanding it. */
const runningNames = (podState: StoredPod): readonly string[] =>
  containersIn(podState)
    .filter(({ state }) => state === 'running')
    .map(({ name }) => name)

/** The name of a container that has two running instances. */
function runningTwice(world: World, pod: Pod): string | undefined {
  const machine = getSorted(world.machines, pod.spec.nodeName ?? '')
  const podState = machine && getSorted(machine.pods, uidOnMachine(pod))
  const names = podState ? runningNames(podState) : []
  return names.find((name, at) => names.indexOf(name) !== at)
}

function orphanedPods(world: World, machine: Machine): readonly Violation[] {
  const { name } = machine
  const boundUids = new Set(objectsByIndex(storeOf(world), 'pods', 'node', name).map(uidOnMachine))
  return recordsIn(machine)
    .filter((record) => !boundUids.has(record.pod.metadata.uid) && runningNames(record).length > 0)
    .map(({ pod }) => ({
      object: `Machine ${name}`,
      message: `it still runs ${pod.metadata.namespace}/${pod.metadata.name}`,
    }))
}

function allocationMismatch(machine: Machine): readonly Violation[] {
  const { name, allocated: held } = machine
  const active = recordsIn(machine).filter((record) => !isFinished(record)).length
  return held.pods === active
    ? []
    : [{ object: `Machine ${name}`, message: `it has ${active} Pods but has allocated ${held.pods} Pod slots` }]
}

const isRoutedBySelector = ({ spec }: Service): boolean =>
  Object.keys(spec.selector ?? {}).length > 0 && spec.clusterIP !== 'None'

const hasReadyPods = (world: World, { metadata }: Service): boolean =>
  objectsByIndex(
    storeOf(world),
    'endpointslices.discovery.k8s.io',
    'service',
    `${metadata.namespace}/${metadata.name}`,
  ).some((slice) =>
    (
      (slice as { readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] }).endpoints ??
      []
    ).some(({ conditions }) => conditions?.ready),
  )

const serviceOf = (world: World, { metadata }: KubeObject): Service | undefined =>
  getObject(storeOf(world), 'services', `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}`)

function unreachableFromNodes(world: World, service: Service): readonly Violation[] {
  const port = service.spec.ports?.find(isTcp)?.port
  if (port === undefined || !isRoutedBySelector(service) || !hasReadyPods(world, service)) return []
  const object = `Service ${service.metadata.namespace}/${service.metadata.name}`
  const machines = machinesOf(world)
  return sortedValues(world.machines)
    .filter(({ name }) => !hasSorted(world.faults.down, name))
    .flatMap(({ name }) => {
      const { verdict } = connect(machines, { kind: 'machine', node: name }, service.spec.clusterIP!, port)
      return verdict.outcome === 'answered'
        ? []
        : [{ object, message: `${name} cannot connect to it: ${verdict.explanation}` }]
    })
}

export const machineProperties: readonly Property[] = [
  always('a machine never runs two containers of one name for a Pod', {
    because: 'the second would find its port taken and its files in use',
    appliesTo: hasNodes,
    of: 'pods',
    exercised: (object) =>
      ((object as Pod).status?.containerStatuses ?? []).some(
        ({ state, restartCount }) => state?.running && restartCount > 0,
      ),
    check: (object, world) => {
      const twice = runningTwice(world, object as Pod)
      return twice && `container ${twice} runs twice`
    },
  }),
  eventually('no containers keep running for a deleted Pod', {
    because: 'orphaned containers would never be stopped',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'pods',
    exercised: isRunningPodDeleted,
    check: (world) => sortedValues(world.machines).flatMap((machine) => orphanedPods(world, machine)),
  }),
  eventually('a kubelet allocates resources only for its active Pods', {
    because: 'leaked allocations block later Pods',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'pods',
    exercised: ({ before, after }) => !after && (before as Pod).spec.nodeName !== undefined,
    check: (world) => sortedValues(world.machines).flatMap(allocationMismatch),
  }),
  eventually('a Service with ready Pods is reachable from every node', {
    because: 'EndpointSlices, kube-proxy rules and routes must converge',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'endpointslices.discovery.k8s.io',
    exercised: ({ after }, world) => {
      const service = after && serviceOf(world, after)
      return service !== undefined && isRoutedBySelector(service) && hasReadyPods(world, service)
    },
    check: (world) =>
      listObjects(storeOf(world), 'services').flatMap((service) => unreachableFromNodes(world, service)),
  }),
  sometimes('a container was lost with its machine', {
    because: 'the search must cover power loss',
    appliesTo: hasNodes,
    of: 'pods',
    isReached: ({ after }) =>
      ((after as Pod | undefined)?.status?.containerStatuses ?? []).some(
        ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.reason === 'Unknown',
      ),
  }),
  sometimes('something was written while a component was down', {
    because: 'a restarted component must catch up on the changes it missed',
    isReached: (_change, { faults }) => faults.down.size > 0,
  }),
]
