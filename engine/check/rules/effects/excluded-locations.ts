/** Compares the zones or nodes that two revisions of a workload allow. It reads only the manifests, so no inferred node affects the result. */

import type { NodeSelectorRequirement, NodeSelectorTerm } from '../../../api/types.generated.ts'
import { BETA_ZONE_LABEL, HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import { matchesRequirement } from '../../../node/kubelet/lifecycle/admission-predicates.ts'
import { unique } from '../../../std/lists.ts'
import { NODE_NAME } from '../../deploy/setup/placement.ts'
import { VOLUME_PROVISIONERS } from '../../knowledge/volume-provisioners.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'

const ZONE_ALIASES = [BETA_ZONE_LABEL, ...VOLUME_PROVISIONERS.flatMap(({ zoneLabel }) => zoneLabel ?? [])]

function standardLabel(key: string): string {
  if (key === NODE_NAME) return HOSTNAME_LABEL
  return ZONE_ALIASES.includes(key) ? ZONE_LABEL : key
}

interface LocatedRequirement extends NodeSelectorRequirement {
  readonly field: FieldPath
}

/** A node must meet all requirements of one of the alternatives. There is at least one. */
export type NodeAlternatives = readonly (readonly LocatedRequirement[])[]

export function alternativesOfTerms(terms: readonly NodeSelectorTerm[] = [], path: FieldPath = []): NodeAlternatives {
  if (terms.length === 0) return [[]]
  return terms.map((term, termIndex) =>
    (['matchExpressions', 'matchFields'] as const).flatMap((list) =>
      (term[list] ?? []).map((requirement, index) => ({
        ...requirement,
        key: standardLabel(requirement.key),
        field: [...path, termIndex, list, index, 'values', 0],
      })),
    ),
  )
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'

export function alternativesOfWorkload({ spec, specPath }: Workload): NodeAlternatives {
  const exactly = (key: string, value: string, ...field: FieldPath): LocatedRequirement => ({
    key: standardLabel(key),
    operator: 'In',
    values: [value],
    field: [...specPath, ...field],
  })
  const common = Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => exactly(key, value, 'nodeSelector', key))
  if (spec.nodeName) common.push(exactly(NODE_NAME, spec.nodeName, 'nodeName'))
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms
  const path = [...specPath, 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms']
  return alternativesOfTerms(terms, path).map((term) => [...common, ...term])
}

const allowsValue = (alternatives: NodeAlternatives, key: string, value: string): boolean =>
  alternatives.some((term) => term.every((one) => one.key !== key || matchesRequirement(value, one)))

/** Stands for every value that no requirement names. It is not a valid label value. */
const UNNAMED_VALUE = '*'

export interface ExcludedLocations {
  readonly key: string
  /** Empty if values that nothing names are among them. */
  readonly excluded: readonly string[]
  readonly excludesAll: boolean
  /** The requirement that excludes them. */
  readonly field: FieldPath
}

/** The values of a node label that all of `before` allow, and that `after` does not. */
export function excludedLocations(
  key: string,
  before: readonly NodeAlternatives[],
  after: NodeAlternatives,
): ExcludedLocations | undefined {
  const named = [...before, after].flat(2).flatMap((one) => (one.key === key ? (one.values ?? []) : []))
  const possible = unique([...named, UNNAMED_VALUE]).filter((value) =>
    before.every((one) => allowsValue(one, key, value)),
  )
  const excluded = possible.filter((value) => !allowsValue(after, key, value))
  if (excluded.length === 0) return undefined
  const { field } = after.flat().find((one) => one.key === key && !matchesRequirement(excluded[0], one))!
  const excludesAll = excluded.length === possible.length
  return { key, excluded: excluded.includes(UNNAMED_VALUE) ? [] : excluded, excludesAll, field }
}
