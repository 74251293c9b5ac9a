/** The schema of a custom resource that comes from a catalog or from kubefold, and not from a CRD. */
import type { Schema } from '../../../api/custom/structural.ts'
import type { InstalledTool, UnservedApi } from './gitops-version.ts'

export interface KindSchema {
  /** Names the schema in messages. */
  readonly origin: string
  readonly schema: () => Schema
}

/** A custom resource whose schema comes with kubefold. */
export interface BundledKind extends KindSchema {
  readonly group: string
  readonly version: string
  readonly kind: string
  /** For a kind of Flux or Argo CD, the version that the schema was chosen for. */
  readonly installed?: InstalledTool
  /** The cluster's version is not newer than the schema, so it has no further fields or values. */
  readonly isCurrent?: boolean
  readonly unserved?: UnservedApi
}
