/** Implements `--context`: reads what the checked manifests need from the user's cluster. */

import { checkedPaths } from '../../engine/check/load/files/read-gate.ts'
import { objectsWithHealth } from '../../engine/check/load/snapshot/health.ts'
import type { LoadFacts } from '../../engine/check/load/snapshot/settings.ts'
import type { ObjectName } from '../../engine/check/model/applications/cluster-listing.ts'
import { type ClusterSnapshot, clusterNameOf } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { snapshotNeeds } from '../../engine/check/run.ts'
import { counted } from '../../engine/std/plural.ts'
import { printable } from '../process/printable.ts'
import { findKubectl } from './find-kubectl.ts'
import type { ClusterChoice } from './kubectl.ts'
import { withContext } from './open-context.ts'
import { readHealth } from './read-health.ts'
import { clusterReader } from './reader.ts'
import { type SnapshotRequest, takeSnapshot } from './take-snapshot.ts'

/** The diagnosis examines the objects that were read for the snapshot, and reads only what it needs besides. */
export async function takeSnapshotWithHealth(request: SnapshotRequest): Promise<ClusterSnapshot> {
  let defined: readonly ObjectName[] = []
  const needsOf: SnapshotRequest['needsOf'] = (facts) => {
    const needs = request.needsOf(facts)
    defined = needs.objects.filter(({ apiVersion }) => apiVersion !== undefined)
    return needs
  }
  const snapshot = await takeSnapshot({ ...request, needsOf })
  const objects = objectsWithHealth(snapshot, defined)
  return objects.length > 0 ? { ...snapshot, health: await readHealth(request.reader, objects) } : snapshot
}

export async function readContext(
  choice: ClusterChoice,
  files: FileTree,
  options: RunOptions,
  take: typeof takeSnapshot = takeSnapshot,
): Promise<ClusterSnapshot> {
  const program = findKubectl(checkedPaths(files, { paths: options.paths, configFile: options.config.file }))
  let pods = 0
  const onPods = (count: number): void => {
    pods += count
  }
  const needsOf = (facts: LoadFacts) => snapshotNeeds(files, options, facts)
  return withContext(program, {
    choice,
    read: (client) => take({ context: client.context, reader: clusterReader(client), needsOf, onPods }),
    detail: () => `, ${counted(pods, 'Pod')}`,
  })
}

/** `Read the cluster of context "prod" (v1.36.3): 3 nodes and 41 objects.` */
export function snapshotSummary(snapshot: ClusterSnapshot): string {
  const { version, nodes, objects, unread } = snapshot
  const read = `${counted(nodes.length, 'node')} and ${counted(objects.length, 'object')}`
  const failed = unread.length > 0 ? ` ${counted(unread.length, 'request')} failed or got no permission.` : ''
  return printable(`Read ${clusterNameOf(snapshot)} (${version}): ${read}.${failed}`)
}
