/** The versions of Flux and Argo CD. That of Flux is the version of its distribution, not of a controller. */
import { compareVersions, parseSemver } from '../../../helm/chart/semver.ts'

export type GitOpsToolName = 'flux' | 'argocd'

/** `2.9` */
export type MinorVersion = `${number}.${number}`

interface KnownTool {
  readonly title: string
  /** The newest version that kubefold was compared with. */
  readonly newest: MinorVersion
  /** The field of the Config's `gitops` that states the version. */
  readonly configField: 'fluxVersion' | 'argocdVersion'
}

export const KNOWN_GITOPS_TOOLS: Readonly<Record<GitOpsToolName, KnownTool>> = {
  flux: { title: 'Flux', newest: '2.9', configField: 'fluxVersion' },
  argocd: { title: 'Argo CD', newest: '3.6', configField: 'argocdVersion' },
}

/** The version that a cluster runs. */
export interface InstalledTool {
  readonly tool: GitOpsToolName
  readonly minor: MinorVersion
  /** Neither the input nor the Config shows the version. */
  readonly isAssumed: boolean
}

/** Which versions of a tool serve an API that the cluster's version lacks. */
export interface UnservedApi {
  readonly firstServedIn: MinorVersion
  readonly lastServedIn: MinorVersion
  /** False if files outside the input are likely to install another version. */
  readonly isCertain: boolean
}

/** `2.9` for `v2.9.4`, `2.9` and `2.9.x`. */
export function minorVersionIn(text: string): MinorVersion | undefined {
  const match = /^v?(\d{1,4})\.(\d{1,4})(?:[.+-]\S+)?$/.exec(text)
  return match ? `${Number(match[1])}.${Number(match[2])}` : undefined
}

export const compareMinorVersions = (left: MinorVersion, right: MinorVersion): number =>
  compareVersions(parseSemver(left)!, parseSemver(right)!)
