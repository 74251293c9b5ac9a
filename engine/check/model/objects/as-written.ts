/**
 * Reads the fields of a built-in kind from an object that has not been validated or decoded. Use it when the difference
 * between an omitted, an empty and a mistyped field matters, or before the manifests are indexed. Otherwise use the
 * decoded objects of a `ManifestIndex`.
 */

import type { CustomResourceDefinition } from '../../../api/types.generated.ts'
import type { JsonValue } from '../../../std/json-value.ts'

/**
 * The fields of the API type `T`, each optional and with any JSON value. The compiler checks the names of the fields,
 * and the caller must check their values. Lists and maps are plain values.
 */
export type AsWritten<T> = { readonly [Field in keyof T]?: WrittenField<NonNullable<T[Field]>> }

type WrittenField<T> = T extends string | number | boolean | readonly unknown[]
  ? JsonValue
  : string extends keyof T
    ? JsonValue
    : AsWritten<T> | null

/**
 * Nothing is copied, defaulted or dropped, and the kind is not checked. A nested struct may really be a scalar or a
 * list, whose fields all read as undefined.
 *
 * @example asWritten<Service>(object).spec?.clusterIP === 'None'
 */
export const asWritten = <T>(object: unknown): AsWritten<T> => (object ?? {}) as AsWritten<T>

/** CRDs are never decoded, because their schemas are large. */
export const crdSpecOf = (definition: unknown): AsWritten<CustomResourceDefinition['spec']> =>
  asWritten<CustomResourceDefinition>(definition).spec ?? {}
