/** Reads a figure's measures from its cluster and its totals, and finds the line of narration that applies. */
import type { Pod } from '#engine/api/types.generated.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { failingPaths, objectsOf, valueAt } from '#engine/grading/selection.ts'
import { memoize } from '#engine/std/cache.ts'
import type { Millis } from '#engine/std/time.ts'
import { eventsAbout } from '../../../ui/cluster/object-events.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import { unmetConditions } from '../file/conditions.ts'
import { optionName, type Reading } from '../file/figure.ts'
import type { BuiltInMeasure } from '../file/measure-names.ts'
import type { Measures } from '../protocol.ts'
import { componentMeasures } from './components.ts'
import { frameContainers } from './containers.ts'
import { cpuUtilization, versionOf } from './details.ts'
import { loadMeasures } from './load.ts'
import { memberMeasures } from './members.ts'
import { faultOf, isTerminating, podCounts, readyEndpoints, shownNodes, shownPods } from './objects.ts'
import { pictureMeasures } from './picture.ts'
import type { FigureRun } from './state.ts'
import { latestCommand, runningCommands } from './terminals.ts'

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

const inSeconds = (millis: Millis): number => Math.round(millis / 100) / 10

/** The command of the last input, or before any input the last one of the set-up. */
export const shownCommand = ({ history, commandsSince }: FigureRun): ReturnType<typeof latestCommand> =>
  latestCommand(history, commandsSince)

/** The last warning about the newest Pod that has one and is not ready. */
function warningAbout(world: World, pods: readonly Pod[]): string {
  const troubled = pods.filter((pod) => podView(pod).health !== 'ready')
  const last = troubled.flatMap((pod) => eventsAbout(storeOf(world), pod)).findLast(({ type }) => type === 'Warning')
  return last ? `${last.reason}: ${last.message}` : ''
}

function builtInMeasures(run: FigureRun): Readonly<Record<BuiltInMeasure, number | string>> {
  const { figure, totals } = run
  const { world } = run.history
  const pods = shownPods(figure, world)
  const live = pods.filter((pod) => !isTerminating(pod))
  const nodes = shownNodes(figure, world)
  return {
    after: run.lastInput,
    elapsed: inSeconds(world.now - run.lastInputAt),
    served: sum(totals.served),
    podsServing: totals.servedByPod.size,
    failed: sum(totals.failed),
    downtime: inSeconds(totals.downtime),
    recovery: inSeconds(totals.recovery),
    untilReady: inSeconds(totals.untilReady),
    latency: run.latency,
    ...podCounts(figure, world),
    pending: live.filter(({ spec }) => !spec.nodeName).length,
    terminating: pods.length - live.length,
    mostPods: totals.mostPods,
    fewestReady: totals.fewestReady,
    restarts: sum(pods.map((pod) => podView(pod).restarts)),
    versions: new Set(live.map(versionOf)).size,
    statuses: pods.map((pod) => podView(pod).status).join(' '),
    placement: nodes.map(({ name }) => live.filter(({ spec }) => spec.nodeName === name).length).join('/'),
    endpoints: readyEndpoints(figure, world).length,
    utilization: cpuUtilization(world, live),
    nodesLost: nodes.filter(({ name }) => faultOf(world, name)).length,
    nodesNotReady: nodes.filter(({ ready }) => !ready).length,
    podsLost: live.filter(({ spec }) => faultOf(world, spec.nodeName ?? '')).length,
    ...memberMeasures(world),
    ...componentMeasures(figure, world),
    commands: runningCommands(world),
    output: shownCommand(run).output,
    logs:
      figure.show.containers > 0
        ? pods.flatMap((pod) => frameContainers(world, pod).map(({ log }) => log)).join(' | ')
        : '',
    event: warningAbout(world, live),
  }
}

/** The value at the path of the first matching object, or without a path the number of matching objects. */
function readingOf(world: World, { name, where, path, ...subject }: Reading): Measures[string] {
  const selected = objectsOf(world, { ...subject, ...(name !== undefined && { name }) })
  const matching = selected.filter((object) => failingPaths(object, where).length === 0)
  if (path === undefined) return matching.length
  const value = matching[0] && valueAt(matching[0], path)
  return typeof value === 'number' || value === undefined ? value : String(value)
}

export const measuresOf = memoize((run: FigureRun): Measures => {
  const { figure, history, totals, clients, choices, pressed } = run
  const named = [
    ...figure.clients.flatMap(({ name }, index) => [
      [`${name}.served`, totals.served[index]],
      [`${name}.failed`, totals.failed[index]],
      [`${name}.failing`, Number(clients[index]?.isFailing ?? false)],
      [`${name}.response`, clients[index]?.response],
    ]),
    ...figure.clients.flatMap((client) =>
      Object.entries(loadMeasures(history.world, client) ?? {}).map(([name, value]) => [
        `${client.name}.${name}`,
        value,
      ]),
    ),
    ...figure.settings.map(({ name, options }) => [name, optionName(options[choices[name]!]!)]),
    ...figure.buttons.map(({ name }) => [name, Number(pressed.includes(name))]),
    ...Object.entries(figure.readings).map(([name, reading]) => [name, readingOf(history.world, reading)]),
  ]
  return { ...builtInMeasures(run), ...pictureMeasures(run), ...Object.fromEntries(named) }
})

/** The index of the first line whose conditions hold, or -1. */
export const narrationIndex = (run: FigureRun): number =>
  run.figure.narration.findIndex(({ when }) => unmetConditions(measuresOf(run), when).length === 0)

export const speedOf = (run: FigureRun): number => run.figure.narration[narrationIndex(run)]?.speed ?? run.figure.speed
