/**
 * A cache of each node's zone and region, which are copied to Pods and endpoints. They are read for every Pod and
 * rarely change, so the cache is updated incrementally.
 *
 * Upstream: no counterpart; it looks up the Node.
 */
import type { KubeObject } from '../../../api/object.ts'
import { emptySorted, type Sorted } from '../../../std/sorted.ts'
import { visitDifferences } from '../../../std/sorted-differences.ts'

export const ZONE = 'topology.kubernetes.io/zone'
export const REGION = 'topology.kubernetes.io/region'

export interface Place {
  readonly zone: string | undefined
  readonly region: string | undefined
}

const NOWHERE: Place = { zone: undefined, region: undefined }

function placeOf({ metadata: { labels } }: KubeObject): Place {
  const place = { zone: labels?.[ZONE], region: labels?.[REGION] }
  return isSame(place, NOWHERE) ? NOWHERE : place
}

const isSame = (one: Place, other: Place | undefined): boolean =>
  other !== undefined && one.zone === other.zone && one.region === other.region

export interface Places {
  /** By node name. */
  readonly ofNodes: ReadonlyMap<string, Place>
}

const ofNodes = new Map<string, Place>()
let places: Places = { ofNodes }
let known = emptySorted<KubeObject>()

function move(name: string, _: unknown, node: KubeObject | undefined): void {
  const place = node && placeOf(node)
  if (place && isSame(place, ofNodes.get(name))) return
  if (place) ofNodes.set(name, place)
  else ofNodes.delete(name)
  places = { ofNodes }
}

/**
 * Returns the same reference until a node is added, removed or changes its topology. The result is valid until the next
 * call.
 */
export function placesOf(nodes: Sorted<KubeObject>): Places {
  visitDifferences(known, nodes, move)
  known = nodes
  return places
}
