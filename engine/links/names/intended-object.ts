/** For a reference to a missing object, finds the object that it may have meant. The checker looks in manifests, and the diagnosis in a cluster. */

import { isSimilarName, isVariantOfName, withoutHashSuffix } from './near-misses.ts'

export type NearMiss =
  | { readonly type: 'similar-name'; readonly name: string }
  | { readonly type: 'hashed-name' | 'unused'; readonly name: string }
  /** The reference has the word `tier`, such as `uat`, where that name has another tier. */
  | { readonly type: 'other-tier'; readonly name: string; readonly tier: string }
  | {
      readonly type: 'hashed-in-other-namespace'
      readonly name: string
      readonly namespace: string
      readonly neededNamespace: string
    }
  | { readonly type: 'other-namespace'; readonly namespace: string | undefined }

interface NamespacedName {
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

/**
 * An object whose name differs by a typing error, or by the hash that kustomize adds.
 *
 * @param names Those of the same kind in the namespace of the missing object.
 * @param everywhere The objects of that kind in all namespaces.
 */
export function nearMissOfName(
  { name, namespace }: NamespacedName,
  names: readonly string[],
  everywhere: readonly NamespacedName[],
): NearMiss | undefined {
  const similar = names.find((other) => isSimilarName(name, other))
  if (similar) return { type: 'similar-name', name: similar }
  const isHashed = (other: string): boolean => other !== name && withoutHashSuffix(other) === name
  const hashed = names.find(isHashed)
  if (hashed) return { type: 'hashed-name', name: hashed }
  const moved = everywhere.find((other) => isHashed(other.name))
  return (
    moved && {
      type: 'hashed-in-other-namespace',
      name: moved.name,
      namespace: moved.namespace,
      neededNamespace: namespace,
    }
  )
}

interface WithKeys {
  readonly name: string
  readonly keys: readonly string[]
}

/**
 * The only object that nothing uses and that could take the place of the missing one: it has the keys that are read, and its name is a
 * variant of the missing one. Of a ConfigMap, the keys alone are enough.
 */
export function unusedCounterpart(
  { kind, namespace, name, keys }: NamespacedName & WithKeys & { readonly kind: string },
  candidates: readonly WithKeys[],
  isUsed: (name: string) => boolean,
  releaseName?: string,
): NearMiss | undefined {
  // Classes and Namespaces come in families, such as `nginx` and `nginx-internal`, and other applications use them.
  if (namespace === '') return undefined
  const unused = candidates.filter((candidate) => {
    // A chart's `name` and `fullname` differ by the name of the release.
    const lacksRelease = releaseName !== undefined && candidate.name.replace(`-${releaseName}-`, '-') === name
    const isRelated = isVariantOfName(candidate.name, name) || lacksRelease || (kind === 'ConfigMap' && keys.length > 0)
    return isRelated && keys.every((key) => candidate.keys.includes(key)) && !isUsed(candidate.name)
  })
  return unused.length === 1 ? { type: 'unused', name: unused[0]!.name } : undefined
}

const WORKLOAD_KIND = /^(?:Deployment|StatefulSet|DaemonSet|Rollout)$/

/** `Issuer` and `ClusterIssuer`, or two kinds of workload. */
export const isConfusable = (kind: string, wanted: string): boolean =>
  kind === `Cluster${wanted}` || wanted === `Cluster${kind}` || (WORKLOAD_KIND.test(kind) && WORKLOAD_KIND.test(wanted))
