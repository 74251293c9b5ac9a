/** Turns an adjustment into remedies of one workload, from the mildest to the strongest. */
import { amountOf, quantityOf } from '../../../api/quantity-units.ts'
import type { Adjustment } from '../../../diagnosis/causes/outages/treatment.ts'
import { setField } from '../../model/applications/remedy.ts'
import { preStopSleep } from './pre-stop-sleep.ts'
import { autoscalerOf, minReplicasOf } from './related-objects.ts'
import { appContainersOf, type Proposal, type Target, type TypedRemedy, withSlots } from './remedy.ts'
import { moreReplicas } from './replicas.ts'
import { whyLeftAlone, whyNoMoreReplicas } from './single-instance.ts'

type Adjusted = Pick<Proposal, 'summary' | 'changes' | 'container' | 'caveat' | 'toConfirm'> &
  Partial<Pick<Proposal, 'parameters'>>

function higherLimits(
  target: Target,
  resource: 'cpu' | 'memory',
  factors: readonly number[],
  only?: string,
): readonly Adjusted[] {
  return appContainersOf(target).flatMap(({ container: { name, resources }, path }) => {
    const limit = resources?.limits?.[resource]
    if (limit === undefined || (only !== undefined && name !== only)) return []
    return factors.map((factor) => {
      const quantity = quantityOf(resource, amountOf(limit) * factor)
      return {
        container: name,
        summary: `raise resources.limits.${resource} of container "${name}" to ${quantity}`,
        changes: [setField(target.workload.manifest, [...path, 'resources', 'limits', resource], quantity)],
      }
    })
  })
}

/** A missing request is the limit, so the request takes that value. Otherwise the container would lose its share of a busy node. */
const withoutCpuLimits = (target: Target): readonly Adjusted[] =>
  appContainersOf(target).flatMap(({ container: { name, resources }, path }) => {
    const limit = resources?.limits?.cpu
    if (limit === undefined) return []
    const setCpu = (list: string, value: string | undefined) =>
      setField(target.workload.manifest, [...path, 'resources', list, 'cpu'], value)
    const needsRequest = resources?.requests?.cpu === undefined
    return {
      container: name,
      summary: `remove resources.limits.cpu of container "${name}"${needsRequest ? `, and request ${limit} instead` : ''}`,
      changes: [...(needsRequest ? [setCpu('requests', String(limit))] : []), setCpu('limits', undefined)],
    }
  })

const CPU_REQUESTS = ['250m', '1'] as const

/** A busy node divides its CPU in proportion to the requests. A missing request is the limit, and none may exceed it. */
const higherCpuRequests = (target: Target): readonly Adjusted[] =>
  appContainersOf(target).flatMap(({ container: { name, resources }, path }) => {
    const limit = resources?.limits?.cpu
    const current = amountOf(resources?.requests?.cpu ?? limit ?? 0)
    const fits = (quantity: string): boolean => limit === undefined || amountOf(quantity) <= amountOf(limit)
    return CPU_REQUESTS.filter((quantity) => amountOf(quantity) > current && fits(quantity)).map((quantity) => ({
      container: name,
      summary: `raise resources.requests.cpu of container "${name}" to ${quantity}`,
      changes: [setField(target.workload.manifest, [...path, 'resources', 'requests', 'cpu'], quantity)],
    }))
  })

const MISSED_HANG = 'Such a probe does not notice a program that hangs, so a path that calls nothing is better still.'

export const SHALLOW_PROBE_CAVEATS = {
  readinessProbe: MISSED_HANG,
  livenessProbe: `${MISSED_HANG} \`kubefold risks --base\` counts this change as risk-hang-not-restarted.`,
} as const

const shallowLivenessProbes = (target: Target): readonly Adjusted[] =>
  appContainersOf(target).flatMap(({ container: { name, livenessProbe }, path }) => {
    const handler = (['httpGet', 'grpc'] as const).find((key) => livenessProbe?.[key])
    if (!handler) return []
    const { port } = livenessProbe![handler]!
    const { manifest } = target.workload
    return {
      container: name,
      summary: `let the livenessProbe of container "${name}" only connect to port ${port}, with tcpSocket`,
      changes: [
        setField(manifest, [...path, 'livenessProbe', 'tcpSocket'], { port }),
        setField(manifest, [...path, 'livenessProbe', handler], undefined),
      ],
      caveat: SHALLOW_PROBE_CAVEATS.livenessProbe,
    }
  })

/** An autoscaler may be too slow for a sudden load, so the stronger edit also keeps the Pods running. */
function higherMaximums(target: Target, pods: number): readonly Adjusted[] {
  const autoscaler = autoscalerOf(target)
  if (!autoscaler || whyNoMoreReplicas(target)) return []
  const count = Math.max(pods, target.workload.maxReplicas + 1)
  return [{ maxReplicas: count }, { minReplicas: count, maxReplicas: 2 * count }].map((limits) => {
    const entries = Object.entries(limits)
    return {
      summary: `set ${entries.map((entry) => entry.join(': ')).join(' and ')} in its HorizontalPodAutoscaler`,
      changes: entries.map(([field, value]) => setField(autoscaler.manifest, ['spec', field], value)),
    }
  })
}

function editsOfAdjustment(target: Target, adjustment: Adjustment): readonly Adjusted[] {
  switch (adjustment.type) {
    case 'cpu-limit':
      return [...higherLimits(target, 'cpu', [2]), ...withoutCpuLimits(target)]
    case 'memory-limit':
      return higherLimits(target, 'memory', [2, 4], adjustment.container)
    case 'cpu-request':
      return higherCpuRequests(target)
    case 'shallow-liveness-probe':
      return shallowLivenessProbes(target)
    case 'max-replicas':
      return higherMaximums(target, adjustment.pods)
    case 'replicas': {
      const count = Math.max(adjustment.pods, minReplicasOf(target) + 1)
      return moreReplicas(target, [count, 2 * count])
    }
    case 'pre-stop-sleep':
      return whyLeftAlone(target) ? [] : preStopSleep(target, [adjustment.seconds])
  }
}

/** The length of a sleep follows from a delay. All other values follow from the load, so the owner has to choose them. */
export function adjustedRemedies(target: Target, adjustment: Adjustment): readonly TypedRemedy[] {
  const remedy = adjustment.type
  if (target.settings.skipped?.some((name) => name === remedy)) return []
  const decision = remedy === 'pre-stop-sleep' ? {} : { needsDecision: true as const }
  const edits = editsOfAdjustment(target, adjustment).map((edit) => ({ parameters: {}, ...edit, ...decision, remedy }))
  return withSlots(target, edits)
}
