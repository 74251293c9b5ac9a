/** Implements `--context`: reads what the checked manifests need from the user's cluster. */
import { checkedPaths } from '../../engine/check/load/files/read-gate.ts'
import type { LoadFacts } from '../../engine/check/load/snapshot/settings.ts'
import { type ClusterSnapshot, clusterNameOf } from '../../engine/check/model/cluster-snapshot.ts'
import type { FileTree } from '../../engine/check/model/file-tree.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { snapshotNeeds } from '../../engine/check/run.ts'
import { counted } from '../../engine/std/plural.ts'
import { printable } from '../printable.ts'
import { findKubectl } from './find-kubectl.ts'
import { withContext } from './open-context.ts'
import { takeSnapshot } from './take-snapshot.ts'

/** `context` must come from the command line, and never from a file. */
export async function readContext(context: string, files: FileTree, options: RunOptions): Promise<ClusterSnapshot> {
  const program = findKubectl(checkedPaths(files, { paths: options.paths, configFile: options.config.file }))
  let pods = 0
  const onPods = (count: number): void => {
    pods += count
  }
  const needsOf = (facts: LoadFacts) => snapshotNeeds(files, options, facts)
  return withContext(program, {
    context,
    read: (client) => takeSnapshot({ context, client, needsOf, onPods }),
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
