/** Reports the keys that Pods read and that a ConfigMap or a Secret lacks, and makes up values so that the simulation can go on. */

import type { KubeObject } from '../../../api/object.ts'
import type { ConfigMap, Secret } from '../../../api/types.generated.ts'
import { dataKeysOf, missingPartsOf, targetWithKeys } from '../../../links/resolve.ts'
import { base64OfText } from '../../../std/base64.ts'
import { isMap, type JsonObject } from '../../../std/json-value.ts'
import { similarName } from '../../../std/similar-name.ts'
import { missingKeyRule } from '../../findings/cluster/missing-key.ts'
import { createFinding } from '../../findings/rule.ts'
import { targetTitle } from '../../load/references/edge.ts'
import type { GeneratedObject } from '../../load/references/generated-objects.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { locationIn, pathText, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { edgeOfReference, type Reference, type ReferencedKind } from '../../model/objects/references.ts'
import { hasUnknownData } from '../../model/objects/unknown-data.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import type { MissingObjectOptions } from './absence.ts'
import { certainObjects, type OtherObjects } from './intended-objects.ts'
import { addAssumption, addLack, overrideStoredObject } from './planning.ts'

export type ConfigMapOrSecret = KubeObject & Pick<ConfigMap, 'data' | 'binaryData'> & Pick<Secret, 'stringData'>

const PLACEHOLDER_VALUE = 'placeholder'

const placeholderValueIn = (kind: ReferencedKind): string =>
  kind === 'Secret' ? base64OfText(PLACEHOLDER_VALUE) : PLACEHOLDER_VALUE

export const placeholderData = (references: readonly Reference[]): JsonObject =>
  Object.fromEntries(
    references.flatMap(({ kind, keys = [] }) => keys.map(({ key }) => [key, placeholderValueIn(kind)])),
  )

/** A Secret without data is a slot that a controller or a person fills in. */
const FILLED_AT_RUN_TIME = 'These Secrets have no data in the input and were assumed to be filled in at run time.'
const KEYS_ADDED_BY_OPERATOR = 'An operator was assumed to add keys to these Secrets.'

/** Gives the stored copy of a ConfigMap or Secret a made-up value for each key of the references. */
function addPlaceholderKeys(setup: ClusterSetup, target: Manifest, references: readonly Reference[]): void {
  const data = placeholderData(references)
  for (const { from } of references) setup.usingPlaceholders.add(from)
  if (Object.keys(data).length === 0) return
  overrideStoredObject(setup, target, (object) => ({
    ...object,
    data: { ...data, ...(isMap(object.data) && object.data) },
  }))
}

function fillSecret(
  setup: ClusterSetup,
  { manifest }: DecodedManifest,
  references: readonly Reference[],
  message: string,
): void {
  addPlaceholderKeys(setup, manifest, references)
  if (references.some(({ keys }) => keys?.length))
    addAssumption(setup, manifest, [], { topic: 'objects', subject: titleOf(manifest), message })
}

/** The references that name such a key, each with only those keys. */
const referencesToKeys = (references: readonly Reference[], isWanted: (key: string) => boolean): readonly Reference[] =>
  references
    .map((one) => ({ ...one, keys: (one.keys ?? []).filter(({ key }) => isWanted(key)) }))
    .filter(({ keys }) => keys.length > 0)

export const producersOf = (
  setup: ClusterSetup,
  { kind, namespace, name }: Reference,
  others: OtherObjects,
): readonly GeneratedObject[] =>
  certainObjects(setup, others).flatMap(({ generatedAs }) => generatedAs(kind, namespace, name))

export const producedKeys = (producers: readonly GeneratedObject[]): readonly string[] => [
  ...new Set(producers.flatMap(({ keys = [] }) => keys)),
]

export function checkKeys(
  setup: ClusterSetup,
  target: DecodedManifest<ConfigMapOrSecret>,
  references: readonly Reference[],
  options: MissingObjectOptions,
): void {
  if (hasUnknownData(target.object)) return addPlaceholderKeys(setup, target.manifest, references)
  // Producers add their keys to those that the target declares.
  const producers = producersOf(setup, references[0]!, options)
  const present = dataKeysOf(target.object)
  const isSecret = references[0]!.kind === 'Secret'
  if (isSecret && present.length === 0) return fillSecret(setup, target, references, FILLED_AT_RUN_TIME)
  // A producer without `keys` may add any key.
  const isAdded = (key: string): boolean =>
    isSecret && !present.includes(key) && producers.some(({ keys }) => keys?.includes(key) ?? true)
  const merged = referencesToKeys(references, isAdded)
  if (merged.length > 0) fillSecret(setup, target, merged, KEYS_ADDED_BY_OPERATOR)
  const added = merged.flatMap(({ keys = [] }) => keys.map(({ key }) => key))
  const available = [...new Set([...present, ...added])]
  reportMissingKeys(setup, target.manifest, available, references)
  const unsatisfied = referencesToKeys(references, (key) => !available.includes(key))
  if (!options.keepsKeysMissing) addPlaceholderKeys(setup, target.manifest, unsatisfied)
}

export function reportMissingKeys(
  setup: ClusterSetup,
  source: Manifest,
  present: readonly string[],
  references: readonly Reference[],
): void {
  const targets = [targetWithKeys(present)]
  for (const reference of references)
    for (const { value, path } of missingPartsOf(edgeOfReference(reference), targets)) {
      const key = String(value)
      const meant = present.find((one) => one.toLowerCase() === key.toLowerCase()) ?? similarName(key, present)
      addLack(setup, reference.from, targetTitle(reference))
      setup.findings.push(
        createFinding(missingKeyRule, locationIn(reference.from, path), {
          type: 'needed-by-pod',
          user: titleOf(reference.from),
          field: pathText(path),
          target: targetTitle(reference),
          key,
          presentKeys: present,
          similarKey: meant,
          definedAt: source.place,
        }),
      )
    }
}
