/** Tells when a condition held again, and credits that to the change which it read. */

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

/** After a deadline, the time since the violation is only the end of the wait. */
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

export function recoveryMoments(
  watch: PastWatch,
  { past, breach, cause }: ExplainedRun,
  recoveredAt: Millis | undefined,
  expectation: Expectation | undefined,
): readonly StoryMoment[] {
  const { type, fields = [], objects } = breach
  if (type === 'rule' || type === 'unrest' || recoveredAt === undefined) return []
  const world = watch.worldAt(recoveredAt, past.world)
  const earlier = (time: Millis): World => watch.worldAt(recoveredAt - time, past.world)
  const blamed = cause.object && cause.field ? [{ object: cause.object, field: cause.field }] : []
  const lacksPods = type === 'requests' || (type === 'shortage' && objects[0]?.kind !== 'Job')
  const change =
    (lacksPods
      ? (returnedPods(earlier(PROPAGATION), world, past) ?? changeAmong(earlier(PROPAGATION), world, blamed))
      : undefined) ?? changeAmong(earlier(1), world, [...fields, ...objects.map((object) => fieldOf(object))])
  const sentence = paragraph(change?.sentence, recoverySentence(recoveredAt - past.world.now, expectation))
  return [{ type: 'recovery', world, sentence, subjects: change?.subjects ?? [] }]
}
