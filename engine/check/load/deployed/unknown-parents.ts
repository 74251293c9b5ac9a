/**
 * Doubts the entry points that may not be roots. A parent that kubefold does not see could patch their objects, substitute variables in
 * them or set their namespace. The doubt covers what an entry point deploys, and the application that holds its own objects.
 */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { parentOf, relative, segmentsOf } from '../../model/files/paths.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { repositoryRoot } from '../entry-points/entry-points.ts'
import type { EntryPointFacts } from '../entry-points/facts.ts'
import { type CommandFinder, manifestFilesOf } from '../files/pipeline-commands.ts'
import { pathInSource } from '../gitops/repository.ts'
import type { Scope } from './scope.ts'

export interface ParentClues {
  readonly files: FileTree
  readonly scope: Scope
  readonly entryPoints: readonly EntryPointFacts[]
  /** Finds the commands of the pipeline that deploy an application. */
  readonly deploymentsOf: CommandFinder
}

const NOT_LISTED: Doubt = { about: 'content', reason: 'no root of Flux or Argo CD leads to it' }

/** `${STAGE}` of Flux, or `{{.path}}` of an ApplicationSet. */
const VARIABLE = /\$\{|\{\{/

const looksLikeRoot = ({ scope }: ParentClues, { label, hasFluxRoot }: EntryPointFacts): boolean =>
  hasFluxRoot || scope.isBootstrap(label)

/** Whether `entry` may lie in the `path` that an object of `parent` deploys. */
function mayLieIn(clues: ParentClues, entry: EntryPointFacts, parent: EntryPointFacts, path: string): boolean {
  const { files } = clues
  const [start = '', ...afterVariables] = path.split(VARIABLE)
  const hasVariable = afterVariables.length > 0
  const fixed = segmentsOf(hasVariable ? start.replace(/[^/]*$/, '') : start).join('/')
  if (fixed === '') return entry !== parent && !looksLikeRoot(clues, entry)
  const root = repositoryRoot(files, parent.label)
  // An artifact is often built from one folder, such as `kubernetes/`, and its paths start there.
  const startsAtRoot = isFolder(files, pathInSource(root, fixed))
  return entry.sources.some((source) => {
    const folder = relative(files.realPath(root), files.realPath(parentOf(source.file)))
    // A variable stands for a further folder.
    const position = `/${folder}${hasVariable ? '' : '/'}`.indexOf(`/${fixed}/`)
    return startsAtRoot ? position === 0 : position >= 0
  })
}

function unfollowedParentDoubts(clues: ParentClues, entry: EntryPointFacts): readonly Doubt[] {
  return clues.entryPoints.flatMap((parent) =>
    parent.unfollowedPaths.filter(({ path }) => mayLieIn(clues, entry, parent, path)).map(({ doubt }) => doubt),
  )
}

type Uncertainty = Pick<Application, 'doubts' | 'isDeploymentUnstated'>

/** @param rootDepth The greatest depth of an entry point that is no example. */
function uncertaintyOf(clues: ParentClues, entry: EntryPointFacts, rootDepth: number): Uncertainty | undefined {
  const doubts = unfollowedParentDoubts(clues, entry)
  if (doubts.length > 0) return { doubts }
  // Below the root of a repository, the user has chosen to leave the parents out.
  if (!clues.scope.isWholeRepository || looksLikeRoot(clues, entry)) return undefined
  if (entry.depth < rootDepth) return { doubts: [NOT_LISTED] }
  // Flux gets a HelmRelease from a Kustomization, which is then in another repository.
  return entry.depth === 0 && clues.entryPoints.length > 1 ? { isDeploymentUnstated: true } : undefined
}

export function withUnknownParents(applications: readonly Application[], clues: ParentClues): readonly Application[] {
  const { scope, entryPoints, deploymentsOf } = clues
  if (entryPoints.length === 0) return applications
  const byLabel = groupBy(entryPoints, ({ label }) => label)
  const bySource = new Map(entryPoints.flatMap((entry) => entry.sources.map(({ path }) => [path, entry] as const)))
  const entriesOf = (application: Application): readonly EntryPointFacts[] => {
    if (application.entryPoint !== undefined) return byLabel.get(application.entryPoint) ?? []
    const paths = application.type === 'manifests' ? manifestFilesOf(application) : [application.path]
    return unique(paths.flatMap((path) => bySource.get(path) ?? []))
  }
  const applied = new Set(
    applications.filter((one) => !one.deployedBy && deploymentsOf(one).length > 0).flatMap(entriesOf),
  )
  const rootDepth = Math.max(0, ...entryPoints.filter(({ label }) => !scope.isExample(label)).map(({ depth }) => depth))
  const uncertainties = new Map(
    entryPoints
      .filter((entry) => !scope.isNamed(entry.label) && !applied.has(entry))
      .map((entry) => [entry, uncertaintyOf(clues, entry, rootDepth)]),
  )
  return applications.map((application) => {
    const found = entriesOf(application).flatMap((entry) => uncertainties.get(entry) ?? [])
    if (found.length === 0) return application
    const doubts = unique([...(application.doubts ?? []), ...found.flatMap((one) => one.doubts ?? [])])
    return doubts.length > 0 ? { ...application, doubts } : { ...application, isDeploymentUnstated: true }
  })
}
