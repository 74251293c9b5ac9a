/** Implements `--context`: reads what the checked manifests need from the user's cluster, and shows the progress. */
import { checkedPaths } from '../../engine/check/load/files/read-gate.ts'
import type { LoadFacts } from '../../engine/check/load/snapshot/settings.ts'
import { type ClusterSnapshot, clusterNameOf } from '../../engine/check/model/cluster-snapshot.ts'
import type { FileTree } from '../../engine/check/model/file-tree.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { snapshotNeeds } from '../../engine/check/run.ts'
import { counted } from '../../engine/std/plural.ts'
import { UsageError } from '../command.ts'
import { errorText, printable } from '../printable.ts'
import { startTimedProgress } from '../progress.ts'
import { findKubectl } from './find-kubectl.ts'
import { connect } from './kubectl.ts'
import { takeSnapshot } from './take-snapshot.ts'

const MAX_SHOWN_CAUSES = 3

/** `context` must come from the command line, and never from a file. */
export async function readContext(context: string, files: FileTree, options: RunOptions): Promise<ClusterSnapshot> {
  if (context === '') throw new UsageError('--context is empty. `kubectl config get-contexts` lists the contexts')
  const program = findKubectl(checkedPaths(files, { paths: options.paths, configFile: options.config.file }))
  const connected = await connect(program, context)
  const progress = startTimedProgress()
  const cluster = printable(clusterNameOf({ context }))
  let requests = 0
  let pods = 0
  progress.update(() => `reading ${cluster}: ${counted(requests, 'request')}, ${counted(pods, 'Pod')}`)
  const get: typeof connected.get = (path) => connected.get(path).finally(() => requests++)
  const onPods = (count: number): void => {
    pods += count
  }
  try {
    const needsOf = (facts: LoadFacts) => snapshotNeeds(files, options, facts)
    return await takeSnapshot({ context, client: { ...connected, get }, needsOf, onPods })
  } finally {
    progress.end()
    for (const cause of [...(connected.failureCauses ?? [])].slice(0, MAX_SHOWN_CAUSES))
      console.error(errorText(`A request to ${cluster} failed: ${cause}.`))
  }
}

/** `Read the cluster of context "prod" (v1.36.3): 3 nodes and 41 objects.` */
export function snapshotSummary(snapshot: ClusterSnapshot): string {
  const { version, nodes, objects, unread } = snapshot
  const read = `${counted(nodes.length, 'node')} and ${counted(objects.length, 'object')}`
  const failed = unread.length > 0 ? ` ${counted(unread.length, 'request')} failed or got no permission.` : ''
  return printable(`Read ${clusterNameOf(snapshot)} (${version}): ${read}.${failed}`)
}
