/**
 * Lazy loading in the worker. Work that needs a module that is not loaded throws before it has any effect, and is
 * retried after the load. Other work is queued meanwhile.
 */
import { isMissingPart } from '../../../engine/std/part.ts'

const OF_ENGINE = import.meta.glob(['../../../engine/parts/*.ts', '!**/index.ts'])
const OF_WORKER = import.meta.glob('./late/*.ts')

export const loadPart = (name: string): Promise<unknown> =>
  (OF_ENGINE[`../../../engine/parts/${name}.ts`] ?? OF_WORKER[`./late/${name}.ts`])!()

type Load = (part: string) => Promise<unknown>

type Work = () => void

/** The queued work, in order. Undefined while no module is loading. */
let waiting: Work[] | undefined

function goOn(): void {
  const work = waiting ?? []
  waiting = undefined
  for (const one of work) one()
}

/** Runs the work now, or once the modules that it needs are loaded. */
export function withParts(work: Work, load: Load, failed: (problem: unknown) => void): void {
  const again = () => withParts(work, load, failed)
  if (waiting) {
    waiting.push(again)
    return
  }
  try {
    work()
  } catch (problem) {
    if (!isMissingPart(problem)) {
      failed(problem)
      return
    }
    waiting = [again]
    load(problem.part).then(goOn, () => {
      waiting = waiting?.slice(1)
      failed(new Error('A part of the cluster could not be loaded. Is this computer offline?'))
      goOn()
    })
  }
}
