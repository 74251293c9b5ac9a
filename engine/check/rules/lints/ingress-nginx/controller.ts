/** Decides whether ingress-nginx serves an Ingress. Its IngressClass is rarely in the input, so the name of the class is evidence too. */
import type { Ingress, IngressClass } from '../../../../api/types.generated.ts'
import { classNameOf } from '../../../../controllers/ingress/ingress-class.ts'
import { ANNOTATION_PREFIX } from '../../../../controllers/ingress/settings.ts'
import { annotationKeysOf } from '../../../../links/ingress/annotations.ts'
import { objectFromManifests } from '../input/cluster-index.ts'
import type { LintInput } from '../input/lint-input.ts'

/** The usual class names of other controllers. */
const OTHER_CLASS =
  /traefik|haproxy|kong|istio|contour|cilium|tailscale|application-gateway|apisix|higress|openshift|caddy|cloudflare|^(?:alb|gce)\b/

/** The annotations of GKE's controller, which needs no class, and of others that are often the default. */
const OTHER_ANNOTATION =
  /^(?:networking\.gke\.io\/|ingress\.gcp\.|kubernetes\.io\/ingress\.(?:global|regional)-static-ip|(?:alb|appgw|traefik)\.ingress\.)/

/** The `spec.controller` of ingress-nginx, of a second installation of it, and of the one that AKS manages. */
const NGINX_CONTROLLER = /ingress-nginx|^k8s\.io\/(?!ingress-gce)|^webapprouting\./

/** F5's NGINX Ingress Controller also calls its class "nginx". */
const F5_ANNOTATION = /^nginx\.(?:org|com)\//

/** Undefined if neither the class nor the annotations of another controller tell. */
export function hasNginxClass(ingress: Ingress, lintInput: LintInput): boolean | undefined {
  const name = (ingress.spec && classNameOf(ingress)) ?? ''
  const controller = objectFromManifests<IngressClass>(lintInput, 'IngressClass', '', name)?.spec?.controller
  if (controller) return NGINX_CONTROLLER.test(controller)
  if (OTHER_CLASS.test(name)) return false
  const keys = annotationKeysOf(ingress)
  if (name.includes('nginx')) return keys.some((key) => F5_ANNOTATION.test(key)) ? undefined : true
  return keys.some((key) => OTHER_ANNOTATION.test(key)) ? false : undefined
}

export const isServedByNginx = (ingress: Ingress, lintInput: LintInput): boolean =>
  hasNginxClass(ingress, lintInput) ?? annotationKeysOf(ingress).some((key) => key.startsWith(ANNOTATION_PREFIX))
