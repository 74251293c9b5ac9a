/** Makes a few invariants from the objects of a cluster, for a learner who has not written one before. */
import type { Deployment, Service } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { allWorkloads, visibleObjects } from '#engine/conditions/functions/objects.ts'
import { podsSelectedBy } from '#engine/conditions/selection.ts'
import { learnerView } from '../../../session/worker/snapshot.ts'
import { destinationsOf } from '../../conditions/names.ts'
import type { Example } from '../model.ts'

export function examplesFor(world: World): readonly Example[] {
  const view = learnerView(world)
  const barePods = visibleObjects(view, 'pods').filter(({ metadata }) => !metadata.ownerReferences)
  const groups = [...allWorkloads(view), ...barePods].flatMap((object) => {
    const { name, labels = {} } = object.metadata
    const selector = object.kind === 'Pod' ? Object.entries(labels)[0]?.join('=') : podsSelectedBy(object)?.selector
    const { replicas } = (object as Deployment).spec ?? {}
    return selector && replicas !== 0 ? [{ name, replicas, pods: `pods.labelled('${selector}')` }] : []
  })
  const ready = groups.map(
    ({ name, replicas: count = 1, pods }): Example => ({
      type: 'ready',
      name,
      count,
      text: `${pods}.ready().size() >= ${count}`,
    }),
  )
  const atMost = groups.flatMap(({ name, replicas, pods }): Example[] =>
    replicas === undefined ? [] : [{ type: 'at-most', name, count: replicas, text: `${pods}.size() <= ${replicas}` }],
  )
  const answers = visibleObjects(view, 'services')
    .flatMap((service) => destinationsOf(service as Service))
    .map((name): Example => ({ type: 'answers', name, count: 1, text: `answers('${name}')` }))
  return [...ready.slice(0, 2), ...answers.slice(0, 1), ...atMost.slice(0, 1)]
}
