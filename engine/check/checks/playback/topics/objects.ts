/**
 * Draws an API object as a topic for the player (see `topic.ts`). Its box shows the field that matters, such as
 * `replicas: 1`. If there is no such field, it shows how far the object has come, such as "2 of 3 Pods available" or
 * "does not exist".
 */
import type { KubeObject } from '../../../../api/object.ts'
import type { FieldPath } from '../../../../api/pod-template.ts'
import { resourceNameOf } from '../../../../api/schema-table.ts'
import { kindsIn } from '../../../../apiserver/resources.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { objectReadiness, rolloutCounts, statusCondition } from '../../../../conditions/functions/objects.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import type { MomentSubject, Sentence } from '../../../model/runs/recorded-run.ts'
import { say, settingText, shortFieldText, subjectFor } from '../../causes/words/sentences.ts'
import { asCode, untranslated } from '../properties/phrases.ts'
import type { Topic } from './topic.ts'

const ABSENT: Sentence = say('does not exist', '不存在')

/** A longer list or map does not fit a box, so only its field is named. */
const MAX_NESTED_LENGTH = 36

function jobWords(job: KubeObject): Sentence {
  if (statusCondition(job, 'Complete')) return say('complete', '已完成')
  return statusCondition(job, 'Failed') ? say('failed', '已失败') : say('not finished', '尚未完成')
}

function progressWords(world: World, object: KubeObject): Sentence {
  if (object.metadata.deletionTimestamp) return say('being deleted', '正在删除')
  if (object.kind === 'Job') return jobWords(object)
  if (['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind)) {
    const { desired, toUpdate, updated, available, total } = rolloutCounts(object)
    if (updated < Math.min(toUpdate, total))
      return say(`${updated} of ${toUpdate} Pods updated`, `已更新${updated}/${toUpdate}个Pod`)
    if (total > updated && total > desired) return say('old Pods remain', '仍有旧Pod')
    return say(`${available} of ${desired} Pods available`, `${available}/${desired}个Pod可用`)
  }
  const phase = jsonAtPath(object, 'status', 'phase')
  if (typeof phase === 'string') return untranslated(phase)
  return objectReadiness(world, object).status === 'not ready' ? say('not ready', '未就绪') : say('exists', '存在')
}

function fieldWords(world: World, object: KubeObject, field: FieldPath): Sentence {
  const name = shortFieldText(field)
  const setting = settingText(world, object, field)
  if (!setting) return say(`${name} is not set`, `未设置${name}`)
  // Drops `status.` or `status.containerStatuses[0].` from the start. Below, a text that ends in a bracket is a list or a map.
  const short = setting.replace(/^status\.(\w+Statuses\[\d+\]\.)?/, '')
  const fits = setting !== name && (short.length <= MAX_NESTED_LENGTH || !/[\]}]$/.test(short))
  return fits ? untranslated(short) : say(`see its field ${name}`, `见${name}字段`)
}

function objectOf(world: World, { kind, key }: MomentSubject): KubeObject | undefined {
  const served = kindsIn(storeOf(world)).find((one) => one.kind === kind)
  const objects = served ? listObjects(storeOf(world), resourceNameOf(served)) : []
  return objects.find((one) => subjectFor(one).key === key) ?? objects.find(({ metadata }) => metadata.name === key)
}

function stateWords(world: World, subject: MomentSubject): Sentence {
  const object = objectOf(world, subject)
  if (!object) return ABSENT
  if (object.kind === 'Job' && subject.field?.[0] === 'status') return jobWords(object)
  if (subject.field?.length) return fieldWords(world, object, subject.field)
  return subject.detail ? untranslated(subject.detail) : progressWords(world, object)
}

/**
 * Returns the topic of one object. A Pod or a node is drawn anyway, so its field gets a separate box with a link to it.
 * @param wrongIn The world of the violation. The box is marked as wrong in each frame in which it has the same text as
 *   there.
 */
export function objectTopic(subject: MomentSubject, wrongIn?: World, note?: Sentence): Topic {
  const { kind, key } = subject
  const id = kind === 'Service' && subject.field?.length ? `Field of Service ${key}` : `${kind} ${key}`
  const wrong = wrongIn && stateWords(wrongIn, subject)
  const isDrawnAnyway = kind === 'Pod' || kind === 'Node'
  return ({ snapshot: { world }, wrongStatus }) => {
    const text = stateWords(world, subject)
    const otherwise = text === ABSENT ? 'gone' : undefined
    const status = (text.en === wrong?.en && wrongStatus) || otherwise
    const names = { caption: untranslated(kind), title: untranslated(asCode(key)) }
    return {
      parts: [
        { id, kind: isDrawnAnyway || kind === 'Service' ? 'Field' : kind, row: 'middle', ...names, text, note, status },
      ],
      links: isDrawnAnyway && text !== ABSENT ? [{ from: id, to: key, type: 'reference', status }] : [],
    }
  }
}

/**
 * Returns the topic of the object that a cause blames. While it is marked as wrong, its box shows `effect`, and
 * `topic-tracks.ts` links it to what it breaks.
 */
export function culpritTopic(subject: MomentSubject, wrongIn: World, effect: Sentence | undefined): Topic {
  const topic = objectTopic(subject, wrongIn)
  return (at) => {
    const { parts, links } = topic(at)
    const part = parts[0]!
    if (part.status !== 'bad' && part.status !== 'warning') return { parts, links }
    return { parts: [{ ...part, text: effect ?? part.text }], links, culprit: part.id }
  }
}

/**
 * Returns a box that says that an object of this kind is required, and none matches. `owner` is the ID of the part that
 * needs it.
 */
export const lackTopic =
  (kind: string, owner: string | undefined): Topic =>
  ({ wrongStatus: status }) => {
    const id = `Missing ${kind}`
    const text = status && say('none matches', '没有匹配的对象')
    return {
      parts: [{ id, kind, row: 'top', caption: say('Required', '需要'), title: untranslated(kind), text, status }],
      links: owner && status ? [{ from: id, to: owner, type: 'broken' }] : [],
    }
  }
