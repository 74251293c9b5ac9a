/** What is wrong with an Ingress. */

import type { Ingress, Pod } from '../../api/types.generated.ts'
import { currentView, ingressControllerOf } from '../../cluster/traffic/graph/entries.ts'
import type { World } from '../../cluster/world.ts'
import { certificateInSecret } from '../../controllers/ingress/certificates.ts'
import { CLASSES, INGRESSES, servingClassOf } from '../../controllers/ingress/ingress-class.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { serviceBackendsOf } from '../../links/backends.ts'
import { wildcardOf } from '../../std/host.ts'
import { ingressGap } from '../gaps/controllers.ts'
import { podsMatching } from '../lookup/selected-pods.ts'
import type { Chain, Inquiry } from '../model/chain.ts'
import { withDistinctRoots } from '../model/chain.ts'
import { workloadReference } from '../model/pod-owner.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'
import { type Backend, missingCertificateLink, routerOf, unknownClassLink, whyControllerIsDown } from './backends.ts'
import { only } from './chains.ts'
import { backendChains } from './proxy-connections.ts'

export const ingressReference = (ingress: Ingress): ObjectReference => referenceTo(INGRESSES, ingress)

export const ingressBackends = (ingress: Ingress): readonly Backend[] =>
  serviceBackendsOf(ingress).map((backend) => ({ object: ingressReference(ingress), ...backend }))

/** @param host Only the entries of `spec.tls` for this host count. An entry without hosts is for all of them. */
export function certificateChains(world: World, ingress: Ingress, host?: string): readonly Chain[] {
  const object = ingressReference(ingress)
  const covers = (hosts: readonly string[]): boolean =>
    host === undefined || hosts.length === 0 || hosts.some((one) => one === host || one === wildcardOf(host))
  return (ingress.spec.tls ?? []).flatMap(({ secretName, hosts = [] }, index) =>
    secretName && covers(hosts) && certificateInSecret(currentView(world), ingress, secretName) === undefined
      ? only(missingCertificateLink(world, object, ['spec', 'tls', index, 'secretName'], object.namespace!, secretName))
      : [],
  )
}

function controllerPods(world: World, ingress: Ingress): readonly Pod[] {
  const workload = ingressControllerOf(world, currentView(world), ingress)
  const labels = workload?.spec.selector.matchLabels ?? {}
  return podsMatching(world, workload?.metadata.namespace ?? '', labels).filter(isPodReady)
}

export function ingressControllerChains(inquiry: Inquiry, ingress: Ingress): readonly Chain[] {
  const { world } = inquiry
  const view = currentView(world)
  const object = ingressReference(ingress)
  const className = servingClassOf(view, ingress)
  if (className === undefined || !view.get(CLASSES, className))
    return only(unknownClassLink(world, object, CLASSES, className))
  const gap = ingressGap(world, ingress, object)
  if (gap) return only(gap)
  const workload = ingressControllerOf(world, view, ingress)
  if (!workload) return only({ cause: { type: 'route-controller-missing', ...routerOf(object) }, object, evidence: [] })
  return controllerPods(world, ingress).length > 0
    ? []
    : whyControllerIsDown(inquiry, object, workloadReference(workload))
}

export function ingressChains(inquiry: Inquiry, ingress: Ingress): readonly Chain[] {
  const [proxy] = controllerPods(inquiry.world, ingress)
  return withDistinctRoots([
    ...ingressControllerChains(inquiry, ingress),
    ...ingressBackends(ingress).flatMap((backend) => backendChains(inquiry, backend, proxy)),
    ...certificateChains(inquiry.world, ingress),
  ])
}
