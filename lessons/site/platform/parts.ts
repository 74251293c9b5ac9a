/**
 * Loads parts, which are the lazily loaded modules of a web worker. Work that needs a missing part throws before it has any effect,
 * and is retried after the part has loaded. Other work is queued meanwhile.
 */
import { isMissingPart, registerPart } from '#engine/std/part.ts'
import { downloaded } from './failures.ts'
import { importPart } from './worker-server.ts'

type Load = (part: string) => Promise<unknown>

export async function loadPart(name: string): Promise<void> {
  const code = await importPart(name)
  if (code) registerPart(name, code)
}

/** The queued work, in order. Undefined while no part is loading. */
let pending: (() => void)[] | undefined

function runPending(): void {
  const work = pending ?? []
  pending = undefined
  for (const task of work) task()
}

/** Runs the work now, or once the parts that it needs are loaded. `onError` is called before any later work runs. */
export function withParts<Result>(
  work: () => Result,
  load: Load = loadPart,
  onError?: (error: unknown) => void,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => {
      onError?.(error)
      reject(error)
    }
    const attempt = (): void => {
      if (pending) return void pending.push(attempt)
      try {
        resolve(work())
      } catch (error) {
        if (!isMissingPart(error)) return fail(error)
        pending = [attempt]
        downloaded(load(error.part)).then(runPending, (failure) => {
          pending?.shift()
          fail(failure)
          runPending()
        })
      }
    }
    attempt()
  })
}
