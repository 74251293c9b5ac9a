/**
 * The DRA structured allocator. For each request it picks the first free devices that match the selectors and the
 * claim's constraints, and backtracks on failure.
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/structured
 */
import { keyOf } from '../../api/object.ts'
import type {
  AllocationResult,
  Device,
  DeviceClass,
  DeviceConstraint,
  DeviceSubRequest,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceSlice,
} from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { randomUid } from '../../std/draw.ts'
import { quantityOf, quantityText, valueOfQuantity } from '../../std/quantity.ts'
import { timestamp } from '../../std/time.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import type { Refusal } from '../refusal.ts'
import { hasUntolerated } from '../tolerating.ts'
import { hasEnough, type Share, shareOf } from './device-capacity.ts'
import { failed, matches, type Selector, selectorsOf } from './device-selectors.ts'
import { devicesIn, type Item, type Nearby, nearbyOf, poolmates, type Stock } from './device-stock.ts'

export type Allocation = AllocationResult

type Wanted = ExactDeviceRequest | DeviceSubRequest

/** A request or subrequest, with its device count and candidate devices. */
interface Option {
  readonly request: string
  readonly wanted: Wanted
  readonly selectors: readonly Selector[]
  readonly count: number
  readonly items: readonly Item[]
}

/** The alternatives for one request, in priority order. */
interface Task {
  readonly claim: ResourceClaim
  readonly options: readonly Option[]
}

/** A device allocated to a request, with the capacity it consumes. */
interface Pick {
  readonly claim: ResourceClaim
  readonly option: Option
  readonly item: Item
  readonly share: Share | undefined
}

const pickFor = (claim: ResourceClaim, option: Option, item: Item): Pick => ({
  claim,
  option,
  item,
  share: shareOf(item.device, option.wanted.capacity?.requests),
})

/** `allocationMode: All`: every matching device with enough capacity. At least one is required. */
function allOf(stock: Stock, claim: ResourceClaim, option: Option, { incomplete }: Nearby): Option | Refusal {
  if (incomplete.length > 0)
    return failed(
      `${nameOf(claim, option.request)}: asks for all devices, but resource pool ${incomplete[0]} is currently being updated`,
    )
  const items: Item[] = []
  for (const item of option.items) {
    const verdict = matches(item, option.selectors)
    if (typeof verdict !== 'boolean') return verdict
    if (verdict && hasRoom(stock, pickFor(claim, option, item), [])) items.push(item)
  }
  return { ...option, items, count: Math.max(items.length, 1) }
}

function optionFor(
  stock: Stock,
  claim: ResourceClaim,
  request: string,
  wanted: Wanted,
  nearby: Nearby,
): Option | Refusal {
  const kind = stock.view.get<DeviceClass>('deviceclasses.resource.k8s.io', wanted.deviceClassName)
  const selectors = [
    ...selectorsOf(`class ${wanted.deviceClassName}`, kind?.spec.selectors),
    ...selectorsOf(`claim ${keyOf(claim)}`, wanted.selectors),
  ]
  const option = { request, wanted, selectors, count: wanted.count ?? 1, items: nearby.items }
  return wanted.allocationMode === 'All' ? allOf(stock, claim, option, nearby) : option
}

const MOST_DEVICES = 32

function tasksFor(stock: Stock, claim: ResourceClaim, nearby: Nearby): readonly Task[] | Refusal {
  const tasks: Task[] = []
  for (const { name, exactly, firstAvailable = [] } of claim.spec.devices?.requests ?? []) {
    const wanted: readonly (readonly [string, Wanted])[] = exactly
      ? [[name, exactly]]
      : firstAvailable.map((one) => [`${name}/${one.name}`, one])
    const options: Option[] = []
    for (const [request, one] of wanted) {
      const option = optionFor(stock, claim, request, one, nearby)
      if ('reasons' in option) return option
      options.push(option)
    }
    tasks.push({ claim, options })
  }
  const fewest = tasks.reduce((sum, { options }) => sum + Math.min(...options.map(({ count }) => count)), 0)
  return fewest > MOST_DEVICES
    ? failed(`claim ${keyOf(claim)}: number of requested devices ${fewest} exceeds the claim limit of ${MOST_DEVICES}`)
    : tasks
}

/** A request with admin access may use devices that are allocated to other claims. */
const isForAdministrator = (wanted: Wanted): boolean => 'adminAccess' in wanted && wanted.adminAccess === true

function isInUse({ taken }: Stock, { claim, option, item }: Pick, picks: readonly Pick[]): boolean {
  if (item.device.allowMultipleAllocations) return false
  const rivals = picks.filter((pick) => pick.item.id === item.id)
  return isForAdministrator(option.wanted)
    ? rivals.some((pick) => pick.claim === claim)
    : taken.has(item.id) || rivals.length > 0
}

/** Whether the device has the requested capacity, after other allocations if it is shared. */
function hasRoom({ shares }: Stock, { item, share }: Pick, picks: readonly Pick[]): boolean {
  if (!share) return false
  const rivals = item.device.allowMultipleAllocations ? picks.filter((pick) => pick.item.id === item.id) : []
  return hasEnough(item.device, [
    share,
    ...(shares.get(item.id) ?? []),
    ...rivals.flatMap(({ share: other }) => (other ? [other] : [])),
  ])
}

function attributeOf({ device, slice }: Item, name: string): string | undefined {
  const [domain, id = ''] = name.split('/')
  const attribute = device.attributes?.[name] ?? (domain === slice.spec.driver ? device.attributes?.[id] : undefined)
  return attribute && JSON.stringify(attribute)
}

function getOn({ requests, matchAttribute, distinctAttribute }: DeviceConstraint, picks: readonly Pick[]): boolean {
  const concerned = picks.filter(
    ({ option: { request } }) =>
      !requests || requests.includes(request) || requests.includes(request.split('/', 1)[0]!),
  )
  const values = concerned.map(({ item }) => attributeOf(item, matchAttribute ?? distinctAttribute ?? ''))
  if (values.includes(undefined)) return false
  return new Set(values).size === (matchAttribute ? Math.min(1, values.length) : values.length)
}

const getsOn = (pick: Pick, picks: readonly Pick[]): boolean => {
  const own = [...picks, pick].filter(({ claim }) => claim === pick.claim)
  return (pick.claim.spec.devices?.constraints ?? []).every((constraint) => getOn(constraint, own))
}

const amountOf = (value: string | undefined): number => (value === undefined ? 0 : valueOfQuantity(quantityOf(value)))

/** The capacity of a shared counter. */
const sharedIn = (slices: readonly ResourceSlice[], set: string, counter: string): number =>
  slices
    .flatMap(({ spec }) => spec.sharedCounters ?? [])
    .filter(({ name }) => name === set)
    .reduce((sum, { counters }) => sum + amountOf(counters[counter]?.value), 0)

/** The partitions of a device must not exceed its shared counters. */
function hasCounters(stock: Stock, { item }: Pick, picks: readonly Pick[]): boolean {
  const used = new Set([...stock.taken, ...stock.shares.keys(), ...picks.map((pick) => pick.item.id)])
  const slices = poolmates(stock, item)
  const users = devicesIn(slices).filter(({ id }) => id === item.id || used.has(id))
  return (item.device.consumesCounters ?? []).every(({ counterSet, counters }) =>
    Object.keys(counters).every((name) => {
      const use = ({ device }: { readonly device: Device }): number =>
        (device.consumesCounters ?? [])
          .filter((consumed) => consumed.counterSet === counterSet)
          .reduce((sum, consumed) => sum + amountOf(consumed.counters[name]?.value), 0)
      return users.reduce((sum, user) => sum + use(user), 0) <= sharedIn(slices, counterSet, name)
    }),
  )
}

function isSuitable(stock: Stock, pick: Pick, picks: readonly Pick[]): boolean | Refusal {
  const { item, option } = pick
  if (isInUse(stock, pick, picks)) return false
  const verdict = matches(item, option.selectors)
  if (verdict !== true) return verdict
  const isFree =
    hasRoom(stock, pick, picks) &&
    hasCounters(stock, pick, picks) &&
    !hasUntolerated(item.device.taints ?? [], option.wanted.tolerations)
  if (!isFree || getsOn(pick, picks)) return isFree
  // With `allocationMode: All`, a violated constraint is an error.
  return (
    option.wanted.allocationMode === 'All' &&
    failed(
      `${nameOf(pick.claim, option.request)}: cannot add device ${item.id} because a claim constraint would not be satisfied`,
    )
  )
}

/** Errors name a subrequest without its parent. */
const nameOf = (claim: ResourceClaim, request: string): string =>
  `claim ${keyOf(claim)}, request ${request.split('/').at(-1)}`

type Outcome = readonly Pick[] | Refusal | undefined

function search(stock: Stock, tasks: readonly Task[], picks: readonly Pick[]): Outcome {
  const [task, ...rest] = tasks
  if (!task) return picks
  for (const option of task.options) {
    const found = take(stock, task.claim, option, option.count, 0, rest, picks)
    if (found) return found
  }
  return undefined
}

/** Allocates the remaining devices of a request, starting at index `from`, and then the other requests. */
function take(
  stock: Stock,
  claim: ResourceClaim,
  option: Option,
  left: number,
  from: number,
  rest: readonly Task[],
  picks: readonly Pick[],
): Outcome {
  if (left === 0) return search(stock, rest, picks)
  for (let i = from; i + left <= option.items.length; i++) {
    const pick = pickFor(claim, option, option.items[i]!)
    const verdict = isSuitable(stock, pick, picks)
    if (typeof verdict !== 'boolean') return verdict
    const found = verdict && take(stock, claim, option, left - 1, i + 1, rest, [...picks, pick])
    if (found) return found
  }
  return undefined
}

/** The nodes that can access the devices. Undefined means all nodes. */
function placeOf(picks: readonly Pick[], node: NodeFacts): Allocation['nodeSelector'] {
  const places = picks.map(({ item }) => (item.slice.spec.perDeviceNodeSelection ? item.device : item.slice.spec))
  if (places.some(({ nodeName }) => nodeName) || picks.some(({ item }) => item.device.bindsToNode))
    return { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node.name] }] }] }
  const terms = places.flatMap(({ nodeSelector }) => nodeSelector?.nodeSelectorTerms ?? [])
  const matchExpressions = terms.flatMap((term) => term.matchExpressions ?? [])
  const distinct = [...new Map(matchExpressions.map((one) => [JSON.stringify(one), one])).values()]
  return distinct.length > 0 ? { nodeSelectorTerms: [{ matchExpressions: distinct }] } : undefined
}

type Configuration = NonNullable<NonNullable<Allocation['devices']>['config']>

const wantedBy = ({ spec }: ResourceClaim, request: string): Wanted | undefined => {
  const [name, alternative] = request.split('/')
  const found = spec.devices?.requests?.find((one) => one.name === name)
  return found?.exactly ?? found?.firstAvailable?.find((one) => one.name === alternative)
}

/** DeviceClass configuration comes before claim configuration. */
function configurationOf(claim: ResourceClaim, requests: readonly string[], view: View): Configuration {
  const classOf = (request: string): string => wantedBy(claim, request)?.deviceClassName ?? ''
  const ofClasses = [...new Set(requests.map(classOf))].flatMap((name) => {
    const { config = [] } = view.get<DeviceClass>('deviceclasses.resource.k8s.io', name)?.spec ?? {}
    const own = requests.filter((request) => classOf(request) === name)
    return config.map((one) => ({ source: 'FromClass' as const, requests: own, ...one }))
  })
  return [...ofClasses, ...(claim.spec.devices?.config ?? []).map((one) => ({ source: 'FromClaim' as const, ...one }))]
}

/** Builds the DeviceRequestAllocationResult. */
function resultOf({ claim, option: { request, wanted }, item, share }: Pick, ordinal: number, view: View) {
  const { device, slice } = item
  const { bindingConditions, bindingFailureConditions } = device
  const consumed = Object.entries(share ?? {}).map(([name, amount]) => [name, quantityText(amount)])
  return {
    request,
    driver: slice.spec.driver,
    pool: slice.spec.pool.name,
    device: device.name,
    ...(isForAdministrator(wanted) && { adminAccess: true }),
    ...(wanted.tolerations && { tolerations: wanted.tolerations }),
    ...(bindingConditions && { bindingConditions }),
    ...(bindingFailureConditions && { bindingFailureConditions }),
    ...(device.allowMultipleAllocations && {
      shareID: randomUid(view.draw, 'share', claim.metadata.uid, ordinal),
      ...(consumed.length > 0 && { consumedCapacity: Object.fromEntries(consumed) }),
    }),
  }
}

function allocationOf(claim: ResourceClaim, picks: readonly Pick[], node: NodeFacts, view: View): Allocation {
  const own = picks.filter((pick) => pick.claim === claim)
  const config = configurationOf(claim, [...new Set(own.map(({ option }) => option.request))], view)
  const nodeSelector = placeOf(own, node)
  const results = own.map((pick, ordinal) => resultOf(pick, ordinal, view))
  return {
    devices: { results, ...(config.length > 0 && { config }) },
    ...(nodeSelector && { nodeSelector }),
    allocationTimestamp: timestamp(view.now),
  }
}

/** Allocates all claims on a node. Returns undefined if they do not fit, or an error status if a claim is invalid. */
export function allocate(
  stock: Stock,
  claims: readonly ResourceClaim[],
  node: NodeFacts,
): readonly Allocation[] | Refusal | undefined {
  if (claims.length === 0) return []
  const nearby = nearbyOf(stock, node)
  const tasks: Task[] = []
  for (const claim of claims) {
    const own = tasksFor(stock, claim, nearby)
    if ('reasons' in own) return own
    tasks.push(...own)
  }
  const picks = search(stock, tasks, [])
  if (!picks || 'reasons' in picks) return picks
  return claims.map((claim) => allocationOf(claim, picks, node, stock.view))
}
