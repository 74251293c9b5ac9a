/**
 * Postpones Ctrl-C while files are written. Without a listener, a signal ends the process between any two system calls. With one, Node
 * delivers it in the event loop, after the synchronous work.
 */
import { setImmediate } from 'node:timers/promises'
import { ENDING_SIGNALS, raiseAgain } from '../process/signals.ts'

let holds = 0

function stopListening(): void {
  for (const signal of ENDING_SIGNALS) process.off(signal, onSignal)
}

function onSignal(signal: NodeJS.Signals): void {
  stopListening()
  raiseAgain(signal)
}

/** The event loop polls for signals between two immediates, but not always before the first. */
async function release(): Promise<void> {
  await setImmediate()
  await setImmediate()
  if (--holds === 0) stopListening()
}

/** Holds signals until the event loop runs again. Removing the listeners any sooner would lose a signal that has arrived. */
export function holdSignals(): void {
  for (const signal of ENDING_SIGNALS)
    if (!process.listeners(signal).includes(onSignal)) process.prependListener(signal, onSignal)
  holds++
  void release()
}

/**
 * Resolves when signals are no longer held. A command must await it if it calls `writeFiles` and then starts long synchronous work, as
 * `drill` does: the event loop would not run, so Ctrl-C could not end that work. A command that ends or waits after its write need not.
 */
export async function deliverSignals(): Promise<void> {
  while (holds > 0) await setImmediate()
}
