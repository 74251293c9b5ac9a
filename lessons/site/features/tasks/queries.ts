/** What the grading of tasks asks the cluster's worker. */

import { sharedFrom } from '#engine/cluster/history.ts'
import { withoutInternet } from '#engine/cluster/internet.ts'
import { isDrill } from '#exercises/scene-names.ts'
import { pageEvents } from '../../platform/worker-server.ts'
import type { ClusterEvents } from '../../session/messages.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { drills, exerciseOf } from '../../session/worker/exercise-store.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { type Deferred, deferringChecks, type FinishedJob } from './deferred-checks.ts'
import { grade as gradeWorld, type TaskCauseQuery, taskCause } from './grade.ts'

/** With `settled`, a copy of the cluster first gets time to settle, as at the end of an exam. */
export function grade(
  { history, initial }: Cluster,
  exercise: string,
  { settled = false }: { readonly settled?: boolean } = {},
): Graded {
  const { preset, world } = history
  const loaded = isDrill(preset) ? drills().drillOf(preset) : exerciseOf(preset)
  const graded = gradeWorld(loaded, exercise, initial, withoutInternet(world), settled)
  const { got, of } = graded.score
  if (got > 0) pageEvents<ClusterEvents>().scored({ score: got / of, settled, session: sharedFrom(history) })
  return graded
}

/** Grades without running a Check, and measures how long that takes. */
export const liveGrade = (cluster: Cluster, exercise: string, finished: FinishedJob | undefined): Graded | Deferred =>
  deferringChecks(() => {
    const startedAt = performance.now()
    return { ...grade(cluster, exercise), millis: performance.now() - startedAt }
  }, finished)

/** The root cause behind a task that is not met, if the diagnosis knows it. In a drill, it would be a free hint. */
export const cause = ({ history: { preset, world }, initial }: Cluster, query: TaskCauseQuery): string | undefined =>
  isDrill(preset) ? undefined : taskCause(exerciseOf(preset), initial, withoutInternet(world), query)
