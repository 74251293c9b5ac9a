/**
 * The kinds that every cluster has objects of, or that one meets first. All others are in index.ts, which is loaded with the first request
 * for one of them.
 */

import type { AnyStrategy } from '../api/kind.ts'
import type { ResourceName } from '../api/object.ts'
import { alike } from '../std/alike.ts'
import { deploymentKind } from './apps/deployment/kind.ts'
import { replicaSetKind } from './apps/replicaset/kind.ts'
import { leaseKind } from './coordination/lease/kind.ts'
import { configMapKind } from './core/configmap/kind.ts'
import { endpointsKind } from './core/endpoints/kind.ts'
import { eventKind } from './core/event/kind.ts'
import { namespaceKind } from './core/namespace/kind.ts'
import { nodeKind } from './core/node/kind.ts'
import { podKind } from './core/pod/kind.ts'
import { secretKind } from './core/secret/kind.ts'
import { serviceKind } from './core/service/kind.ts'
import { serviceAccountKind } from './core/serviceaccount/kind.ts'
import { endpointSliceKind } from './discovery/endpointslice/kind.ts'
import { seldomStrategy } from './index.ts'
import { plainKind } from './plain.ts'
import { clusterRoleKind, roleKind } from './rbac/role/kind.ts'
import { clusterRoleBindingKind, roleBindingKind } from './rbac/rolebinding/kind.ts'
import { priorityClassKind } from './scheduling/priorityclass/kind.ts'

/** Each strategy is written for its own type; the registry forgets which, and gives each only its own objects. */
const EVERYDAY = alike([
  clusterRoleBindingKind,
  clusterRoleKind,
  configMapKind,
  deploymentKind,
  endpointsKind,
  endpointSliceKind,
  eventKind,
  leaseKind,
  namespaceKind,
  nodeKind,
  podKind,
  priorityClassKind,
  replicaSetKind,
  roleBindingKind,
  roleKind,
  secretKind,
  serviceAccountKind,
  serviceKind,
] as unknown as readonly AnyStrategy[])

const byResource: ReadonlyMap<ResourceName, AnyStrategy> = new Map(EVERYDAY.map((kind) => [kind.resource, kind]))

/** Kept by the API server for every Service, and as its schema says. */
const IP_ADDRESSES: ResourceName = 'ipaddresses.networking.k8s.io'

export const strategyFor = (resource: ResourceName): AnyStrategy | undefined =>
  byResource.get(resource) ?? (resource === IP_ADDRESSES ? undefined : seldomStrategy(resource))

/** What is known of a kind without a strategy, beyond its schema. */
export const plainFor = (resource: ResourceName): Partial<AnyStrategy> | undefined =>
  resource === IP_ADDRESSES ? undefined : plainKind(resource)
