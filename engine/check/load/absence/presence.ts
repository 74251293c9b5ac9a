/** Answers whether the user, a live cluster or the repository's pipeline says that an object exists, or that it does not. */

import { unique } from '../../../std/lists.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import type { AbsenceProof } from '../../findings/cluster/absence-proof.ts'
import type { KnownPresence, ObjectName, PipelineObject } from '../../model/applications/cluster-listing.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { LinkChange } from '../../model/objects/link-change.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'

/** Whether `cluster.existing` lists what the cluster has. CRDs alone say nothing about its Secrets, classes and namespaces. */
export function describesCluster({ config, existing, assumedCount = 0 }: Environment): boolean {
  const listed = existing.slice(assumedCount)
  return (
    config.existing !== undefined &&
    (listed.length === 0 || listed.some(({ object }) => object.kind !== 'CustomResourceDefinition'))
  )
}

/** No object exists in a Namespace that does not. */
export function namespacesProvenBy(existing: readonly Manifest[], named: readonly ObjectName[]): readonly string[] {
  const namespaces = [
    ...existing.map(({ object }) => writtenMetadata(object).namespace),
    ...named.map(({ namespace }) => namespace),
  ]
  return unique(namespaces.filter((name): name is string => typeof name === 'string' && !name.includes('*')))
}

export function knownPresenceIn(environment: Environment, isDescribed = describesCluster(environment)): KnownPresence {
  const { config, existing, listing } = environment
  const { assumed = [], isSelfContained = false } = config
  const namespaces = namespacesProvenBy(existing, [...assumed, ...(listing?.present ?? [])])
  return {
    isClosed: isDescribed || isSelfContained,
    isSelfContained,
    isDescribed,
    ...(config.severity?.some(({ rule, severity }) => rule === 'missing-object' && severity === 'error') && {
      listsStorageClasses: true,
    }),
    listing,
    stated: [...assumed, ...namespaces.map((name) => ({ kind: 'Namespace', name }))],
  }
}

const isInScope = (scope: Omit<ObjectName, 'name'>, { kind, namespace = '' }: Omit<ObjectName, 'name'>): boolean =>
  scope.kind === kind && (scope.namespace === undefined || matchesWildcard(namespace, scope.namespace))

const names = (pattern: ObjectName, object: ObjectName): boolean =>
  isInScope(pattern, object) && matchesWildcard(object.name, pattern.name)

/** @param patterns A `*` in a name or a namespace stands for any text. */
export const isAmong = (patterns: readonly ObjectName[] | undefined, object: ObjectName): boolean =>
  patterns?.some((pattern) => names(pattern, object)) === true

/** Whether the user or a live cluster says that the object exists. Its contents may be unknown. */
export const isKnownToExist = ({ stated, listing }: KnownPresence, object: ObjectName): boolean =>
  isAmong(stated, object) || isAmong(listing?.present, object)

/** The command of the repository that creates the object. */
export const pipelineCreatorOf = (
  { createdByPipeline }: KnownPresence,
  object: ObjectName,
): PipelineObject | undefined => createdByPipeline?.find((created) => names(created, object))

/** Whether a new cluster may come with such objects. Each distribution names its classes and fills kube-system in its own way. */
export const mayComeWithCluster = ({ kind, namespace }: Omit<ObjectName, 'name'>): boolean =>
  kind === 'StorageClass' || kind === 'IngressClass' || namespace === 'kube-system'

/**
 * Whether every object of the kind in the namespace is known, so that any other is absent.
 *
 * Self-contained files still need not define the CRD of a custom resource, because operators usually come from a remote
 * chart or create their CRDs. Nor need they define a source or dependency of a Flux object, which the bootstrap may
 * create.
 *
 * `--self-contained` does not say whether a file is deployed. It cannot be combined with `--context` or a snapshot, and
 * those override `cluster.selfContained`.
 */
export function hasCompleteList(presence: KnownPresence, scope: Omit<ObjectName, 'name'>): boolean {
  if (presence.isSelfContained && !presence.isDescribed) return !mayComeWithCluster(scope)
  return presence.isClosed === true || presence.listing?.completeLists.some((list) => isInScope(list, scope)) === true
}

const SYSTEM_NAME = /^(?:kube(?:adm|let|-dns|-proxy)|coredns|metrics-server|extension-apiserver)/

/** Self-contained files that are installed into kube-system must define what they name there, apart from the objects of Kubernetes itself. */
export const isOwnSystemObject = ({ installNamespaces }: KnownPresence, { namespace, name }: ObjectName): boolean =>
  namespace === 'kube-system' &&
  installNamespaces?.includes(namespace) === true &&
  name !== '' &&
  !SYSTEM_NAME.test(name)

/**
 * Once the Config of self-contained files names a class, any other class of that kind is suspect.
 *
 * Such a class gets a warning, or an error with `severity: {missing-object: error}`, which `kubefold init` writes. With
 * that setting even the first StorageClass must be listed. `StorageClass *` or `IngressClass *` allows all.
 */
export const statesClasses = (
  { isSelfContained, listsStorageClasses, stated = [] }: KnownPresence,
  { kind }: ObjectName,
): boolean =>
  isSelfContained === true &&
  mayComeWithCluster({ kind }) &&
  ((kind === 'StorageClass' && listsStorageClasses) || stated.some((one) => one.kind === kind))

/** For an object that is not known to exist: whether a complete list lacks it, or a live cluster was asked for it in vain. */
export function isListedAsAbsent(presence: KnownPresence, object: ObjectName): boolean {
  if (object.kind === 'Namespace' && presence.installNamespaces?.includes(object.name)) return false
  if (isOwnSystemObject(presence, object)) return true
  const absent = presence.listing?.absent
  const isInAbsentNamespace = isAmong(absent, { kind: 'Namespace', name: object.namespace ?? '' })
  return hasCompleteList(presence, object) || isAmong(absent, object) || isInAbsentNamespace
}

/** The evidence that a finding cites, because its message does not show it. */
export function proofOfAbsence(presence: KnownPresence, target: ObjectName, change?: LinkChange): AbsenceProof {
  const { listing, isSelfContained } = presence
  return {
    ...(listing && isListedAsAbsent({ listing }, target) && { absentFrom: listing.source }),
    ...(isSelfContained && isListedAsAbsent(presence, target) && { isSelfContained }),
    ...(change && { change }),
  }
}
