/**
 * Where nodes stand: their zones and regions, which their Pods and endpoints tell on. It is asked for every Pod and hardly ever changes, so
 * it is kept apart from the nodes, and follows what changed in them since the last look.
 *
 * Upstream: nothing; there the node is looked up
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
  /** By the names of all nodes there are. */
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

/** The very same object as long as no node comes, goes or moves. Valid until it is asked of other nodes. */
export function placesOf(nodes: Sorted<KubeObject>): Places {
  visitDifferences(known, nodes, move)
  known = nodes
  return places
}
