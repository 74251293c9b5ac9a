/** Says what a run has really compared with its base or its cluster. A Check always installs its manifests in a new simulated cluster. */
import type { BaseInfo } from '../../model/change-result.ts'
import type { Report } from '../../model/report.ts'

/** An old revision decides which Checks run, and which of their findings are new. Live objects are compared only with applications. */
export function comparedBaseOf({ base, applications, checks }: Report): BaseInfo | undefined {
  const isLive = base?.type === 'cluster' || base?.type === 'dump'
  return isLive && checks.length > 0 && applications.length === 0 ? undefined : base
}
