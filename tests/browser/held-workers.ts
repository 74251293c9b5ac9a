/** Delays the work of a page's workers, so that a state such as "Searching" lasts until the test has seen it, however fast the machine is. */
import type { Page } from 'playwright-core'

const RELEASE_EVENT = 'release-workers'

/** Runs in the page. A worker's later messages wait too, so that they keep their order. */
function holdMessages([firstHeld, releaseEvent]: readonly [string, string]): void {
  const { postMessage } = Worker.prototype
  const waiting = new Map<Worker, unknown[]>()
  Worker.prototype.postMessage = function (message: unknown): void {
    if (!waiting.has(this) && JSON.stringify(message).includes(firstHeld)) waiting.set(this, [])
    if (waiting.has(this)) waiting.get(this)!.push(message)
    else postMessage.call(this, message)
  }
  addEventListener(releaseEvent, () => {
    Worker.prototype.postMessage = postMessage
    for (const [worker, messages] of waiting) for (const message of messages) worker.postMessage(message)
    waiting.clear()
  })
}

/**
 * Holds back each message to a worker whose JSON contains `firstHeld`, and returns the function that sends them. It also applies to
 * the documents that the page loads afterwards.
 */
export async function holdWorkers(page: Page, firstHeld: string): Promise<() => Promise<void>> {
  await page.addInitScript(holdMessages, [firstHeld, RELEASE_EVENT] as const)
  await page.evaluate(holdMessages, [firstHeld, RELEASE_EVENT] as const)
  return () => page.evaluate((name) => void dispatchEvent(new Event(name)), RELEASE_EVENT)
}
