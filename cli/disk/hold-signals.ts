/**
 * Postpones Ctrl-C while files are written. Without a listener, a signal ends the process between any two system calls. With one, Node
 * delivers it in the event loop, after the synchronous work.
 */
import { constants } from 'node:os'
import { setImmediate } from 'node:timers/promises'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

let holds = 0

function stopListening(): void {
  for (const signal of SIGNALS) process.off(signal, onSignal)
}

/** Raises the signal again, unless the command has a listener of its own. */
function onSignal(signal: NodeJS.Signals): void {
  stopListening()
  if (process.listenerCount(signal) > 0) return
  process.kill(process.pid, signal)
  // Process 1 of a container survives that.
  process.exit(128 + constants.signals[signal])
}

/** The event loop polls for signals between two immediates, but not always before the first. */
async function release(): Promise<void> {
  await setImmediate()
  await setImmediate()
  if (--holds === 0) stopListening()
}

/** Holds signals until the event loop runs again. Removing the listeners any sooner would lose a signal that has arrived. */
export function holdSignals(): void {
  for (const signal of SIGNALS)
    if (!process.listeners(signal).includes(onSignal)) process.prependListener(signal, onSignal)
  holds++
  void release()
}

/** Resolves when signals are no longer held. Await it between a write and long synchronous work, which Ctrl-C could otherwise not end. */
export async function deliverSignals(): Promise<void> {
  while (holds > 0) await setImmediate()
}
