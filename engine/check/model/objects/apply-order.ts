/** The order in which manifests are applied, so that an object exists before admission or the kubelet looks it up. */
import { kindOf } from './identity.ts'
import type { Manifest } from './manifest.ts'

/** Kinds that admission or the kubelet looks up, in the order in which they are applied. */
const EARLY = ['PriorityClass', 'RuntimeClass', 'IngressClass', 'StorageClass', 'ServiceAccount', 'Secret', 'ConfigMap']

const rankOf = (manifest: Manifest): number =>
  EARLY.includes(kindOf(manifest)) ? EARLY.indexOf(kindOf(manifest)) : EARLY.length

export const inApplyOrder = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.toSorted((one, other) => rankOf(one) - rankOf(other))
