/** Keeps an answer of the cluster's worker up to date. */
import { useEffect, useState } from 'preact/hooks'
import { reportBug } from '../platform/failures.ts'
import { getState } from './state.ts'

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
        const next = await request().catch(reportBug)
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
