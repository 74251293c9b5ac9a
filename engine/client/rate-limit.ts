/**
 * Client-side rate limiting with a token bucket (QPS and burst). It dominates the duration of large rollouts.
 *
 * Upstream: staging/src/k8s.io/client-go/util/flowcontrol/throttle.go
 */
import type { Millis } from '../std/time.ts'

export interface RateLimit {
  readonly perSecond: number
  readonly burst: number
}

/** kube-controller-manager flags that apply to all controllers. */
export interface ControllerSettings {
  /** Per controller: `--kube-api-qps`, `--kube-api-burst`. */
  readonly rate: RateLimit
  /** `--endpoint-updates-batch-period`, `--endpointslice-updates-batch-period`. */
  readonly endpointBatch: Millis
}

export const CONTROLLER_SETTINGS: ControllerSettings = { rate: { perSecond: 20, burst: 30 }, endpointBatch: 0 }

export interface TokenBucket {
  readonly tokens: number
  readonly filledAt: Millis
}

/** Refills completely on first use. */
export const INITIAL_BUCKET: TokenBucket = { tokens: 0, filledAt: -1_000_000_000 }

export const refillBucket = (bucket: TokenBucket, { perSecond, burst }: RateLimit, now: Millis): TokenBucket => ({
  tokens: Math.min(burst, bucket.tokens + ((now - bucket.filledAt) * perSecond) / 1000),
  filledAt: now,
})

export const takeTokens = (bucket: TokenBucket, count: number): TokenBucket => ({
  ...bucket,
  tokens: bucket.tokens - count,
})

/** How many requests may be sent together: those allowed now, or within `quantum`, an interval simulated as one instant. */
export const maxBatchSize = ({ tokens }: TokenBucket, { perSecond, burst }: RateLimit, quantum: Millis): number =>
  Math.floor(Math.max(1, tokens, Math.min(burst, (perSecond * quantum) / 1000)))

/** The delay until `count` tokens are available. */
export const delayForTokens = ({ tokens }: TokenBucket, { perSecond }: RateLimit, count: number): Millis =>
  Math.max(0, Math.ceil(((count - tokens) * 1000) / perSecond))
