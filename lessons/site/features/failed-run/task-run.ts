/** Records the run in which a task of an exercise has failed, for the player. It names no cure, because finding one is the exercise. */
import type { KubeObject } from '#engine/api/object.ts'
import type { Service } from '#engine/api/types.generated.ts'
import { watchPast } from '#engine/check/checks/causes/watch.ts'
import { credentialMask } from '#engine/check/checks/explain/mask-credentials.ts'
import { untranslated } from '#engine/check/checks/playback/properties/phrases.ts'
import { framedMoments } from '#engine/check/checks/playback/record/moments.ts'
import { stepLabel } from '#engine/check/checks/playback/story/labels.ts'
import { tellStory } from '#engine/check/checks/playback/story/story.ts'
import type { Marker, PropertyState, RecordedRun, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import type { History } from '#engine/cluster/history.ts'
import { withoutInternet } from '#engine/cluster/internet.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { allWorkloads, visibleObjects } from '#engine/conditions/functions/objects.ts'
import { isBackgroundTerminal } from '#engine/grading/background-activity.ts'
import type { Check, Exercise, Task } from '#engine/grading/exercise.ts'
import { checkNow } from '#engine/grading/grade.ts'
import { formatCheckMessage } from '#engine/grading/messages.ts'
import { failingPaths, objectsOf, subjectName } from '#engine/grading/selection.ts'
import { singleChecks } from '#engine/grading/task-cause.ts'
import type { Language } from '../../platform/language.ts'
import { learnerSnapshot, learnerView } from '../../session/worker/snapshot.ts'
import { framesOfSamples } from './samples.ts'
import { type ReplayedState, recoveryIn, replayOutage, replayWhatIf } from './task-replay.ts'

export interface TaskRunQuery {
  readonly task: string
  /** The language of the exercise's own `messages`, and the only one in which the run can be shown. */
  readonly language: Language
  readonly messages: Readonly<Record<string, string>>
}

const TITLES: Readonly<Record<'throughout' | 'eventually' | 'served', Sentence>> = {
  throughout: { en: 'The task stays met during the test', 'zh-cn': '测试期间始终满足任务要求' },
  eventually: { en: 'The task is met at the end of the test', 'zh-cn': '测试结束时满足任务要求' },
  served: { en: 'Visitors are served', 'zh-cn': '访客的请求得到响应' },
}

const VISIT_FAILS: Sentence = { en: 'The request of a visitor fails.', 'zh-cn': '一位访客的请求失败了。' }

/** What a check on requests or on a least number of Pods is about. The story can explain only such a failure. */
function availabilityOf(world: World, check: Check): readonly KubeObject[] {
  const services = visibleObjects(learnerView(world), 'services').filter(
    ({ metadata }) => metadata.name !== 'kubernetes',
  )
  if ('availability' in check) return services
  if ('reach' in check && !check.not)
    return services.filter(({ metadata }) => metadata.name === check.reach.split(/[.:]/)[0])
  return 'count' in check && check.count.resource === 'pods' && check.max === undefined
    ? objectsOf(world, check.count)
    : []
}

function destinationsOf(object: KubeObject): readonly string[] {
  const { name, namespace } = object.metadata
  const port = object.kind === 'Service' && (object as Service).spec.ports?.[0]?.port
  return port ? [`${name}.${namespace}:${port}`] : []
}

function measuredBy(check: Check, world: World): PropertyState['values'] {
  if (!('count' in check)) return []
  const number = objectsOf(world, check.count).filter((object) => failingPaths(object, check.where).length === 0).length
  const name = subjectName(check.count)
  const isTooMany = check.max !== undefined && (number > check.max || check.min === undefined)
  const value = isTooMany ? check.max : check.min
  const threshold =
    value !== undefined && ({ type: isTooMany ? 'at most' : 'at least', value, text: String(value) } as const)
  return [
    {
      label: { en: `\`${name}\` that count`, 'zh-cn': `符合要求的 \`${name}\`` },
      number,
      text: String(number),
      ...(threshold && { threshold }),
    },
  ]
}

/** The task's command, or an incident. What the learner types meanwhile may hold a secret, and is left out. */
function stepAt(
  states: readonly ReplayedState[],
  index: number,
  task: Task,
): Parameters<typeof stepLabel>[0] | undefined {
  const { fact, world } = states[index]!
  if (fact?.type === 'line/entered' && (fact.line === task.when || isBackgroundTerminal(fact.terminal)))
    return { run: credentialMask(storeOf(world))(fact.line) }
  if (fact?.type !== 'machine/crashed') return undefined
  const boot = states
    .slice(index)
    .find((later) => later.fact?.type === 'machine/booted' && later.fact.machine === fact.machine)
  return { fault: 'NodeCrash', target: fact.machine, duration: (boot ?? states.at(-1)!).world.now - world.now }
}

function followSteps(
  states: readonly ReplayedState[],
  task: Task,
): { readonly watch: ReturnType<typeof watchPast>; readonly markers: readonly Marker[] } {
  const start = states[0]!.world
  const watch = watchPast(learnerSnapshot(start))
  const markers: Marker[] = []
  for (const [index, { world, fact }] of states.entries()) {
    const at = world.now - start.now
    const step = stepAt(states, index, task)
    if (step) {
      watch.onStep({ at, ...step }, world.now)
      markers.push({ type: 'fault' in step ? 'fault' : 'step', at, label: stepLabel(step) })
    }
    if (fact && index > 0) watch.onFact(states[index - 1]!.world, world, fact)
  }
  return { watch, markers }
}

/** Undefined if the task no longer fails in a run. */
export function taskRunOf(
  exercise: Exercise | undefined,
  initial: World,
  history: History,
  query: TaskRunQuery,
): RecordedRun | undefined {
  const task = exercise?.tasks.find(({ id }) => id === query.task)
  if (!task) return undefined
  const isWhatIf = task.when !== undefined
  const states = isWhatIf ? replayWhatIf(withoutInternet(history.world), initial, task) : replayOutage(history)
  const failedAt = states.findIndex(({ type }) => type === 'broken')
  if (failedAt < 0) return undefined
  const start = states[0]!.world
  const { watch, markers } = followSteps(states, task)
  const { world } = states[failedAt]!
  const unmet = isWhatIf && checkNow(world, initial, task.check)
  const sentence = unmet
    ? untranslated(formatCheckMessage(unmet.says, unmet.facts, query.language, query.messages))
    : VISIT_FAILS
  const failed =
    singleChecks(task.check).find((one) => (isWhatIf ? checkNow(world, initial, one) : 'availability' in one)) ??
    task.check
  const unavailable = availabilityOf(start, failed)
  const objects = unavailable.length > 0 ? unavailable : allWorkloads(learnerView(start))
  const recovered = recoveryIn(states)
  const { moments: told, cause } = tellStory(watch, {
    failure: { world, sentence, objects, needed: 'count' in failed ? failed.min : undefined },
    recoveredAt: recovered?.now,
  })
  const moments = told.map((moment) =>
    moment.type === 'recovery' && recovered ? { ...moment, world: recovered } : moment,
  )
  const samples = states.map((state) => ({
    world: state.world,
    states: [{ type: state.type, values: measuredBy(failed, state.world) }],
  }))
  const title = isWhatIf ? (task.mode === 'throughout' ? 'throughout' : 'eventually') : 'served'
  const times = moments.map((moment) => moment.world.now - start.now)
  const { frames, properties } = framesOfSamples({
    titles: [TITLES[title]],
    samples,
    violation: samples[failedAt],
    times,
    destinations: unavailable.flatMap(destinationsOf),
  })
  return {
    frames,
    properties,
    markers,
    moments: framedMoments(moments, frames, start),
    ...(cause && unavailable.length > 0 && title !== 'eventually' && { cause }),
  }
}
