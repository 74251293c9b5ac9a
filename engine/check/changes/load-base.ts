/**
 * Loads the old revision of `kubefold check --base`, from a commit, a folder or a dump of a cluster, so that it can be compared with the
 * new one.
 *
 * Both revisions are rendered in full with `--render-all`, with `--search-values`, with a dump or a snapshot, and if their Configs differ.
 */

import { optimizationsEnabled } from '../../std/cache.ts'
import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import { withKubernetesVersion } from '../deploy/versions/with-target.ts'
import { withRemoteSources } from '../load/base/views.ts'
import { revisionsFromDump, runningRevisions } from '../load/dump/assign.ts'
import { withoutRestrictions } from '../load/dump/namespaces.ts'
import { loadRevision, type Revision, type RevisionOptions } from '../load/revision.ts'
import { liveSourceOf } from '../load/snapshot/base.ts'
import { ofOneCluster, withSnapshot } from '../load/snapshot/revision.ts'
import type { Application } from '../model/applications/application.ts'
import type { ClusterSnapshot } from '../model/applications/cluster-snapshot.ts'
import { withSelfContained } from '../model/applications/config.ts'
import { choicesOf, withoutGuessesProvenByBase } from '../model/applications/guess.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import type { Outlining } from '../model/files/outline.ts'
import { titleOf } from '../model/objects/identity.ts'
import type { Base, DumpBase, SourceBase } from '../model/results/base.ts'
import type { KubernetesVersion } from '../model/versions/kubernetes-version.ts'
import { isSameData } from '../queries/same-data.ts'
import { withQueryStore } from '../queries/store.ts'
import { affectedPairs, type RevisionWithOptions } from './changed-applications.ts'
import { reachedUnits } from './reach/reached-units.ts'
import { withExistingPrerequisites } from './select/existing-prerequisites.ts'
import type { ApplicationPair } from './select/pairs.ts'

export interface Revisions {
  readonly before: Revision
  readonly after: Revision
}

export interface LoadedChange extends Revisions {
  /** The new revision as a plain check has it, apart from outlines. `after` is adapted to the base. */
  readonly revision: Revision
}

export interface BaseOptions {
  readonly base: Base
  /** `--environment` */
  readonly environmentName: string | undefined
  /** `--kubernetes-version`, which overrides the version in the Config of the base too. */
  readonly kubernetesVersion: KubernetesVersion | undefined
  /** `--self-contained`, which applies to the base too. */
  readonly isSelfContained?: boolean | undefined
  /** No unit stays an outline. */
  readonly rendersAll: boolean
  readonly applicationOptionsOf: (revision: Revision) => ApplicationOptions
}

/** A dump holds only objects. Those that belong to no application exist in both revisions, and it has no Checks. */
function revisionsWithDump(base: DumpBase, revision: Revision, name: string | undefined): LoadedChange {
  const { before, after, existing } = revisionsFromDump(base, ofOneCluster(revision, name, 'a dump'))
  const environment = { ...revision.environment, existing: [...revision.environment.existing, ...existing] }
  const whenAdmitted = {
    ...environment,
    existing: [...revision.environment.existing, ...withoutRestrictions(existing)],
  }
  const sources = { ...revision.sources, checkFiles: [] }
  return {
    before: { ...revision, environment: whenAdmitted, sources, applications: before, findings: [] },
    after: { ...revision, environment, applications: after },
    revision,
  }
}

/** Gives the applications that go to the cluster of a snapshot its facts, in both revisions. */
export function changeWithSnapshot(
  loaded: LoadedChange,
  snapshot: ClusterSnapshot,
  name: string | undefined,
): LoadedChange {
  const chosen = ofOneCluster(loaded.after, name, '--context or a snapshot')
  const environments = new Set(chosen.map(({ environment }) => environment))
  const wereChosen = loaded.before.applications.filter(({ environment }) => environments.has(environment))
  const after = withSnapshot(loaded.after, snapshot, chosen)
  // What was not read is a gap of this run, and no old finding.
  const before = { ...withSnapshot(loaded.before, snapshot, wereChosen), findings: loaded.before.findings }
  return { before, after, revision: { ...loaded.revision, findings: after.findings } }
}

/** The change from the live objects of a snapshot to `loaded`. */
export function changeFromSnapshot(
  loaded: Revision,
  snapshot: ClusterSnapshot,
  name: string | undefined,
): LoadedChange {
  const revision = withSnapshot(loaded, snapshot, ofOneCluster(loaded, name, '--context or a snapshot'))
  const deployed = revision.applications.filter(({ liveCluster, manifests }) => liveCluster || manifests.length === 0)
  const source = liveSourceOf(snapshot)
  const { before, after } = runningRevisions(source, deployed)
  const withUnreadObjects = (application: Application): Application => ({
    ...application,
    unreadObjects: application.manifests.filter((one) => !source.wouldShow(one)).map(titleOf),
  })
  const sources = { ...revision.sources, checkFiles: [] }
  return {
    before: { ...revision, sources, applications: before, findings: [] },
    after: { ...revision, applications: after.map(withUnreadObjects) },
    revision,
  }
}

/** Adapts the new revision to what the base shows. */
function adaptedToBase(revision: Revision, before: Revision): LoadedChange {
  // A chart that renders nothing is usually skipped. If it had objects in the base, the change deletes them.
  const emptied = revision.sources.emptyCharts.filter(({ path }) =>
    before.applications.some((old) => old.path === path && old.type === 'helm' && !old.deployedBy),
  )
  const confirmed = withoutGuessesProvenByBase(revision.applications, before.applications)
  const applications = [...withExistingPrerequisites(confirmed, before.applications), ...emptied]
  return { before, after: { ...revision, applications }, revision }
}

type ChangeLoader = (outlining?: Outlining) => LoadedChange

/** Each load may show that further units are needed. After this many, rendering all of them is cheaper than going on. */
const MAX_PARTIAL_LOADS = 6

const hasOutlines = ({ applications, sources }: Revision): boolean =>
  sources.discoveredOutlines.length > 0 || applications.some(({ outline }) => outline)

const hasIndexed = ({ applications }: Revision): boolean => applications.some(({ indexed }) => indexed)

/** An affected application is simulated, which needs more than the index has. */
const indexedUnitsOf = (affected: readonly ApplicationPair[]): readonly string[] =>
  affected.flatMap(({ before, after }) => [before, after]).flatMap((application) => application?.indexed?.unit ?? [])

/**
 * Loads from the change outwards. The first load outlines every unit. The next renders the units that the change reaches, and takes
 * their unchanged applications from the index. If one of those depends on the change, a further load renders it too.
 *
 * In a small repository, everything is rendered anyway (see `isWorthOutlining`). The report counts the applications of the units that
 * stay outlines, and does not list their old findings.
 */
function loadReached(load: ChangeLoader, { applicationOptionsOf }: BaseOptions): LoadedChange {
  const withOptions = (one: Revision): RevisionWithOptions => ({ ...one, options: applicationOptionsOf(one) })
  const renderedUnits = new Set<string>()
  let defersSources = true
  for (let count = 0; count < MAX_PARTIAL_LOADS; count++) {
    const loaded = load({ defersSources, renderedUnits })
    const { before, after } = loaded
    const isOutlined = hasOutlines(before) || hasOutlines(after)
    if (!isOutlined && !hasIndexed(before) && !hasIndexed(after)) return loaded
    const affected = affectedPairs(withOptions(before), withOptions(after))
    const reached = isOutlined ? reachedUnits(before, after, affected) : []
    if (reached === 'all') {
      defersSources = false
      continue
    }
    const needed = [...reached, ...indexedUnitsOf(affected)]
    if (needed.length === 0) return loaded
    for (const unit of needed) renderedUnits.add(unit)
  }
  return load()
}

/** Outlines can be compared only if all that is not a file is the same. */
function haveSameSettings(old: RevisionOptions, next: RevisionOptions): boolean {
  const settingsOf = ({ config, values }: RevisionOptions): unknown => [config, values]
  return isSameData(settingsOf(old), settingsOf(next))
}

function loadWithSources(
  files: FileTree,
  given: RevisionOptions,
  base: SourceBase,
  baseOptions: BaseOptions,
): LoadedChange {
  const options = { ...given, values: given.values ?? [] }
  const config = withKubernetesVersion(
    withSelfContained(base.config, baseOptions.isSelfContained),
    baseOptions.kubernetesVersion,
  )
  const oldOptions = { ...options, config, paths: base.paths, values: base.values }
  const oldFiles = { ...withRemoteSources(base.files, files), queries: files.queries }
  const load: ChangeLoader = (outlining) =>
    adaptedToBase(loadRevision(files, { ...options, outlining }), loadRevision(oldFiles, { ...oldOptions, outlining }))
  const mayOutline = optimizationsEnabled() && !baseOptions.rendersAll && haveSameSettings(oldOptions, options)
  return mayOutline ? loadReached(load, baseOptions) : load()
}

/** Whether a command names an application in only one revision. The other does not show with which settings it was deployed. */
function hasOneSidedCommand({ before, revision }: LoadedChange): boolean {
  const namedByCommand = ({ applications }: Revision): ReadonlyMap<string, boolean> =>
    new Map(
      applications.flatMap(({ path, deployedBy, evidence }) =>
        deployedBy ? [] : [[path, evidence?.type === 'command']],
      ),
    )
  const old = namedByCommand(before)
  return [...namedByCommand(revision)].some(([path, isNamed]) => (old.get(path) ?? isNamed) !== isNamed)
}

/** Loads both revisions. The new one is read like the old one, or the plan would show a different guess as a change. */
export function loadChange(tree: FileTree, options: RevisionOptions, baseOptions: BaseOptions): LoadedChange {
  const files = withQueryStore(tree, /* loadsRepeatedly */ true)
  const { base, environmentName } = baseOptions
  const loaded =
    'dump' in base
      ? revisionsWithDump(base, loadRevision(files, options), environmentName)
      : loadWithSources(files, options, base, baseOptions)
  if (!('dump' in base) && !options.ignoresPipelineSettings && hasOneSidedCommand(loaded))
    return loadChange(files, { ...options, ignoresPipelineSettings: true }, baseOptions)
  // A choice is the reading that a guess picked. If the revisions differ in one, both are loaded again with the choices of the base.
  const choices = choicesOf(loaded.before.applications)
  const isReadAlike = [...choicesOf(loaded.revision.applications)].every(
    ([subject, choice]) => (choices.get(subject) ?? choice) === choice,
  )
  if (isReadAlike || options.choices) return loaded
  return loadChange(files, { ...options, choices }, baseOptions)
}
