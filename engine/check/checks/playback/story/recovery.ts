/**
 * Writes the last moment of a story, in which the violated condition holds again, and says which change brought that
 * about. For example, it says that a new Pod of `web` is ready, and that the condition holds again after 12 seconds.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { statusCondition } from '../../../../conditions/functions/objects.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { code, named } from '../../../../diagnosis/text/cause-text.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { ExplainedRun } from '../../causes/find-cause.ts'
import type { PastWatch } from '../../causes/watch.ts'
import { fieldOf, type ObjectField } from '../../causes/words/causes.ts'
import type { Past, Scene, StoryMoment } from '../../causes/words/model.ts'
import { servingPods } from '../../causes/words/pods.ts'
import {
  fieldSubject,
  objectList,
  paragraph,
  say,
  settingText,
  shortFieldText,
  subjectFor,
  timeSpan,
  zh,
} from '../../causes/words/sentences.ts'
import type { Expectation } from '../../file/check-file.ts'

/**
 * Says how long the recovery took. A `when` is violated only at its deadline, so it also gets the time since its
 * trigger.
 */
function recoverySentence(delay: Millis, expectation: Expectation | undefined): Sentence {
  const time = timeSpan(delay)
  if (expectation?.is !== 'when')
    return say(`The condition holds again, after ${time.en}.`, `经过${zh(time)}，条件重新成立。`)
  const whole = timeSpan(expectation.within + delay)
  return say(
    `The condition holds after ${whole.en} in all, ${time.en} past the deadline.`,
    `总共经过${zh(whole)}，条件才成立，比期限晚了${zh(time)}。`,
  )
}

/** The rules of a Service and the status of a workload follow their Pods within this time. */
const PROPAGATION: Millis = seconds(3)

/** Describes the Pods that serve in `world` and did not in `before`. Undefined if there are none. */
function returnedPods(before: World, world: World, { workloads }: Past): Scene | undefined {
  const earlier = servingPods(before, workloads).map(({ metadata }) => metadata.uid)
  const returned = servingPods(world, workloads).filter(({ metadata }) => !earlier.includes(metadata.uid))
  if (returned.length === 0) return undefined
  const names = objectList(returned)
  return {
    sentence: say(`${names.en} ${returned.length > 1 ? 'are' : 'is'} ready.`, `${zh(names)}已就绪。`),
    subjects: returned.map((pod) => subjectFor(pod)),
  }
}

/**
 * Says that the object is gone, has completed, or has another value in this field. Undefined if none of that happened.
 */
function changeSentence(before: World, world: World, { object, field }: ObjectField): Sentence | undefined {
  const old = storedObject(storeOf(before), object)
  const current = storedObject(storeOf(world), object)
  const title = named(object)
  if (!current) return old && say(`${title} is gone.`, `${title}已不存在。`)
  const hasSucceeded = (job: KubeObject | undefined): boolean => Boolean(job && statusCondition(job, 'Complete'))
  if (hasSucceeded(current) && !hasSucceeded(old)) return say(`${title} has completed.`, `${title}已完成。`)
  if (field.length === 0 || jsonEquals(jsonAtPath(old, ...field), jsonAtPath(current, ...field))) return undefined
  const name = shortFieldText(field)
  const setting = settingText(world, current, field) ?? name
  if (setting === name) return say(`${code(name)} of ${title} changes.`, `${title}的${code(name)}发生了变化。`)
  return say(`${title} now has ${code(setting)}.`, `${title}的字段变为${code(setting)}。`)
}

function changeAmong(before: World, world: World, fields: readonly ObjectField[]): Scene | undefined {
  for (const read of fields) {
    const sentence = changeSentence(before, world, read)
    if (sentence) return { sentence, subjects: [fieldSubject(world, read.object, read.field)] }
  }
  return undefined
}

/**
 * Finds the change that ended the violation. A Service or a status follows its Pods with a delay, so if Pods were
 * lacking, it looks a few seconds back. Any other change takes effect at once.
 */
function changeBehindRecovery(
  watch: PastWatch,
  { past, breach, cause }: ExplainedRun,
  recoveredAt: Millis,
  world: World,
): Scene | undefined {
  const { type, fields = [], objects } = breach
  const lackedPods = type === 'requests' || (type === 'shortage' && objects[0]?.kind !== 'Job')
  if (lackedPods) {
    const secondsBefore = watch.worldAt(recoveredAt - PROPAGATION, past.world)
    const blamedFields = cause.object && cause.field ? [{ object: cause.object, field: cause.field }] : []
    const change = returnedPods(secondsBefore, world, past) ?? changeAmong(secondsBefore, world, blamedFields)
    if (change) return change
  }
  const justBefore = watch.worldAt(recoveredAt - 1, past.world)
  return changeAmong(justBefore, world, [...fields, ...objects.map((object) => fieldOf(object))])
}

/**
 * Returns the moment of the recovery. There is none if the condition never held again, if the cluster kept changing
 * (`unrest`), or if the violation follows from the configuration alone, as a forbidden permission does (`rule`).
 */
export function recoveryMoments(
  watch: PastWatch,
  run: ExplainedRun,
  recoveredAt: Millis | undefined,
  expectation: Expectation | undefined,
): readonly StoryMoment[] {
  const { past, breach } = run
  if (breach.type === 'rule' || breach.type === 'unrest' || recoveredAt === undefined) return []
  const world = watch.worldAt(recoveredAt, past.world)
  const change = changeBehindRecovery(watch, run, recoveredAt, world)
  const sentence = paragraph(change?.sentence, recoverySentence(recoveredAt - past.world.now, expectation))
  return [{ type: 'recovery', world, sentence, subjects: change?.subjects ?? [] }]
}
