/**
 * The order in which nodes are evaluated: round-robin across zones, so a search that stops early still covers every zone. Zones and nodes
 * keep their insertion order.
 *
 * Upstream: pkg/scheduler/backend/cache/node_tree.go
 */
import { memoize } from '../../std/cache.ts'
import type { NodeInfo } from './node-info.ts'

export interface Zone {
  readonly name: string
  /** The slots of its nodes. */
  readonly slots: readonly number[]
}

export type Zones = readonly Zone[]

type Labels = NodeInfo['labels']

/** The deprecated beta labels take precedence. */
const topologyLabel = (labels: Labels, level: 'region' | 'zone'): string =>
  labels[`failure-domain.beta.kubernetes.io/${level}`] ?? labels[`topology.kubernetes.io/${level}`] ?? ''

/** The key combines region and zone. Nodes with neither label form one zone. */
export function zoneName(labels: Labels): string {
  const region = topologyLabel(labels, 'region')
  const zone = topologyLabel(labels, 'zone')
  return region || zone ? `${region}:\u0000:${zone}` : ''
}

export function withNode(zones: Zones, name: string, slot: number): Zones {
  const exists = zones.some((zone) => zone.name === name)
  if (!exists) return [...zones, { name, slots: [slot] }]
  return zones.map((zone) => (zone.name === name ? { name, slots: [...zone.slots, slot] } : zone))
}

export const withoutNode = (zones: Zones, name: string, slot: number): Zones =>
  zones
    .map((zone) => (zone.name === name ? { name, slots: zone.slots.filter((other) => other !== slot) } : zone))
    .filter((zone) => zone.slots.length > 0)

function roundRobin(zones: Zones): Int32Array {
  const order: number[] = []
  const rounds = Math.max(0, ...zones.map((zone) => zone.slots.length))
  for (let round = 0; round < rounds; round++)
    for (const { slots } of zones) if (round < slots.length) order.push(slots[round]!)
  return Int32Array.from(order)
}

/** The slots of all nodes, in search order. */
export const searchOrder = memoize(roundRobin)
