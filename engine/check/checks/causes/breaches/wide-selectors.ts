/**
 * Blames a Service that selects the Pods of another workload than a condition allows. Suppose that all Pods behind the Service `web` must
 * have `track: stable`, and that it also selects those of a canary Deployment. The mistake is then in the selector of the Service, and
 * not in the label of the canary.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { Service } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { fieldOf, nameOf, setTo } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { WrongField } from './fields.ts'

/**
 * Returns that cause if the rejected label is in the selector of the Pod's workload. Such a label says which application the Pod belongs
 * to, and cannot be changed, so the Service must have the wrong Pods.
 * @param items The objects of the enclosing macros, which must include the Service.
 */
export function wideSelectorCause(
  world: World,
  { object: pod, path, values: [wanted] }: WrongField,
  items: readonly KubeObject[],
): DetectedCause | undefined {
  const service = items.findLast(({ kind }) => kind === 'Service') as Service | undefined
  const [, map, key] = path
  if (!service || pod.kind !== 'Pod' || map !== 'labels' || key === undefined) return undefined
  const workload = topWorkloadOf(world, pod)
  const selected = selectedPods(world, service)
  const isIdentity = jsonAtPath(workload, 'spec', 'selector', 'matchLabels', key) !== undefined
  if (!isIdentity || !selected.some(({ metadata }) => metadata.uid === pod.metadata.uid)) return undefined
  const blamed = fieldOf(service, 'spec', 'selector')
  const { selector = {} } = service.spec
  const cause = detected(
    { type: 'wide-selector', service: nameOf(service), selector, workload: nameOf(workload) },
    blamed,
  )
  // A Service without Pods would satisfy the condition too, but is no fix.
  const keepsPods = wanted !== undefined && selected.some((one) => jsonAtPath(one, ...path) === wanted)
  return { ...cause, edits: keepsPods ? [[setTo(blamed, wanted, key)]] : [] }
}
