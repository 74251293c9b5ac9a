/**
 * Deprecated node labels and their replacements.
 *
 * Upstream: pkg/api/node/util.go
 */

import type { LabelSelector, NodeSelectorTerm } from '../../../api/types.generated.ts'
import {
  BETA_ARCH_LABEL,
  BETA_INSTANCE_TYPE_LABEL,
  BETA_OS_LABEL,
  BETA_REGION_LABEL,
  BETA_ZONE_LABEL,
  MASTER_NODE_ROLE,
} from '../../../api/well-known-names.ts'
import { getOwn } from '../../../std/own.ts'

const DEPRECATED_LABELS: Readonly<Record<string, string>> = {
  [BETA_ARCH_LABEL]: 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  [BETA_OS_LABEL]: 'deprecated since v1.14; use "kubernetes.io/os" instead',
  [BETA_REGION_LABEL]: 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  [BETA_ZONE_LABEL]: 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  [BETA_INSTANCE_TYPE_LABEL]: 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'app.kubernetes.io/created-by': 'deprecated since v1.9',
  'scheduler.alpha.kubernetes.io/preferAvoidPods': 'deprecated since v1.22; use Taints and Tolerations instead',
  [MASTER_NODE_ROLE]: 'use "node-role.kubernetes.io/control-plane" instead',
}

/** `deprecated since v1.14; use "kubernetes.io/os" instead` */
export const labelDeprecationOf = (label: string): string | undefined => getOwn(DEPRECATED_LABELS, label)

/** For the keys of a map of labels. */
export const deprecatedLabelWarnings = (
  labels: Readonly<Record<string, string>> | undefined,
  pathOf: (label: string) => string,
): readonly string[] =>
  Object.keys(labels ?? {})
    .filter(labelDeprecationOf)
    .sort()
    .map((label) => `${pathOf(label)}: ${labelDeprecationOf(label)}`)

/** For a field whose value is a label key. */
export function deprecatedKeyWarnings(key: string, path: string): readonly string[] {
  const deprecation = labelDeprecationOf(key)
  return deprecation ? [`${path}: ${key} is ${deprecation}`] : []
}

export const nodeSelectorTermWarnings = (
  { matchExpressions = [] }: NodeSelectorTerm | LabelSelector,
  path: string,
): readonly string[] =>
  matchExpressions.flatMap(({ key }, index) => deprecatedKeyWarnings(key, `${path}.matchExpressions[${index}].key`))
