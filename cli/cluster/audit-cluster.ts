/** Audits the cluster of a context. It reads only what the Checks turn out to need. */
import { CRD_RESOURCE } from '../../engine/apiserver/resources.ts'
import { type Judgements, loadAudit } from '../../engine/check/audit.ts'
import { clusterNameOf } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import type { Lookup } from '../../engine/etcd/coverage.ts'
import type { ClusterClient } from './kubectl.ts'
import { observe } from './observe.ts'
import { clusterReader } from './reader.ts'

/**
 * Returns a function that tells what to read next. If a resource is needed again in a later round, one list of the whole cluster saves a round
 * for each namespace. If that is the list which is still missing, the account may have the rights to only `namespace`.
 */
function lookupPlanner(namespace: string): (judgements: Judgements) => readonly Lookup[] {
  const needed = new Set<string>()
  return (judgements) => {
    const lookups = judgements.flat().flatMap(({ unread }) => unread)
    const others = lookups
      .filter(({ resource }) => needed.has(resource) && resource !== CRD_RESOURCE)
      .map(({ resource, ...scope }) => (scope.namespace || scope.name ? { resource } : { resource, namespace }))
    for (const { resource } of lookups) needed.add(resource)
    return [...lookups, ...others]
  }
}

export async function auditCluster(
  client: ClusterClient,
  context: string,
  files: FileTree,
  options: RunOptions,
): Promise<Report> {
  const namespace = options.namespace ?? client.namespace
  const { first, judge, report } = loadAudit(files, { ...options, namespace })
  const { answer, failureOf } = await observe(clusterReader(client), {
    first,
    ask: judge,
    unreadIn: lookupPlanner(namespace),
  })
  return report(answer, { name: clusterNameOf({ context }), failureOf })
}
