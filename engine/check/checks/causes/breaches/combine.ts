/**
 * Makes one breach out of those of several parts of a condition. It chooses by what the parts are about, so the result does not depend on
 * the order in which they are written. For example, if `d.metadata.name != 'web' || d.spec.replicas >= 2` is false, the breach is about
 * the replicas, because the name only picks the Deployment.
 */

import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { distinctBy, unique } from '../../../../std/lists.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { distinctEdits } from '../words/causes.ts'
import { likely } from '../words/detected-cause.ts'
import type { Breach } from '../words/model.ts'
import { paragraph, say } from '../words/sentences.ts'

/** What a breach can be about. The later a topic is in this list, the better it explains a violation. */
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

/**
 * Classifies a breach. A `setting` is a wrong field that a manifest can change, and a `status` is one without such a cause.
 *
 * A setting ranks below an omission or a status, because beside those it usually only picks the objects that matter. A Job ranks highest,
 * because it is what the other parts have to wait for.
 */
function topicOf({ type, isGuard, isOmission, cause, objects }: Breach): (typeof TOPICS)[number] {
  if (isGuard) return 'guard'
  if (objects[0]?.kind === 'Job' && !cause && type !== 'surplus') return 'job'
  if (type !== 'state') return type
  if (isOmission) return 'omission'
  return cause ? 'setting' : 'status'
}

const depthOf = ({ fields }: Breach): number => fields?.[0]?.field.length ?? 0

/**
 * Chooses the breach with the highest topic. Ties go to the one that needs more objects, then to the more deeply nested field, then to
 * the one with more fixes, and finally to the sentence that sorts first.
 */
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

/** Joins the first fix of every breach into one fix of the main breach, because a run passes only once every wrong field is corrected. */
function withAllEdits(main: Breach, all: readonly Breach[]): Breach {
  if (main.cause?.type !== 'wrong-field' || !main.cause.edits?.length) return main
  const edits = all.flatMap(({ cause }) => cause?.edits?.[0] ?? [])
  return { ...main, cause: { ...main.cause, edits: [distinctEdits(edits)] } }
}

/** Returns the main breach of parts that each break the condition by themselves, as in a false `a && b`. */
export const worstBreach = (breaches: readonly Breach[]): Breach => withAllEdits(mainOf(breaches), breaches)

const MAX_CORRECTED_ITEMS = 50

/**
 * Returns the breach of the first of these items, each of which breaks the condition. If it has a wrong field, its fix also corrects the
 * other items, up to `MAX_CORRECTED_ITEMS`.
 */
export function breachOfItems<Item>(items: readonly Item[], breachOfItem: (item: Item) => Breach): Breach {
  const first = breachOfItem(items[0]!)
  if (first.cause?.type !== 'wrong-field') return first
  return withAllEdits(first, [first, ...items.slice(1, MAX_CORRECTED_ITEMS).map(breachOfItem)])
}

const COMBINATION: Sentence = say('Together, that breaks the condition.', '这些情况同时出现，就违反了条件。')

/**
 * Joins the breaches of parts that break the condition only together, as in a false `a || b`. The main breach gives the cause. That cause
 * is only likely if another part on the same topic has one too, or if the parts are about the states of different objects.
 * @param isOfOneItem The parts test the same item of a list, so the sentence of the main one is enough.
 */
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
  // If several Pods break the condition only together, such as two on one node, there are too many, and none has a wrong field.
  return objects.every(({ kind }) => kind === 'Pod')
    ? { ...joint, type: 'surplus', cause: undefined }
    : { ...joint, cause: likely(main.cause) }
}
