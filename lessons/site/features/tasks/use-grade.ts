/** Keeps the grade of an exercise up to date, and knows when it is not. */

import { useEffect, useRef, useState } from 'preact/hooks'
import { isStopped, reportBug } from '../../platform/failures.ts'
import { lastSession } from '../../session/recording.ts'
import { getState, type UiState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { tasksQueries } from './ask.ts'
import { finishJob } from './check-jobs.ts'
import type { Deferred, FinishedJob } from './deferred-checks.ts'

/** The minimum interval between gradings. */
const MIN_GRADING_INTERVAL = 700

/**
 * Grading may simulate minutes on a copy of the world, which blocks the user's cluster. The interval is therefore at
 * least this multiple of the last grading's duration.
 */
const GRADING_BACKOFF_FACTOR = 5

/** Whether a task depends on simulated traffic, which changes without user input. */
export const dependsOnTraffic = (graded: Graded | undefined): boolean =>
  graded?.tasks.some(({ unmet }) => unmet?.facts.asked !== undefined) ?? false

/** A grading that only the passing of time asks for waits this many intervals longer, as it rarely finds anything new. */
const IDLE_INTERVALS = 2

const busyTerminals = ({ frame }: UiState): string => `${frame?.busy} ${frame?.second.busy}`

interface Grading {
  readonly graded: Graded | undefined
  /** Set while `graded` is older than the user's last action, or than the end of its command. */
  readonly pending: 'grading' | 'gradingFailed' | undefined
}

/** The last grade, and the state of the session when the last grading began. */
interface Attempt {
  readonly graded?: Graded
  readonly session?: ReturnType<typeof lastSession>
  readonly busy?: string
  readonly hasFailed?: boolean
}

/**
 * Grades the exercise again after every write or answer, and as time passes, because a cluster also changes without a
 * write: kube-proxy installs its rules, or the kubelet updates a volume.
 */
export function useGrade(exercise: string): Grading {
  const isOpen = useUiState(({ scene }) => scene !== undefined)
  const revision = useUiState(({ frame, scene }) => (frame?.isViewingPast ? undefined : scene?.revision))
  const busy = useUiState(busyTerminals)
  const session = useUiState(lastSession)
  const [last, setLast] = useState<Attempt>({})
  const hasBegun = useUiState(({ actionCount }) => actionCount > 0) || dependsOnTraffic(last.graded)
  const [sampledTime, setSampledTime] = useState<number>()
  const isCurrent = last.session === session && (revision === undefined || last.busy === busy)
  const isScheduled = useRef(false)
  const interval = useRef(MIN_GRADING_INTERVAL)
  const grade = async (finished?: FinishedJob, isDeferring = true): Promise<void> => {
    const startedAt = performance.now()
    const asked = { session: lastSession(), busy: busyTerminals(getState()) }
    const answer: Promise<Graded | Deferred> = isDeferring
      ? tasksQueries.liveGrade(exercise, finished)
      : tasksQueries.grade(exercise)
    const graded = await answer.catch((error) => (isStopped(error) ? 'stopped' : reportBug(error)))
    if (graded === 'stopped') return
    if (graded && 'awaits' in graded) {
      setLast(({ graded: outdated }) => (outdated ? { graded: outdated } : {}))
      // If the other worker fails, the cluster's worker runs the Check itself.
      return finishJob(graded.awaits).then(grade, (error) => (isStopped(error) ? undefined : grade(undefined, false)))
    }
    const millis = graded?.millis ?? performance.now() - startedAt
    interval.current = Math.max(MIN_GRADING_INTERVAL, GRADING_BACKOFF_FACTOR * millis)
    setLast((before) => (graded ? { ...asked, graded } : { ...before, ...asked, hasFailed: true }))
  }
  useEffect(() => {
    if (!isOpen || isScheduled.current || (revision === undefined && isCurrent)) return
    isScheduled.current = true
    const begin = () => {
      isScheduled.current = false
      void grade()
    }
    setTimeout(begin, interval.current)
  }, [revision, busy, session, sampledTime])
  useEffect(() => {
    if (!hasBegun || !isCurrent || last.hasFailed) return
    const timer = setInterval(() => setSampledTime(getState().frame?.end), IDLE_INTERVALS * interval.current)
    return () => clearInterval(timer)
  }, [last, hasBegun, isCurrent])
  if (!isCurrent && (isOpen || last.graded)) return { graded: last.graded, pending: 'grading' }
  return { graded: last.graded, pending: last.hasFailed ? 'gradingFailed' : undefined }
}
