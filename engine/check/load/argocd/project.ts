/**
 * What an AppProject permits, together with its global projects and the repositories and clusters that are scoped to it.
 *
 * Nothing is enforced if the project is not in the input. Sync windows, required signatures and impersonation are not
 * simulated, and are listed among the assumptions.
 *
 * Upstream: github.com/argoproj/argo-cd/pkg/apis/application/v1alpha1/app_project_types.go, util/argo/argo.go
 * Left out: the `namespaces` of a scoped cluster, and regular expressions in `sourceNamespaces`. Both permit every namespace.
 */
import { matchesSelector } from '../../../api/selector.ts'
import { groupOf, kindOf, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { RenderScope } from '../gitops/tool.ts'
import { argoSecrets, argoSecretValue } from './clusters.ts'
import type { DestinationCluster } from './destination.ts'
import {
  type LocatedField,
  locatedAt,
  locatedItemsAt,
  locatedManifest,
  textItemsAt,
  textOrEmptyAt,
  textsByKey,
} from './field.ts'
import { labelSelectorIn } from './generator-selector.ts'
import { argoSettingItems } from './settings.ts'
import { greedyMatcher, pathMatcher } from './tree.ts'

export interface AppProject {
  readonly name: string
  /** The namespace of Argo CD, or empty if the manifest does not say. */
  readonly namespace: string
  readonly spec: LocatedField
  /** The items of a list in the spec, followed by those of the global projects. */
  readonly itemsOf: (field: string) => readonly LocatedField[]
  readonly repositories: readonly string[]
  /** One of its global projects is not in the input, so its lists may be longer. */
  readonly lacksGlobalProject?: boolean
}

/** What is deployed comes first, because it may be patched. Several definitions belong to different installations of Argo CD. */
export function projectDefinitions(scope: RenderScope, name: string): readonly Manifest[] {
  const deployed = scope.deployed.named('AppProject', name)
  return deployed.length > 0 ? deployed : scope.declared.named('AppProject', name)
}

const scopedRepositories = (scope: RenderScope, project: string): readonly string[] =>
  argoSecrets(scope, 'repository')
    .filter((secret) => argoSecretValue(secret, 'project') === project)
    .map((secret) => argoSecretValue(secret, 'url'))

export function readProject(scope: RenderScope, definition: Manifest): AppProject {
  const project = locatedManifest(definition)
  const name = textOrEmptyAt(project, 'metadata', 'name')
  const globalDefinitions = (argoSettingItems(scope, 'globalProjects') ?? [])
    .filter((entry) =>
      matchesSelector(labelSelectorIn(locatedAt(entry, 'labelSelector')), textsByKey(project, 'metadata', 'labels')),
    )
    .map((entry) => projectDefinitions(scope, textOrEmptyAt(entry, 'projectName')))
  const globalProjects = globalDefinitions.flat().map(locatedManifest)
  const itemsOf = (field: string): readonly LocatedField[] =>
    [project, ...globalProjects].flatMap((merged) => locatedItemsAt(merged, 'spec', field))
  return {
    name,
    namespace: textOrEmptyAt(project, 'metadata', 'namespace'),
    spec: locatedAt(project, 'spec'),
    itemsOf,
    lacksGlobalProject: globalDefinitions.some((definitions) => definitions.length === 0),
    repositories: [...itemsOf('sourceRepos').map((item) => textOrEmptyAt(item)), ...scopedRepositories(scope, name)],
  }
}

const isNegated = (pattern: string): boolean => pattern.startsWith('!')

function matchesPattern(pattern: string, value: string, matcher = greedyMatcher): boolean {
  if (isNegated(pattern)) return !matcher(pattern.slice(1))(value)
  return pattern === '*' || pattern === value || matcher(pattern)(value)
}

/** `git@Host:org/repo.git` and `ssh://git@host/org/repo` are the same. The `!` of a pattern stays. */
const normalizedUrl = (url: string): string =>
  url
    .trim()
    .toLowerCase()
    .replace(/^([^/:@]+@[^/:]+):/, '$1/')
    .replace(/^(!?)ssh:\/\//, '$1')
    .replace(/\.git$/, '')

export function permitsRepository({ repositories }: AppProject, url: string): boolean {
  const matches = (pattern: string): boolean => matchesPattern(normalizedUrl(pattern), normalizedUrl(url), pathMatcher)
  return repositories.some(matches) && repositories.filter(isNegated).every(matches)
}

/** What one entry of `destinations` says. A negated pattern such as `!kube-system` denies what it excludes. Undefined if it says nothing. */
function destinationVerdict(
  entry: LocatedField,
  cluster: DestinationCluster,
  namespace: string,
): 'permit' | 'deny' | undefined {
  const compare = (field: string, value: string | undefined): 'matches' | 'excludes' | 'differs' => {
    const pattern = textOrEmptyAt(entry, field)
    // A name or an address that is not known may match any pattern.
    if (value === undefined ? pattern !== '' : matchesPattern(pattern, value)) return 'matches'
    return isNegated(pattern) ? 'excludes' : 'differs'
  }
  const byName = compare('name', cluster.name)
  const byServer = compare('server', cluster.server)
  const byNamespace = compare('namespace', namespace)
  if (byNamespace === 'matches' && [byName, byServer].includes('matches')) return 'permit'
  if (byName === 'excludes' || (byServer === 'excludes' && byNamespace === 'matches')) return 'deny'
  const isThisServer = cluster.server === undefined ? textOrEmptyAt(entry, 'server') === '*' : byServer === 'matches'
  return byNamespace === 'excludes' && isThisServer ? 'deny' : undefined
}

export function permitsDestination(project: AppProject, cluster: DestinationCluster, namespace: string): boolean {
  const verdicts = project.itemsOf('destinations').map((entry) => destinationVerdict(entry, cluster, namespace))
  return !verdicts.includes('deny') && (verdicts.includes('permit') || cluster.project === project.name)
}

export function permitsApplicationsIn(project: AppProject, namespace: string): boolean {
  if (namespace === '' || project.namespace === '' || namespace === project.namespace) return true
  return textItemsAt(project.spec, 'sourceNamespaces').some(
    (pattern) => pattern.startsWith('/') || greedyMatcher(pattern)(namespace),
  )
}

/** The whitelist or blacklist that refuses the object, if any. Without a whitelist, all namespaced kinds are permitted, and no others. */
export function listRefusingKind(project: AppProject, manifest: Manifest, isNamespaced: boolean): string | undefined {
  const selects = (entry: LocatedField): boolean =>
    matchesPattern(textOrEmptyAt(entry, 'kind'), kindOf(manifest)) &&
    matchesPattern(textOrEmptyAt(entry, 'group'), groupOf(manifest)) &&
    (isNamespaced || matchesPattern(textOrEmptyAt(entry, 'name') || '*', nameOf(manifest) ?? ''))
  const whitelist = isNamespaced ? 'namespaceResourceWhitelist' : 'clusterResourceWhitelist'
  const blacklist = isNamespaced ? 'namespaceResourceBlacklist' : 'clusterResourceBlacklist'
  if (project.itemsOf(blacklist).some(selects)) return blacklist
  const permitted = project.itemsOf(whitelist)
  const hasWhitelist = permitted.length > 0 || locatedAt(project.spec, whitelist).value !== undefined
  return (isNamespaced && !hasWhitelist) || permitted.some(selects) ? undefined : whitelist
}
