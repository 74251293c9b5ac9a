/**
 * Extended resources backed by DRA. If a node does not advertise an extended resource that a DeviceClass provides, the
 * scheduler creates one ResourceClaim for all of the Pod's containers.
 *
 * Upstream: pkg/scheduler/framework/plugins/dynamicresources/extendeddynamicresources.go,
 * staging/src/k8s.io/dynamic-resource-allocation/deviceclass
 * Left out: these resources in node scoring.
 */
import type { KubeObject } from '../../api/object.ts'
import type {
  Pod as ApiPod,
  ContainerExtendedResourceRequest,
  DeviceClass,
  DeviceRequest,
  ResourceClaim,
} from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { unitsOf } from '../amounts.ts'
import { loadOf } from '../cache/load.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import type { Pod } from '../objects.ts'

/** The prefix of the implicit extended resource name of every DeviceClass. */
const IMPLICIT = 'deviceclass.resource.kubernetes.io/'

const nameOf = ({ metadata }: KubeObject): string => metadata.name

/** The newest class wins. Ties go to the first name. */
const latestFirst = (a: DeviceClass, b: DeviceClass): number => {
  const [one, other] = [a, b].map(({ metadata }) => metadata.creationTimestamp ?? '') as [string, string]
  return one === other ? (nameOf(a) < nameOf(b) ? -1 : 1) : one > other ? -1 : 1
}

/** A class that loses the tie for its explicit resource name does not get its implicit name either. */
const isOutdone = (one: DeviceClass, classes: readonly DeviceClass[]): boolean =>
  classes.some(
    ({ spec, metadata }) =>
      spec.extendedResourceName !== undefined &&
      spec.extendedResourceName === one.spec.extendedResourceName &&
      metadata.creationTimestamp === one.metadata.creationTimestamp &&
      metadata.name < one.metadata.name,
  )

function classServing(resource: string, classes: readonly DeviceClass[]): DeviceClass | undefined {
  if (resource.startsWith(IMPLICIT))
    return classes.find((one) => nameOf(one) === resource.slice(IMPLICIT.length) && !isOutdone(one, classes))
  return classes.filter(({ spec }) => spec.extendedResourceName === resource).sort(latestFirst)[0]
}

/** The DeviceClass name for each of the Pod's extended resources. */
export type Served = ReadonlyMap<string, string>

const NOTHING_SERVED: Served = new Map()

export function servedFor(pod: Pod, view: View): Served {
  const wanted = Object.entries(loadOf(pod).requests.others).filter(([, amount]) => amount > 0)
  if (wanted.length === 0) return NOTHING_SERVED
  const classes = view.list<DeviceClass>('deviceclasses.resource.k8s.io')
  return new Map(
    wanted.flatMap(([resource]) => {
      const serving = classServing(resource, classes)
      return serving ? [[resource, nameOf(serving)]] : []
    }),
  )
}

/** A node that advertises the resource provides it without DRA. */
export const isLeftToDriver = (served: Served, resource: string, { allocatable }: NodeFacts): boolean =>
  served.has(resource) && !allocatable.others[resource]

type Mapping = ContainerExtendedResourceRequest
type Container = ApiPod['spec']['containers'][number]

/** A device request for one container, or for several that never run concurrently. */
interface Share {
  readonly name: string
  readonly count: number
}

interface Part {
  readonly shares: readonly Share[]
  readonly mappings: readonly Mapping[]
}

const wishOf = ({ resources }: Container, resource: string): number =>
  unitsOf(resource, resources?.requests?.[resource] ?? 0)

/** For example, `container-0-request-1` is the first container's second resource request, sorted by name. */
function shareName(at: number, { resources }: Container, resource: string): string {
  const names = Object.keys(resources?.requests ?? {}).sort()
  return `container-${at}-request-${names.indexOf(resource)}`
}

/** Maps a container to the requests of containers that start later, and adds a request for any shortfall. */
function partFor(at: number, container: Container, resource: string, later: readonly Share[]): Part {
  const mappings: Mapping[] = []
  const use = (requestName: string): void =>
    void mappings.push({ containerName: container.name, resourceName: resource, requestName })
  let missing = wishOf(container, resource)
  for (const { name, count } of later) {
    if (missing <= 0) break
    use(name)
    missing -= count
  }
  if (missing <= 0) return { shares: [], mappings }
  const name = shareName(at, container, resource)
  use(name)
  return { shares: [{ name, count: missing }], mappings }
}

const isLasting = (container: Container, at: number, beginning: number): boolean =>
  at >= beginning || container.restartPolicy === 'Always'

/** Regular init containers run one at a time, so the largest of their requests serves all of them. */
function partsOf({ spec }: ApiPod, resource: string): Part {
  const first = spec.initContainers ?? []
  const all = [...first, ...spec.containers].map((container, at) => ({ container, at }))
  const lasting = all.filter(({ container, at }) => isLasting(container, at, first.length))
  const kept = lasting.map(({ container, at }) => ({ at, ...partFor(at, container, resource, []) }))
  const passing = all
    .filter((one) => !lasting.includes(one))
    .map(({ container, at }) => {
      const later = kept.filter((part) => part.at >= at).flatMap(({ shares }) => shares)
      return partFor(at, container, resource, later)
    })
  const extra = passing.flatMap(({ shares }) => shares)
  const largest = extra.reduce<Share | undefined>(
    (most, one) => (most && most.count >= one.count ? most : one),
    undefined,
  )
  const renamed = (mapping: Mapping): Mapping =>
    extra.some(({ name }) => name === mapping.requestName) ? { ...mapping, requestName: largest!.name } : mapping
  return {
    shares: [...(largest ? [largest] : []), ...kept.flatMap(({ shares }) => shares)],
    mappings: [
      ...kept.flatMap(({ mappings }) => mappings),
      ...passing.flatMap(({ mappings }) => mappings.map(renamed)),
    ],
  }
}

export const OWN_CLAIM = 'resource.kubernetes.io/extended-resource-claim'

/** A placeholder name until the claim is created. */
const UNNAMED = '<extended-resources>'

export interface OwnClaim {
  readonly claim: ResourceClaim
  readonly mappings: readonly Mapping[]
}

const byName = (a: DeviceRequest, b: DeviceRequest): number => (a.name < b.name ? -1 : 1)

/** Builds the extended resource claim for a node. Returns undefined if the node advertises all the resources. */
export function ownClaim(pod: Pod, served: Served, node: NodeFacts): OwnClaim | undefined {
  const resources = [...served.keys()].filter((resource) => isLeftToDriver(served, resource, node)).sort()
  if (resources.length === 0) return undefined
  const parts = resources.map((resource) => ({ resource, ...partsOf(pod as unknown as ApiPod, resource) }))
  const requests = parts.flatMap(({ resource, shares }) =>
    shares.map(({ name, count }): DeviceRequest => {
      const deviceClassName = served.get(resource)!
      return { name, exactly: { deviceClassName, allocationMode: 'ExactCount', count } }
    }),
  )
  const { name, namespace = '', uid } = pod.metadata
  const metadata = {
    name: UNNAMED,
    generateName: `${name}-extended-resources-`,
    namespace,
    uid: '',
    annotations: { [OWN_CLAIM]: 'true' },
    ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid, controller: true }],
  }
  const claim = { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata, spec: { devices: { requests } } }
  requests.sort(byName)
  return { claim: claim as unknown as ResourceClaim, mappings: parts.flatMap(({ mappings }) => mappings) }
}

export const isOwnClaim = ({ metadata }: KubeObject, pod: KubeObject): boolean =>
  metadata.annotations?.[OWN_CLAIM] === 'true' &&
  (metadata.ownerReferences ?? []).some(({ uid }) => uid === pod.metadata.uid)

/** Finds an existing extended resource claim of the Pod. */
export const storedClaim = (pod: KubeObject, view: View): ResourceClaim | undefined =>
  view
    .list<ResourceClaim>('resourceclaims.resource.k8s.io', pod.metadata.namespace)
    .find((claim) => isOwnClaim(claim, pod))
