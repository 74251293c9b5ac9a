/**
 * The PriorityClass describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { treeAt } from '../../../std/tree.ts'
import { type Describe, eventsAbout } from '../describer.ts'
import { eventLines, field, labelText, textAt } from '../text.ts'

export const describePriorityClass: Describe = (request) => {
  const { object, nowUnix } = request
  return [
    field('Name', textAt(object, 'metadata', 'name')),
    field('Value', textAt(object, 'value')),
    field('GlobalDefault', object.globalDefault === true),
    field('PreemptionPolicy', textAt(object, 'preemptionPolicy')),
    field('Description', textAt(object, 'description')),
    field('Annotations', labelText(treeAt(object, 'metadata', 'annotations'))),
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}
