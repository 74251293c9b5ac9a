/** Finds the objects that belong to those which an expectation is about, such as the Pods behind a Service. */
import type { KubeObject } from '../../../api/object.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { Pod, Service } from '../../../api/types.generated.ts'

const MAX_OWNER_DEPTH = 5

function serviceSelectsPod(service: KubeObject, pod: KubeObject): boolean {
  const matchLabels = service.kind === 'Service' && pod.kind === 'Pod' && (service as Service).spec.selector
  if (!matchLabels || service.metadata.namespace !== pod.metadata.namespace) return false
  return matchesSelector({ matchLabels }, pod.metadata.labels)
}

/**
 * Returns a test of whether an object belongs to the involved ones. It does if it has the same top-level owner as one
 * of them, or as a Pod behind an involved Service. The nodes of such Pods belong to them too.
 * @param objects The Pods and their owners, among which owner references are followed.
 */
export function relatedTo(
  involvedObjects: readonly KubeObject[],
  objects: readonly KubeObject[],
): (object: KubeObject) => boolean {
  const byUid = new Map(objects.map((object) => [object.metadata.uid, object]))
  const rootOf = (object: KubeObject, depth = 0): string => {
    const owner = object.metadata.ownerReferences?.[0]?.uid
    const parent = depth < MAX_OWNER_DEPTH ? byUid.get(owner ?? '') : undefined
    return parent ? rootOf(parent, depth + 1) : (owner ?? object.metadata.uid)
  }
  const backends = objects.filter((pod) => involvedObjects.some((involved) => serviceSelectsPod(involved, pod)))
  const roots = new Set([...involvedObjects, ...backends].map((object) => rootOf(object)))
  const nodes = objects.flatMap((pod) =>
    pod.kind === 'Pod' && roots.has(rootOf(pod)) ? (pod as Pod).spec.nodeName : [],
  )
  return (object) => roots.has(rootOf(object)) || (object.kind === 'Node' && nodes.includes(object.metadata.name))
}
