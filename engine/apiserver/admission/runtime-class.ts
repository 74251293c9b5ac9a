/**
 * The RuntimeClass plugin copies the class's overhead, nodeSelector and tolerations to a Pod.
 *
 * Upstream: plugin/pkg/admission/runtimeclass
 */
import { equalJson } from '../../api/equal.ts'
import type { KubeObject } from '../../api/object.ts'
import type { Pod, PodSpec, RuntimeClass } from '../../api/types.generated.ts'
import { getObject } from '../../etcd/store.ts'
import type { Stage } from '../exchange.ts'
import { calledBefore, forbidden } from '../refusals.ts'

const CLASSES = 'runtimeclasses.node.k8s.io'

function conflict({ nodeSelector = {} }: PodSpec, { scheduling }: RuntimeClass): string | undefined {
  const wanted = scheduling?.nodeSelector ?? {}
  const key = Object.keys(wanted).find((name) => name in nodeSelector && nodeSelector[name] !== wanted[name])
  return (
    key &&
    `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${wanted[key]}; pod.spec.nodeSelector[${key}] = ${nodeSelector[key]}`
  )
}

function withScheduling(spec: PodSpec, { scheduling }: RuntimeClass): PodSpec {
  if (!scheduling) return spec
  const own = spec.tolerations ?? []
  const more = (scheduling.tolerations ?? []).filter((one) => !own.some((other) => equalJson(one, other)))
  return {
    ...spec,
    ...(scheduling.nodeSelector && { nodeSelector: { ...spec.nodeSelector, ...scheduling.nodeSelector } }),
    ...(more.length > 0 && { tolerations: [...own, ...more] }),
  }
}

const OVERHEAD = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"

export const takeRuntimeClass: Stage = (exchange) => {
  const pod = exchange.object as Pod
  const { runtimeClassName: wanted, overhead } = pod.spec ?? {}
  const refuse = (why: string) => forbidden(exchange.resource, calledBefore(pod), why)
  if (!wanted)
    return overhead
      ? refuse('pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead')
      : exchange
  const found = getObject(exchange.store, CLASSES, wanted) as RuntimeClass | undefined
  if (!found) return refuse(`pod rejected: RuntimeClass "${wanted}" not found`)
  const wrong = conflict(pod.spec!, found)
  if (wrong) return refuse(wrong)
  const fixed = found.overhead?.podFixed
  if (overhead && !equalJson(overhead, fixed)) return refuse(OVERHEAD)
  const spec = { ...withScheduling(pod.spec!, found), ...(fixed && { overhead: fixed }) }
  return { ...exchange, object: { ...pod, spec } as KubeObject }
}
