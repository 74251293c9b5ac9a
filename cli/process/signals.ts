/** For code that catches a signal in order to finish or clean up, and then lets it end the process. */
import { constants } from 'node:os'

/** Ctrl-C, `kill`, and the closing of the terminal. */
export const ENDING_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Ends the process by the signal, so that its parent sees how it ended. Remove your own listener first. If another listener remains,
 * this does nothing, because that one decides.
 */
export function raiseAgain(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 0) return
  process.kill(process.pid, signal)
  // Linux drops a signal for process 1 of a container unless it has a handler. That process exits with the code that a shell would report.
  process.exit(128 + constants.signals[signal])
}
