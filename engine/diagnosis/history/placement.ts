/** Why a Pod is on its node. The scheduler keeps no record of its scores, so they are computed for the cluster as it is now. */

import { controllerOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { MIRROR_POD_ANNOTATION } from '../../api/well-known-names.ts'
import { explainPodScheduling } from '../../cluster/scheduling-explanation.ts'
import type { World } from '../../cluster/world.ts'
import { hasOwnNodeName } from '../../kinds/core/pod/pod-state.ts'
import type { PlacementCause } from '../causes/history/placement.ts'
import { podSpecField } from '../lookup/pod-origin.ts'
import { eventShows, fieldShows, latestEventOf } from '../lookup/recorded-events.ts'
import type { Chain } from '../model/chain.ts'
import { describeShows } from '../model/evidence.ts'
import { referenceTo } from '../model/subject.ts'

function schedulerChoice(world: World, pod: Pod, node: string): PlacementCause {
  const { nodes = [], scorers = [] } = explainPodScheduling(world, pod) ?? {}
  const own = nodes.find(({ name }) => name === node)
  const rivals = nodes.filter(({ name, rejection }) => name !== node && !rejection).sort((a, b) => b.total - a.total)
  const [best] = rivals
  if (!own || own.rejection || (best && best.total > own.total)) return { type: 'placement-outdated', node }
  if (!best) {
    const reasons = [...new Set(nodes.flatMap(({ rejection }) => rejection?.reasons ?? []))]
    return { type: 'only-feasible-node', node, reasons }
  }
  const others = rivals.filter(({ total }) => total === own.total).map(({ name }) => name)
  if (others.length > 0) return { type: 'tied-score', node, others }
  const leads = own.scores.map((score, index) => score - best.scores[index]!)
  return { type: 'highest-score', node, runnerUp: best.name, plugin: scorers[leads.indexOf(Math.max(...leads))]!.name }
}

export function placementChain(world: World, pod: Pod, node: string): Chain {
  const object = referenceTo('pods', pod)
  const owner = controllerOf(pod)
  if (pod.metadata.annotations?.[MIRROR_POD_ANNOTATION])
    return [
      { cause: { type: 'placed-by-manifest', node }, object, evidence: [describeShows(object, MIRROR_POD_ANNOTATION)] },
    ]
  if (owner?.kind === 'DaemonSet') {
    const evidence = [describeShows(object, `DaemonSet/${owner.name}`)]
    return [{ cause: { type: 'placed-by-daemon-set', node, daemonSet: owner.name }, object, evidence }]
  }
  const scheduled = latestEventOf(world, pod, 'Scheduled')
  const evidence = [scheduled ? eventShows(scheduled) : fieldShows(object, '.spec.nodeName', node)]
  if (!scheduled && hasOwnNodeName(pod))
    return [{ cause: { type: 'placed-by-node-name', node }, ...podSpecField(world, pod, 'nodeName'), evidence }]
  return [
    { cause: { type: 'placed-by-scheduler', node }, object, evidence },
    { cause: schedulerChoice(world, pod, node), object, evidence: [] },
  ]
}
