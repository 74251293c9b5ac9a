/** Lets several listeners observe one run of a Check. */
import type { RunListener } from './check-run.ts'

export function combineListeners(...optional: readonly (RunListener | undefined)[]): RunListener {
  const listeners = optional.filter((listener) => listener !== undefined)
  if (listeners.length === 1) return listeners[0]!
  return {
    onStart(run) {
      for (const listener of listeners) listener.onStart?.(run)
    },
    onFact(before, after, fact) {
      for (const listener of listeners) listener.onFact?.(before, after, fact)
    },
    onStep(step, now) {
      for (const listener of listeners) listener.onStep?.(step, now)
    },
    onWaitEnd(step, now) {
      for (const listener of listeners) listener.onWaitEnd?.(step, now)
    },
    onRecovery(fault, now) {
      for (const listener of listeners) listener.onRecovery?.(fault, now)
    },
    onOverload(event) {
      for (const listener of listeners) listener.onOverload?.(event)
    },
  }
}
