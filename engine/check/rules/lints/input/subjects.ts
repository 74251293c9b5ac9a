/** Splits the applied manifests into subjects. A subject is a value that a lint inspects: an object, its Pod, or one of its containers. */
import type { KubeObject } from '../../../../api/object.ts'
import { CONTAINER_LISTS, containersOf, findPodTemplatePath } from '../../../../api/pod-template.ts'
import { kindOfObject, resourceNameOf } from '../../../../api/schema-table.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import type { AppliedManifest } from '../../../model/objects/applied-manifest.ts'
import { type LintInput, storedObject } from './lint-input.ts'
import { podFromTemplate, podsOwnedBy } from './pods.ts'

/** An applied manifest with its current state. */
export interface AppliedObject {
  readonly applied: AppliedManifest
  readonly object: KubeObject
  readonly pod: Pod | undefined
}

export interface LintSubject {
  /** A key of `Subjects`, or a kind that no lint inspects. */
  readonly kind: string
  readonly value: unknown
  /** Its path in the manifest. */
  readonly path: readonly string[]
}

export const hasBuiltInKind = ({ apiVersion, kind }: KubeObject): boolean =>
  kindOfObject(apiVersion, kind) !== undefined

export const isReplicated = (object: KubeObject): boolean =>
  ['Deployment', 'ReplicaSet', 'StatefulSet'].includes(object.kind) && hasBuiltInKind(object)

/** The template of a custom resource may hold anything. */
const hasNamedContainers = (object: KubeObject, path: readonly string[]): boolean =>
  CONTAINER_LISTS.every((list) => {
    const containers = jsonAtPath(object, ...path, 'spec', list) ?? []
    return Array.isArray(containers) && containers.every((container) => typeof container?.name === 'string')
  })

function podToLint({ world, isStatic }: LintInput, object: KubeObject): Pod | undefined {
  const path = findPodTemplatePath(object)
  if (!path || !hasNamedContainers(object, path)) return undefined
  if (path.length === 0) return object as Pod
  return (isStatic ? undefined : podsOwnedBy(world, object)[0]) ?? podFromTemplate(world, object, path)
}

export const appliedObjectsOf = (lintInput: LintInput): readonly AppliedObject[] =>
  lintInput.applied.flatMap((applied) => {
    const { namespace, name } = applied.object.metadata
    const object = storedObject(lintInput.world, resourceNameOf(applied.served), namespace, name)
    return object ? [{ applied, object, pod: podToLint(lintInput, object) }] : []
  })

function podSubjects(pod: Pod, path: readonly string[]): readonly LintSubject[] {
  const containers = containersOf({ spec: pod.spec, specPath: [...path, 'spec'] }).map(
    (entry): LintSubject => ({ kind: 'Container', value: entry.container, path: entry.path.map(String) }),
  )
  return [{ kind: 'Pod', value: pod, path }, ...containers]
}

/** Lints treat ClusterRole like Role, and both kinds of webhook configuration alike. */
const VARIANT_PREFIX = /^(?:Cluster(?=Role)|Mutating|Validating)/

function subjectKindsOf(object: KubeObject): readonly string[] {
  if (object.kind === 'Pod' || !hasBuiltInKind(object)) return []
  return isReplicated(object) ? [object.kind, 'Workload'] : [object.kind.replace(VARIANT_PREFIX, '')]
}

export const subjectsOf = ({ object, pod }: AppliedObject): readonly LintSubject[] => [
  ...subjectKindsOf(object).map((kind) => ({ kind, value: object, path: [] })),
  ...(pod ? podSubjects(pod, findPodTemplatePath(object) ?? []) : []),
]
