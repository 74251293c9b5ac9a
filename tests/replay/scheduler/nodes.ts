/**
 * Compares node taints and conditions over the course of a scenario. The recorder polled them, so short-lived states
 * may be missing from a recording.
 */
import { isDeepStrictEqual } from 'node:util'
import { type Millis, seconds } from '../../../engine/std/time.ts'
import type { Json } from './cases.ts'
import type { Cluster, Manifest } from './cluster.ts'

export interface NodeRow {
  readonly at: Millis
  readonly says: Json
}

const summarizeNode = ({ metadata, spec, status }: Manifest): Json => ({
  node: metadata.name,
  taints: (spec?.taints ?? []).map(({ key, effect }: Json) => ({ key, effect })),
  conditions: Object.fromEntries((status?.conditions ?? []).map((c: Json) => [c.type, [c.status, c.reason]])),
})

/** Records each node change as it happens. */
export function watchNodes(cluster: Cluster): readonly NodeRow[] {
  const rows: NodeRow[] = []
  const begin = cluster.now
  const inner = cluster.watch!
  cluster.watch = (fact, ...rest) => {
    inner(fact, ...rest)
    if (fact.type !== 'changes/delivered') return
    for (const { resource, after } of fact.changes)
      if (resource === 'nodes' && after) rows.push({ at: cluster.now - begin, says: summarizeNode(after as Manifest) })
  }
  return rows
}

/** The node lifecycle controller runs every five seconds. The recorder polled several times per second. */
const MONITOR_PERIOD: Millis = seconds(5)
const POLL_TOLERANCE: Millis = 100

export function compareNodes(found: readonly NodeRow[], timeline: readonly Json[]): string | undefined {
  let next = 0
  for (const { ms, msg, act, ...summary } of timeline) {
    if (msg !== undefined || act !== undefined) continue
    const at = found.findIndex((row, index) => index >= next && isDeepStrictEqual(row.says, summary))
    const delay = at < 0 ? undefined : ms - found[at]!.at
    if (delay === undefined || delay < -POLL_TOLERANCE || delay > MONITOR_PERIOD)
      return `node at ${ms} ms: ${JSON.stringify(summary)}, not among ${JSON.stringify(found.slice(next))}`
    next = at
  }
  return undefined
}
