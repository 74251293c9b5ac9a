/**
 * Generates the table of write points, at which the random fault search aims faults. It runs each command of each
 * sample workload once without faults, and records what the controllers write. `node scripts/write-points.ts` stores the table,
 * and the search only reads it.
 */
import type { Command } from '../../client/controller.ts'
import { nextStep } from '../../client/informer.ts'
import type { Fact } from '../../cluster/fact.ts'
import type { World } from '../../cluster/world.ts'
import { advance, perform, type Run } from '../../search/runner.ts'
import { getSorted } from '../../std/sorted.ts'
import { type Millis, minutes } from '../../std/time.ts'
import { IMAGES } from '../arbitraries.ts'
import { kindOfPoint, type WritePoint } from './aimed-faults.ts'
import type { SampleWorkload } from './workload.ts'
import { initialHistory, worldSeed } from './worlds.ts'

/** Long enough for a rollout, a Job or the deletion of a namespace. */
const DURATION: Millis = minutes(1)

/** With these, the commands scale down and up, and use each cascading policy. */
const COUNTS = [0, 1, 2, 5]

const describeWrites = (commands: readonly Command[]): readonly string[] =>
  commands.flatMap((command) => {
    if (command.kind !== 'request') return []
    const { verb, resource, subresource } = command.request
    return [`${verb} ${resource}${subresource ? `/${subresource}` : ''}`]
  })

/** The writes that a controller makes in this fact, and those that remain of its reconcile. */
function writesOf(before: World, { client, key, count }: Extract<Fact, { type: 'request/arrived' }>) {
  const state = getSorted(before.controllers, client)
  const plan = state && getSorted(state.plans, key)
  if (!plan) return { made: [], remaining: [] }
  const [{ requests }, { commands, next }] = nextStep(plan, count)
  return { made: describeWrites(requests), remaining: describeWrites(commands.slice(next)) }
}

/** The distinct command lines of a workload. */
export function linesOf({ commands }: SampleWorkload): readonly string[] {
  const lines = commands.flatMap((command) =>
    COUNTS.map((count) => command({ count, image: IMAGES[0]!, node: 'node-1' })),
  )
  return [...new Set(lines)]
}

const worldWith = (workload: SampleWorkload): World => initialHistory('three-nodes', worldSeed(0, [workload])).world

/** Enters the command, and passes on each fact within `duration`. */
export function observeCommand(
  workload: SampleWorkload,
  line: string,
  onFact: (before: World, after: World, fact: Fact) => void,
  duration: Millis = DURATION,
): void {
  const start = worldWith(workload)
  const run: Run = {
    world: start,
    isStopped: false,
    observer: { onFact: ({ world }, before, fact) => onFact(before, world, fact) },
  }
  perform(run, { type: 'line/entered', terminal: 'main', line })
  advance(run, start.now + duration)
}

/** All writes of controllers within `duration` of the command. */
export function pointsAfter(workload: SampleWorkload, line: string, duration: Millis): readonly WritePoint[] {
  const start = worldWith(workload)
  const points: WritePoint[] = []
  const onFact = (before: World, world: World, fact: Fact): void => {
    if (fact.type !== 'request/arrived') return
    const { client } = fact
    const { made, remaining } = writesOf(before, fact)
    if (made.length === 0) return
    const previous = points.findLast((point) => point.client === client)
    points.push({
      client,
      write: made.at(-1)!,
      ...(remaining[0] && { next: remaining[0] }),
      number: (previous?.number ?? 0) + made.length,
      since: previous?.at ?? 0,
      at: world.now - start.now,
      line,
    })
  }
  observeCommand(workload, line, onFact, duration)
  return points
}

/** One point of each kind: the one with the fewest writes before it, because other workloads are least likely to shift it. */
export function writePointsOf(workload: SampleWorkload): readonly WritePoint[] {
  const earliest = new Map<string, WritePoint>()
  for (const point of linesOf(workload).flatMap((line) => pointsAfter(workload, line, DURATION))) {
    const kind = kindOfPoint(point)
    if (point.number < (earliest.get(kind)?.number ?? Number.POSITIVE_INFINITY)) earliest.set(kind, point)
  }
  return [...earliest.keys()].sort().map((kind) => earliest.get(kind)!)
}
