/** Blames what a step has changed or deleted, if nothing else explains a violation. */

import { keyOf } from '../../../../api/object.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { objectChangesSince } from '../../../../etcd/store.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { differingPaths } from '../../../load/steps/differences.ts'
import type { Past, Reason, StoryWrite } from '../words/model.ts'
import { kindAndName, shortFieldText, subjectFor } from '../words/sentences.ts'
import { reasonFrom } from './outage-texts.ts'

/** Only the field is named, because its value may be a credential. */
function editReason({ object, detail, before, world }: StoryWrite): Reason | undefined {
  const title = kindAndName(object)
  if (detail.type === 'deleted')
    return reasonFrom([
      `A step deletes ${title}.`,
      `Keep ${title}, or have its replacement ready before it is deleted.`,
      `一个步骤删除了${title}。`,
      `保留${title}，或在删除之前准备好替代它的对象。`,
    ])
  const old = objectChangesSince(storeOf(world), storeOf(before).revision)?.find(
    ({ key, after }) => key === keyOf(object) && after?.kind === object.kind,
  )?.before
  const path = (old ? differingPaths(jsonAtPath(old), jsonAtPath(object)) : []).find(
    (keys) => keys[0] !== 'status' && (!keys.includes('metadata') || keys.includes('labels')),
  )
  if (!path) return undefined
  const field = code(shortFieldText(path))
  return reasonFrom(
    [
      `A step changes ${field} of ${title}.`,
      `Correct ${field} in that step, or first adapt what relies on its old value.`,
      `一个步骤修改了${title}的${field}。`,
      `修正该步骤中的${field}，或先调整依赖其原值的部分。`,
    ],
    subjectFor(object, shortFieldText(path), path),
  )
}

export const lastEditReason = ({ edits }: Past): Reason | undefined => edits.map(editReason).findLast(Boolean)
