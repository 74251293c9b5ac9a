/**
 * The Role and ClusterRole kinds: sets of RBAC permissions.
 *
 * Upstream: pkg/registry/rbac/{role,clusterrole}
 */

import { type Column, defineKind } from '../../../api/kind.ts'
import { pathSegment } from '../../../api/path-segment.ts'
import type { ClusterRole, Role } from '../../../api/types.generated.ts'
import { NAME } from '../../columns.ts'
import { validateClusterRole, validateRole } from './validate.ts'

const columns: readonly Column[] = [NAME, { name: 'Created At', type: 'date' }]

export const roleKind = defineKind<Role>({
  resource: 'roles.rbac.authorization.k8s.io',
  createsOnUpdate: true,
  nameFormat: pathSegment,
  validate: validateRole,
  validateUpdate: validateRole,
  columns,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp ?? null],
})

export const clusterRoleKind = defineKind<ClusterRole>({
  resource: 'clusterroles.rbac.authorization.k8s.io',
  createsOnUpdate: true,
  nameFormat: pathSegment,
  validate: validateClusterRole,
  validateUpdate: validateClusterRole,
  columns,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp ?? null],
})
