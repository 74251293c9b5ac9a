/** No experiment brings replicas together that prefer to be apart, so their survival rests on that preference. */

import type { Workload } from '../../model/objects/workload.ts'
import type { OperationName } from '../../model/risks/risk-operations.ts'
import { forcesReplicasApart, separatesPods } from '../experiment/lost-safeguards.ts'

/** The assumption as a clause, if only a preference or a loose constraint keeps the replicas from being lost together in this operation. */
export function spreadingAssumptionOf(
  workload: Pick<Workload, 'kind' | 'spec' | 'labels' | 'replicas'>,
  operation: OperationName,
): string | undefined {
  const { kind, spec, labels, replicas } = workload
  if (kind === 'DaemonSet' || (operation !== 'node-loss' && operation !== 'zone-loss')) return undefined
  const domain = operation === 'zone-loss' ? 'zone' : 'node'
  if (replicas < 2 || forcesReplicasApart(workload, domain)) return undefined
  const constraints = (spec.topologySpreadConstraints ?? []).filter((rule) => separatesPods(rule, labels, domain))
  if (constraints.some(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule'))
    return 'the replicas stay apart, which their spread constraint does not guarantee'
  const apart = spec.affinity?.podAntiAffinity
  const isPreferred =
    constraints.length > 0 ||
    apart?.preferredDuringSchedulingIgnoredDuringExecution?.some(({ podAffinityTerm }) =>
      separatesPods(podAffinityTerm, labels, domain),
    )
  return isPreferred ? 'nothing outweighs the preference to spread the replicas' : undefined
}
