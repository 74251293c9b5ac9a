/** A player's client for its worker, which starts with the first question. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { isFailedDownload } from '../../platform/failures.ts'
import type { Language } from '../../platform/language.ts'
import { workerOnDemand } from '../../platform/worker-client.ts'
import type { Answers, Subject } from './answers.ts'
import { LIVE_STRINGS } from './strings.ts'

type ArgumentsOf<Name extends keyof Answers> = Answers[Name] extends (played: never, ...rest: infer Rest) => unknown
  ? Rest
  : never

/** Asks about one run. It rejects with a message for the reader. */
export type Ask = <Name extends keyof Answers>(
  name: Name,
  ...rest: ArgumentsOf<Name>
) => Promise<ReturnType<Answers[Name]>>

export interface Connection {
  readonly about: (subject: Subject) => Ask
  readonly close: () => void
}

function connect(notLoaded: string): Connection {
  const worker = workerOnDemand<typeof import('./service.ts')>('player')
  const reword = (error: unknown): never => {
    throw isFailedDownload(error) ? new Error(notLoaded) : error
  }
  const about =
    (subject: Subject): Ask =>
    (name, ...rest) =>
      worker.call.answerAbout(subject, name, rest).catch(reword) as Promise<never>
  return { about, close: worker.stop }
}

export function useConnection(language: Language): Connection {
  const connection = useMemo(() => connect(LIVE_STRINGS[language].notLoaded), [])
  useEffect(() => connection.close, [])
  return connection
}

export interface Answered<Value> {
  /** The last answer, which belongs to earlier inputs while `isPending`. */
  readonly value?: Value | undefined
  readonly error?: string | undefined
  readonly isPending: boolean
}

/** Asks again when the inputs change. One question is open at a time, so dragging through a run builds up no queue. */
export function useAnswer<Value>(ask: () => Promise<Value>, inputs: readonly unknown[]): Answered<Value> {
  const question = useMemo(() => ask, inputs)
  const [last, setLast] = useState<{ readonly question: unknown; readonly value?: Value; readonly error?: string }>()
  const isAsking = useRef(false)
  const isPending = last?.question !== question
  useEffect(() => {
    if (!isPending || isAsking.current) return
    isAsking.current = true
    void question()
      .then(
        (value) => ({ value }),
        ({ message }: Error) => ({ error: message }),
      )
      .then((outcome) => {
        isAsking.current = false
        setLast({ question, ...outcome })
      })
  }, [question, last])
  return { value: last?.value, error: isPending ? undefined : last?.error, isPending }
}
