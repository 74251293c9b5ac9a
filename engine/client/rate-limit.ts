/**
 * How many requests a client may send: so many a second on average, and so many more at once after a quiet time. This, and
 * not the work itself, is what a large rollout waits for.
 *
 * Upstream: staging/src/k8s.io/client-go/util/flowcontrol/throttle.go
 */
import type { Millis } from '../std/time.ts'

export interface RateLimit {
  readonly perSecond: number
  readonly burst: number
}

/** What an operator may set for all controllers of kube-controller-manager. */
export interface ControllerSettings {
  /** What each of them may send: `--kube-api-qps`, `--kube-api-burst`. */
  readonly rate: RateLimit
  /**
   * How long changes of Pods are gathered before the endpoints of their Services are worked out:
   * `--endpoint-updates-batch-period`, `--endpointslice-updates-batch-period`.
   */
  readonly endpointBatch: Millis
}

export const CONTROLLER_SETTINGS: ControllerSettings = { rate: { perSecond: 20, burst: 30 }, endpointBatch: 0 }

/** A bucket that fills up with time; each request takes a token out of it. */
export interface Bucket {
  readonly tokens: number
  readonly filledAt: Millis
}

/** Filled up at the first look. */
export const NO_TOKENS_YET: Bucket = { tokens: 0, filledAt: -1_000_000_000 }

export const filled = (bucket: Bucket, { perSecond, burst }: RateLimit, now: Millis): Bucket => ({
  tokens: Math.min(burst, bucket.tokens + ((now - bucket.filledAt) * perSecond) / 1000),
  filledAt: now,
})

export const withoutTokens = (bucket: Bucket, count: number): Bucket => ({ ...bucket, tokens: bucket.tokens - count })

/** How many requests go together: those that may be sent now, or else those that will be allowed within a grain of time. */
export const mostAtOnce = ({ tokens }: Bucket, { perSecond, burst }: RateLimit, grain: Millis): number =>
  Math.floor(Math.max(1, tokens, Math.min(burst, (perSecond * grain) / 1000)))

/** How long until so many requests may be sent. */
export const waitFor = ({ tokens }: Bucket, { perSecond }: RateLimit, count: number): Millis =>
  Math.max(0, Math.ceil(((count - tokens) * 1000) / perSecond))
