/** Asks the worker a "Why?" question, and asks again whenever the viewed cluster changes. */
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import type { WhyQuestion } from '../../session/messages.ts'
import { askWhy } from '../../session/panes.ts'
import { getState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { WhyCost } from '../../session/why.ts'
import type { WhyResult } from './answers.ts'

const whyQueries = queriesOf<typeof import('./queries.ts')>('why/queries')

export type Answers =
  | { readonly is: 'loading' | 'notCounted' | 'gone' }
  | { readonly is: 'failed'; readonly message: string }
  | { readonly is: 'found'; readonly result: WhyResult }

/** The minimum interval between two queries. */
const REFRESH_MILLIS = 500

/** The worker is busy with the panel for at most one part in this many. */
const BACKOFF_FACTOR = 5

/** Counts the changes of the viewed cluster, but at most one for each interval. */
function useChanges(interval: () => number): number {
  const scene = useUiState((state) => state.scene)
  const actionCount = useUiState((state) => state.actionCount)
  const isBusy = useUiState(({ frame }) => frame?.busy || frame?.second.busy)
  const [changes, setChanges] = useState(0)
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined)
  useEffect(() => {
    timer.current ??= setTimeout(() => {
      timer.current = undefined
      setChanges((count) => count + 1)
    }, interval())
  }, [scene, actionCount, isBusy])
  useEffect(() => () => clearTimeout(timer.current), [])
  return changes
}

async function ask(question: WhyQuestion, language: Language, cost: WhyCost | undefined): Promise<Answers> {
  try {
    if (cost && !(await cost.isCounted())) return { is: 'notCounted' }
    const result = await whyQueries.why(question, language)
    return result ? { is: 'found', result } : { is: 'gone' }
  } catch (error) {
    return { is: 'failed', message: (error as Error).message }
  }
}

/** Closes the panel once the problem that it has shown is gone. A look at the past solves nothing. */
function useCloseWhenSolved(answers: Answers): void {
  const hadProblem = useRef(false)
  useEffect(() => {
    const hasProblem = answers.is === 'found' && answers.result.hasProblem
    if (getState().frame?.isViewingPast) hadProblem.current = false
    else if (hasProblem) hadProblem.current = true
    else if (hadProblem.current && (answers.is === 'found' || answers.is === 'gone')) askWhy(undefined)
  }, [answers])
}

export function useAnswers(
  question: WhyQuestion,
  language: Language,
  cost: WhyCost | undefined,
): readonly [Answers, askAgain: () => void] {
  const [answers, setAnswers] = useState<Answers>({ is: 'loading' })
  const [attempts, setAttempts] = useState(0)
  const askedAt = useRef(getState().actionCount)
  const line = useRef<WhyResult['ended']>(undefined)
  const duration = useRef(0)
  const changes = useChanges(() => Math.max(REFRESH_MILLIS, BACKOFF_FACTOR * duration.current))
  useEffect(() => {
    // A question about a failed line stays with that line while the user runs other commands.
    if (answers.is === 'found') line.current ??= answers.result.ended
    // An answer that has cost a hint is not taken away.
    if (cost && line.current && getState().actionCount > askedAt.current) return
    const current = question.type === 'terminal' ? { ...question, about: line.current } : question
    const startedAt = performance.now()
    // The worker answers in order, so a later answer is never replaced by an earlier one.
    void ask(current, language, cost).then((next) => {
      // The first query also loads the diagnosis.
      duration.current = answers.is === 'loading' ? 0 : performance.now() - startedAt
      setAnswers(next)
    })
  }, [changes, attempts, cost === undefined])
  useCloseWhenSolved(answers)
  return [answers, () => setAttempts(attempts + 1)]
}
