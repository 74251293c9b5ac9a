/**
 * Finds the objects that an application needs from other applications of its environment, so that they are copied into
 * its simulated cluster.
 */

import { unique } from '../../../std/lists.ts'
import { admissionObjectsIn } from '../../load/references/admission-policies.ts'
import { kindOf, namespaceOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import { referencesOf } from '../../model/objects/references.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'

/** Kinds that are copied, because their contents affect Pods. For other kinds, a made-up placeholder is enough. */
const COPIED_KINDS = ['ConfigMap', 'Namespace', 'PriorityClass', 'Secret', 'ServiceAccount']

/** These apply to a whole namespace without being named. */
const NAMESPACE_LIMIT_KINDS = ['LimitRange', 'ResourceQuota']

/** With several namespaces, the order of the objects is that of the environment. */
const limitsIn = (
  environment: ObjectQueries,
  kind: string,
  namespaces: readonly string[],
): readonly DecodedManifest[] =>
  namespaces.length > 1
    ? environment.all(kind).filter(({ namespace }) => namespaces.includes(namespace))
    : namespaces.flatMap((namespace) => environment.allInNamespace(kind, namespace))

/** @param known What the application's cluster has without the objects of other applications. */
export function sharedObjects(
  input: ManifestIndex,
  known: ManifestIndex,
  environment: ObjectQueries,
): readonly Manifest[] {
  const namespaces = unique(input.workloads.map(({ manifest }) => namespaceOf(manifest)))
  const candidates = [
    ...referencesOf(input).flatMap(({ kind, namespace, name }) =>
      COPIED_KINDS.includes(kind) ? (environment.find(kind, namespace, name) ?? []) : [],
    ),
    ...NAMESPACE_LIMIT_KINDS.flatMap((kind) => limitsIn(environment, kind, namespaces)),
    ...admissionObjectsIn(environment),
  ]
  const missing = candidates.filter(({ manifest, namespace, name }) => !known.find(kindOf(manifest), namespace, name))
  return [...new Set(missing.map(({ manifest }) => manifest))]
}
