/**
 * Migrates the result of a shard of `kubefold check` to format 3, in which a skipped scenario carries its `gap`.
 * A finding's `diagnosis` needs no migration, because only the shard that made the finding reads it.
 */
import type { Gap } from '../../engine/check/model/findings/finding.ts'
import { isMap } from '../../engine/std/json-value.ts'
import { getOwn } from '../../engine/std/own.ts'

/** By the text of `skipped` in formats 1 and 2. */
const GAPS: Readonly<Record<string, Gap>> = {
  'the cluster has only one node': {
    reason: 'the cluster has only one node',
    remedy: 'use --nodes, or cluster.nodes in kubefold.yaml',
  },
  'the cluster has only one zone; list more in cluster.nodes[].zones in kubefold.yaml': {
    reason: 'the cluster has only one zone',
    remedy: 'list more in cluster.nodes[].zones in kubefold.yaml',
  },
}

/** Searches the whole result, because scenarios are nested differently with and without `--base`. */
export function withScenarioGaps(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withScenarioGaps)
  if (!isMap(value)) return value
  if (typeof value.scenario === 'string' && typeof value.skipped === 'string') {
    const gap = getOwn(GAPS, value.skipped)
    return gap ? { gap, ...value } : value
  }
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withScenarioGaps(inner)]))
}
