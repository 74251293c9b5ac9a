/**
 * Splits the manifests of the old or the new revision into hooks and ordinary objects, as the deployment tool treats them. An application
 * is a set of manifests that is deployed together, such as a Helm release. Its neighbours are the other objects of the same cluster.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { World } from '../../../cluster/world.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Step } from '../../delivery/delivery.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, namespaceOf } from '../../manifests/identity.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { hookEvents } from '../../sources/hooks.ts'
import { storedFormOf } from './defaulted.ts'

/** The same for all API versions of an object. */
export const keyOf = (manifest: Manifest): string =>
  `${groupOf(manifest)} ${kindOf(manifest)} ${builtInKindOf(manifest)?.namespaced === false ? '' : namespaceOf(manifest)}/${nameOf(manifest)}`

export const byKey = (manifests: readonly Manifest[]): ReadonlyMap<string, Manifest> =>
  new Map(manifests.map((manifest) => [keyOf(manifest), manifest]))

export interface Hook {
  readonly manifest: Manifest
  readonly event: string
}

export interface Revision {
  /** Everything but hooks, by key. */
  readonly objects: ReadonlyMap<string, Manifest>
  /** The hooks that the steps run. */
  readonly hooks: readonly Hook[]
  /** Whether the tool writes an object. Helm, for one, does not upgrade the contents of `crds/`. */
  readonly writes: (key: string, exists: boolean) => boolean
}

/** A tool without hooks applies annotated objects like any others. */
export function revisionOf(manifests: readonly Manifest[], steps: readonly Step[]): Revision {
  const applying = steps.filter((step) => step.type === 'apply')
  const updated = byKey(applying.flatMap((step) => (step.onlyCreates ? [] : step.manifests)))
  const created = byKey(applying.flatMap((step) => step.manifests))
  const isAnnotated = ({ object }: Manifest): boolean => hookEvents(object).length > 0
  const objects = byKey([
    ...manifests.filter((one) => isAnnotated(one) && created.has(keyOf(one))),
    ...manifests.filter((one) => !isAnnotated(one)),
  ])
  const hooks = steps.flatMap((step) =>
    step.type === 'hook' ? step.manifests.map((manifest) => ({ manifest, event: step.event })) : [],
  )
  const events = groupBy(hooks, ({ manifest }) => keyOf(manifest))
  return {
    objects,
    hooks: [...events].flatMap(([key, runs]) =>
      objects.has(key)
        ? []
        : [{ manifest: runs[0]!.manifest, event: [...new Set(runs.map(({ event }) => event))].join(', ') }],
    ),
    writes: (key, exists) => (exists ? updated : created).has(key),
  }
}

/** What a cluster is meant to hold before or after the change. Unlike the simulated cluster, it has no substitutes and no rejections. */
export interface State {
  /** The application's objects, with those that were left behind. */
  readonly own: readonly Manifest[]
  /** Those and the objects of its neighbours and hooks, for a built-in kind. */
  readonly all: <T extends KubeObject>(kind: string) => readonly T[]
  readonly manifests: readonly Manifest[]
  readonly world: World
}

export function stateOf(own: readonly Manifest[], others: readonly Manifest[], world: World): State {
  const manifests = [...byKey([...others, ...own]).values()]
  const byKind = groupBy(manifests.filter(builtInKindOf), kindOf)
  const all = <T extends KubeObject>(kind: string): readonly T[] => (byKind.get(kind) ?? []).map(storedFormOf) as T[]
  return { own, all, manifests, world }
}

/** `Deployment default/web` */
export const objectTitle = ({ kind, metadata: { namespace, name } }: KubeObject): string =>
  `${kind} ${namespace ? `${namespace}/` : ''}${name}`
