/** Invariants and liveness properties of HorizontalPodAutoscalers. */

import { keyFor } from '../api/object.ts'
import { AUTOSCALERS } from '../api/scale-target.ts'
import type { HorizontalPodAutoscaler } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, type LoggedChange } from '../etcd/store.ts'
import { eachStep, eventually, type Property } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { forEach } from './violations.ts'

const lastScaleOf = (scaler: unknown) => (scaler as HorizontalPodAutoscaler | undefined)?.status?.lastScaleTime

const hasScaled = ({ before, after }: LoggedChange): boolean =>
  lastScaleOf(after) !== undefined && lastScaleOf(after) !== lastScaleOf(before)

const outOfBounds = ({ spec: { minReplicas = 1, maxReplicas } }: HorizontalPodAutoscaler, replicas: number) =>
  replicas < minReplicas || replicas > maxReplicas
    ? `${replicas} replicas are not between ${minReplicas} and ${maxReplicas}`
    : undefined

/** A target with no replicas turns autoscaling off. */
function targetOutOfBounds(scaler: HorizontalPodAutoscaler, world: World): string | undefined {
  const { kind, name } = scaler.spec.scaleTargetRef
  const key = keyFor(scaler.metadata.namespace, name)
  const replicas = kind === 'Deployment' && getObject(storeOf(world), 'deployments.apps', key)?.spec.replicas
  return replicas ? outOfBounds(scaler, replicas) : undefined
}

export const autoscalerProperties: readonly Property[] = [
  eachStep('a HorizontalPodAutoscaler scales only to between minReplicas and maxReplicas', {
    because: 'the bounds protect availability and cost, whatever the metrics say',
    of: AUTOSCALERS,
    exercised: hasScaled,
    check: (change) => {
      const scaler = change.after as HorizontalPodAutoscaler
      return hasScaled(change) ? outOfBounds(scaler, scaler.status!.desiredReplicas) : undefined
    },
  }),
  eventually('an autoscaled Deployment has between minReplicas and maxReplicas, unless it is scaled to zero', {
    because: 'the autoscaler enforces its bounds even without metrics',
    within: minutes(8),
    of: AUTOSCALERS,
    exercised: hasScaled,
    check: forEach(AUTOSCALERS, targetOutOfBounds),
  }),
]
