/**
 * Warns that deleting a Job without a propagationPolicy orphans its Pods.
 *
 * Upstream: pkg/registry/batch/job/storage/storage.go (Delete)
 */
import { type Stage, withWarnings } from '../request-context.ts'

const WARNING =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set ' +
  'propagationPolicy=Orphan to suppress this warning'

export const warnOnJobOrphans: Stage = (ctx) =>
  ctx.resource.name === 'jobs.batch' && ctx.request.options?.propagationPolicy === undefined
    ? withWarnings(ctx, [WARNING])
    : ctx
