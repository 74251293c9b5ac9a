/**
 * Finds what `helm upgrade` does to objects that the user did not mean to change. It may delete an object that is marked as a hook, or
 * give a Secret a new password because its template calls `randAlphaNum`.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { HELM_HOOK_ANNOTATION } from '../../../../api/well-known-names.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { diagnosisPart } from '../../../../diagnosis/part.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { fieldOf, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach, Past, StepEdit } from '../words/model.ts'

/** The edits that were made while the latest command was an upgrade of a release. */
function editsOfUpgrades({ actions, edits }: Past): readonly StepEdit[] {
  return edits.filter(({ world }) => {
    const step = actions.findLast(({ step, before }) => 'run' in step && before.factCount <= world.factCount)?.step
    return step !== undefined && 'run' in step && /\bhelm\b.*\bupgrade\b/.test(step.run)
  })
}

/** A hook of these kinds is meant to run again at each upgrade. */
const TASK_KINDS = ['Job', 'Pod']

/**
 * Blames the hook annotation of an object that is needed all the time, such as a Deployment. Helm does not update a hook. It deletes the
 * old object, and creates a new one.
 */
export function recreatedHookCause(past: Past, { type, objects }: Breach): DetectedCause | undefined {
  if (type !== 'requests' && type !== 'shortage') return undefined
  const concerned = [...past.workloads, ...objects].map(shortTitle)
  const isServingHook = (object: KubeObject): boolean =>
    (object.metadata.annotations?.[HELM_HOOK_ANNOTATION] ?? '').includes('upgrade') && !TASK_KINDS.includes(object.kind)
  const hook = editsOfUpgrades(past).find(
    (edit) => edit.type === 'deleted' && isServingHook(edit.object) && concerned.includes(shortTitle(edit.object)),
  )?.object
  if (!hook) return undefined
  return detected(
    { type: 'hook-recreated', object: nameOf(hook) },
    fieldOf(hook, 'metadata', 'annotations', HELM_HOOK_ANNOTATION),
  )
}

/** An upgrade has changed the data that the condition reads, and the template of that data draws a random value. */
export function regeneratedValueCause(past: Past, { cause }: Breach): DetectedCause | undefined {
  if (cause?.type !== 'wrong-field' || !cause.object || cause.field?.[0] !== 'data') return undefined
  const { object: reference, field } = cause
  const before = storedObject(storeOf(past.start), reference)
  const after = storedObject(storeOf(past.world), reference)
  if (!before || !after || jsonEquals(jsonAtPath(before, ...field), jsonAtPath(after, ...field))) return undefined
  const isUpgraded = editsOfUpgrades(past).some(({ object }) => object.metadata.uid === after.metadata.uid)
  const templateFunction =
    isUpgraded && diagnosisPart().randomFunctionIn(storeOf(past.start), storeOf(past.world), after)
  if (!templateFunction) return undefined
  return detected({ type: 'value-regenerated', object: nameOf(after), templateFunction }, fieldOf(after, ...field))
}
