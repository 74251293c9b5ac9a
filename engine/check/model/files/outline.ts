/**
 * With `--base`, a unit that the change does not reach is not rendered. A unit is an entry point of Flux or Argo CD, or one discovered
 * chart or kustomization. Its outline has all its applications, and `changes/reach/` decides which units are rendered after all.
 *
 * In an outline, the charts and kustomizations that cannot lead to further applications are deferred: they are read, and not rendered.
 * The report is then partial, and says so.
 */

import type { ReleaseOrigin } from '../objects/secrets.ts'

export interface DeferredSource {
  /** The contents of its files, and the values of a chart as JSON. Whatever it would render is spelled out or computed in these. */
  readonly texts: readonly string[]
  /** All that its objects depend on, as plain data. */
  readonly inputs: unknown
  /** Renders at least the Secrets of a chart, if it is valid and may have any. */
  readonly renderSecrets?: () => ReleaseOrigin | undefined
}

/** Collects the sources that a load has put off. */
export interface Deferral {
  readonly deferred: DeferredSource[]
  /** One of the sources cannot be deferred. It gives no objects either, because the load is repeated without deferring any. */
  isRefused: boolean
}

export interface Outline {
  /** The ID of the unit, which is the same in the old and the new revision. */
  readonly unit: string
  /** The charts and kustomizations that were not rendered. There is at least one. */
  readonly deferred: readonly DeferredSource[]
  /** For an entry point: its own objects, the settings of its tool, and what it has looked up among those of the rest of the input. */
  readonly otherInputs?: unknown
  /**
   * The outline cannot be relied on, because a deferred source may define what decides the other applications, such as a ConfigMap with a
   * variable for a path.
   */
  readonly isInsufficient?: boolean
}

/** How the units of one load are treated. */
export interface Outlining {
  /** False once the change is known to reach every unit. No unit is outlined then, but the index of applications is still used. */
  readonly defersSources: boolean
  /** The units that are not outlined, and the Flux and Argo CD objects that are not taken from the index. */
  readonly renderedUnits: ReadonlySet<string>
}
