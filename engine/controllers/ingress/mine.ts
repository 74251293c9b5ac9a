/** The Ingresses that a controller looks after: those of an IngressClass that names it. */
import type { Ingress, IngressClass } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'

export const INGRESSES = 'ingresses.networking.k8s.io'
export const CLASSES = 'ingressclasses.networking.k8s.io'

/** Stands in `spec.controller` of the classes of the controller that this course brings. */
export const OWN_CONTROLLER = 'kubefold.example/ingress-controller'

/** The same of ingress-nginx, which very many guides have one install. */
export const NGINX_CONTROLLER = 'k8s.io/ingress-nginx'

export const ANNOTATION = 'kubernetes.io/ingress.class'

export function isFor(controller: string, view: View, { metadata, spec }: Ingress): boolean {
  const name = spec.ingressClassName ?? metadata.annotations?.[ANNOTATION]
  return name !== undefined && view.get<IngressClass>(CLASSES, name)?.spec.controller === controller
}
