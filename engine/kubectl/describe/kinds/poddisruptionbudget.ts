/**
 * The PodDisruptionBudget describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { treeAt } from '../../../std/tree.ts'
import { type Describe, eventsAbout } from '../describer.ts'
import { eventLines, field, labelSelectorText, line, textAt } from '../text.ts'

const STATUS: readonly (readonly [title: string, name: string])[] = [
  ['Allowed disruptions', 'disruptionsAllowed'],
  ['Current', 'currentHealthy'],
  ['Desired', 'desiredHealthy'],
  ['Total', 'expectedPods'],
]

export const describePodDisruptionBudget: Describe = (request) => {
  const { object, nowUnix } = request
  const [least, most] = ['minAvailable', 'maxUnavailable'].map((name) => textAt(object, 'spec', name))
  const selector = treeAt(object, 'spec', 'selector')
  return [
    field('Name', textAt(object, 'metadata', 'name')),
    field('Namespace', textAt(object, 'metadata', 'namespace')),
    least ? field('Min available', least) : most ? field('Max unavailable', most) : '',
    field('Selector', selector === undefined ? '<unset>' : labelSelectorText(selector)),
    'Status:\n',
    ...STATUS.map(([title, name]) => line(2, `${title}:\t${textAt(object, 'status', name) || 0}`)),
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}
