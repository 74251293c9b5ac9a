/** Lists and finds the Pods that a lesson's diagrams can show. */

import type { Pod } from '#engine/api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL } from '#engine/api/well-known-names.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { shortPodName } from '#shared/drawing/short-pod-name.ts'
import { isSystemNamespace } from '../../ui/cluster/system-namespaces.ts'

interface Named {
  readonly metadata: { readonly name: string; readonly namespace?: string }
}

export const keyOf = ({ metadata }: Named): string => `${metadata.namespace}/${metadata.name}`

/** The name, preceded by the namespace unless that is `default`. */
export const labelOf = (object: Named): string => keyOf(object).replace(/^default\//, '')

export const isSystem = ({ metadata }: Named): boolean => isSystemNamespace(metadata.namespace)

const isFinished = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed'

/** The Pods that have not finished. Those of the `default` namespace come first, and system Pods last. */
export function activePods(world: World, withSystem = false): readonly Pod[] {
  const rank = (pod: Pod): number => (isSystem(pod) ? 2 : pod.metadata.namespace === 'default' ? 0 : 1)
  return (listObjects(storeOf(world), 'pods') as readonly Pod[])
    .filter((pod) => !isFinished(pod) && (withSystem || !isSystem(pod)))
    .sort((a, b) => rank(a) - rank(b))
}

/** Finds a Pod by `[NAMESPACE/]NAME`, or else by the start of its name. */
export function findPod(pods: readonly Pod[], wanted: string | undefined, namespace?: string): Pod | undefined {
  if (!wanted) return undefined
  const key = wanted.includes('/') || !namespace ? wanted : `${namespace}/${wanted}`
  const nameOf = (pod: Pod): string => (key.includes('/') ? keyOf(pod) : pod.metadata.name)
  return pods.find((pod) => nameOf(pod) === key) ?? pods.find((pod) => nameOf(pod).startsWith(key))
}

/** The name of the Deployment or other controller that owns a Pod, or else the Pod's own name. */
export function workloadOf({ metadata }: Pod): string {
  const owner = metadata.ownerReferences?.find(({ controller, kind }) => controller && kind !== 'Node')
  const hash = metadata.labels?.[POD_TEMPLATE_HASH_LABEL]
  if (!owner) return metadata.name
  return hash && owner.name.endsWith(`-${hash}`) ? owner.name.slice(0, -hash.length - 1) : owner.name
}

/** A name that a person has chosen is never shortened, even if it looks generated. */
export const shortNameOf = ({ metadata: { name, generateName } }: Pod): string =>
  generateName ? shortPodName(name) : name
