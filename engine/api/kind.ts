/**
 * What the server knows about a kind beyond its schema: the defaults that depend on other fields, what may be said and what
 * may change, what each update keeps, and the columns that people see. One folder per kind holds one such value;
 * everything else (paths, strict decoding, patching, apply, discovery) follows from the schema.
 *
 * Upstream: pkg/registry/<group>/<kind>/strategy.go, pkg/apis/<group>/{v1/defaults.go,validation},
 * pkg/printers/internalversion/printers.go
 */
import type { Draw } from '../std/draw.ts'
import type { Millis } from '../std/time.ts'
import type { Draft, Key, KubeObject, ResourceName } from './object.ts'
import type { Problem } from './problem.ts'
import type { Status } from './status.ts'

export interface Author {
  readonly name: string
  readonly uid?: string
  readonly groups?: readonly string[]
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

/** What a strategy may borrow from the server while it prepares an object. */
export interface KindContext {
  readonly now: Millis
  readonly draw: Draw
  readonly get: <T extends KubeObject>(resource: ResourceName, key: Key) => T | undefined
  readonly list: <T extends KubeObject>(resource: ResourceName, namespace?: string) => readonly T[]
  /** By an index that the strategy asked for (`services` by `nodePort`); absent: whoever needs it lists. */
  readonly by?: <T extends KubeObject>(resource: ResourceName, index: string, value: string) => readonly T[]
  readonly dryRun: boolean
  /** Who asks. */
  readonly user: Author
}

export interface Column {
  readonly name: string
  readonly type: 'string' | 'integer' | 'date' | 'number' | 'boolean'
  /** `name`, or what a custom resource says of its values. */
  readonly format?: string
  /** Shown with `-o wide` only. */
  readonly wide?: true
  /** What it is about, where that is said with the column itself. */
  readonly about?: string
}

export type Cell = string | number | boolean | null

/** `''` is the main resource; `status`, `scale`, `binding`, … its subresources. */
export interface KindStrategy<T extends KubeObject = KubeObject> {
  readonly resource: ResourceName
  /**
   * Fills in what was left out, after decoding and before admission. Must return the very same object (and the very same
   * nested ones) where there is nothing to fill in, because equal pointers are what makes writes cheap.
   */
  readonly defaults?: (object: T) => T
  /** Drops what people say in fields of features that are off, where the cluster's own parts say nothing. */
  readonly withoutDisabled?: (object: T) => T
  /** Drops what a creator may not set (status, …). The object has no identity yet, and what is made alike stays alike. */
  readonly prepareCreate?: (object: T, context: Pick<KindContext, 'now' | 'user'>) => T | Status
  /** Gives what depends on who the object is, and on others: addresses, ports, labels with its uid. */
  readonly beginCreate?: (object: T, context: KindContext) => T | Status
  /** Keeps what this door may not change; `subresource` is '' or `status` or another name. */
  readonly prepareUpdate?: (object: T, old: T, subresource: string, context: KindContext) => T | Status
  /** The form in which the store keeps it, from any served version; absent where there is one. */
  readonly toStored?: (object: T) => KubeObject
  /** The stored form in the version that was asked for. */
  readonly fromStored?: (object: T, apiVersion: string) => KubeObject
  /** What a name of this kind may look like; a DNS subdomain when absent. Whoever checks metadata asks for it. */
  readonly nameFormat?: (name: string) => readonly string[]
  /** Metadata is looked at only when nothing else is wrong, and names only as far as the store needs it. */
  readonly metadataLast?: true
  /** Finalizers need no domain before their name. */
  readonly plainFinalizers?: true
  readonly validate?: (object: T) => readonly Problem[]
  /** What is looked at before the metadata, and where it stands; `door` is absent for a new object. */
  readonly validateFirst?: (object: T, context: KindContext, door?: string) => readonly Problem[]
  readonly validateUpdate?: (object: T, old: T, subresource: string) => readonly Problem[]
  readonly warnings?: (object: T, old: T | undefined) => readonly string[]
  /** Whether this change counts as a change of what is desired. Absent: the kind has no generation. */
  readonly bumpsGeneration?: (object: T, old: T) => boolean
  /** PUT of something missing creates it. */
  readonly createsOnUpdate?: true
  /** Through the door of its status nothing else changes, not even labels. */
  readonly statusAlone?: true
  /** PUT without a resourceVersion is refused. */
  readonly needsResourceVersion?: true
  /** What it is from its deletion on, until its last finalizer goes. */
  readonly ending?: (object: T, now: Millis) => T
  /** Seconds of grace when a delete names none; undefined deletes at once. */
  readonly gracePeriodSeconds?: (object: T, asked: number | undefined) => number | undefined
  /** Fields that field selectors may name, beside metadata.name and metadata.namespace. */
  readonly fields?: Readonly<Record<string, (object: T) => string>>
  readonly columns?: readonly Column[]
  /** One row of `kubectl get`, in the order of `columns`. `nowUnix` is in milliseconds since 1970. */
  readonly row?: (object: T, nowUnix: Millis) => readonly Cell[]
  /** The order of the rows, where it is another than that of names. */
  readonly rowOrder?: (one: T, other: T) => number
  /**
   * Objects that the server itself keeps beside this one and stores, changes and deletes with it, without uid, version and
   * times: the IPAddress objects of a Service.
   */
  readonly companions?: (object: T) => readonly KubeObject[]
}

/** A strategy whose kind is not known to the compiler, as the registry keeps it. */
export type AnyStrategy = KindStrategy<KubeObject & Draft>

export const defineKind = <T extends KubeObject>(strategy: KindStrategy<T>): KindStrategy<T> => strategy
