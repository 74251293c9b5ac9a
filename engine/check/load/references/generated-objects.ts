/**
 * The Secrets and ConfigMaps that well-known operators create, as their custom resources describe them.
 *
 * If an ExternalSecret lists its keys, a Pod that reads any other key of its Secret is reported.
 */
import type { JsonValue } from '../../../std/json-value.ts'
import { OBJECT_PRODUCERS, type ObjectProducer } from '../../knowledge/object-producers.ts'
import { groupOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Reference } from '../../model/objects/references.ts'

export interface GeneratedObject {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
  /** Undefined if it is created in many namespaces. */
  readonly namespace: string | undefined
  /** Undefined unless the custom resource lists all of them. */
  readonly keys: readonly string[] | undefined
  readonly from: Manifest
}

const producersOf = (manifest: Manifest): readonly ObjectProducer[] =>
  OBJECT_PRODUCERS.filter(
    ({ group, kind, appliesTo }) =>
      kind === kindOf(manifest) && group === groupOf(manifest) && (appliesTo?.(manifest.object) ?? true),
  )

const producedNames = ({ names }: ObjectProducer, manifest: Manifest): readonly (JsonValue | undefined)[] =>
  names?.(manifest.object, nameOf(manifest)) ?? [nameOf(manifest)]

/** Whether all Secrets that its operator creates for it are among `generatedObjects`. */
export const isKnownProducer = (manifest: Manifest): boolean =>
  producersOf(manifest).some((producer) => !producer.isIncomplete && producedNames(producer, manifest).length > 0)

function producedObjects(producer: ObjectProducer, from: Manifest): readonly GeneratedObject[] {
  const keys = producer.keys?.(from.object)
  const namespace = producer.isInEveryNamespace ? undefined : namespaceOf(from)
  return producedNames(producer, from)
    .filter((name) => typeof name === 'string')
    .map((name) => ({ kind: producer.creates, name, keys, from, namespace }))
}

export const generatedObjects = (manifests: readonly Manifest[]): readonly GeneratedObject[] =>
  manifests.flatMap((from) => producersOf(from).flatMap((producer) => producedObjects(producer, from)))

export const isGeneratedAs =
  ({ kind, namespace, name }: Reference) =>
  (one: GeneratedObject): boolean =>
    one.kind === kind && one.name === name && (one.namespace ?? namespace) === namespace
