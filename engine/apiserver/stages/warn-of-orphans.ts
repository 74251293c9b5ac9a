/**
 * Warns that deleting a Job without a propagationPolicy orphans its Pods.
 *
 * Upstream: pkg/registry/batch/job/storage/storage.go (Delete)
 */
import { type Stage, warned } from '../exchange.ts'

const WARNING =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set ' +
  'propagationPolicy=Orphan to suppress this warning'

export const warnOfOrphans: Stage = (exchange) =>
  exchange.resource.name === 'jobs.batch' && exchange.request.options?.propagationPolicy === undefined
    ? warned(exchange, [WARNING])
    : exchange
