/** Matches an autoscaler with the workload that it scales. */
import { keyFor } from './object.ts'
import type { HorizontalPodAutoscaler } from './types.generated.ts'

export const AUTOSCALERS = 'horizontalpodautoscalers.autoscaling'

/** A HorizontalPodAutoscaler or a ScaledObject of KEDA. In a manifest, any field may be missing. */
interface Autoscaler {
  readonly kind?: string
  readonly metadata?: { readonly namespace?: string }
  readonly spec?: { readonly scaleTargetRef?: { readonly kind?: string; readonly name?: string } }
}

/**
 * Such as `Deployment shop/web`. KEDA's target is a Deployment by default. Pass the namespace for a manifest, which need not state it.
 */
export function scaleTargetTitle(
  autoscaler: Autoscaler,
  namespace: string | undefined = autoscaler.metadata?.namespace,
): string {
  const target = autoscaler.spec?.scaleTargetRef
  const kind = target?.kind || (autoscaler.kind === 'ScaledObject' ? 'Deployment' : '')
  return `${kind} ${keyFor(namespace, target?.name ?? '')}`
}

/** The first of the stored autoscalers that scales the workload. */
export function findAutoscaler(
  autoscalers: readonly HorizontalPodAutoscaler[],
  workload: { readonly kind: string; readonly name: string; readonly namespace?: string | undefined },
): HorizontalPodAutoscaler | undefined {
  const title = `${workload.kind} ${keyFor(workload.namespace, workload.name)}`
  return autoscalers.find((autoscaler) => scaleTargetTitle(autoscaler) === title)
}
