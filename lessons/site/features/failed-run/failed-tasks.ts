/** Finds the unmet tasks of an exercise whose failure is a run that can be watched, and not only a state. */
import type { World } from '#engine/cluster/world.ts'
import { visitsIn } from '#engine/grading/background-activity.ts'
import type { Exercise, Task } from '#engine/grading/exercise.ts'
import { checkNow, type TaskResult } from '#engine/grading/grade.ts'
import { checkKept } from '#engine/grading/kept.ts'

/** Requests have failed, or the check holds now and the task's command breaks it. */
function failsInRun(task: Task, { unmet }: TaskResult, initial: World, world: World): boolean {
  if (!unmet || unmet.says === 'first') return false
  if (unmet.facts.asked !== undefined) return visitsIn(world).includes('-')
  return task.when !== undefined && !checkKept(initial, world, task.keep) && !checkNow(world, initial, task.check)
}

export const tasksWithFailedRun = (
  { tasks }: Exercise,
  results: readonly TaskResult[],
  initial: World,
  world: World,
): readonly string[] =>
  tasks.filter((task, index) => failsInRun(task, results[index]!, initial, world)).map(({ id }) => id)
