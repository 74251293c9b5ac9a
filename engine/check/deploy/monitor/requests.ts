/** Sends the API requests of an administrator or a GitOps tool to the simulated cluster. Each returns the cluster's new state. */

import type { Status } from '../../../api/status.ts'
import { RESTARTED_AT_ANNOTATION } from '../../../api/well-known-names.ts'
import { answerHttp } from '../../../cluster/api-endpoint.ts'
import type { Evictor } from '../../../cluster/evict-pods.ts'
import type { World } from '../../../cluster/world.ts'
import { timestamp } from '../../../std/time.ts'
import { ADMINISTRATOR, collectionPath } from '../../model/applications/api-access.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import { builtInKindOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { DeployedWorkload } from './workload.ts'

export interface Reply {
  readonly world: World
  /** Set if the API server rejected the request. */
  readonly failure?: Status
}

function sendAsAdministrator(world: World, method: string, path: string, type: string, body: unknown): Reply {
  const headers = { 'content-type': type, 'user-agent': 'kubefold-check' }
  const request = { method, path, headers, body: JSON.stringify(body) }
  const [after, response] = answerHttp(world, { type: 'http/arrived', request, user: ADMINISTRATOR })
  return response.code < 400 ? { world: after } : { world: after, failure: response.body as unknown as Status }
}

const mergePatch = (world: World, path: string, patch: unknown): Reply =>
  sendAsAdministrator(world, 'PATCH', path, 'application/merge-patch+json', patch)

const objectUrlPath = ({ served, object: { metadata } }: AppliedManifest): string =>
  `${collectionPath(served, metadata.namespace ?? '')}/${metadata.name}`

/** Creates an object of a built-in kind. */
export function createFromManifest(world: World, manifest: Manifest): World {
  const path = collectionPath(builtInKindOf(manifest)!, namespaceOf(manifest))
  return sendAsAdministrator(world, 'POST', path, 'application/json', manifest.object).world
}

export const deleteApplied = (world: World, applied: AppliedManifest): World =>
  sendAsAdministrator(world, 'DELETE', objectUrlPath(applied), 'application/json', {}).world

export const setUnschedulable = (world: World, node: string, unschedulable: boolean): World =>
  mergePatch(world, `/api/v1/nodes/${node}`, { spec: { unschedulable } }).world

export const evict: Evictor = (before, { metadata: { namespace, name } }) => {
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/eviction`
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } }
  const { world, failure } = sendAsAdministrator(before, 'POST', path, 'application/json', body)
  return [world, failure && (failure.message ?? '')]
}

/** `kubectl rollout restart` */
export function restartRollout(world: World, { applied }: DeployedWorkload): Reply {
  const annotations = { [RESTARTED_AT_ANNOTATION]: timestamp(world.now) }
  return mergePatch(world, objectUrlPath(applied), { spec: { template: { metadata: { annotations } } } })
}

/** Writes the scale subresource, as a HorizontalPodAutoscaler does. */
export const scale = (world: World, { applied }: DeployedWorkload, replicas: number): World =>
  mergePatch(world, `${objectUrlPath(applied)}/scale?fieldManager=kube-controller-manager`, { spec: { replicas } })
    .world

/** Server-side apply that takes over conflicting fields, as GitOps tools do. */
export function applyAgain(world: World, applied: AppliedManifest): Reply {
  const { object } = applied.manifest
  const { name, namespace } = applied.object.metadata
  const { labels, annotations } = object.metadata as { readonly labels?: unknown; readonly annotations?: unknown }
  const body = { ...object, metadata: { name, namespace, labels, annotations } }
  const path = `${objectUrlPath(applied)}?force=true&fieldManager=kubefold-check`
  return sendAsAdministrator(world, 'PATCH', path, 'application/apply-patch+yaml', body)
}
