/** Tells of an object whose field has another value than a condition requires. */

import type { KubeObject } from '../../../../api/object.ts'
import type { FieldPath } from '../../../../api/pod-template.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { isFuturePod } from '../../../../conditions/future-pods.ts'
import {
  differenceFrom,
  matchingObjects,
  type PartialObject,
  selectedObjects,
} from '../../../../conditions/partial/partial-object.ts'
import { fieldInWorkload, topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import type { Sentence } from '../../../model/recorded-run.ts'
import { fieldOf } from '../words/causes.ts'
import type { Breach } from '../words/model.ts'
import { kindAndName, paragraph, say, settingText, shortFieldText, subjectFor, zh } from '../words/sentences.ts'

function fieldSentence(world: World, object: KubeObject, path: FieldPath): Sentence {
  const title = kindAndName(isFuturePod(object) ? topWorkloadOf(world, object) : object)
  const setting = settingText(world, object, path)
  const field = code(shortFieldText(path))
  if (setting === shortFieldText(path))
    return say(`${title} breaks the condition in ${field}.`, `${title}的${field}违反了条件。`)
  return setting
    ? say(`${title} has ${code(setting)}.`, `${title}的字段为${code(setting)}。`)
    : say(`${title} has no ${field}.`, `${title}没有${field}。`)
}

/** @param requirement Completes "The condition …". */
export function fieldBreach(world: World, object: KubeObject, path: FieldPath, requirement: Sentence): Breach {
  const setting = settingText(world, object, path)
  const fact =
    path.length > 0
      ? fieldSentence(world, object, path)
      : say(`${kindAndName(object)} breaks the condition.`, `${kindAndName(object)}违反了条件。`)
  const sentence = paragraph(fact, say(`The condition ${requirement.en}.`, `而条件${zh(requirement)}。`))
  const breach = {
    type: 'state',
    sentence,
    objects: [object],
    field: path,
    subjects: [subjectFor(object, setting, path)],
  } as const
  // The cluster writes these, so no manifest is to blame for their values.
  if (path.length === 0 || path[0] === 'status' || path.includes('nodeName') || path.includes('deletionTimestamp'))
    return breach
  const owner = topWorkloadOf(world, object)
  const title = kindAndName(owner)
  const field = code(shortFieldText(path))
  const reason = setting
    ? {
        sentence:
          setting === shortFieldText(path)
            ? fact
            : say(`${title} is configured with ${code(setting)}.`, `${title}的配置是${code(setting)}。`),
        cure: say(
          `Change ${field} in ${title}. The condition ${requirement.en}.`,
          `修改${title}的${field}。条件${zh(requirement)}。`,
        ),
      }
    : {
        sentence: say(`The manifest of ${title} does not set ${field}.`, `${title}的清单没有设置${field}。`),
        cure: say(`Add ${field} to ${title}.`, `为${title}添加${field}。`),
      }
  return {
    ...breach,
    cause: {
      type: 'wrong-field',
      ...reason,
      ...(object.kind === 'Pod' ? fieldInWorkload(world, object as Pod, path) : fieldOf(object, ...path)),
    },
  }
}

export const requirementWords = (text: string, isForbidden: boolean): Sentence =>
  isForbidden
    ? say(`forbids ${fullCode(text)}`, `禁止${fullCode(text)}`)
    : say(`requires ${fullCode(text)}`, `要求${fullCode(text)}`)

/** The deepest field that a partial object names last, which is the one that it is about. */
function lastFieldOf(value: unknown): FieldPath {
  const [key, inner] =
    (typeof value === 'object' && value && !Array.isArray(value) && Object.entries(value).at(-1)) || []
  return key === undefined ? [] : [key, ...lastFieldOf(inner)]
}

export function partialObjectBreach(partial: PartialObject, text: string, snapshot: Snapshot): Breach {
  const [matching] = matchingObjects(partial, snapshot)
  if (matching)
    return fieldBreach(
      snapshot.world,
      matching,
      lastFieldOf({ metadata: {}, ...partial.fields }),
      requirementWords(text, true),
    )
  const [first] = selectedObjects(partial, snapshot)
  if (first)
    return fieldBreach(
      snapshot.world,
      first,
      differenceFrom(partial, partial.fields, first)?.path ?? [],
      requirementWords(text, false),
    )
  return {
    type: 'shortage',
    objects: [],
    subjects: [],
    sentence: say(`No object matches ${fullCode(text)}.`, `没有对象匹配${fullCode(text)}。`),
  }
}
