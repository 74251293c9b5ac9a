/** What the user has said about the cluster that manifests are meant for. */
import type { Config } from '../config/config.ts'
import type { Manifest } from '../manifests/manifest.ts'

export interface Environment {
  readonly config: Config
  /** The objects of `cluster.existing`. */
  readonly existing: readonly Manifest[]
  /** `--nodes` */
  readonly nodeCount?: number
}
