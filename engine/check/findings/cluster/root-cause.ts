/** Why the Pods of a workload do not become ready: the root of the diagnosis, or what only the checker knows. `not-ready` and failed hooks report it. */

import type { FailedCall } from '../calls/failed-call.ts'
import { describeFailedCall } from '../calls/failed-call-text.ts'
import type { FindingText } from '../rule.ts'
import { describeUnavailability, type ImageUnavailability } from '../unavailable-image.ts'
import { type DiagnosedCause, describeDiagnosed } from './diagnosed.ts'
import { describeUnusableImage, type UnusableImage } from './unusable-image.ts'

export interface UnpullableImage {
  readonly type: 'unpullable-image'
  readonly container: string
  readonly image: string | undefined
  readonly unavailability: ImageUnavailability
}

export type RootCause =
  | DiagnosedCause
  | UnpullableImage
  | UnusableImage
  /** A NetworkPolicy or a wrong port keeps a container from an address in its command. */
  | { readonly type: 'blocked-call'; readonly failedCall: FailedCall }
  /** The evidence shows that something is wrong, but not which field is responsible. */
  | { readonly type: 'unexplained' }
  /** Nothing is known to be wrong. */
  | { readonly type: 'may-be-slow' }

export type RootCauseWithEvidence = RootCause & {
  /** The conditions, container states, logs and Events that show it, one line each. */
  readonly evidence: readonly string[]
  /** More time, the real program, or an object outside the input may let the Pods become ready. */
  readonly isUndecided?: boolean
  /** More nodes, or other ones, would let the Pods be scheduled. */
  readonly dependsOnNodes?: boolean
  /** The Pod requires a label that `cluster.nodeLabels` lacks. */
  readonly needsUnlistedLabel?: boolean
  /** The probed port is closed because an image rule does not list it. */
  readonly dependsOnStatedPorts?: boolean
}

export function describeImageCause(cause: UnpullableImage | UnusableImage): FindingText {
  const isUnpullable = cause.type === 'unpullable-image'
  const { reason, fix } = isUnpullable ? describeUnavailability(cause.unavailability) : describeUnusableImage(cause)
  const problem = isUnpullable ? `cannot pull "${cause.image}": ${reason}` : reason
  return { message: `container "${cause.container}" ${problem}`, fix }
}

const NODES_FIX = 'If your nodes differ, describe them under cluster.nodes in kubefold.yaml.'

const LABELS_FIX = 'If your nodes have the label, add it to cluster.nodeLabels in kubefold.yaml.'

const PORTS_FIX = 'If the program has changed its ports, update "listens" in the rule for its image.'

const TIMEOUT_FIX = 'If the delay is needed, allow more time with --timeout.'

/** @param outcome What the cause leads to: `0 of 3 replicas became available`. */
export function describeRootCause(cause: RootCauseWithEvidence, outcome: string): FindingText {
  const because = cause.evidence
  switch (cause.type) {
    case 'unexplained':
      return { message: outcome, because }
    case 'may-be-slow':
      return { message: outcome, because, fix: 'Nothing is known to be wrong. Allow more time with --timeout.' }
    case 'blocked-call': {
      const { message, details, fix } = describeFailedCall(cause.failedCall)
      return { message: `${message}; ${outcome}`, because: [...because, ...details], ...(fix && { fix }) }
    }
    default: {
      const text = 'chain' in cause ? describeDiagnosed(cause) : describeImageCause(cause)
      const nodesFix = cause.needsUnlistedLabel ? LABELS_FIX : cause.dependsOnNodes && NODES_FIX
      const portsFix = cause.dependsOnStatedPorts && PORTS_FIX
      const timeoutFix = cause.type === 'probe-delayed' && TIMEOUT_FIX
      const fix = [text.fix, nodesFix, portsFix, timeoutFix].filter(Boolean).join(' ')
      return { ...text, message: `${text.message}; ${outcome}`, because, ...(fix && { fix }) }
    }
  }
}
