/**
 * ClusterRole aggregation: a role's rules are the union of the ClusterRoles that its selectors match. This lets
 * extensions add rules to `view`, `edit` and `admin`.
 *
 * Upstream: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go
 */

import { matchesSelector } from '../../../api/selector.ts'
import type { ClusterRole, PolicyRule } from '../../../api/types.generated.ts'
import { jsonEquals } from '../../../std/json-value.ts'

export const AGGREGATOR = 'clusterrole-aggregation-controller'

const dedupeRules = (rules: readonly PolicyRule[]): readonly PolicyRule[] =>
  rules.filter((rule, i) => rules.findIndex((other) => jsonEquals(rule, other)) === i)

/** `roles` must be sorted by name. */
export function aggregatedRulesOf(
  { metadata, aggregationRule }: ClusterRole,
  roles: readonly ClusterRole[],
): readonly PolicyRule[] {
  const others = roles.filter((role) => role.metadata.name !== metadata.name)
  const matched = (aggregationRule?.clusterRoleSelectors ?? []).flatMap((selector) =>
    others.filter((role) => matchesSelector(selector, role.metadata.labels)),
  )
  return dedupeRules(matched.flatMap(({ rules }) => rules ?? []))
}

/** The roles in which the rules of a role are written: itself, or those that it aggregates. Aggregated roles may select each other. */
export function rolesAggregatedBy(role: ClusterRole, roles: readonly ClusterRole[]): readonly ClusterRole[] {
  const reached = new Set([role])
  for (const { aggregationRule } of reached)
    for (const selector of aggregationRule?.clusterRoleSelectors ?? [])
      for (const other of roles) if (matchesSelector(selector, other.metadata.labels)) reached.add(other)
  return [...reached].filter(({ aggregationRule }) => !aggregationRule)
}

/** The apply configuration that sets the aggregated rules. */
export const aggregationApplyConfig = (
  { apiVersion, kind, metadata: { name } }: ClusterRole,
  rules: readonly PolicyRule[],
) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...(rules.length > 0 && { rules }),
})
