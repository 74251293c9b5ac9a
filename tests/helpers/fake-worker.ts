/** Replaces the browser's `Worker` with one in the same thread, whose service a test supplies. */
import { createBirpc } from 'birpc'
import { vi } from 'vitest'

type Service = Readonly<Record<string, (...args: never[]) => unknown>>

export interface FakeWorker {
  readonly name: string
  readonly isTerminated: boolean
  /** Resolves once the page has handled the event. */
  readonly tell: (event: string, ...args: readonly unknown[]) => Promise<void>
  /** Without a message, the script could not be downloaded. */
  readonly fail: (message?: string) => void
}

/** Messages pass through several promises, and a test may have stopped the timers. */
export async function messagesDelivered(): Promise<void> {
  for (let turn = 0; turn < 50; turn++) await Promise.resolve()
}

/** Returns the list of the workers that the page has started. */
export function stubWorkers(serviceOf: (worker: FakeWorker) => Service): readonly FakeWorker[] {
  const workers: FakeWorker[] = []
  class StubbedWorker extends EventTarget implements FakeWorker {
    readonly name: string
    isTerminated = false
    postMessage!: (message: unknown) => void
    readonly #page = createBirpc<Service, Service, false>(serviceOf(this), {
      post: (data) => void this.dispatchEvent(new MessageEvent('message', { data })),
      on: (receive) => void Object.assign(this, { postMessage: (message: unknown) => void receive(message) }),
      proxify: false,
    })
    constructor(_script: URL, { name }: { readonly name: string }) {
      super()
      this.name = name
      workers.push(this)
    }
    terminate(): void {
      this.isTerminated = true
    }
    async tell(event: string, ...args: readonly unknown[]): Promise<void> {
      await this.#page.$callEvent(event, ...(args as never[]))
      await messagesDelivered()
    }
    fail(message?: string): void {
      this.dispatchEvent(Object.assign(new Event('error'), { message }))
    }
  }
  vi.stubGlobal('Worker', StubbedWorker)
  return workers
}
