/** A deleted Pod stays Ready until it stops, although Services and budgets no longer count it. An invariant may hold only thanks to that. */

import { isDeleting } from '../../../api/object.ts'
import { allPods } from '../../../cluster/world.ts'
import { valueOfPart } from '../../../conditions/evaluate.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import type { Expectation } from '../file/check-file.ts'
import { isSatisfied } from './satisfaction.ts'
import { withStoredObjects } from './stored-objects.ts'

/** The expectation must be satisfied in this state. */
export function needsTerminatingPods(expectation: Expectation, snapshot: Snapshot): boolean {
  if (expectation.is !== 'always' && expectation.is !== 'never') return false
  const { source, text, view } = expectation.condition
  if (!('root' in source) || view !== 'api' || !text.includes('ready(')) return false
  const unready = allPods(snapshot.world)
    .filter((pod) => isDeleting(pod) && isPodReady(pod))
    .map((pod) => ({ ...pod, status: { ...pod.status, conditions: [] } }))
  return (
    unready.length > 0 &&
    !isSatisfied(expectation, valueOfPart(source, source.root, withStoredObjects(snapshot, unready)))
  )
}
