/** What the manifests say about the keys and values of a ConfigMap or Secret. An object that kubefold only assumes has neither. */

import type { ConfigMap, EnvFromSource, Secret } from '../../../api/types.generated.ts'
import { ACCOUNT_TOKEN_SECRET_TYPE } from '../../../api/well-known-names.ts'
import { sourceOfEnvFrom } from '../../../links/config-sources.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { memoize } from '../../../std/cache.ts'
import { DECRYPTED_DUMMY_VALUE, isCiphertext } from '../../load/files/sops.ts'
import type { ClusterQueries } from '../../load/references/cluster-queries.ts'
import type { ObjectQueries } from '../../model/objects/object-queries.ts'
import { hasUnknownData } from '../../model/objects/unknown-data.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { type ConfigKind, type ReceivedText, UNKNOWN_TEXT } from './received-text.ts'

interface ConfigObject {
  /** The decoded values, other than those of `binaryData`. */
  readonly values: ReadonlyMap<string, ReceivedText>
  /** The keys that a manifest has, or that an operator is known to write. */
  readonly keys: readonly string[]
  /** Whether it has no other keys in the cluster. */
  readonly isComplete: boolean
}

export type ConfigLookup = (kind: ConfigKind, name: string | undefined) => ConfigObject

/** An index of manifests, which may also know what operators create. */
export type ConfigInventory = Pick<ObjectQueries, 'find'> & Partial<Pick<ClusterQueries, 'generatedAs'>>

type ConfigData = ConfigMap & Pick<Secret, 'stringData' | 'type'>

const UNKNOWN_OBJECT: ConfigObject = { values: new Map(), keys: [], isComplete: false }

/** Parts of the labels and annotations that ask a controller to add keys, such as `service.beta.openshift.io/inject-cabundle`. */
const ASKS_FOR_KEYS = /inject|replicate-from|reflects|generat/

const getsMoreKeys = ({ metadata, type }: ConfigData): boolean =>
  type === ACCOUNT_TOKEN_SECRET_TYPE ||
  Object.keys({ ...metadata?.labels, ...metadata?.annotations }).some((key) => ASKS_FOR_KEYS.test(key))

const writtenObjectOf = memoize(({ manifest, object, name }: DecodedManifest<ConfigData>): ConfigObject => {
  const kind = manifest.object.kind === 'Secret' ? 'Secret' : 'ConfigMap'
  const values = (['data', 'stringData'] as const).flatMap((field) =>
    Object.entries(object[field] ?? {}).map(([key, stored]): readonly [string, ReceivedText] => {
      const decoded = kind === 'Secret' && field === 'data' ? textOfBase64(stored ?? '') : (stored ?? '')
      const text = decoded === DECRYPTED_DUMMY_VALUE || isCiphertext(decoded) ? UNKNOWN_TEXT : decoded
      const textWithoutSecrets = kind === 'Secret' ? '' : text
      return [key, { text, textWithoutSecrets, manifest, path: [field, key], source: { kind, name, key } }]
    }),
  )
  const keys = Object.keys({ ...object.data, ...object.binaryData, ...object.stringData })
  // An object without data is filled in at run time.
  return {
    values: new Map(values),
    keys,
    isComplete: keys.length > 0 && !getsMoreKeys(object) && !hasUnknownData(object),
  }
})

/** The first inventory that has the object decides. */
export const configLookupIn =
  (inventories: readonly ConfigInventory[], namespace: string): ConfigLookup =>
  (kind, name) => {
    if (name === undefined) return UNKNOWN_OBJECT
    const entry = inventories.map(({ find }) => find<ConfigData>(kind, namespace, name)).find(Boolean)
    const generated = inventories.flatMap(({ generatedAs }) => generatedAs?.(kind, namespace, name) ?? [])
    if (entry) return generated.length > 0 ? { ...writtenObjectOf(entry), isComplete: false } : writtenObjectOf(entry)
    const keys = generated.find((one) => one.namespace === namespace)?.keys
    return keys?.length ? { values: new Map(), keys, isComplete: true } : UNKNOWN_OBJECT
  }

export function objectOfEnvFrom(item: EnvFromSource, lookUp: ConfigLookup): ConfigObject {
  const source = sourceOfEnvFrom(item)
  return source ? lookUp(source.kind, source.name) : UNKNOWN_OBJECT
}
