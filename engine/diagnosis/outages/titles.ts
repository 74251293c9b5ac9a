/** Traffic and reports name an object by its title, such as `Deployment default/web`. */

import { keyFor } from '../../api/object.ts'
import { AUTOSCALERS } from '../../api/scale-target.ts'
import { WORKLOAD_RESOURCES } from '../model/pod-owner.ts'
import type { ObjectReference } from '../model/subject.ts'

const OTHER_RESOURCES: ReadonlyMap<string, string> = new Map([
  ['HorizontalPodAutoscaler', AUTOSCALERS],
  ['HTTPRoute', 'httproutes.gateway.networking.k8s.io'],
  ['Ingress', 'ingresses.networking.k8s.io'],
  ['Service', 'services'],
])

/** For a namespaced object. The resource is empty if the kind is a custom one. */
export function referenceOfTitle(title: string): ObjectReference {
  const [kind = '', namespace = '', name = ''] = title.split(/[ /]/)
  return { resource: WORKLOAD_RESOURCES.get(kind) ?? OTHER_RESOURCES.get(kind) ?? '', kind, namespace, name }
}

export const titleOfReference = ({ kind, namespace, name }: ObjectReference): string =>
  `${kind} ${keyFor(namespace, name)}`
