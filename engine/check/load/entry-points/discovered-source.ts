/** What discovery hands to the code that looks for entry points among the sources of the input. */
import type { Manifest } from '../../model/objects/manifest.ts'

/** A file of plain manifests, a built kustomization or a rendered chart, as discovery found it. */
export interface DiscoveredSource {
  readonly path: string
  /** The file that stands for it: itself, its kustomization file or its Chart.yaml. */
  readonly file: string
  readonly manifests: readonly Manifest[]
}
