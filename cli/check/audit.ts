/** Implements `--audit`, which judges Checks on the cluster of `--context`, or on the dump of `--snapshot`. */
import { loadAudit } from '../../engine/check/audit.ts'
import { checkedPaths } from '../../engine/check/load/files/read-gate.ts'
import { isSnapshotFile } from '../../engine/check/load/snapshot/file.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { observedWorld } from '../../engine/cluster/observed/world.ts'
import { type ParsedArgs, UsageError } from '../arguments/command.ts'
import { auditCluster } from '../cluster/audit-cluster.ts'
import { findKubectl } from '../cluster/find-kubectl.ts'
import { CONNECTION_FLAG_NAMES, clusterChoiceOf, requireOneCluster } from '../cluster/flags.ts'
import { withContext } from '../cluster/open-context.ts'
import { readDump } from '../cluster/read-dump.ts'
import { NETWORK_FLAGS } from '../fetch/flags.ts'
import type { Input } from './access.ts'

/** The flags that choose the cluster, load the Checks and their manifests, or shape the result. An audit is never cached or divided. */
const AUDIT_FLAGS = [
  ...['audit', 'context', 'snapshot', 'config', 'exclude', 'allow-path', 'namespace'],
  ...['values', 'set', 'set-string', 'set-json', 'release', 'api-versions', 'fetch', 'cache', 'no-cache', 'jobs'],
  ...['fail-on', 'strict', 'allow-inconclusive', 'json', 'report', 'verbose'],
  ...CONNECTION_FLAG_NAMES,
  ...Object.keys(NETWORK_FLAGS),
]

export function requireAuditable(args: ParsedArgs): void {
  const other = args.given.find((flag) => !AUDIT_FLAGS.includes(flag))
  if (other)
    throw new UsageError(
      `--audit cannot be combined with --${other}, because it only judges Checks on the objects of a cluster, once. Remove one of the two`,
    )
  requireOneCluster(args)
  if (!args.given.includes('context') && !args.given.includes('snapshot'))
    throw new UsageError('--audit needs a cluster. Name it with --context, or give a dump of it to --snapshot')
  if (args.text('snapshot') === '-' && args.positionals.includes('-'))
    throw new UsageError('standard input cannot hold both the Checks and the dump. Put one of the two in a file')
}

async function auditDump(path: string, options: RunOptions & Input): Promise<Report> {
  if (isSnapshotFile(options.files, path))
    throw new UsageError(
      `--audit cannot use "${path}", because a file of \`kubefold snapshot\` has no status and only some objects. Use --context, or a dump such as the output of \`kubectl get all -A -o json\``,
    )
  const { judge, report } = loadAudit(options.files, options)
  const world = observedWorld(await readDump(path))
  return report(judge(world), { name: path === '-' ? 'the dump on standard input' : `the dump "${path}"` })
}

export function runAudit(args: ParsedArgs, options: RunOptions & Input): Promise<Report> {
  if (args.text('context') === undefined) return auditDump(args.text('snapshot')!, options)
  const { files, paths, config } = options
  const program = findKubectl(checkedPaths(files, { paths, configFile: config.file }))
  return withContext(program, {
    choice: clusterChoiceOf(args),
    read: (client) => auditCluster(client, client.context, files, options),
  })
}
