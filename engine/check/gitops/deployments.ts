/** Turns what Flux and Argo CD deploy into applications, and assigns each to the environment of its cluster. */
import { groupBy } from '../../std/group-by.ts'
import { kindOf, titleOf } from '../manifests/identity.ts'
import type { Application, Skipped } from '../sources/application.ts'
import type { Context } from '../sources/context.ts'
import { type Discovered, type EntryPoint, followEntryPoints } from './entry-points.ts'
import { destinationOf } from './follow.ts'
import { IN_CLUSTER } from './tool.ts'

export interface Deployments {
  readonly applications: readonly Application[]
  readonly skipped: readonly Skipped[]
  /** The real paths of the files that the applications were made from. */
  readonly used: ReadonlySet<string>
}

/** Entry points that define the same deployer are alternatives, such as one for staging and one for production. */
function alternativesAmong(entries: readonly EntryPoint[]): ReadonlySet<EntryPoint> {
  const definitions = entries.flatMap((entry) =>
    [...new Set(entry.followed.map(({ deployer }) => titleOf(deployer)))].map((title) => ({ entry, title })),
  )
  const repeated = [...groupBy(definitions, ({ title }) => title).values()].filter((same) => same.length > 1)
  return new Set(repeated.flat().map(({ entry }) => entry))
}

/** Undefined for releases that no entry point of a cluster leads to. */
function environmentOf(entry: EntryPoint, destination: string | undefined, isAlternative: boolean): string | undefined {
  const isFluxCluster = entry.followed.some(({ deployer, cluster }) => !cluster && kindOf(deployer) === 'Kustomization')
  if (destination !== undefined && destination !== IN_CLUSTER)
    return isAlternative && isFluxCluster ? `${entry.label} (${destination})` : destination
  return isFluxCluster || (isAlternative && destination) ? entry.label : destination
}

export function followDeployments(context: Context, discovered: readonly Discovered[]): Deployments {
  const entries = followEntryPoints(context, discovered)
  const alternatives = alternativesAmong(entries)
  const parts = entries.flatMap((entry) =>
    entry.followed.flatMap(({ deployer, cluster, targets }) =>
      targets.map((target) => {
        const { name, type, path, manifests, findings, assumptions, skipped } = target
        const environment = environmentOf(entry, destinationOf(target, cluster), alternatives.has(entry))
        const application: Application = {
          name,
          type,
          path,
          manifests,
          findings,
          assumptions,
          environment,
          deployedBy: deployer,
        }
        return { application, skipped }
      }),
    ),
  )
  return {
    applications: parts.map(({ application }) => application),
    skipped: parts.flatMap(({ skipped }) => skipped),
    used: new Set(entries.flatMap(({ used }) => [...used])),
  }
}
