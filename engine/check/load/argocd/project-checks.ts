/**
 * Checks an Application and its objects against its AppProject.
 *
 * The project `default` is assumed to keep its initial permissions if its manifest has none of `INITIAL_PERMISSIONS`. A project that the
 * input lacks is an error if its name looks misspelt, a warning if the input has other projects, and otherwise an assumption.
 *
 * Upstream: github.com/argoproj/argo-cd/util/argo/argo.go, controller/sync.go
 * Left out: the fields of `UNMODELLED_FIELDS`, the repositories of a chart's dependencies, and objects that are only pruned.
 */
import { groupBy } from '../../../std/group-by.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { similarName } from '../../../std/similar-name.ts'
import { projectViolationRule, type RefusedByProject } from '../../findings/gitops/project-violation.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { clusterNameOf } from './clusters.ts'
import {
  type DestinationCluster,
  deploysToOwnNamespace,
  destinationCluster,
  destinationNamespace,
  isNamespacedKind,
} from './destination.ts'
import {
  fieldPlace,
  isTrueAt,
  isUnresolved,
  type LocatedField,
  locatedAt,
  locatedManifest,
  textOrEmptyAt,
} from './field.ts'
import {
  type AppProject,
  listRefusingKind,
  permitsApplicationsIn,
  permitsDestination,
  permitsRepository,
  projectDefinitions,
  readProject,
} from './project.ts'
import { sourcesOf } from './repositories.ts'
import { isCreatedNamespace } from './sync-steps.ts'

/** Argo CD creates this project, and it permits everything until someone changes it. */
const DEFAULT_PROJECT = 'default'

const UNMODELLED_FIELDS = ['syncWindows', 'signatureKeys', 'sourceIntegrity', 'destinationServiceAccounts']

type ProjectResult = Pick<RenderedApplication, 'findings' | 'assumptions'>

interface ProjectCheck {
  readonly scope: RenderScope
  readonly title: string
  readonly application: LocatedField
  readonly cluster: DestinationCluster
  readonly project: AppProject
}

interface Violation {
  readonly location: FindingLocation
  /** The field of the AppProject that refuses it. */
  readonly field: string
  readonly refused: RefusedByProject
  /** False if something outside the input may permit it after all. The default is true. */
  readonly isCertain?: boolean
}

const refusedDestination = ({ scope, application }: ProjectCheck, namespace: string): RefusedByProject => ({
  type: 'destination',
  cluster: clusterNameOf(scope, locatedAt(application, 'spec', 'destination')),
  namespace,
})

function specViolations(check: ProjectCheck): readonly Violation[] {
  const { title, application, cluster, project } = check
  const at = (field: LocatedField, ...path: readonly string[]): FindingLocation => ({
    place: fieldPlace(field, ...path),
    object: title,
  })
  // An empty list locks the default project. Any other probably relies on scoped Secrets, which are rarely committed.
  const isComplete = (field: string): boolean => project.name === DEFAULT_PROJECT || project.itemsOf(field).length > 0
  const violations: Violation[] = []
  for (const source of sourcesOf(application)) {
    const url = textOrEmptyAt(source, 'repoURL')
    if (url === '' || permitsRepository(project, url)) continue
    violations.push({
      location: at(source, 'repoURL'),
      field: 'sourceRepos',
      refused: { type: 'repository', url },
      isCertain: isComplete('sourceRepos') && !isUnresolved(url),
    })
  }

  const namespace = destinationNamespace(application)
  const refuseDestination = (field: string, isCertain: boolean): void =>
    void violations.push({
      location: at(application, 'spec', 'destination'),
      field,
      refused: refusedDestination(check, namespace),
      isCertain,
    })
  const isForeignCluster = cluster.project !== undefined && cluster.project !== project.name
  if (!permitsDestination(project, cluster, namespace)) refuseDestination('destinations', isComplete('destinations'))
  else if (isForeignCluster && isTrueAt(project.spec, 'permitOnlyProjectScopedClusters'))
    refuseDestination('permitOnlyProjectScopedClusters', true)

  const ownNamespace = textOrEmptyAt(application, 'metadata', 'namespace')
  if (!permitsApplicationsIn(project, ownNamespace))
    violations.push({
      location: at(application, 'metadata', 'namespace'),
      field: 'sourceNamespaces',
      refused: { type: 'application-namespace', namespace: ownNamespace },
    })
  return violations
}

/** Argo CD does not write a Namespace that exists, unless it manages its metadata. */
function createdNamespaceViolation(
  { scope, application, project }: ProjectCheck,
  namespace: Manifest,
): Violation | undefined {
  const field = listRefusingKind(project, namespace, false)
  if (!field) return undefined
  const isManaged = locatedAt(application, 'spec', 'syncPolicy', 'managedNamespaceMetadata').value !== undefined
  const definitions = [...scope.deployed.ofKind('Namespace'), ...scope.declared.ofKind('Namespace')].filter(
    (other) => nameOf(other) === nameOf(namespace),
  )
  const exists = deploysToOwnNamespace(application) || !definitions.every(isCreatedNamespace)
  if (exists && !isManaged) return undefined
  const mayBeCreatedByOthers = definitions.length > 1 || scope.deployed.incompletelyRendered().length > 0
  return {
    location: locationIn(namespace),
    field,
    refused: { type: 'created-namespace' },
    isCertain: isManaged || !mayBeCreatedByOthers,
  }
}

function objectViolation(check: ProjectCheck, manifest: Manifest): Violation | undefined {
  const { scope, application, cluster, project } = check
  if (isCreatedNamespace(manifest)) return createdNamespaceViolation(check, manifest)
  const isNamespaced = isNamespacedKind(scope, manifest)
  // A kind of unknown scope is refused only if it would be with either scope.
  if (!isNamespaced && !listRefusingKind(project, manifest, false)) return undefined
  const field = listRefusingKind(project, manifest, isNamespaced ?? true)
  if (field)
    return { location: locationIn(manifest, ['kind']), field, refused: { type: 'kind', kind: kindOf(manifest) } }
  const namespace = textOrEmptyAt(locatedManifest(manifest), 'metadata', 'namespace')
  // The namespace of the destination is checked with the spec.
  if (['', destinationNamespace(application)].includes(namespace) || permitsDestination(project, cluster, namespace))
    return undefined
  return {
    location: locationIn(manifest, ['metadata', 'namespace']),
    field: 'destinations',
    refused: refusedDestination(check, namespace),
    isCertain: project.itemsOf('destinations').length > 0,
  }
}

/** The lists in which a global project can permit more. */
const INHERITED_PERMISSIONS = ['sourceRepos', 'destinations', 'clusterResourceWhitelist', 'namespaceResourceWhitelist']

function mayPermitMore(project: AppProject, field: string): boolean {
  if (project.lacksGlobalProject && INHERITED_PERMISSIONS.includes(field)) return true
  return project.itemsOf(field).some(({ value = null }) => isUnresolved(stringifyJson(value)))
}

/** Argo CD creates the default project with `*` in these lists, and applying a manifest that omits one leaves it as it is. */
const INITIAL_PERMISSIONS = ['sourceRepos', 'destinations', 'clusterResourceWhitelist']

/** The lists that keep their initial `*`. A manifest that sets any of them is taken as the whole definition, and keeps none. */
const keptPermissions = ({ name, spec }: AppProject): readonly string[] =>
  name === DEFAULT_PROJECT && INITIAL_PERMISSIONS.every((field) => locatedAt(spec, field).value === undefined)
    ? INITIAL_PERMISSIONS
    : []

const keptPermissionAssumptions = (project: AppProject): readonly Assumption[] =>
  keptPermissions(project).map((field) => ({
    topic: 'behavior',
    subject: `AppProject ${project.name}`,
    message: `omits ${field}: it was assumed to keep Argo CD's initial value, which permits everything`,
    place: fieldPlace(project.spec),
  }))

/** Of the objects, only the first of each refused kind or namespace is reported. */
function violationFindings(check: ProjectCheck, manifests: readonly Manifest[]): readonly Finding[] {
  const { project } = check
  const ofObjects = manifests.flatMap((manifest) => objectViolation(check, manifest) ?? [])
  const distinct = [...groupBy(ofObjects, ({ refused }) => JSON.stringify(refused)).values()].map(([first]) => first!)
  const kept = keptPermissions(project)
  const violations = [...specViolations(check), ...distinct].filter(({ field }) => !kept.includes(field))
  return violations.map(({ location, field, refused, isCertain = true }) =>
    createFinding(projectViolationRule, location, {
      type: 'not-permitted',
      project: project.name,
      refused,
      field,
      definedAt: fieldPlace(project.spec, field),
      isCertain: isCertain && !mayPermitMore(project, field),
    }),
  )
}

const unmodelledFieldAssumptions = ({ name, spec }: AppProject): readonly Assumption[] =>
  UNMODELLED_FIELDS.filter((field) => locatedAt(spec, field).value !== undefined).map((field) => ({
    topic: 'behavior',
    subject: `AppProject ${name}`,
    message: `sets ${field}, which is not modelled: it was assumed to permit the sync`,
    place: fieldPlace(spec, field),
  }))

/** Projects are often managed elsewhere, so a missing one is reported only if its name looks misspelt or the input has other projects. */
function checkMissingProject(scope: RenderScope, gitOpsObject: GitOpsObject, name: string): ProjectResult {
  if (name === DEFAULT_PROJECT) return { findings: [], assumptions: [] }
  const location = locationIn(gitOpsObject, ['spec', 'project'])
  const names = [...scope.deployed.ofKind('AppProject'), ...scope.declared.ofKind('AppProject')].flatMap(
    (project) => nameOf(project) ?? [],
  )
  const similar = similarName(name, [...names, DEFAULT_PROJECT])
  const isAllRendered = scope.deployed.incompletelyRendered().length === 0
  if (similar || (names.length > 0 && isAllRendered)) {
    const cause = {
      type: 'missing-project',
      project: name,
      similarName: similar,
      isCertain: similar !== undefined && isAllRendered,
    } as const
    return { findings: [createFinding(projectViolationRule, location, cause)], assumptions: [] }
  }
  const message = 'These projects are not in the input. They were assumed to exist and to permit their Applications.'
  return {
    findings: [],
    assumptions: [{ topic: 'objects', subject: `AppProject ${name}`, message, place: location.place }],
  }
}

export function checkProject(
  scope: RenderScope,
  gitOpsObject: GitOpsObject,
  manifests: readonly Manifest[],
): ProjectResult {
  const application = locatedManifest(gitOpsObject)
  const name = textOrEmptyAt(application, 'spec', 'project') || DEFAULT_PROJECT
  const definitions = projectDefinitions(scope, name)
  if (definitions.length === 0) return checkMissingProject(scope, gitOpsObject, name)
  const cluster = destinationCluster(scope, application)
  const results = definitions.map((definition) => {
    const project = readProject(scope, definition)
    const check = { scope, title: titleOf(gitOpsObject), application, cluster, project }
    return {
      findings: violationFindings(check, manifests),
      assumptions: [...unmodelledFieldAssumptions(project), ...keptPermissionAssumptions(project)],
    }
  })
  const errorCount = ({ findings }: ProjectResult): number =>
    findings.filter(({ severity }) => severity === 'error').length
  // It is not known which of several definitions applies, so the most permissive one counts.
  return results.sort(
    (one, other) => errorCount(one) - errorCount(other) || one.findings.length - other.findings.length,
  )[0]!
}
