/** Groups applications into environments. */
import { lazy } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { similarName } from '../../std/similar-name.ts'
import { type Application, leavesInputUnread } from '../model/applications/application.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { baseName } from '../model/files/paths.ts'
import { groupOf, namespaceOf, titleOf } from '../model/objects/identity.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { gitOpsToolOf } from './entry-points/tools.ts'
import { isKustomization, optionalTextAt } from './flux/objects.ts'
import { type ClusterQueries, queriesOf } from './references/cluster-queries.ts'
import { generatedObjects } from './references/generated-objects.ts'
import { mayCreate } from './references/operators.ts'
import { forgottenObjects } from './references/undeclared-objects.ts'

/**
 * All applications of an environment, as one of them sees it. As in `ObjectQueries`, the members are functions, so that a cache can
 * record each call and its answer.
 */
export interface SameClusterApplications {
  /** The objects of all these applications. */
  readonly inventory: ClusterQueries
  /** False if they have no environment, and only the GitOps objects that deploy them come from one application. */
  readonly isEnvironment: () => boolean
  /** The GitOps objects that were not rendered, by the namespace that they deploy to. */
  readonly unrendered: () => ReadonlyMap<string, readonly Manifest[]>
  /** The GitOps objects that were not rendered and that deploy to the namespace. */
  readonly unrenderedDeployersIn: (namespace: string) => readonly Manifest[]
  /** Whether the object with this title is needed and missing, although the environment declares most of its kind. */
  readonly isProbablyForgotten: (title: string) => boolean
  /** Names something unmodelled or unrendered that may create objects of a resource in the namespace. */
  readonly possibleCreatorIn: (namespace: string, resource: string) => string | undefined
}

const isUnrendered = ({ findings }: Application): boolean => findings.some(leavesInputUnread)

/** A GitOps object names the namespace that it deploys to in one of several fields, or else uses its own. */
function targetNamespaceOf(gitOpsObject: Manifest): string {
  const spec = gitOpsObject.object.spec as { targetNamespace?: unknown; destination?: { namespace?: unknown } } | null
  return String(spec?.targetNamespace ?? spec?.destination?.namespace ?? namespaceOf(gitOpsObject))
}

/** The objects of a Flux Kustomization name their own namespaces, unless it overrides them. */
const mayDeployToAnyNamespace = (gitOpsObject: Manifest): boolean =>
  isKustomization(gitOpsObject) && optionalTextAt(gitOpsObject, 'spec', 'targetNamespace') === undefined

function sameClusterApplicationsOf(
  applications: readonly Application[],
  isEnvironment: boolean,
): SameClusterApplications {
  const manifests = applications.flatMap((application) => application.manifests)
  const unrendered = groupBy(
    applications.filter(isUnrendered).flatMap(({ deployedBy }) => deployedBy ?? []),
    targetNamespaceOf,
  )
  const others = groupBy(
    manifests.filter((manifest) => !gitOpsToolOf(manifest) && !groupOf(manifest).endsWith('.fluxcd.io')),
    namespaceOf,
  )
  const deploysAnywhere = [...unrendered.values()].flat().find(mayDeployToAnyNamespace)
  const possibleCreatorIn: SameClusterApplications['possibleCreatorIn'] = (namespace, resource) => {
    const gitOpsObject = unrendered.get(namespace)?.[0] ?? deploysAnywhere
    if (gitOpsObject) return `${titleOf(gitOpsObject)}, which was not rendered,`
    const custom = others.get(namespace)?.find((manifest) => mayCreate(manifest, resource))
    return custom && `the operator of ${titleOf(custom)}`
  }
  const inventory = indexManifests(manifests)
  const forgotten = lazy(() => forgottenObjects(inventory, generatedObjects(manifests)))
  const unrenderedDeployersIn: SameClusterApplications['unrenderedDeployersIn'] = (namespace) =>
    unrendered.get(namespace) ?? []
  return {
    inventory: queriesOf(inventory),
    isEnvironment: () => isEnvironment,
    possibleCreatorIn,
    unrendered: () => unrendered,
    unrenderedDeployersIn,
    isProbablyForgotten: (title) => forgotten().has(title),
  }
}

/**
 * Returns a function from an application to its peers, the applications that go to the same cluster. The holder, whose manifests include
 * the GitOps object of a peer, counts too, although it may belong to no environment: a folder of Argo CD Applications can deploy to
 * several clusters. The result is undefined if nothing in the group has an environment or a GitOps object that deploys it.
 */
export function peerFinder(
  applications: readonly Application[],
): (application: Application) => SameClusterApplications | undefined {
  // Manifests are matched by their `placeOf` function, because it keeps its identity when a manifest's object is replaced.
  const withoutEnvironment = applications.filter(({ environment }) => !environment)
  const holders = new Map(
    withoutEnvironment.flatMap((holder) => holder.manifests.map(({ placeOf }) => [placeOf, holder] as const)),
  )
  const holderOf = ({ deployedBy }: Application): Application | undefined =>
    deployedBy && holders.get(deployedBy.placeOf)
  const peerGroupKey = (application: Application): string => {
    if (application.environment !== undefined) return `environment ${application.environment}`
    const holder = holderOf(application) ?? application
    return `holder ${holder.name}`
  }
  const groups = groupBy(applications, peerGroupKey)
  const known = new Map<string, SameClusterApplications>()
  return (application) => {
    const key = peerGroupKey(application)
    const members = groups.get(key)!
    if (!members.some(({ deployedBy, environment }) => deployedBy || environment)) return undefined
    if (!known.has(key)) {
      const withHolders = new Set([...members, ...members.flatMap((member) => holderOf(member) ?? [])])
      known.set(key, sameClusterApplicationsOf([...withHolders], Boolean(application.environment)))
    }
    return known.get(key)
  }
}

/** The full name of the environment that `--environment` selects. The last part of a name is enough if it is unambiguous. */
export function selectEnvironment(
  files: FileTree,
  applications: readonly Pick<Application, 'environment'>[],
  wanted: string,
): string {
  const names = [...new Set(applications.flatMap(({ environment }) => environment ?? []))].sort()
  const name = wanted.replace(/^\.\/|\/$/g, '')
  const matching = names.includes(name) ? [name] : names.filter((fullName) => fullName.endsWith(`/${name}`))
  if (matching.length === 1) return matching[0]!
  if (matching.length > 1)
    return files.reject(`the environment "${wanted}" is ambiguous. Use one of ${matching.join(', ')}`)
  const meant = similarName(name, [...names, ...names.map(baseName)])
  const suggestion = meant ? `Did you mean "${meant}"? ` : ''
  const hint =
    names.length === 0
      ? 'Environments come from Flux entry points and Argo CD destinations, and the input has none'
      : `${suggestion}The environments are ${names.join(', ')}`
  return files.reject(`there is no environment "${wanted}". ${hint}`)
}
