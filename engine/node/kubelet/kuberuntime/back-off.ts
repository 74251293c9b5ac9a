/**
 * Exponential backoff for container restarts (CrashLoopBackOff) and image pulls (ImagePullBackOff). It starts at ten
 * seconds, doubles up to five minutes, and resets after ten minutes without a failure.
 *
 * Upstream: staging/src/k8s.io/client-go/util/flowcontrol/backoff.go
 */
import { type Millis, minutes, seconds } from '../../../std/time.ts'

export interface BackOff {
  readonly delay: Millis
  readonly updatedAt: Millis
  /** For images, the error of the last pull. */
  readonly cause?: string
}

const INITIAL_DELAY: Millis = seconds(10)
const MAX_DELAY: Millis = minutes(5)

const hasExpired = (entry: BackOff, since: Millis): boolean => since - entry.updatedAt > 2 * MAX_DELAY

/** The remaining delay, counted from `since`. */
export function timeLeft(entry: BackOff | undefined, since: Millis, now: Millis): Millis {
  if (!entry || hasExpired(entry, since)) return 0
  return Math.max(0, entry.delay - (now - since))
}

/** Advances the backoff for an attempt that starts now. */
export const nextBackOff = (entry: BackOff | undefined, since: Millis, now: Millis): BackOff =>
  !entry || hasExpired(entry, since)
    ? { delay: INITIAL_DELAY, updatedAt: now }
    : { delay: Math.min(entry.delay * 2, MAX_DELAY), updatedAt: now }
