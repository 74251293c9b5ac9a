/** Decides which version of Flux or Argo CD a cluster runs: the one that the repository installs, or else the Config's, or else the newest. */

import type { Config } from '../../model/applications/config.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import {
  compareMinorVersions,
  type GitOpsToolName,
  KNOWN_GITOPS_TOOLS,
  type MinorVersion,
} from '../../model/versions/gitops-version.ts'
import { referencedVersions } from './installed-version.ts'
import type { GitOpsObject, RenderScope } from './tool.ts'

export interface ToolVersion {
  readonly minor: MinorVersion
  readonly isAtLeast: (minor: MinorVersion) => boolean
  /** Empty if the version is known. Add them to the result only where the version decides something. */
  readonly assumptions: readonly Assumption[]
}

/** @param signs The versions that each part of the input installs, the cluster's own objects first. A part with several decides nothing. */
export const knownToolVersion = (
  tool: GitOpsToolName,
  signs: readonly (readonly MinorVersion[])[],
  config: Config,
): MinorVersion | undefined =>
  signs.find((versions) => versions.length === 1)?.[0] ?? config.gitops?.[KNOWN_GITOPS_TOOLS[tool].configField]

export function newestVersionAssumption(tool: GitOpsToolName, place: Place): Assumption {
  const { title, newest, configField } = KNOWN_GITOPS_TOOLS[tool]
  const message = `the input does not show which version is installed, so the newest was assumed; set "gitops.${configField}" in kubefold.yaml`
  return { topic: 'input', subject: `${title} ${newest}`, message, place }
}

export function toolVersion(scope: RenderScope, tool: GitOpsToolName, gitOpsObject: GitOpsObject): ToolVersion {
  const { config, remoteReferences = [] } = scope.context
  const signs = [
    scope.deployed.versionsOf(tool),
    scope.declared.versionsOf(tool),
    referencedVersions(tool, remoteReferences),
  ]
  const known = knownToolVersion(tool, signs, config)
  const minor = known ?? KNOWN_GITOPS_TOOLS[tool].newest
  return {
    minor,
    isAtLeast: (wanted) => compareMinorVersions(minor, wanted) >= 0,
    assumptions: known ? [] : [newestVersionAssumption(tool, gitOpsObject.place)],
  }
}
