/**
 * The schema of built-in types, as data. One table drives strict decoding, merge keys, server-side apply, `explain`,
 * OpenAPI and the checker's generators. `node scripts/generate/generate.ts` writes it to `schema.generated.json` from the Go modules
 * of the simulated release.
 *
 * Upstream: the OpenAPI document of kube-apiserver.
 */
import type { CustomResourceDefinitionVersion } from './types.generated.ts'

/** `core.v1.PodSpec`, `meta.v1.ObjectMeta`: group (without .k8s.io), version and type. */
export type TypeName = string

/** How a scalar is written and read. `quantity`, `time`, `microTime`, `duration`, `intOrString`, `any`: as in the API. */
export type Scalar =
  | 'string'
  | 'boolean'
  | 'int32'
  | 'int64'
  | 'double'
  | 'bytes'
  | 'quantity'
  | 'time'
  | 'microTime'
  | 'intOrString'
  | 'any'

/**
 * `go` is the name of the Go type where it does not follow from the rest: `v1.RestartPolicy`, `v1.ResourceList`. Decoding
 * errors print it.
 */
export type FieldType =
  | { readonly scalar: Scalar; readonly enum?: readonly string[]; readonly go?: string }
  | { readonly type: TypeName }
  | { readonly list: FieldType; readonly go?: string }
  | { readonly map: FieldType; readonly go?: string }

export interface Field {
  readonly fieldType: FieldType
  readonly required?: true
  /**
   * How an empty value is serialised. `pointer`: it is kept and only null is dropped. `always`: the field has no
   * omitempty, so it is present even when unset. `null`: a pointer without omitempty. Absent: empty values are dropped,
   * and structs and custom-marshalled types count as pointers.
   */
  readonly presence?: 'pointer' | 'always' | 'null'
  /** The number of the field in the protobuf message; 0 when it has none. */
  readonly number: number
  /** The embedded Go struct that the field is in, as decoding errors print it: `ProbeHandler`. */
  readonly embedded?: string
  /** The list's merge type for server-side apply. The default is atomic. */
  readonly listType?: 'atomic' | 'set' | 'map'
  readonly listKeys?: readonly string[]
  /** An atomic map or struct for server-side apply. */
  readonly atomic?: true
  /** Strategic merge patch. */
  readonly patch?: 'merge' | 'replace' | 'retainKeys' | 'merge,retainKeys'
  readonly patchKey?: string
  /** The schema default. It allows a list key to be omitted. */
  readonly default?: string | number
}

export interface ObjectType {
  /** Upstream's Go name, as decoding errors print it: `PodSpec`. */
  readonly goName: string
  readonly atomic?: true
  /** In Go struct order, which errors and `explain` follow. */
  readonly fields: Readonly<Record<string, Field>>
}

/** One version of a CustomResourceDefinition. */
export interface CustomKind extends CustomResourceDefinitionVersion {
  readonly listKind: string
  /** The storage version. */
  readonly stored: string
  /** The CRD uses a conversion webhook. */
  readonly usesConversionWebhook: boolean
}

/** A served kind, with what routing, discovery and storage need. */
export interface ServedKind {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly plural: string
  readonly singular: string
  readonly namespaced: boolean
  readonly type: TypeName
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly verbs: readonly string[]
  readonly subresources?: readonly Subresource[]
  /** Set for custom resources, whose `type` covers only metadata. */
  readonly custom?: CustomKind
}

export interface Subresource {
  readonly name: string
  readonly kind: string
  readonly group?: string
  readonly version?: string
  readonly verbs: readonly string[]
}

export interface Schema {
  readonly types: Readonly<Record<TypeName, ObjectType>>
  readonly kinds: readonly ServedKind[]
}
