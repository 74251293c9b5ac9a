/**
 * Topology Aware Routing (`topology-mode: Auto`): allocates zone hints in proportion to each zone's allocatable CPU.
 *
 * Upstream: staging/src/k8s.io/endpointslice/topologycache
 */

import type { KubeObject } from '../../api/object.ts'
import { CONTROL_PLANE_NODE_ROLE, MASTER_NODE_ROLE, ZONE_LABEL } from '../../api/well-known-names.ts'
import type { View } from '../../client/controller.ts'
import { getOwn } from '../../std/own.ts'
import {
  applyHints,
  type HintEvent,
  type HintFunction,
  type HintResult,
  isReady,
  noHints,
  withHints,
} from './apply-hints.ts'
import type { Endpoint, EndpointSlice } from './endpointslice.ts'
import type { SliceChanges, SliceDraft } from './reconciler.ts'

function disabled(changes: SliceChanges, reason: string, addressType: string): HintResult {
  const message = `${reason}, addressType: ${addressType}`
  const event: HintEvent = { type: 'Warning', reason: 'TopologyAwareHintsDisabled', message }
  return { changes: applyHints(changes, noHints), events: [event], enabled: false }
}

interface Node extends KubeObject {
  readonly status?: {
    readonly allocatable?: Readonly<Record<string, string>>
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
  }
}

const CONTROL_PLANE = [CONTROL_PLANE_NODE_ROLE, MASTER_NODE_ROLE]

const isEligibleNode = ({ metadata, status }: Node): boolean =>
  !CONTROL_PLANE.some((label) => getOwn(metadata.labels, label) !== undefined) &&
  (status?.conditions?.some(({ type, status: detail }) => type === 'Ready' && detail === 'True') ?? false)

const milliCpus = (cpu: string): number => (cpu.endsWith('m') ? Number(cpu.slice(0, -1)) : Number(cpu) * 1000)

/** Each zone's share of the CPU. Undefined if a node has no zone or no allocatable CPU. */
function zoneShares(view: View): ReadonlyMap<string, number> | undefined {
  const cpus = new Map<string, number>()
  let total = 0
  for (const node of view.list<Node>('nodes')) {
    if (!isEligibleNode(node)) continue
    const zone = node.metadata.labels?.[ZONE_LABEL]
    const cpu = milliCpus(node.status?.allocatable?.cpu ?? '0')
    if (!zone || !cpu) return undefined
    cpus.set(zone, (cpus.get(zone) ?? 0) + cpu)
    total += cpu
  }
  return new Map([...cpus].map(([zone, cpu]) => [zone, cpu / total]))
}

/** The overload threshold. */
const OVERLOAD = 0.2

interface Allocation {
  readonly minimum: number
  readonly desired: number
}

type Allocations = ReadonlyMap<string, Allocation>

function allocate(shares: ReadonlyMap<string, number> | undefined, count: number): Allocations | string {
  if (!shares) return 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes'
  if (shares.size < 2) return 'Nodes only ready in one zone'
  const detail = `(${count} endpoints, ${shares.size} zones)`
  if (shares.size > count) return `Insufficient number of endpoints ${detail}`
  let remaining = count
  const allocations = new Map<string, Allocation>()
  for (const [zone, share] of shares) {
    const minimum = Math.ceil((share * count) / (1 + OVERLOAD))
    remaining -= minimum
    allocations.set(zone, { minimum, desired: Math.max(share * count, minimum) })
  }
  if (remaining >= 0) return allocations
  return `Unable to allocate minimum required endpoints to each zone without exceeding overload threshold ${detail}`
}

type Counts = Map<string, number>

const count = (counts: Counts, zone: string, delta: number): void =>
  void counts.set(zone, (counts.get(zone) ?? 0) + delta)

/** Whether a slice can keep its hints. If so, they are added to `hinted`. */
function keepsHints(slice: EndpointSlice, hinted: Counts, allocations: Allocations, spare: number): boolean {
  const sliceCounts: Counts = new Map()
  for (const { hints } of (slice.endpoints ?? []).filter(isReady)) {
    if (!hints?.forZones?.length) return false
    for (const { name } of hints.forZones) count(sliceCounts, name, 1)
  }
  for (const [zone, hints] of sliceCounts) {
    const allocation = allocations.get(zone)
    if (!allocation || hints + (hinted.get(zone) ?? 0) > allocation.minimum + spare) return false
  }
  for (const [zone, hints] of sliceCounts) count(hinted, zone, hints)
  return true
}

function getMost(zones: Counts): readonly [string, number] {
  let max: readonly [string, number] = ['', 0]
  for (const [zone, number] of zones) if (number > max[1]) max = [zone, number]
  return max
}

/** How many endpoints each zone gives and receives. */
function getGivingAndReceivingZones(
  allocations: Allocations,
  hinted: Counts,
): { readonly giving: Counts; readonly receiving: Counts } {
  const over: Counts = new Map()
  const under: Counts = new Map()
  for (const [zone, { desired }] of allocations) {
    const excess = (hinted.get(zone) ?? 0) - desired
    if (excess > 0) over.set(zone, excess)
    else if (excess < 0) under.set(zone, -excess)
  }
  const giving: Counts = new Map()
  const receiving: Counts = new Map()
  for (;;) {
    const [giver, max] = getMost(over)
    const [receiver, deficit] = getMost(under)
    if (!giver || !receiver || (max < 1 && deficit < 1) || max < 0.5 || deficit < 0.5) return { giving, receiving }
    count(giving, giver, 1)
    count(over, giver, -1)
    count(receiving, receiver, 1)
    count(under, receiver, -1)
  }
}

/** Hints each endpoint for its own zone, unless that zone still has endpoints to give. */
function redistributeHints(giving: Counts, receiving: Counts): HintFunction {
  return (endpoint) => {
    if (!isReady(endpoint) || !endpoint.zone) return undefined
    const receiver =
      (giving.get(endpoint.zone) ?? 0) > 0 ? [...receiving].find(([, remaining]) => remaining > 0)?.[0] : undefined
    if (receiver === undefined) return { forZones: [{ name: endpoint.zone }] }
    count(giving, endpoint.zone, -1)
    count(receiving, receiver, -1)
    return { forZones: [{ name: receiver }] }
  }
}

const endpointsOf = (slices: readonly (SliceDraft | EndpointSlice)[]): readonly Endpoint[] =>
  slices.flatMap(({ endpoints }) => endpoints ?? [])

export function addProportionalHints(
  changes: SliceChanges,
  view: View,
  addressType: string,
  wasEnabled: boolean,
): HintResult {
  const { create, update, unchanged } = changes
  const ready = endpointsOf([...create, ...update, ...unchanged]).filter(isReady)
  const allocations = allocate(zoneShares(view), ready.length)
  if (typeof allocations === 'string') return disabled(changes, allocations, addressType)
  const spare = ready.length - [...allocations.values()].reduce((sum, { minimum }) => sum + minimum, 0)
  const hinted: Counts = new Map()
  const stale = unchanged.filter((slice) => !keepsHints(slice, hinted, allocations, spare))
  const changing = [...create, ...update, ...stale]
  const moving = endpointsOf(changing).filter(isReady)
  if (moving.some(({ zone }) => !zone))
    return disabled(changes, 'One or more endpoints do not have a zone specified', addressType)
  for (const { zone } of moving) count(hinted, zone!, 1)
  const { giving, receiving } = getGivingAndReceivingZones(allocations, hinted)
  const hintsFor = redistributeHints(giving, receiving)
  const message = `Topology Aware Hints has been enabled, addressType: ${addressType}`
  return {
    changes: {
      ...changes,
      create: create.map((slice) => withHints(slice, hintsFor)),
      update: [...update, ...stale].map((slice) => withHints(slice, hintsFor)),
      unchanged: unchanged.filter((slice) => !stale.includes(slice)),
    },
    events: wasEnabled ? [] : [{ type: 'Normal', reason: 'TopologyAwareHintsEnabled', message }],
    enabled: true,
  }
}
