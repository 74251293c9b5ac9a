/** Varies an integer field of one manifest, such as the replicas of a workload. */

import { keyFor } from '../../../api/object.ts'
import { scaleTargetTitle } from '../../../api/scale-target.ts'
import { fieldAt } from '../../../api/schema-table.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { isMap, type JsonObject, jsonAtPath, withJsonAtPath } from '../../../std/json-value.ts'
import { sortedKeys } from '../../../std/sorted.ts'
import type { Application } from '../../model/applications/application.ts'
import {
  builtInKindOf,
  type FieldPath,
  kindOf,
  nameOf,
  namespaceOf,
  objectIdOf,
  titleOf,
} from '../../model/objects/identity.ts'
import { fieldPath, type Manifest } from '../../model/objects/manifest.ts'
import { lookupKey } from '../../model/objects/workload.ts'
import type { VariedSubject } from '../../model/results/limit.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import type { CheckSetup, ResolvedTarget } from './target.ts'

const REPLICAS = 'spec.replicas'

/** `KIND/NAME` matches in every namespace. The kind is written as for kubectl: `deployment`, `deployments`, `deploy`. */
function matchesReference(manifest: Manifest, reference: string): boolean {
  const [name, kind = '', namespace = namespaceOf(manifest), ...extra] = reference.split('/').reverse()
  const served = builtInKindOf(manifest)
  const kindNames = [kindOf(manifest).toLowerCase(), served?.plural, ...(served?.shortNames ?? [])]
  const isNamed = name === nameOf(manifest) && namespace === namespaceOf(manifest)
  return isNamed && extra.length === 0 && kindNames.includes(kind.toLowerCase())
}

const shortReference = (manifest: Manifest): string => `${kindOf(manifest).toLowerCase()}/${nameOf(manifest)}`

function scales(autoscaler: Manifest, workload: Manifest): boolean {
  if (!['HorizontalPodAutoscaler', 'ScaledObject'].includes(kindOf(autoscaler))) return false
  return (
    scaleTargetTitle(autoscaler.object, namespaceOf(autoscaler)) ===
    lookupKey(kindOf(workload), namespaceOf(workload), nameOf(workload) ?? '')
  )
}

const integerAt = ({ object }: Manifest, path: FieldPath): number | undefined => {
  const value = jsonAtPath(object, ...path)
  return typeof value === 'bigint' || Number.isInteger(value) ? Number(value) : undefined
}

/** A field that the manifest leaves out counts if the schema of its built-in kind has it. */
function hasIntegerField(manifest: Manifest, path: FieldPath): boolean {
  if (integerAt(manifest, path) !== undefined) return true
  const served = builtInKindOf(manifest)
  const type = served && fieldAt(served.type, path.map(String))?.fieldType
  const isInteger = type !== undefined && 'scalar' in type && ['int32', 'int64', 'intOrString'].includes(type.scalar)
  return isInteger && isMap(jsonAtPath(manifest.object, ...path.slice(0, -1)))
}

/** Helm renders a chart again when it installs it, so the change also applies to those renders. */
function withChangedObject(inputs: LoadedInputs, id: string, change: (object: JsonObject) => JsonObject): LoadedInputs {
  const changed = <Loaded extends { readonly manifests: readonly Manifest[] }>(loaded: Loaded): Loaded => ({
    ...loaded,
    manifests: loaded.manifests.map((one) => (objectIdOf(one) === id ? { ...one, object: change(one.object) } : one)),
  })
  const changedRelease = (release: Application): Application => {
    const delivery = release.delivery!
    const { render } = delivery
    if (!render) return changed(release)
    return { ...changed(release), delivery: { ...delivery, render: (...given) => changed(render(...given)) } }
  }
  return { ...changed(inputs), ...(inputs.releases && { releases: inputs.releases.map(changedRelease) }) }
}

/** The kind may be a custom one, so the collection is found by its objects. */
function storedFieldIn({ server: { store } }: World, manifest: Manifest, path: FieldPath): string | undefined {
  const name = nameOf(manifest) ?? ''
  const keys = [keyFor(namespaceOf(manifest), name), keyFor(undefined, name)]
  const stored = sortedKeys(store.collections)
    .flatMap((resource) => keys.flatMap((key) => getObject(store, resource, key) ?? []))
    .find(({ kind }) => kind === kindOf(manifest))
  return stored && String(jsonAtPath(stored, ...path))
}

export function manifestFieldTarget(
  setup: CheckSetup,
  { type, name, field = REPLICAS }: VariedSubject,
): ResolvedTarget {
  const { manifests } = setup.inputs
  const matches = manifests.filter((manifest) => matchesReference(manifest, name))
  const [manifest] = matches
  if (!manifest) {
    const suggestion = closestName(name, manifests.map(shortReference))
    return { mistake: { type: 'unknown-varied-object', name, suggestion } }
  }
  const id = objectIdOf(manifest)
  if (matches.some((other) => objectIdOf(other) !== id))
    return { mistake: { type: 'ambiguous-varied-object', name, candidates: matches.map(titleOf) } }
  const object = titleOf(manifest)
  const path = fieldPath(field).map((step) => (/^\d+$/.test(step) ? Number(step) : step))
  if (!hasIntegerField(manifest, path))
    return {
      mistake: type === 'replicas' ? { type: 'no-replicas', object } : { type: 'no-integer-field', object, field },
    }
  const isReplicas = path.join('.') === REPLICAS
  const autoscaler = isReplicas && manifests.find((other) => scales(other, manifest))
  if (autoscaler) return { mistake: { type: 'autoscaled-replicas', object, autoscaler: titleOf(autoscaler) } }
  return {
    written: integerAt(manifest, path) ?? (isReplicas ? 1 : undefined),
    valueIn: (world) => storedFieldIn(world, manifest, path),
    at: (value) => ({
      ...setup,
      inputs: withChangedObject(setup.inputs, id, (old) => withJsonAtPath(old, path, value) as JsonObject),
    }),
  }
}
