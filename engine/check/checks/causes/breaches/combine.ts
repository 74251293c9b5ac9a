/** Chooses among the parts of a condition that decide its value, by what they are about and not by their order. */

import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { distinctBy, unique } from '../../../../std/lists.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { distinctEdits } from '../words/causes.ts'
import { likely } from '../words/detected-cause.ts'
import type { Breach } from '../words/model.ts'
import { paragraph, say } from '../words/sentences.ts'

const TOPICS = [
  'guard',
  'setting',
  'omission',
  'status',
  'surplus',
  'rule',
  'shortage',
  'requests',
  'unrest',
  'job',
] as const

/** Beside an omission or a status, a setting only selects the objects that matter. A Job is what the other parts have to wait for. */
function topicOf({ type, isGuard, isOmission, cause, objects }: Breach): (typeof TOPICS)[number] {
  if (isGuard) return 'guard'
  if (objects[0]?.kind === 'Job' && !cause && type !== 'surplus') return 'job'
  if (type !== 'state') return type
  if (isOmission) return 'omission'
  return cause ? 'setting' : 'status'
}

const depthOf = ({ fields }: Breach): number => fields?.[0]?.field.length ?? 0

const mainOf = (breaches: readonly Breach[]): Breach =>
  breaches
    .toSorted(
      (one, other) =>
        TOPICS.indexOf(topicOf(one)) - TOPICS.indexOf(topicOf(other)) ||
        (one.needed ?? 0) - (other.needed ?? 0) ||
        depthOf(one) - depthOf(other) ||
        (one.cause?.edits?.length ?? 0) - (other.cause?.edits?.length ?? 0) ||
        (one.sentence.en < other.sentence.en ? 1 : -1),
    )
    .at(-1)!

/** A run passes only once every wrong field is corrected. */
function withAllEdits(main: Breach, all: readonly Breach[]): Breach {
  if (main.cause?.type !== 'wrong-field' || !main.cause.edits?.length) return main
  const edits = all.flatMap(({ cause }) => cause?.edits?.[0] ?? [])
  return { ...main, cause: { ...main.cause, edits: [distinctEdits(edits)] } }
}

/** Each of these parts breaks the condition by itself, as in a false `a && b`. */
export const worstBreach = (breaches: readonly Breach[]): Breach => withAllEdits(mainOf(breaches), breaches)

const MAX_CORRECTED_ITEMS = 50

/** Each of these items breaks the condition by itself. The first stands for all. */
export function breachOfItems<Item>(items: readonly Item[], breachOfItem: (item: Item) => Breach): Breach {
  const first = breachOfItem(items[0]!)
  if (first.cause?.type !== 'wrong-field') return first
  return withAllEdits(first, [first, ...items.slice(1, MAX_CORRECTED_ITEMS).map(breachOfItem)])
}

const COMBINATION: Sentence = say('Together, that breaks the condition.', '这些情况同时出现，就违反了条件。')

/** These parts break the condition only together, as in a false `a || b`. */
export function jointBreach(breaches: readonly Breach[], isOfOneItem: boolean): Breach {
  const main = mainOf(breaches)
  const all = unique([main, ...breaches])
  const objects = distinctBy(
    all.flatMap((one) => one.objects),
    shortTitle,
  )
  const joint = {
    ...main,
    cause:
      all.filter((one) => one.cause && !one.isGuard && topicOf(one) === topicOf(main)).length > 1
        ? likely(main.cause)
        : main.cause,
    objects,
    sentence: isOfOneItem
      ? main.sentence
      : paragraph(...breaches.map(({ fact, sentence }) => fact ?? sentence), COMBINATION),
    fields: all.flatMap(({ fields = [] }) => fields),
    isAboutReadiness: all.some((one) => one.isAboutReadiness),
  }
  if (objects.length < 2 || all.some(({ type }) => type !== 'state')) return joint
  // Pods that may each run alone have no wrong field.
  return objects.every(({ kind }) => kind === 'Pod')
    ? { ...joint, type: 'surplus', cause: undefined }
    : { ...joint, cause: likely(main.cause) }
}
