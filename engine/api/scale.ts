/**
 * Builds the Scale of an object: desired replicas, current replicas and the Pod selector.
 *
 * Upstream: pkg/registry/apps/{deployment,replicaset,statefulset}/storage/storage.go (scaleFrom…)
 */
import { atPath, type ScalePaths } from './custom/scale.ts'
import type { Draft, KubeObject } from './object.ts'
import type { ServedKind } from './schema.ts'
import { type LabelSelector, type Labels, selectorOf, selectorOfLabels, selectorText } from './selector.ts'

interface Scalable extends KubeObject {
  readonly spec?: { readonly selector?: LabelSelector | Labels }
}

export interface Scale extends KubeObject {
  readonly spec?: { readonly replicas?: number }
  readonly status?: { readonly replicas: number; readonly selector?: string }
}

const BUILT_IN: ScalePaths = { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' }

export const pathsOf = ({ custom }: ServedKind): ScalePaths => custom?.subresources?.scale ?? BUILT_IN

/** A ReplicationController's selector is a plain map of labels; that of a custom resource is a text. */
function selectorTextOf(object: Scalable, paths: ScalePaths): string {
  if (paths !== BUILT_IN) return paths.labelSelectorPath ? String(atPath(object, paths.labelSelectorPath) ?? '') : ''
  const { kind, spec } = object
  const selector = spec?.selector
  if (!selector) return ''
  const requirements =
    kind === 'ReplicationController' ? selectorOfLabels(selector as Labels) : selectorOf(selector as LabelSelector)
  return selectorText(requirements ?? [])
}

export const countAt = (object: KubeObject, path: string): number => Number(atPath(object, path) ?? 0)

export function scaleOf(object: KubeObject, served: ServedKind): Scale & Draft {
  const paths = pathsOf(served)
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata
  const replicas = countAt(object, paths.specReplicasPath)
  const selector = selectorTextOf(object, paths)
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, ...(namespace && { namespace }), uid, resourceVersion, creationTimestamp },
    spec: replicas === 0 ? {} : { replicas },
    status: { replicas: countAt(object, paths.statusReplicasPath), ...(selector && { selector }) },
  }
}
