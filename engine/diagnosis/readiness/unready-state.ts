/** How far an object that is not ready has come, and the sentence that says so. */
import { labelPairsText } from '../../api/selector.ts'
import { counted } from '../../std/plural.ts'

export type UnreadyState =
  | { readonly type: 'pod-not-ready'; readonly phase: string }
  | {
      readonly type: 'replicas-not-ready' | 'replicas-not-available' | 'daemon-pods-not-ready'
      readonly actual: number
      readonly desired: number
    }
  | { readonly type: 'selected-pods-not-ready'; readonly count: number }
  | { readonly type: 'no-pod-selected'; readonly selector: Readonly<Record<string, string>> }
  /** `text` is the message of the condition that says what is wrong. */
  | { readonly type: 'failing-condition'; readonly text: string }
  /** The Ready condition of a custom resource is not True. */
  | { readonly type: 'ready-condition'; readonly status: unknown }
  /** `error` is that of the autoscaler's controller. */
  | { readonly type: 'no-utilization'; readonly error: string }
  | {
      readonly type:
        | 'job-incomplete'
        | 'autoscaler-not-reconciled'
        | 'no-node-status'
        | 'deleted'
        | 'does-not-stay-ready'
    }

export function unreadyStateText(state: UnreadyState): string {
  switch (state.type) {
    case 'pod-not-ready':
      return `the Pod is not ready (phase ${state.phase})`
    case 'replicas-not-ready':
      return `${state.actual} of ${counted(state.desired, 'replica')} became ready`
    case 'replicas-not-available':
      return `${state.actual} of ${counted(state.desired, 'replica')} became available`
    case 'daemon-pods-not-ready':
      return `${state.actual} of ${state.desired} Pods became ready`
    case 'selected-pods-not-ready':
      return state.count === 1
        ? 'the Service has no ready endpoint: the only Pod that it selects is not ready'
        : `the Service has no ready endpoint: none of its ${state.count} Pods is ready`
    case 'no-pod-selected':
      return `spec.selector (${labelPairsText(state.selector)}) matches no Pod`
    case 'failing-condition':
      return state.text
    case 'ready-condition':
      return `its Ready condition is ${state.status}`
    case 'no-utilization':
      return `utilization cannot be computed: ${state.error}`
    case 'job-incomplete':
      return 'the Job did not complete'
    case 'autoscaler-not-reconciled':
      return 'the HorizontalPodAutoscaler has not been reconciled yet'
    case 'no-node-status':
      return 'the kubelet has not reported its status'
    case 'deleted':
      return 'the object was deleted'
    case 'does-not-stay-ready':
      return 'it does not stay ready'
  }
}
