/**
 * Describes one revision for the change plan: its hooks and ordinary objects, as the deployment tool treats them, and the state that the
 * cluster is meant to have.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { World } from '../../../cluster/world.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { storedFormOf } from '../../deploy/calls/defaulted.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** The same for all API versions of an object. */
export function plannedObjectKey(manifest: Manifest): string {
  const namespace = builtInKindOf(manifest)?.namespaced === false ? '' : namespaceOf(manifest)
  return `${groupOf(manifest)} ${kindOf(manifest)} ${namespace}/${nameOf(manifest)}`
}

export const byKey = (manifests: readonly Manifest[]): ReadonlyMap<string, Manifest> =>
  new Map(manifests.map((manifest) => [plannedObjectKey(manifest), manifest]))

export interface Hook {
  readonly manifest: Manifest
  readonly hookPhase: string
}

export interface ObjectsAndHooks {
  /** Everything but hooks, by key. */
  readonly objects: ReadonlyMap<string, Manifest>
  /** The hooks that the steps run. */
  readonly hooks: readonly Hook[]
  /** Whether the tool writes an object. Helm, for one, does not upgrade the contents of `crds/`. */
  readonly writes: (key: string, exists: boolean) => boolean
}

/**
 * Sorts manifests into ordinary objects and hooks by what the deployment tool's `steps` do with them. A hook annotation alone does not
 * decide, because a tool without hooks, such as kubectl, applies annotated objects like any others.
 */
export function splitObjectsAndHooks(manifests: readonly Manifest[], steps: readonly DeliveryStep[]): ObjectsAndHooks {
  const applying = steps.filter((step) => step.type === 'apply')
  const updated = byKey(applying.flatMap((step) => (step.onlyCreates ? [] : step.manifests)))
  const created = byKey(applying.flatMap((step) => step.manifests))
  const isAnnotated = ({ object }: Manifest): boolean => hookEvents(object).length > 0
  // If an annotated manifest and an ordinary one have the same key, the ordinary one comes last and wins.
  const objects = byKey([
    ...manifests.filter((manifest) => isAnnotated(manifest) && created.has(plannedObjectKey(manifest))),
    ...manifests.filter((manifest) => !isAnnotated(manifest)),
  ])
  const hooks = steps.flatMap((step) =>
    step.type === 'hook' ? step.manifests.map((manifest) => ({ manifest, hookPhase: step.hookPhase })) : [],
  )
  // A hook may run in several phases.
  const runsByHook = groupBy(hooks, ({ manifest }) => plannedObjectKey(manifest))
  // A hook with the key of an ordinary object is left out, so that each object is listed once.
  const mergedHooks = [...runsByHook]
    .filter(([key]) => !objects.has(key))
    .map(([, runs]): Hook => {
      const phases = unique(runs.map(({ hookPhase }) => hookPhase))
      return { manifest: runs[0]!.manifest, hookPhase: phases.join(', ') }
    })
  return {
    objects,
    hooks: mergedHooks,
    writes: (key, exists) => (exists ? updated : created).has(key),
  }
}

/** What a cluster is meant to hold before or after the change. Unlike the simulated cluster, it has every object as declared. */
export interface DesiredState {
  /** The application's objects, with those that were left behind. */
  readonly applicationObjects: readonly Manifest[]
  /** All objects of a built-in kind: those of the application, its hooks and the rest of the cluster. */
  readonly all: <T extends KubeObject>(kind: string) => readonly T[]
  /** Those of the application, its hooks and the rest of the cluster. */
  readonly manifests: readonly Manifest[]
  /** The simulated cluster at that time. */
  readonly world: World
}

/** @param others The hooks and the rest of the cluster. An object of the application replaces one with the same key. */
export function desiredStateOf(
  applicationObjects: readonly Manifest[],
  others: readonly Manifest[],
  world: World,
): DesiredState {
  const manifests = [...byKey([...others, ...applicationObjects]).values()]
  const byKind = groupBy(manifests.filter(builtInKindOf), kindOf)
  const all = <T extends KubeObject>(kind: string): readonly T[] => (byKind.get(kind) ?? []).map(storedFormOf) as T[]
  return { applicationObjects, all, manifests, world }
}

/** `Deployment default/web` */
export const objectTitle = ({ kind, metadata: { namespace, name } }: KubeObject): string =>
  namespace ? `${kind} ${namespace}/${name}` : `${kind} ${name}`
