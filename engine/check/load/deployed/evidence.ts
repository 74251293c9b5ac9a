/**
 * Says of each application whether the repository deploys it. The evidence is the roots of Flux and Argo CD, the commands of the pipeline,
 * and the defaults of a chart. `unknown-deployment.ts` deals with an application that has no evidence either way.
 */

import { tierIn } from '../../../links/names/tier.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import { type DeploymentEvidence, isDeployed } from '../../model/findings/deployment-evidence.ts'
import { placeText } from '../../model/findings/finding.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Sources } from '../discovery/discover.ts'
import type { EntryPointFacts } from '../entry-points/facts.ts'
import {
  type CommandFinder,
  commandFinder,
  evidenceOfCommand,
  isDeployment,
  manifestFilesOf,
} from '../files/pipeline-commands.ts'
import { commentFinder } from './commented-out.ts'
import { entryPointEvidence } from './entry-point-evidence.ts'
import { isInTestScript } from './former-test-scripts.ts'
import type { Scope } from './scope.ts'
import { isVendoredChart } from './vendored-charts.ts'

const UNLISTED: DeploymentEvidence = { type: 'unlisted' }
const UNLISTED_BY_TESTS: DeploymentEvidence = { type: 'unlisted', isListPartial: true }

/** The paths by which a kustomization or an entry point would list the application. */
const sourcePathsOf = (application: Application): readonly string[] =>
  application.type === 'manifests' ? manifestFilesOf(application) : [application.path]

/** A script that only applies a Namespace or a Secret does not say which applications run. */
const mayRunWorkloads = ({ type, manifests }: Application): boolean =>
  type !== 'manifests' || indexManifests(manifests).workloads.length > 0

function commandEvidence(commands: readonly SourceCommand[]): DeploymentEvidence | undefined {
  const command = commands.find(isDeployment) ?? commands[0]
  return command && evidenceOfCommand(command)
}

/** Leaves out the dry runs in a loop over sources. Beside the roots of Flux or Argo CD, they say nothing about any one source. */
function withoutSweeps(commands: readonly SourceCommand[]): readonly SourceCommand[] {
  const byPlace = groupBy(commands, ({ place }) => placeText(place))
  const isSweep = ({ isDryRun, place }: SourceCommand): boolean =>
    isDryRun && unique(byPlace.get(placeText(place))!.flatMap(({ paths }) => paths)).length > 1
  return commands.filter((command) => !isSweep(command))
}

/** Returns a function that gives the evidence of the entry point that an application belongs to, or that its manifests form. */
function gitOpsEvidenceFinder(
  byEntry: ReadonlyMap<EntryPointFacts, DeploymentEvidence>,
): (application: Application) => DeploymentEvidence | undefined {
  const byLabel = groupBy([...byEntry], ([{ label }]) => label)
  const sources = [...byEntry].flatMap(([entry, evidence]) => entry.sources.map(({ path }) => ({ path, evidence })))
  const byPath = groupBy(sources, ({ path }) => path)
  return (application) => {
    const all =
      application.entryPoint === undefined
        ? sourcePathsOf(application).flatMap((path) => byPath.get(path)?.map(({ evidence }) => evidence) ?? [])
        : byLabel.get(application.entryPoint)!.map(([, evidence]) => evidence)
    return all.find(isDeployed) ?? all[0]
  }
}

function ciValuesEvidence(files: FileTree, scope: Scope, chart: string): DeploymentEvidence | undefined {
  if (scope.isNamed(chart) && !scope.isWholeRepository) return undefined
  return { type: isVendoredChart(files, scope.roots, chart) ? 'vendored-ci-values' : 'ci-values' }
}

interface Clues {
  readonly scope: Scope
  readonly commands: readonly SourceCommand[]
  readonly commandsOf: CommandFinder
  readonly roots: readonly EntryPointFacts[]
  /** The applications that neither Flux nor Argo CD deploys. */
  readonly standalone: readonly Application[]
  /** The folders such as `apps/prod` of which Flux or Argo CD deploys something. */
  readonly listedTiers: ReadonlySet<string | undefined>
}

/** Whether commands or roots name some of the workloads that the repository deploys. */
const doesListDeployments = ({ scope, roots, standalone, commandsOf }: Clues): boolean =>
  roots.some(({ readsRepository }) => readsRepository) ||
  standalone.some((one) => !scope.isExample(one.path) && commandsOf(one).some(isDeployment) && mayRunWorkloads(one))

/** Returns a function that judges an application which no command and no entry point names. */
function unnamedJudge(clues: Clues): (application: Application) => DeploymentEvidence | undefined {
  const { scope, commands, commandsOf, roots } = clues
  const offered = clues.standalone.filter(({ path }) => !scope.isExample(path))
  const listsDeployments = doesListDeployments(clues)
  const outsideTests: CommandFinder = (source) => commandsOf(source).filter((one) => !isInTestScript(scope, one))
  const unlisted = doesListDeployments({ ...clues, commandsOf: outsideTests }) ? UNLISTED : UNLISTED_BY_TESTS
  const offersChart = offered.some(({ type }) => type === 'helm')
  const isInListedTier = (path: string): boolean =>
    !scope.isBootstrap(path) && clues.listedTiers.has(scope.tierFolderOf(path))
  const mayBeDeployedUnseen = ({ type, path }: Application): boolean =>
    (scope.isAppliedElsewhere(path) && !isInListedTier(path)) ||
    roots.some(({ hasUnknownTargets }) => hasUnknownTargets) ||
    commands.some((command) => command.hasUnknownPath && command.type === type && !command.isDryRun)
  // A pipeline that applies the files for staging leaves no doubt that something deploys those for production beside them.
  const isProductionOfApplied = ({ type, name, path }: Application): boolean =>
    type === 'manifests' &&
    tierIn(baseName(name)) === 'production' &&
    offered.some((one) => one.path === path && commandsOf(one).some(isDeployment))
  return (application) => {
    if (scope.isExample(application.path) && offersChart) return UNLISTED
    if (scope.isExample(application.path)) return listsDeployments ? unlisted : undefined
    if (application.type === 'helm') return { type: 'chart-defaults' }
    if (isProductionOfApplied(application)) return undefined
    return listsDeployments && !mayBeDeployedUnseen(application) ? unlisted : undefined
  }
}

export function withEvidence(
  files: FileTree,
  { applications, entryPoints, kustomizations }: Sources,
  scope: Scope,
  commands: readonly SourceCommand[],
): { readonly applications: readonly Application[]; readonly listsDeployments: boolean } {
  const commandsOf = commandFinder(files, entryPoints.length > 0 ? withoutSweeps(commands) : commands)
  const scripts = unique(commands.map(({ place }) => place.file))
  const deployerFiles = unique(applications.flatMap(({ deployedBy }) => deployedBy?.place.file ?? []))
  const commentAt = commentFinder(files, { roots: scope.roots, kustomizations, scripts, deployerFiles })
  const standalone = applications.filter(({ deployedBy, ciValues }) => !deployedBy && !ciValues)
  const appliedPaths = new Set(standalone.filter((one) => commandsOf(one).length > 0).flatMap(sourcePathsOf))
  const isApplied = ({ sources }: EntryPointFacts): boolean => sources.some(({ path }) => appliedPaths.has(path))
  const byEntry = entryPointEvidence(entryPoints, { scope, commentAt, isApplied })
  const gitOpsEvidenceOf = gitOpsEvidenceFinder(byEntry)
  const roots = entryPoints.filter((entry) => isDeployed(byEntry.get(entry)!) && !scope.isExample(entry.label))
  const listedTiers = new Set(
    applications.flatMap(({ deployedBy, path }) => (deployedBy && scope.tierFolderOf(path)) ?? []),
  )
  const clues = { scope, commands, commandsOf, roots, standalone, listedTiers }
  const judgeUnnamed = unnamedJudge(clues)

  const standaloneEvidenceOf = (application: Application): DeploymentEvidence | undefined => {
    const named = application.evidence ?? commandEvidence(commandsOf(application)) ?? gitOpsEvidenceOf(application)
    if (named && isDeployed(named)) return named
    if (scope.isNamed(application.path)) return undefined
    const place = commentAt(application.path)
    return named ?? (place ? { type: 'commented-out', place } : judgeUnnamed(application))
  }
  const evidenceOf = (application: Application): DeploymentEvidence | undefined => {
    if (application.ciValues) return ciValuesEvidence(files, scope, application.path)
    return application.deployedBy ? gitOpsEvidenceOf(application) : standaloneEvidenceOf(application)
  }
  const judged = applications.map((application) => {
    const evidence = evidenceOf(application)
    return evidence ? { ...application, evidence } : application
  })
  return { applications: judged, listsDeployments: doesListDeployments(clues) }
}
