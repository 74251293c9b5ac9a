/**
 * Chooses the bundled schemas for an application: those of well-known operators, and those of its cluster's Flux and Argo CD.
 *
 * A bundled schema is one that kubefold ships, so that a custom resource can be validated without its CRD.
 */

import { boundedCache, getOrCompute, lazyTable } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy } from '../../../std/lists.ts'
import { gitOpsReleases } from '../../knowledge/gitops-schemas.ts'
import { bundledKinds } from '../../knowledge/operator-schemas.ts'
import type { Application } from '../../model/applications/application.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import {
  compareMinorVersions,
  type GitOpsToolName,
  KNOWN_GITOPS_TOOLS,
  type MinorVersion,
} from '../../model/versions/gitops-version.ts'
import type { BundledKind } from '../../model/versions/kind-schema.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { installedVersions, referencedVersions } from '../gitops/installed-version.ts'
import { knownToolVersion } from '../gitops/tool-version.ts'

const typeKey = ({ group, version, kind }: BundledKind): string => `${group}/${version}/${kind}`

/**
 * The kinds of the release that is nearest to the cluster's version, and then those that only other releases serve.
 *
 * @param known The version of the tool in the cluster. If the input does not show it, the newest is assumed.
 */
function kindsOfTool(
  tool: GitOpsToolName,
  known: MinorVersion | undefined,
  isClusterInInput: boolean,
): readonly BundledKind[] {
  const minor = known ?? KNOWN_GITOPS_TOOLS[tool].newest
  const releases = gitOpsReleases(tool)
  const nearest = releases.find((release) => compareMinorVersions(release.minor, minor) >= 0) ?? releases.at(-1)!
  const installed = { tool, minor, isAssumed: known === undefined }
  // False if the cluster is newer than every bundled release, and so may accept fields that the schema lacks.
  const isCurrent = compareMinorVersions(nearest.minor, minor) >= 0
  const served = nearest.kinds.map((kind) => ({ ...kind, installed, isCurrent }))

  const asUnserved = (kind: BundledKind): BundledKind => {
    const serving = releases.filter(({ kinds }) => kinds.some((other) => typeKey(other) === typeKey(kind)))
    const unserved = {
      firstServedIn: serving[0]!.minor,
      lastServedIn: serving.at(-1)!.minor,
      // A part of a repository does not show the folder that installs the tool.
      isCertain: known !== undefined || isClusterInInput,
    }
    return { ...kind, installed, unserved }
  }
  const all = distinctBy([...served, ...releases.toReversed().flatMap(({ kinds }) => kinds)], typeKey)
  return [...served, ...all.slice(served.length).map(asUnserved)]
}

const CACHED_VERSIONS = 32
/** The schemas of a tool are built once for each version. */
const kindsByVersion = boundedCache<string, readonly BundledKind[]>(CACHED_VERSIONS)

/** Most environments run the same version, and the result cache fingerprints each object only once. */
function sharedKindsOfTool(...parameters: Parameters<typeof kindsOfTool>): readonly BundledKind[] {
  const key = JSON.stringify(parameters)
  return getOrCompute(kindsByVersion, key, () => kindsOfTool(...parameters))
}

export function bundledKindFinder(
  applications: readonly Application[],
  { existing, config, remoteReferences = [] }: Pick<DiscoveryContext, 'existing' | 'config' | 'remoteReferences'>,
): (application: Application) => readonly BundledKind[] {
  const indexOf = (members: readonly Application[]): ((kind: string) => readonly Manifest[]) => {
    const byKind = groupBy([...existing, ...members.flatMap(({ manifests }) => manifests)], kindOf)
    return (kind) => byKind.get(kind) ?? []
  }
  const versionsInWholeInput = lazyTable((tool: GitOpsToolName) => installedVersions(tool, indexOf(applications)))
  const kindsIn = lazyTable((environment: string | undefined): readonly BundledKind[] => {
    const cluster = indexOf(applications.filter((application) => application.environment === environment))
    const kindsOf = (tool: GitOpsToolName): readonly BundledKind[] => {
      const own = installedVersions(tool, cluster)
      // If the environment does not install exactly one version, the rest of the input decides.
      const versionEvidence =
        own.length === 1 ? [own] : [versionsInWholeInput(tool), referencedVersions(tool, remoteReferences)]
      return sharedKindsOfTool(tool, knownToolVersion(tool, versionEvidence, config), environment !== undefined)
    }
    return [...kindsOf('flux'), ...kindsOf('argocd'), ...bundledKinds()]
  })
  return ({ environment }) => kindsIn(environment)
}
