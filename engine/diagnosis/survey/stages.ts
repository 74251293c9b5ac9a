/** Orders problems as a person fixes them: along the life of a Pod, and then along the path of a request. */

import { keyFor } from '../../api/object.ts'
import type { ContainerStatus, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { conditionOf, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { definitionOf } from '../causes/lookup.ts'
import type { Chain } from '../model/chain.ts'

/** A problem of an earlier stage can cause or hide one of a later stage. */
export const STAGES = [
  'infrastructure',
  'pod-creation',
  'scheduling',
  'volumes',
  'init-containers',
  'image',
  'container-creation',
  /** A Pod needs no cluster DNS until its program runs. */
  'dns',
  'startup',
  'probes',
  'ingress',
  'requests',
  /** Everything is connected, and the work is not done. */
  'work',
  'other',
] as const

export type Stage = (typeof STAGES)[number]

const STAGE_OF_WAITING: ReadonlyMap<string | undefined, Stage> = new Map([
  ['ContainerCreating', 'volumes'],
  ['ErrImagePull', 'image'],
  ['ImagePullBackOff', 'image'],
  ['ErrImageNeverPull', 'image'],
  ['InvalidImageName', 'image'],
  ['CreateContainerConfigError', 'container-creation'],
  ['CreateContainerError', 'container-creation'],
] as const)

const stageOfContainer = ({ state }: ContainerStatus): Stage =>
  state?.running ? 'probes' : (STAGE_OF_WAITING.get(state?.waiting?.reason) ?? 'startup')

/** Undefined if the Pod has come as far as it should. */
function stageOfPod(pod: Pod): Stage | undefined {
  if (isPodReady(pod)) return undefined
  if (!pod.spec.nodeName) return 'scheduling'
  if (pod.metadata.labels?.['k8s-app'] === 'kube-dns') return 'dns'
  if (conditionOf(pod, 'Initialized')?.status === 'False') return 'init-containers'
  const stages = (pod.status?.containerStatuses ?? []).filter(({ ready }) => !ready).map(stageOfContainer)
  return STAGES.find((stage) => stages.includes(stage))
}

/**
 * The stage of the last Pod in the chain that is stuck.
 * @param ofSubject The stage if there is no such Pod.
 */
export function stageOf(world: World, chain: Chain, ofSubject: Stage): Stage {
  const ofPods = chain.flatMap(({ object }) => {
    const pod =
      object?.resource === 'pods' && getObject(world.server.store, 'pods', keyFor(object.namespace, object.name))
    return (pod && stageOfPod(pod)) || []
  })
  const ofCause = chain.map(({ cause }) => definitionOf(cause).stage).findLast((stage) => stage !== undefined)
  return ofCause ?? ofPods.at(-1) ?? ofSubject
}
