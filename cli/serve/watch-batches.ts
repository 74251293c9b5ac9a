/** Paces the writes of a watch. A write to a socket costs more than an event, so events that come in a burst share one. */

/** The interval between two batches, in milliseconds. */
const MIN_INTERVAL = 4
const MAX_INTERVAL = 32

/**
 * Returns a function that schedules `flush`. `sent` counts the events so far. After a pause, `flush` runs as
 * soon as the current response is sent. The interval grows only while batches hold several events, so a client that
 * waits for each event before its next write is not slowed down.
 */
export function batched(flush: () => void, sent: () => number): () => void {
  let isPending = false
  let interval = MIN_INTERVAL
  let lastRun = Number.NEGATIVE_INFINITY
  const run = (): void => {
    isPending = false
    lastRun = performance.now()
    const before = sent()
    flush()
    interval = sent() - before > 1 ? Math.min(MAX_INTERVAL, interval * 2) : Math.max(MIN_INTERVAL, interval / 2)
  }
  return () => {
    if (isPending) return
    isPending = true
    const delay = lastRun + interval - performance.now()
    if (delay > 0) setTimeout(run, delay)
    else setImmediate(run)
  }
}
