/**
 * Decides whether an experiment of `kubefold risks` would have noticed harm to a workload.
 *
 * Suppose that a DNS server has a Service for UDP, and that a drain causes no failed request. That proves nothing, because no simulated
 * client uses UDP. So the report says "not tested" for that workload and that operation, and not that the workload has survived.
 */
import type { Service } from '../../../api/types.generated.ts'
import { isForMetrics } from '../../deploy/monitor/routes.ts'
import type { Experiment } from '../experiment/experiment.ts'

/** The ways in which an experiment observes one workload. */
export interface Reach {
  /** The Services that select its Pods. */
  readonly services: readonly Service[]
  /** The availability monitor opens connections to one of those Services. It cannot do so to a headless Service, or over UDP. */
  readonly isMonitored: boolean
  /** Simulated traffic reaches it, directly or through a call of another workload. */
  readonly getsRequests: boolean
  /** A NetworkPolicy selects its Pods. The monitor's connections ignore policies, so they do not show that a real client gets through. */
  readonly hasNetworkPolicy: boolean
}

const TRAFFIC_POLICIES = ['internalTrafficPolicy', 'externalTrafficPolicy'] as const

/** Whether a Service is meant for clients, and not only for metrics or for the discovery of peers. */
const hasClients = ({ metadata, spec }: Service): boolean =>
  !spec?.publishNotReadyAddresses && (spec?.ports ?? []).some(({ name = '' }) => !isForMetrics(metadata.name, name))

/**
 * Says why the experiment could not have shown harm, as a clause for the report. Undefined if it would have shown.
 *
 * A workload that is "not tested" for such a reason does not make `--fail-on` inconclusive. In contrast, the result is inconclusive if a
 * workload ran only because kubefold made up an object that it lacks, since its manifests then have an error.
 */
export function whyHarmCouldNotShow(
  { operation, hasStatedLoad }: Pick<Experiment, 'operation' | 'hasStatedLoad'>,
  { services, isMonitored, getsRequests, hasNetworkPolicy }: Reach,
): string | undefined {
  // An assumed load is derived from the resources of the Pods, so it fits them however small they are.
  if (operation === 'load' && !hasStatedLoad)
    return 'its real load is unknown; give traffic and request.cpu in kubefold.yaml'
  const used = services.filter(hasClients)
  for (const { metadata, spec } of used) {
    const policy = TRAFFIC_POLICIES.find((field) => spec?.[field] === 'Local')
    if (policy)
      return `its Service ${metadata.name} has ${policy}: Local, so a ready Pod serves only the clients of its own node`
  }
  const isUnreached = used.length > 0 && !getsRequests && (!isMonitored || hasNetworkPolicy)
  return isUnreached ? 'a Pod stays ready, but no simulated request shows that clients can reach it' : undefined
}
