/** Adds the facts of a snapshot to a loaded revision. */

import { uniqueSorted } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'
import { indexCrds } from '../crds/crd-index.ts'
import { withPreferredCrds } from '../crds/sources.ts'
import { selectEnvironment } from '../environments.ts'
import type { Revision } from '../revision.ts'
import { snapshotGaps } from './gaps.ts'
import { liveFailureFindings } from './health.ts'
import { withLiveClusters } from './surroundings.ts'

/**
 * The applications that go to the one cluster of a dump or a snapshot.
 *
 * @param name `--environment`
 */
export function ofOneCluster(
  { files, applications }: Revision,
  name: string | undefined,
  source: 'a dump' | '--context or a snapshot',
): readonly Application[] {
  const names = uniqueSorted(applications.flatMap(({ environment }) => environment ?? []))
  if (name === undefined && names.length > 1)
    files.reject(`${source} shows one cluster. Say which with --environment: ${names.join(', ')}`)
  const only = name === undefined ? undefined : selectEnvironment(files, applications, name)
  return applications.filter(({ environment }) => only === undefined || environment === only)
}

/** Only the `chosen` applications of the revision get the cluster. */
export function withSnapshot(revision: Revision, snapshot: ClusterSnapshot, chosen: readonly Application[]): Revision {
  const { config, nodeCount } = revision.environment
  const informed = withLiveClusters(chosen, snapshot, config.nodes !== undefined || nodeCount !== undefined)
  const replacements = new Map(chosen.map((application, index) => [application, informed[index]!]))
  const manifests = chosen.flatMap((application) => application.manifests)
  return {
    ...revision,
    applications: revision.applications.map((application) => replacements.get(application) ?? application),
    findings: [
      ...revision.findings,
      ...snapshotGaps(snapshot, manifests, config.version),
      ...liveFailureFindings(snapshot, manifests),
    ],
    schemasOf: (application) =>
      withPreferredCrds(indexCrds(application.liveCluster?.admissionObjects ?? []), revision.schemasOf(application)),
  }
}
