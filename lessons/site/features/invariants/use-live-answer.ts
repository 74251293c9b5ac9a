/** Sends the requests of the Invariants tab to the stage's worker. */
import { useEffect, useState } from 'preact/hooks'
import { getState, queryWorker } from '../../session/connection.ts'
import type { REQUESTS } from './queries.ts'

type Requests = typeof REQUESTS

type ArgumentsOf<Handler> = Handler extends (session: never, ...args: infer Args) => unknown ? Args : never

export const ask = <Name extends keyof Requests>(
  name: Name,
  ...args: ArgumentsOf<Requests[Name]>
): Promise<ReturnType<Requests[Name]>> =>
  queryWorker({ type: 'invariants', name, args }) as Promise<ReturnType<Requests[Name]>>

interface Polling<Answer> {
  readonly interval: number
  /** Such an answer is asked for again at once. */
  readonly isPartial?: (answer: Answer) => boolean
}

/** Asks again whenever the cluster has moved on, with one request at a time. After a failure, there is no answer. */
export function useLiveAnswer<Answer>(
  request: () => Promise<Answer>,
  inputs: readonly unknown[],
  { interval, isPartial }: Polling<Answer>,
): Answer | undefined {
  const [answer, setAnswer] = useState<Answer>()
  useEffect(() => {
    let isCurrent = true
    let answered: unknown
    const poll = async (): Promise<void> => {
      if (!isCurrent) return
      const { frame } = getState()
      if (frame !== answered) {
        const next = await request().catch(reportError)
        if (isCurrent) setAnswer(next ?? undefined)
        answered = next && isPartial?.(next) ? undefined : frame
      }
      setTimeout(poll, answered || !frame ? interval : 0)
    }
    void poll()
    return () => {
      isCurrent = false
    }
  }, inputs)
  return answer
}
