/** What the report says about a root cause that a scenario has found. */

import { counted } from '../../../std/plural.ts'
import type { Doubt, OptionalDoubt } from '../../model/doubt.ts'
import type { Severity } from '../../model/finding.ts'
import { unseen, WHICH_NODES, withEvidence } from '../doubts.ts'

export interface DisruptionText {
  /** A few words for the table of scenario results. */
  readonly summary: string
  readonly severity: Severity
  readonly doubt?: OptionalDoubt
  readonly message: string
  readonly fix: string
  /** Further evidence, and the assumptions on which the result depends. */
  readonly notes?: readonly string[]
}

export const ON_INFERRED_NODES: Doubt = withEvidence(unseen('kubefold inferred the nodes', WHICH_NODES))

/** The note for a result that depends on nodes that the user has not described. Empty if there is no such count. */
export function inferredNodesNotes(inferredNodes: number | undefined): readonly string[] {
  if (inferredNodes === undefined) return []
  return [
    `This depends on the ${counted(inferredNodes, 'node')} that kubefold inferred. Describe yours with cluster.nodes in kubefold.yaml.`,
  ]
}
