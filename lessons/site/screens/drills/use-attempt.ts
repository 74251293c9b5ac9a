/** Follows an open drill: grades its cluster, hands out hints, and records how it ends. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { hintTexts, type NoHint, nextHintCause } from '#shared/drill-hints.ts'
import { drillsQueries } from '../../features/drills/ask.ts'
import {
  type Attempt,
  attemptStore,
  causeToExplain,
  endAttempt,
  loadAttempt,
  type Outcome,
  saveAttempt,
} from '../../features/drills/attempts.ts'
import type { DrillView } from '../../features/drills/service.ts'
import { DRILL_STRINGS, type DrillStrings } from '../../features/drills/strings.ts'
import { tasksQueries } from '../../features/tasks/ask.ts'
import { useGrade } from '../../features/tasks/use-grade.ts'
import type { Language } from '../../platform/language.ts'
import { getState } from '../../session/state.ts'
import { useTerminalHelp } from '../../session/terminal-help.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { WhyCost } from '../../session/why.ts'
import type { Graded } from '../../session/worker/exercise.ts'

export interface RunningAttempt {
  readonly attempt: Attempt
  readonly graded: Graded | undefined
  /** The response to the learner's last request, until their next action in the cluster. */
  readonly message: NoHint | 'checking' | 'checkFailed' | 'unsolved' | undefined
  readonly takeHint: () => void
  /** Undefined once the drill has ended. */
  readonly whyCost: WhyCost | undefined
  readonly check: () => void
  readonly giveUp: () => void
}

/** Undefined while no cluster is running. */
const fixedCauses = async (): Promise<readonly boolean[] | undefined> =>
  getState().frame && getState().crashed === undefined ? drillsQueries.fixedCauses() : undefined

interface WhyCounter {
  readonly countWhy: () => Promise<boolean>
  readonly whyCost: WhyCost
}

function whyCounter(current: () => Attempt, setAttempt: (attempt: Attempt) => void, strings: DrillStrings): WhyCounter {
  /** Returns whether the question has counted as a hint. */
  const countWhy = async (): Promise<boolean> => {
    const fixed = (await fixedCauses()) ?? []
    const before = current()
    const cause = causeToExplain(before, fixed)
    if (cause !== undefined) setAttempt(saveAttempt({ ...before, explained: [...before.explained, cause] }))
    return cause !== undefined
  }
  const whyCost: WhyCost = {
    warning: strings.whyCounts,
    accept: strings.acceptWhy,
    isCounted: async () => causeToExplain(current(), (await fixedCauses()) ?? []) === undefined,
    count: async () => void (await countWhy()),
  }
  return { countWhy, whyCost }
}

export function useAttempt(
  { code, exercise, causes, text }: DrillView,
  opened: Attempt,
  language: Language,
): RunningAttempt {
  const strings = DRILL_STRINGS[language]
  const [attempt, setAttempt] = useState(opened)
  const [message, setMessage] = useState<RunningAttempt['message']>(undefined)
  const [settled, setSettled] = useState<Graded | undefined>(undefined)
  const actionCount = useUiState((state) => state.actionCount)
  const { graded: live } = useGrade(exercise)
  const isChecking = useRef(false)
  /** Rereads the attempt, so that another tab's changes are preserved. */
  const current = () => loadAttempt(code) ?? attempt
  const end = (outcome: Outcome, fixed: readonly boolean[] = []) => {
    setAttempt(endAttempt(current(), { outcome, fixed, topics: causes.map(({ topic }) => topic), at: Date.now() }))
    setMessage(undefined)
  }
  /** Only a cluster that has settled can solve a drill, so that a crash loop does not pass between two crashes. */
  const check = async () => {
    if (isChecking.current) return
    isChecking.current = true
    setMessage('checking')
    const graded = await tasksQueries.grade(exercise, { settled: true }).catch(() => undefined)
    isChecking.current = false
    setSettled(graded)
    if (graded?.done) end('solved')
    else setMessage(graded ? 'unsolved' : 'checkFailed')
  }
  /** Returns the hint, or why there is none. */
  const takeHint = async (): Promise<string> => {
    const fixed = await fixedCauses().catch(() => undefined)
    const before = current()
    if (before.outcome) return strings[before.outcome]
    const next = fixed ? nextHintCause(text.causes, fixed, before.hints) : 'checkFailed'
    setMessage(typeof next === 'string' ? next : undefined)
    if (typeof next === 'string') return strings[next]
    const hints = [...before.hints, next]
    setAttempt(saveAttempt({ ...before, hints }))
    return hintTexts(text.causes, hints).at(-1)!
  }
  const { countWhy, whyCost } = whyCounter(current, setAttempt, strings)
  useTerminalHelp({ nextHint: takeHint, afterWhy: async () => ((await countWhy()) ? strings.whyCounted : undefined) })
  const giveUp = async () => end('gaveUp', await fixedCauses().catch(() => undefined))
  useEffect(() => attemptStore.at(code).watch(() => setAttempt((own) => loadAttempt(code) ?? own)), [])
  useEffect(() => {
    // Another tab may have removed the attempt to make room, while it had no work yet.
    if (actionCount > 0 && !loadAttempt(code)) saveAttempt(attempt)
    setSettled(undefined)
    setMessage(undefined)
    isChecking.current = false
  }, [actionCount])
  useEffect(() => {
    if (live?.done && !attempt.outcome && !settled && message !== 'checkFailed') void check()
  }, [live])
  return {
    attempt,
    graded: settled ?? live,
    message,
    takeHint,
    whyCost: attempt.outcome ? undefined : whyCost,
    check,
    giveUp,
  }
}
