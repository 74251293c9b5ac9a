/**
 * Explains where the memory limit of an OOMKilled container came from, if its workload sets none.
 *
 * A LimitRange adds its default limit to each new Pod, so the user would search the Deployment for that limit in vain. The admission plugin
 * leaves an annotation on the Pod, such as `LimitRanger plugin set: cpu request for container web; cpu, memory limit for init container
 * setup`.
 */

import type { LimitRange } from '../../../api/types.generated.ts'
import { storeOf } from '../../../cluster/world.ts'
import { ifRead } from '../../../etcd/coverage.ts'
import { listObjects } from '../../../etcd/store.ts'
import { LIMIT_RANGER } from '../../../kinds/core/pod/pod-state.ts'
import { type Chain, rootOf } from '../../model/chain.ts'
import { type PodContainer, podDescriptionShows } from './pod-container.ts'

/** Adds the LimitRange to the root cause of `chain`, if that cause is a memory limit which a LimitRange has set. */
export function withDefaultLimit({ world, pod, container }: PodContainer, chain: Chain): Chain {
  const root = rootOf(chain)
  if (root.cause.type !== 'container-exceeds-memory-limit') return chain
  const { namespace, annotations } = pod.metadata
  const isDefault = (annotations?.[LIMIT_RANGER] ?? '')
    .split('; ')
    .some((part) => /\bmemory\b.{0,200} limit for /.test(part) && part.endsWith(` container ${container.name}`))
  if (!isDefault) return chain
  const lookup = { resource: 'limitranges', namespace }
  const ranges = ifRead((): readonly LimitRange[] => listObjects(storeOf(world), 'limitranges', namespace))
  const name = ranges?.find(({ spec }) => spec?.limits?.some((item) => item.default?.memory))?.metadata.name
  const cause = { ...root.cause, limitRange: { name }, ...(!ranges && { lookup }) }
  return chain.with(-1, { ...root, cause, evidence: [...root.evidence, podDescriptionShows(pod, LIMIT_RANGER)] })
}
