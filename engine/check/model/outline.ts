/**
 * With `--base`, a large repository is first loaded as outlines. An outline has every application of a unit, but the charts and
 * kustomizations that cannot lead to further applications are deferred: they are read, and not rendered. A unit is an entry point of Flux
 * or Argo CD, or one discovered chart or kustomization. `change/reach/` decides which units are then rendered in full.
 */
import type { ReleaseOrigin } from './secrets.ts'

export interface DeferredSource {
  /** The contents of its files, and the values of a chart as JSON. Whatever it would render is spelled out or computed in these. */
  readonly texts: readonly string[]
  /** All that its objects depend on, as plain data. */
  readonly inputs: unknown
  /** Renders at least the Secrets of a chart, if it is valid and may have any. */
  readonly renderSecrets?: () => ReleaseOrigin | undefined
}

export interface Outline {
  /** The same in both revisions. */
  readonly unit: string
  /** There is at least one. */
  readonly deferred: readonly DeferredSource[]
  /** For an entry point: its own objects, the settings of its tool, and what it has looked up among those of the rest of the input. */
  readonly otherInputs?: unknown
  /** A deferred source may define what decides the other applications, such as a ConfigMap with a variable for a path. */
  readonly isInsufficient?: boolean
}
