/**
 * Loads parts, which are the lazily loaded modules of the simulator's web worker. Work that needs a missing part throws
 * before it has any effect, and is retried after the part has loaded. Other work is queued meanwhile.
 */
import { isMissingPart } from '#engine/std/part.ts'

const ENGINE_MODULES = import.meta.glob(['../../../engine/parts/*.ts', '!**/index.ts'])
const WORKER_MODULES = import.meta.glob('./lazy/*.ts')

export const loadPart = (name: string): Promise<unknown> =>
  (ENGINE_MODULES[`../../../engine/parts/${name}.ts`] ?? WORKER_MODULES[`./lazy/${name}.ts`])!()

type Load = (part: string) => Promise<unknown>

type Work = () => void

/** The queued work, in order. Undefined while no module is loading. */
let pending: Work[] | undefined

function runPending(): void {
  const work = pending ?? []
  pending = undefined
  for (const task of work) task()
}

/** Runs the work now, or once the modules that it needs are loaded. */
export function withParts(work: Work, load: Load, onError: (error: unknown) => void): void {
  const retry = () => withParts(work, load, onError)
  if (pending) {
    pending.push(retry)
    return
  }
  try {
    work()
  } catch (error) {
    if (!isMissingPart(error)) {
      onError(error)
      return
    }
    pending = [retry]
    load(error.part).then(runPending, () => {
      pending = pending?.slice(1)
      onError(new Error('A part of the cluster could not be loaded. Is this computer offline?'))
      runPending()
    })
  }
}
