/** What a real cluster enforces in a namespace, and how an apply changes that. A live object is one that was read from the cluster. */
import { isMap, type JsonObject, jsonListAt, jsonMapAt, withJsonAtPath } from '../../../std/json-value.ts'
import { hasOwn } from '../../../std/own.ts'
import { isBuiltIn } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { withObject } from '../files/positions.ts'
import { isAdmissionPolicyOrBinding } from '../references/admission-policies.ts'
import { lastApplied } from './fields.ts'

const withLabels = (manifest: Manifest, labels: JsonObject): Manifest =>
  withObject(manifest, withJsonAtPath(manifest.object, ['metadata', 'labels'], labels) as JsonObject)

const labelsOf = (object: unknown): JsonObject => jsonMapAt(object, 'metadata', 'labels')

const withoutKeys = (map: JsonObject, isDropped: (key: string) => boolean): JsonObject =>
  Object.fromEntries(Object.entries(map).filter(([key]) => !isDropped(key)))

/** The live Namespace once `next` is applied. The labels that others have set stay, such as those of Pod Security. */
export function namespaceAfterApply(live: Manifest, next: Manifest): Manifest {
  const applied = labelsOf(lastApplied(live))
  const ofOthers = withoutKeys(labelsOf(live.object), (key) => hasOwn(applied, key))
  const written = labelsOf(next.object)
  return withLabels(live, { ...ofOthers, ...withoutKeys(written, (key) => typeof written[key] !== 'string') })
}

/** What still restricts an application although it defines the object itself: only a Namespace, which others label too. */
export const keptByApply = (live: Manifest, next: Manifest | undefined): readonly Manifest[] =>
  next && isBuiltIn(live, 'Namespace') ? [namespaceAfterApply(live, next)] : []

function withOnlyDefaults(range: Manifest): Manifest {
  const limits = jsonListAt(range.object, 'spec', 'limits')
    .filter(isMap)
    .filter(({ type }) => type === 'Container')
    .map((limit) => withoutKeys(limit, (key) => !/^(type|default|defaultRequest)$/.test(key)))
  return withObject(range, { ...range.object, spec: { limits } })
}

/**
 * The objects of a cluster without those that reject others. What runs in a real cluster was admitted, perhaps before a rule was added,
 * and only the Pods of the next rollout must pass it.
 */
export function withoutRestrictions(objects: readonly Manifest[]): readonly Manifest[] {
  return objects.flatMap((one) => {
    if (isBuiltIn(one, 'ResourceQuota') || isAdmissionPolicyOrBinding(one)) return []
    if (isBuiltIn(one, 'LimitRange')) return withOnlyDefaults(one)
    const isEnforcing = (key: string): boolean => key.startsWith('pod-security.kubernetes.io/')
    const labels = labelsOf(one.object)
    return isBuiltIn(one, 'Namespace') && Object.keys(labels).some(isEnforcing)
      ? withLabels(one, withoutKeys(labels, isEnforcing))
      : one
  })
}
