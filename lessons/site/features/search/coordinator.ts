/** Runs a job on several workers (protocol.ts), and passes on its updates in the order in which a single worker would send them. */
import type { ComputedItem, OpenWorker, SearchJob, SearchResponse, SearchWorker, SharedBatch } from './protocol.ts'
import type { SearchUpdate } from './state.ts'

interface Dealer {
  readonly deal: (worker: SearchWorker) => void
  /** Returns the results once they are complete. */
  readonly receive: (item: ComputedItem) => readonly unknown[] | undefined
}

function dealerOf({ known, count, chunk }: SharedBatch, onUpdate: (update: SearchUpdate) => void): Dealer {
  const early = new Map<number, ComputedItem>()
  const results: unknown[] = []
  let awaited = known.at(-1)!.length
  let dealt = awaited
  let end = count
  return {
    deal(worker) {
      if (dealt >= end) return
      const from = dealt
      dealt = Math.min(end, from + chunk)
      worker.send({ type: 'compute', from, to: dealt })
    },
    receive(item) {
      early.set(item.index, item)
      if (item.isLast) end = Math.min(end, item.index + 1)
      for (; awaited < end && early.has(awaited); awaited++) {
        const { result, updates } = early.get(awaited)!
        early.delete(awaited)
        results.push(result)
        for (const update of updates) onUpdate(update)
      }
      return awaited === end ? results : undefined
    },
  }
}

/** Returns the function that stops the job. */
export function coordinate(
  job: SearchJob,
  workers: number,
  open: OpenWorker,
  onUpdate: (update: SearchUpdate) => void,
): () => void {
  let helpers: readonly SearchWorker[] = []
  let dealer: Dealer | undefined
  let isOver = false
  const endSharing = (): void => {
    for (const helper of helpers) helper.terminate()
    helpers = []
    dealer = undefined
  }
  const finish = (how: 'terminate' | 'release'): void => {
    if (isOver) return
    isOver = true
    endSharing()
    first[how]()
  }
  const report = (update: SearchUpdate): void => {
    if (isOver) return
    if (update.type === 'end') finish('release')
    if (update.type === 'crash') finish('terminate')
    onUpdate(update)
  }
  const handle = (worker: SearchWorker, response: SearchResponse): void => {
    if (response.type === 'update') report(response.update)
    else if (response.type === 'idle') dealer?.deal(worker)
    else if (response.type === 'share') {
      dealer = dealerOf(response.batch, report)
      dealer.deal(first)
      helpers = Array.from({ length: workers - 1 }, join)
      for (const helper of helpers) helper.send({ type: 'help', job, known: response.batch.known })
    } else if (response.type === 'item') {
      const results = dealer?.receive(response.item)
      if (!results) return
      endSharing()
      first.send({ type: 'resume', results })
    }
  }
  const join = (): SearchWorker => {
    const worker = open((response) => handle(worker, response))
    return worker
  }
  const first = join()
  first.send({ type: 'start', job, hasHelpers: workers > 1 })
  return () => finish('terminate')
}
