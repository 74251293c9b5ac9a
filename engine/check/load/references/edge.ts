/** The edges of the graph of links as the checker uses them, each with the manifest at which it starts. */
import type { NameEdge, SelectorEdge } from '../../../links/edge.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export type {
  ObjectReference,
  Port,
  ReferencePurpose,
  SelectedPort,
} from '../../../links/edge.ts'
export { targetTitle } from '../../../links/edge.ts'

export interface ReferenceByName extends NameEdge {
  readonly from: Manifest
  /** For a call: NetworkPolicies drop the connection or its DNS lookup. */
  readonly isBlocked?: true
}

export interface ReferenceBySelector extends SelectorEdge {
  readonly from: Manifest
}

export type Edge = ReferenceByName | ReferenceBySelector
