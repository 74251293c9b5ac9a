/** Finds the line in the manifests for the cause of a violation, and for each violating object. The line of a Pod is in the template of its workload. */

import type { KubeObject } from '../../../api/object.ts'
import { keyFor } from '../../../api/object.ts'
import type { FieldPath } from '../../../api/pod-template.ts'
import type { Pod } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { shortTitle } from '../../../conditions/functions/objects.ts'
import { fieldInWorkload, topWorkloadOf } from '../../../diagnosis/model/pod-owner.ts'
import type { ObjectReference } from '../../../diagnosis/model/subject.ts'
import { getObject } from '../../../etcd/store.ts'
import { compareText, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { LocatedCause, LocatedViolation } from '../../findings/checks/check-broken.ts'
import { kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ViolatingObject } from '../../model/results/check-result.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'
import type { Violator } from '../explain/call-violators.ts'
import { violatorsOf } from '../explain/violators.ts'
import { conditionsOf } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'

function inWorkload(world: World, { object, path }: Violator): Omit<Violator, 'message'> {
  const workload = topWorkloadOf(world, object)
  if (workload === object) return { object, path }
  if (path[0] !== 'spec' && path[0] !== 'metadata') return { object: workload, path: [] }
  if (object.kind === 'Pod') return { object: workload, path: fieldInWorkload(world, object as Pod, path).field }
  return { object: workload, path: workload.kind === 'CronJob' ? ['spec', 'jobTemplate', ...path] : path }
}

/** The manifests of an object of the cluster. There are several if steps apply other versions. */
export function versionsOf(
  manifests: readonly Manifest[],
  { kind, name, namespace = 'default' }: Omit<ObjectReference, 'resource'>,
): readonly Manifest[] {
  const named = manifests.filter((manifest) => kindOf(manifest) === kind && nameOf(manifest) === name)
  const inNamespace = named.filter((manifest) => namespaceOf(manifest) === namespace)
  // A file without a namespace may get one from the command that applies it.
  return inNamespace.length > 0
    ? inNamespace
    : named.filter((manifest) => !jsonAtPath(manifest.object, 'metadata', 'namespace'))
}

/** The version to blame is the one that has the value of the cluster. */
function manifestOf(manifests: readonly Manifest[], object: KubeObject, path: FieldPath): Manifest | undefined {
  const versions = versionsOf(manifests, { kind: object.kind, ...object.metadata })
  return (
    versions.find((manifest) => jsonEquals(jsonAtPath(manifest.object, ...path), jsonAtPath(object, ...path))) ??
    versions[0]
  )
}

/** @param world The cluster at the violation. */
export function locatedCause(cause: RunCause, world: World, manifests: readonly Manifest[]): LocatedCause {
  if (!cause.object) return cause
  const {
    object: { resource, kind, namespace, name },
    field = [],
  } = cause
  const stored = getObject(world.server.store, resource, keyFor(namespace, name))
  const object = stored ?? ({ kind, metadata: { namespace, name } } as KubeObject)
  return { ...cause, place: manifestOf(manifests, object, field)?.placeOf(field.map(String)) }
}

const byPlace = ({ place: one }: LocatedViolation, { place: other }: LocatedViolation): number =>
  compareText(one?.file ?? '', other?.file ?? '') || (one?.line ?? 0) - (other?.line ?? 0)

export function locatedViolationsOf(
  { monitor: { expectation }, snapshot, explanation }: NonNullable<CheckRun['violation']>,
  manifests: readonly Manifest[],
): readonly LocatedViolation[] {
  const condition = expectation.is === 'steady' ? undefined : conditionsOf(expectation).at(-1)
  if (!condition) return []
  const violators = violatorsOf(condition, snapshot, expectation.is !== 'never', explanation.lateItems)
  return locatedViolators(violators, snapshot.world, manifests)
}

/** The replicas of a workload count once. */
export function locatedViolators(
  violators: readonly Violator[],
  world: World,
  manifests: readonly Manifest[],
): readonly LocatedViolation[] {
  const violations = new Map<string, LocatedViolation>()
  for (const violator of violators) {
    const { message } = violator
    const { object, path } = inWorkload(world, violator)
    const title = shortTitle(object)
    // The message about a replica may have its name.
    const key = `${title} ${path} ${object === violator.object ? message : ''}`
    if (!violations.has(key))
      violations.set(key, {
        object: title,
        place: manifestOf(manifests, object, path)?.placeOf(path.map(String)),
        message,
      })
  }
  return [...violations.values()].sort(byPlace)
}

/** The message stays in the finding, where the report masks it. */
export const violatingObjectOf = ({ object, place }: LocatedViolation): ViolatingObject => ({
  title: object,
  ...(place && { file: place.file, line: place.line, column: place.column }),
})
