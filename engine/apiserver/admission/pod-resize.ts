/**
 * The PodResizeValidator plugin rejects an in-place resize beyond the node's allocatable resources. The kubelet decides
 * whether it fits alongside other Pods.
 *
 * Upstream: plugin/pkg/admission/podresize
 * Left out: non-Linux nodes, Pod-level resources.
 */
import type { Container, Node, Pod, PodSpec } from '../../api/types.generated.ts'
import { getObject } from '../../etcd/store.ts'
import { milliValueOfQuantity, parseQuantity, valueOfQuantity } from '../../std/quantity.ts'
import type { Stage } from '../exchange.ts'
import { forbidden } from '../refusals.ts'

type Measure = typeof valueOfQuantity

const MEASURES: readonly (readonly [resource: string, measure: Measure])[] = [
  ['cpu', milliValueOfQuantity],
  ['memory', valueOfQuantity],
]

function amountOf(text: string | undefined, measure: Measure): number {
  const quantity = text === undefined ? undefined : parseQuantity(text)
  return quantity ? measure(quantity) : 0
}

/** The sum over app and sidecar containers, or the largest init container if that is greater. */
function requested({ containers, initContainers = [] }: PodSpec, resource: string, measure: Measure): number {
  const wish = ({ resources }: Container) => amountOf(resources?.requests?.[resource], measure)
  const stays = ({ restartPolicy }: Container) => restartPolicy === 'Always'
  const together = [...containers, ...initContainers.filter(stays)].reduce((sum, one) => sum + wish(one), 0)
  return Math.max(together, ...initContainers.filter((one) => !stays(one)).map(wish))
}

export const checkPodResize: Stage = (exchange) => {
  const { spec, metadata } = exchange.object as Pod
  if (!spec?.nodeName) return exchange
  const refuse = (why: string) => forbidden(exchange.resource, metadata.name, why)
  const node = getObject(exchange.store, 'nodes', spec.nodeName) as Node | undefined
  if (!node) return refuse(`node "${spec.nodeName}" not found`)
  const lacking = MEASURES.flatMap(([resource, measure]) => {
    const wanted = requested(spec, resource, measure)
    const most = amountOf(node.status?.allocatable?.[resource], measure)
    return wanted > most ? [`${resource}, requested: ${wanted}, allocatable: ${most}`] : []
  })
  return lacking.length > 0 ? refuse(`node didn't have enough allocatable resources: ${lacking.join('; ')}`) : exchange
}
