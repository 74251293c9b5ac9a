/** Matches Ingresses to controllers through their IngressClass. */

import type { Ingress, IngressClass, Pod } from '../../api/types.generated.ts'
import { INGRESS_CLASS_ANNOTATION } from '../../api/well-known-names.ts'
import type { View } from '../../client/controller.ts'

export const INGRESSES = 'ingresses.networking.k8s.io'
export const CLASSES = 'ingressclasses.networking.k8s.io'

/** The `spec.controller` of kubefold's built-in Ingress controller. */
export const OWN_CONTROLLER = 'kubefold.example/ingress-controller'

/** Its ConfigMap, which need not exist. */
export const OWN_CONFIG_MAP = 'kube-system/ingress-controller'

/** The `spec.controller` of ingress-nginx. */
export const NGINX_CONTROLLER = 'k8s.io/ingress-nginx'

export const classNameOf = ({ metadata, spec }: Ingress): string | undefined =>
  spec.ingressClassName ?? metadata.annotations?.[INGRESS_CLASS_ANNOTATION]

/** The label of the Pods of ingress-nginx, as a key of the index. */
export const NGINX_PODS = 'ingress-nginx/app.kubernetes.io/component=controller'

const watchesWithoutClass = ({ spec }: Pod): boolean =>
  spec.containers[0]?.args?.some((arg) => /^--watch-ingress-without-class(?:=true)?$/.test(arg)) === true

/** The class that serves an Ingress. A flag makes ingress-nginx also serve those that name none. */
export const servingClassOf = (view: View, ingress: Ingress): string | undefined =>
  classNameOf(ingress) ??
  (view.byIndex<Pod>('pods', 'label', NGINX_PODS).some(watchesWithoutClass) ? 'nginx' : undefined)

export function isManagedBy(controller: string, view: View, ingress: Ingress): boolean {
  const name = servingClassOf(view, ingress)
  return name !== undefined && view.get<IngressClass>(CLASSES, name)?.spec.controller === controller
}
