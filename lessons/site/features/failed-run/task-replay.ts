/** Repeats, one fact at a time, the run in which a task of an exercise has failed. */
import type { PropertyState } from '#engine/check/model/runs/recorded-run.ts'
import type { Fact } from '#engine/cluster/fact.ts'
import type { History } from '#engine/cluster/history.ts'
import { withoutInternet } from '#engine/cluster/internet.ts'
import { replayStep } from '#engine/cluster/replay-steps.ts'
import { run, stepWithFact } from '#engine/cluster/run.ts'
import type { World } from '#engine/cluster/world.ts'
import { visitsIn } from '#engine/grading/background-activity.ts'
import type { Task } from '#engine/grading/exercise.ts'
import { checkNow } from '#engine/grading/grade.ts'
import { afterTrigger, endOf, SAMPLE_INTERVAL } from '#engine/grading/what-if.ts'
import { nextDue } from '#engine/std/agenda.ts'
import { sortedValues } from '#engine/std/sorted.ts'
import { seconds } from '#engine/std/time.ts'

export interface ReplayedState {
  readonly world: World
  /** The fact that led to it. Without one, only time has passed. */
  readonly fact?: Fact
  readonly type: PropertyState['type']
}

/** How long a run is shown after its violation. */
const AFTERMATH = seconds(30)

/** The task's command on a copy of the cluster, judged at the instants at which the grader judges it. */
export function replayWhatIf(start: World, initial: World, task: Task): readonly ReplayedState[] {
  const isThroughout = task.mode === 'throughout'
  let world = afterTrigger(start, task)
  let end = endOf(start, task)
  let type: ReplayedState['type'] = isThroughout ? 'holds' : 'waiting'
  const states: ReplayedState[] = [
    { world: start, type: 'holds' },
    { world, type, fact: { type: 'line/entered', terminal: 'main', line: task.when! } },
  ]
  const judge = (): void => {
    type = checkNow(world, initial, task.check) ? 'broken' : 'holds'
    if (type === 'broken') end = Math.min(end, world.now + AFTERMATH)
    states.push({ world, type })
  }
  if (isThroughout) judge()
  while (world.now < end) {
    const until = isThroughout ? world.now + SAMPLE_INTERVAL : end
    while ((nextDue(world.agenda) ?? Number.POSITIVE_INFINITY) <= until) {
      const [next, fact] = stepWithFact(world)!
      world = next
      states.push({ world, fact, type })
    }
    world = run(world, until)
    judge()
  }
  return states
}

/** In requests. An outage ends when `QUIET` of them in a row are served. */
const QUIET = 10
const MAX_OUTAGE = 60

/** The worst outage that the exercise's visitors have met in the learner's own session. */
export function replayOutage(history: History): readonly ReplayedState[] {
  const checkpoints = sortedValues(history.checkpoints)
  const outages = [...visitsIn(history.world).matchAll(new RegExp(`-(\\+{0,${QUIET - 1}}-)*`, 'g'))]
  const failures = ([visits]: RegExpExecArray): number => visits.replaceAll('+', '').length
  const [worst] = outages.sort((one, other) => failures(other) - failures(one))
  if (!worst) return []
  const first = worst.index - QUIET
  const last = worst.index + Math.min(worst[0].length, MAX_OUTAGE) + QUIET
  const start = checkpoints.findLast((world) => visitsIn(world).length < first) ?? checkpoints[0]!
  const states: ReplayedState[] = []
  for (let next = replayStep(history, withoutInternet(start)); next; next = replayStep(history, next[0])) {
    const [world, fact] = next
    const visits = visitsIn(world)
    if (visits.length > last) break
    if (visits.length > first) states.push({ world, fact, type: visits.endsWith('-') ? 'broken' : 'holds' })
  }
  return states
}

/** The end of the last failure. A few served requests after a failed one are no recovery. */
export function recoveryIn(states: readonly ReplayedState[]): World | undefined {
  if (visitsIn(states.at(-1)!.world).slice(-QUIET).includes('-')) return undefined
  return states[states.findLastIndex(({ type }) => type === 'broken') + 1]?.world
}
