/**
 * The DynamicResources plugin for Pods with ResourceClaims: filters nodes by whether the claims can be allocated, and
 * computes the allocations to write before binding.
 *
 * Upstream: pkg/scheduler/framework/plugins/dynamicresources
 */
import { type KubeObject, keyFor } from '../../api/object.ts'
import type { Pod as ApiPod, DeviceClass, ResourceClaim } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import type { Millis } from '../../std/time.ts'
import type { Situation, Unfit } from '../attempt.ts'
import { loadOf } from '../cache/load.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import { placeAt } from '../cache/places.ts'
import type { BelongingEvent } from '../event.ts'
import { selectsNode } from '../node-selecting.ts'
import type { NodeSelector, Pod } from '../objects.ts'
import { type AnyPlugin, type Plugin, stretch } from '../plugin.ts'
import type { Profile } from '../profile.ts'
import { type Refusal, unresolvable } from '../refusal.ts'
import { nodeMayHelp } from './claims.ts'
import { type Allocation, allocate } from './device-allocation.ts'
import { whyNeverReady } from './device-readiness.ts'
import { type Stock, stockOf } from './device-stock.ts'
import { claimsDevices, dynamicResources } from './dynamic-resources.ts'
import type { Wishes } from './node-resources-fit.ts'
import { isLeftToDriver, ownClaim, type Served, servedFor, storedClaim } from './served-resources.ts'

export const DEVICE_CLAIMS = 'resourceclaims.resource.k8s.io'

/**
 * Names of claims generated from templates come from the Pod's status, and are undefined until the claim is created.
 */
const claimNames = ({ spec, status }: ApiPod): readonly (string | undefined)[] =>
  (spec.resourceClaims ?? []).map(
    ({ name, resourceClaimName }) =>
      resourceClaimName ?? status?.resourceClaimStatuses?.find((made) => made.name === name)?.resourceClaimName,
  )

export const deviceClaimsOf = (pod: KubeObject, view: View): readonly (ResourceClaim | undefined)[] =>
  claimNames(pod as ApiPod).map((name) =>
    name === undefined ? undefined : view.get<ResourceClaim>(DEVICE_CLAIMS, keyFor(pod.metadata.namespace, name)),
  )

const isThere = (claim: ResourceClaim | undefined): claim is ResourceClaim => claim !== undefined

export const isReservedFor = ({ status }: ResourceClaim, { metadata }: KubeObject): boolean =>
  (status?.reservedFor ?? []).some(({ uid }) => uid === metadata.uid)

const MOST_USERS = 256

/** Rejects a claim that references a missing DeviceClass. */
function missingClass({ spec }: ResourceClaim, view: View): Refusal | undefined {
  for (const { name, exactly, firstAvailable = [] } of spec.devices?.requests ?? [])
    for (const [request, wanted] of exactly
      ? [[name, exactly] as const]
      : firstAvailable.map((one) => [`${name}/${one.name}`, one] as const))
      if (!view.get<DeviceClass>('deviceclasses.resource.k8s.io', wanted.deviceClassName))
        return unresolvable(`request ${request}: device class ${wanted.deviceClassName} does not exist`)
  return undefined
}

interface Prepared {
  readonly pod: Pod
  readonly claims: readonly ResourceClaim[]
  /** The Pod's extended resources that DRA drivers can provide. */
  readonly served: Served
  readonly stock: Stock
}

function prepare(pod: Pod, view: View): Prepared | Refusal {
  const claims = deviceClaimsOf(pod, view).filter(isThere)
  const served = servedFor(pod, view)
  for (const claim of claims) {
    const isFull = (claim.status?.reservedFor?.length ?? 0) >= MOST_USERS && !isReservedFor(claim, pod)
    if (claim.status?.allocation && isFull) return unresolvable('resourceclaim in use')
    const refusal = claim.status?.allocation ? undefined : missingClass(claim, view)
    if (refusal) return refusal
  }
  return { pod, claims, served, stock: stockOf(view) }
}

const ELSEWHERE = unresolvable('resourceclaim not available on the node')
const LEFT_BEHIND = unresolvable('cannot schedule extended resource claim')
const NOT_ALL = unresolvable('cannot allocate all claims')

/** Whether the claim's allocation is usable on the node. */
function isUseful(claim: ResourceClaim, node: NodeFacts, now: Millis): boolean {
  const selector = claim.status?.allocation?.nodeSelector as NodeSelector | undefined
  return (selector === undefined || selectsNode(selector, node)) && whyNeverReady(claim, now) === undefined
}

const unallocated = (claims: readonly ResourceClaim[]): readonly ResourceClaim[] =>
  claims.filter(({ status }) => !status?.allocation)

/**
 * Allocates the unallocated claims on a node, or returns why that fails. The Pod's extended resource claim, if any,
 * comes last.
 */
function onNode({ pod, claims, served, stock }: Prepared, node: NodeFacts): readonly Allocation[] | Refusal {
  if (served.size > 0 && storedClaim(pod, stock.view)) return LEFT_BEHIND
  const own = ownClaim(pod, served, node)
  const allocations = allocate(stock, unallocated(own ? [...claims, own.claim] : claims), node)
  if (allocations && 'reasons' in allocations) return allocations
  if (!allocations) return NOT_ALL
  return claims.every((claim) => isUseful(claim, node, stock.view.now)) ? allocations : ELSEWHERE
}

const MOST_ALTERNATIVES = 8

/** Earlier `firstAvailable` subrequests score higher. */
function preference(prepared: Prepared, node: NodeFacts): number {
  const { claims } = prepared
  const fresh = onNode(prepared, node)
  if ('reasons' in fresh) return 0
  const given = [...claims.flatMap(({ status }) => status?.allocation ?? []), ...fresh]
  const names = new Set(given.flatMap(({ devices }) => (devices?.results ?? []).map(({ request }) => request)))
  return claims.reduce((sum, { spec }) => {
    const chosen = (spec.devices?.requests ?? []).map(({ name, firstAvailable = [] }) =>
      firstAvailable.findIndex((one) => names.has(`${name}/${one.name}`)),
    )
    return chosen.reduce((points, index) => (index < 0 ? points : points + MOST_ALTERNATIVES - index), sum)
  }, 0)
}

const isOwn = ({ after }: BelongingEvent, pod: Pod): boolean =>
  claimNames(pod as unknown as ApiPod).includes(after?.metadata.name)

function claimHelps(event: BelongingEvent, pod: Pod): boolean {
  const [before, after] = [event.before, event.after] as [ResourceClaim | undefined, ResourceClaim | undefined]
  if (before?.status?.allocation && !after?.status?.allocation) return true
  return after !== undefined && after.metadata.namespace === pod.metadata.namespace && isOwn(event, pod)
}

const devices: Plugin<Prepared, Prepared> = {
  name: 'DynamicResources',
  looksAt: 'cluster',
  holds: (pod, view) => (deviceClaimsOf(pod, view).every(isThere) ? undefined : 'a claim is missing'),
  prepare({ pod }, { view }) {
    const prepared = prepare(pod, view)
    return 'reasons' in prepared || prepared.claims.length + prepared.served.size > 0 ? prepared : undefined
  },
  filter(_, { facts }, prepared) {
    const found = onNode(prepared, facts)
    return 'reasons' in found ? found : undefined
  },
  rate({ pod }, { view }) {
    const prepared = prepare(pod, view)
    return 'reasons' in prepared ? undefined : prepared
  },
  score: (_, { facts }, prepared) => preference(prepared, facts),
  spread: (scores, count) => stretch(scores, count, false),
  // A new object disables caching, because free devices change with every Pod.
  goesBy: () => ({}),
  wakes: (event) => nodeMayHelp(event) || event.change === 'UpdatePodGeneratedResourceClaim',
  wakesFor: (event, pod) =>
    event.of === 'ResourceClaim'
      ? claimHelps(event, pod)
      : (event.of === 'ResourceSlice' || event.of === 'DeviceClass') && event.change !== 'Delete',
}

interface Fitting {
  readonly wishes: Wishes
  readonly served: Served
}

/** Wraps NodeResourcesFit to ignore extended resources that a DRA driver provides. */
const fitting = (fit: Plugin<Wishes>): Plugin<Fitting> => ({
  ...fit,
  looksAt: 'cluster',
  prepare: (incoming, cluster) => ({
    wishes: fit.prepare!(incoming, cluster) as Wishes,
    served: servedFor(incoming.pod, cluster.view),
  }),
  filter: (incoming, place, { wishes, served }) =>
    fit.filter!(
      incoming,
      place,
      wishes.filter(({ resource }) => !isLeftToDriver(served, resource, place.facts)),
    ),
  wakesFor: ({ of, change }) => of === 'DeviceClass' && change !== 'Delete',
})

const known = new WeakMap<Profile, Profile>()

/** Returns the profile for Pods that have ResourceClaims or request extended resources. */
export function withDevices(profile: Profile, pod: Pod): Profile {
  if (!claimsDevices(pod) && Object.keys(loadOf(pod).requests.others).length === 0) return profile
  const made = known.get(profile)
  if (made) return made
  const inPlace = (plugin: AnyPlugin): AnyPlugin =>
    plugin === dynamicResources ? devices : plugin.name === 'NodeResourcesFit' ? fitting(plugin) : plugin
  const all = profile.all.map(inPlace)
  const isOn = all.includes(devices)
  const fresh: Profile = {
    ...profile,
    claims: true,
    all,
    holding: isOn ? [...profile.holding, devices] : profile.holding,
    filters: isOn ? [...profile.filters.map(inPlace), devices] : profile.filters,
    scorers: profile.scorers.map(({ plugin, weight }) => ({ plugin: inPlace(plugin), weight })),
  }
  known.set(profile, fresh)
  return fresh
}

const isOnlyFor = ({ status }: ResourceClaim, { metadata }: KubeObject): boolean =>
  (status?.reservedFor ?? []).every(({ uid }) => uid === metadata.uid)

export const withoutDevices = (claim: ResourceClaim): ResourceClaim => {
  const { allocation: _, reservedFor: __, devices: ___, ...status } = claim.status ?? {}
  return { ...claim, status }
}

/** Finds a claim whose allocation blocks the Pod and that no other Pod has reserved, so that it can be deallocated. */
export function uselessClaim(
  { snapshot, view }: Pick<Situation, 'snapshot' | 'view'>,
  pod: Pod,
  { verdicts }: Unfit,
): ResourceClaim | undefined {
  const nodes = [...verdicts].flatMap(([slot, { refusal }]) =>
    refusal === ELSEWHERE ? (placeAt(snapshot, slot)?.facts ?? []) : [],
  )
  return deviceClaimsOf(pod, view)
    .filter(isThere)
    .find((claim) => isOnlyFor(claim, pod) && nodes.some((node) => !isUseful(claim, node, view.now)))
}

/**
 * The Pod's claims, allocated and reserved for it. The extended resource claim, which does not exist yet, comes last.
 */
export function claimsWritten(pod: Pod, node: NodeFacts, view: View): readonly ResourceClaim[] {
  const claims = deviceClaimsOf(pod, view).filter(isThere)
  const served = servedFor(pod, view)
  const own = ownClaim(pod, served, node)
  const allocations = onNode({ pod, claims, served, stock: stockOf(view) }, node)
  const fresh = 'reasons' in allocations ? [] : [...allocations]
  const user = { resource: 'pods', name: pod.metadata.name, uid: pod.metadata.uid }
  return [...claims, ...(own ? [own.claim] : [])].flatMap((claim) => {
    const allocation = claim.status?.allocation ?? fresh.shift()
    if (!allocation || isReservedFor(claim, pod)) return []
    const status = { ...claim.status, allocation, reservedFor: [...(claim.status?.reservedFor ?? []), user] }
    return { ...claim, status }
  })
}
