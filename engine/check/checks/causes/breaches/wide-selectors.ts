/** Blames a Service that selects the Pods of another workload than a condition allows. */

import type { KubeObject } from '../../../../api/object.ts'
import type { Service } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { flowYaml } from '../../../../std/flow-yaml.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, setTo } from '../words/causes.ts'
import { kindAndName } from '../words/sentences.ts'
import type { WrongField } from './fields.ts'

/**
 * A label in the selector of a workload says which application a Pod belongs to, and cannot be changed. If a condition rejects such a label
 * on a Pod of a Service, the Service has the wrong Pods.
 * @param items The objects of the enclosing macros.
 */
export function wideSelectorCause(
  world: World,
  { object: pod, path, values: [wanted] }: WrongField,
  items: readonly KubeObject[],
): RunCause | undefined {
  const service = items.findLast(({ kind }) => kind === 'Service') as Service | undefined
  const [, map, key] = path
  if (!service || pod.kind !== 'Pod' || map !== 'labels' || key === undefined) return undefined
  const workload = topWorkloadOf(world, pod)
  const selected = selectedPods(world, service)
  const isIdentity = jsonAtPath(workload, 'spec', 'selector', 'matchLabels', key) !== undefined
  if (!isIdentity || !selected.some(({ metadata }) => metadata.uid === pod.metadata.uid)) return undefined
  const blamed = fieldOf(service, 'spec', 'selector')
  const selector = code(`selector: ${flowYaml(service.spec.selector ?? {})}`)
  const cause = causeFrom('wrong-field', blamed, [
    `${kindAndName(service)} has ${selector}, which matches the Pods of ${kindAndName(workload)}.`,
    `Change the \`selector\` of ${kindAndName(service)}, so that it matches only the Pods that are meant to get its requests.`,
    `${kindAndName(service)}的${selector}匹配了${kindAndName(workload)}的Pod。`,
    `修改${kindAndName(service)}的\`selector\`，让它只匹配应当接收其请求的Pod。`,
  ])
  // A Service without Pods would satisfy the condition too, but is no fix.
  const keepsPods = wanted !== undefined && selected.some((one) => jsonAtPath(one, ...path) === wanted)
  return { ...cause, edits: keepsPods ? [[setTo(blamed, wanted, key)]] : [] }
}
