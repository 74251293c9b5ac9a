/** Turns what Flux and Argo CD deploy into applications, and assigns each to an environment, which names its cluster. */

import { groupBy } from '../../../std/group-by.ts'
import type { Application, Skipped } from '../../model/applications/application.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { IN_CLUSTER, type RenderedApplication } from '../gitops/tool.ts'
import type { DiscoveredSource } from './discovered-source.ts'
import type { EntryPoint } from './entry-points.ts'
import { type EntryPointFacts, factsOf } from './facts.ts'
import { destinationOf } from './follow.ts'
import { renderAllEntryPoints } from './roots.ts'

export interface GitOpsApplications {
  readonly entryPoints: readonly EntryPointFacts[]
  readonly applications: readonly Application[]
  readonly skipped: readonly Skipped[]
  /** The real paths of the files that the applications were made from. */
  readonly filesRead: ReadonlySet<string>
  /** The environment of each file in the folder of a Flux cluster. */
  readonly environments: ReadonlyMap<string, string>
}

/** Entry points that define the same GitOps object are alternatives, such as one for staging and one for production. */
function alternativesAmong(entries: readonly EntryPoint[]): ReadonlySet<EntryPoint> {
  const definitions = entries.flatMap((entry) =>
    [...new Set(entry.rendered.map(({ gitOpsObject }) => titleOf(gitOpsObject)))].map((title) => ({ entry, title })),
  )
  const repeated = [...groupBy(definitions, ({ title }) => title).values()].filter((same) => same.length > 1)
  return new Set(repeated.flat().map(({ entry }) => entry))
}

/** Whether the entry point is the folder of a Flux cluster: it has a Flux Kustomization that runs in its own cluster. */
const isFluxClusterFolder = ({ rendered }: EntryPoint): boolean =>
  rendered.some(({ gitOpsObject, cluster }) => !cluster && kindOf(gitOpsObject) === 'Kustomization')

/**
 * The name of the environment. Undefined if the cluster is unknown, as for a HelmRelease that no Kustomization applies.
 *
 * @param destination The cluster that the application goes to, if a deployer names one. `IN_CLUSTER` is Argo CD's own.
 * @param isAlternative Another entry point defines the same GitOps objects, so the name must tell the two apart.
 */
function environmentNameOf(
  entry: EntryPoint,
  destination: string | undefined,
  isAlternative: boolean,
): string | undefined {
  const isRemote = (cluster: string | undefined): boolean => cluster !== undefined && cluster !== IN_CLUSTER
  if (entry.environment !== undefined) {
    // An environment that is named after a values file is split only if it spans several clusters besides that of Argo CD.
    const goesElsewhere = (application: RenderedApplication): boolean =>
      isRemote(application.destination) && application.destination !== destination
    const isSplit = isRemote(destination) && entry.rendered.some(({ applications }) => applications.some(goesElsewhere))
    return isSplit ? `${entry.environment} (${destination})` : entry.environment
  }
  const isFluxCluster = isFluxClusterFolder(entry)
  // A remote cluster gives its name to the environment. Alternative Flux clusters may each mean another cluster by that
  // name, so the label of the entry point, usually a folder such as `clusters/prod`, is added.
  if (isRemote(destination)) return isAlternative && isFluxCluster ? `${entry.label} (${destination})` : destination
  // The destination is now `in-cluster` or absent. Each Flux cluster folder and each alternative Argo CD entry point is
  // a cluster of its own. All other Argo CD entry points share `in-cluster`.
  return isFluxCluster || (isAlternative && destination) ? entry.label : destination
}

/** Renders every entry point, and returns its applications. `filesRead` lets the caller leave out the files that these already deploy. */
export function renderGitOpsApplications(
  context: DiscoveryContext,
  discovered: readonly DiscoveredSource[],
): GitOpsApplications {
  const entries = renderAllEntryPoints(context, discovered)
  const alternatives = alternativesAmong(entries)
  const parts = entries.flatMap((entry) =>
    entry.rendered.flatMap(({ gitOpsObject, cluster, applications }) =>
      applications.map((target) => {
        const { name, type, path, manifests, findings, assumptions, skipped } = target
        const environment = environmentNameOf(entry, destinationOf(target, cluster), alternatives.has(entry))
        const application: Application = {
          name,
          type,
          path,
          manifests,
          findings,
          assumptions,
          environment,
          deployedBy: gitOpsObject,
          entryPoint: entry.label,
          guesses: target.guesses,
          ...(target.doubts && { doubts: target.doubts }),
          ...(target.fileDoubts && { fileDoubts: target.fileDoubts }),
          delivery: target.delivery,
          release: target.release,
          chartValues: target.chartValues,
          ...(target.indexed && { indexed: target.indexed }),
          ...(entry.outline && { outline: entry.outline }),
        }
        return { application, skipped }
      }),
    ),
  )
  return {
    entryPoints: entries.map(factsOf),
    applications: parts.map(({ application }) => application),
    skipped: parts.flatMap(({ skipped }) => skipped),
    environments: new Map(
      entries
        .filter(isFluxClusterFolder)
        .flatMap(({ label, sources, siblings = [] }) =>
          [...sources, ...siblings].map(({ file }) => [file, label] as const),
        ),
    ),
    filesRead: new Set(entries.flatMap(({ filesRead }) => [...filesRead])),
  }
}
