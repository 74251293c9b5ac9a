/**
 * The defaults of helm-controller that depend on the version of Flux and on its feature gates.
 *
 * Upstream: github.com/fluxcd/helm-controller (CHANGELOG.md, internal/features)
 */
import type { Assumption } from '../../model/objects/assumption.ts'
import type { GitOpsObject, RenderScope } from '../gitops/tool.ts'
import { toolVersion } from '../gitops/tool-version.ts'
import { fluxFeatureGate } from './controller-flags.ts'

export interface HelmControllerDefaults {
  readonly appliesServerSide: boolean
  readonly postRendersHooks: boolean
  /** Other kinds in `crds/` are ignored. */
  readonly appliesOnlyCrds: boolean
  readonly addsDigestToVersion: boolean
  /** Empty if the version of Flux is known. */
  readonly versionAssumptions: readonly Assumption[]
}

const isGateOn = (scope: RenderScope, gate: string): boolean => fluxFeatureGate(scope, 'helm-controller', gate) === true

export function helmControllerDefaults(scope: RenderScope, helmRelease: GitOpsObject): HelmControllerDefaults {
  const version = toolVersion(scope, 'flux', helmRelease)
  const followsHelm3 = isGateOn(scope, 'UseHelm3Defaults')
  return {
    appliesServerSide: version.isAtLeast('2.8') && !followsHelm3,
    postRendersHooks: version.isAtLeast('2.9') && !followsHelm3,
    appliesOnlyCrds: version.isAtLeast('2.8'),
    addsDigestToVersion: !isGateOn(scope, 'DisableChartDigestTracking'),
    versionAssumptions: version.assumptions,
  }
}
