/**
 * Says what happened in a broken run for which no cause was found, without blaming anything. If there are too many
 * Pods, for example, it says which ReplicaSet created them, and how soon after the start of the run.
 */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import { MAX_LISTED } from '../../../../diagnosis/causes/runs/phrases.ts'
import { code, named } from '../../../../diagnosis/text/cause-text.ts'
import { groupBy } from '../../../../std/group-by.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { Breach, Past, StoryMoment } from '../../causes/words/model.ts'
import { firstWrite } from '../../causes/words/pods.ts'
import { objectList, paragraph, say, timeSpan, zh } from '../../causes/words/sentences.ts'

/**
 * Names the controller that owns the object, or else the client that created it. The writes of the installation are not
 * recorded, so an object from that time has no known creator unless it has an owner.
 */
function creatorOf(past: Past, object: KubeObject): string | undefined {
  const owner = controllerOf(object)
  const actor = firstWrite(past, object, 'created')?.actor
  return owner ? named(owner) : actor && code(actor)
}

/**
 * Says who created the objects, and when. They have the same creator, and all or none of them come from the
 * installation.
 */
function creationSentence(past: Past, objects: readonly KubeObject[]): Sentence {
  const times = objects.flatMap((object) => firstWrite(past, object, 'created')?.world.now ?? [])
  const span = times.length > 0 && timeSpan(Math.max(...times) - past.start.now)
  const when = span
    ? say(`within ${span.en} of the start of the run`, `在运行开始后${zh(span)}内`)
    : say('during the installation', '在安装期间')
  const creator = creatorOf(past, objects[0]!)
  const list = objectList(objects)
  return creator
    ? say(`${creator} created ${list.en} ${when.en}.`, `${creator}${zh(when)}创建了${zh(list)}。`)
    : say(`${list.en} ${objects.length > 1 ? 'were' : 'was'} created ${when.en}.`, `${zh(list)}是${zh(when)}创建的。`)
}

/**
 * If there are too many objects, it says who created them. Otherwise it repeats the last step or fault, and describes
 * the state that violates the condition.
 */
export function unexplainedFacts(past: Past, breach: Breach, leadUp: readonly StoryMoment[]): Sentence {
  if (breach.type !== 'surplus')
    return paragraph(leadUp.findLast(({ type }) => type !== 'effect')?.sentence, breach.sentence)
  const originOf = (object: KubeObject): string =>
    `${creatorOf(past, object)} ${firstWrite(past, object, 'created') !== undefined}`
  const groups = [...groupBy(breach.objects, originOf).values()].slice(0, MAX_LISTED)
  return paragraph(breach.sentence, ...groups.map((objects) => creationSentence(past, objects)))
}
