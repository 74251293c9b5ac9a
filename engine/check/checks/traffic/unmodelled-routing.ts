/** Lists the objects and annotations that can change where real requests go, and that traffic ignores. */
import { ANNOTATION_PREFIX, ANNOTATIONS } from '../../../controllers/ingress/settings.ts'
import { INGRESS_ANNOTATION } from '../../../controllers/ingress/warnings.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'

/**
 * Matches the API group of a service mesh, an Ingress controller, a network plugin or a cloud load balancer, as in
 * `networking.istio.io/v1 VirtualService`.
 */
const ROUTING_API =
  /(?:^|\.)(?:(?:(?:networking|security)\.istio|linkerd|traefik|projectcontour|envoyproxy|cilium|route\.openshift|networking\.gke|gateway\.networking\.k8s)\.io|traefik\.containo\.us|(?:projectcalico|nginx)\.org|konghq\.com|elbv2\.k8s\.aws|flagger\.app)\/|^cloud\.google\.com\//

const MODELLED_KIND = /^gateway\.networking\.k8s\.io\/\w+ (?:Gateway|GatewayClass|HTTPRoute|ReferenceGrant)$/

const LOAD_BALANCER_ANNOTATION = /^(?:service\.beta\.kubernetes\.io|cloud\.google\.com)\//

/** Annotations of ingress-nginx that are modelled for `curl` in a step, but not for the sources of traffic. */
export const DEPENDS_ON_CLIENT = /^(?:affinity|auth-type)$|-source-range$/

function isUnmodelledAnnotation(key: string): boolean {
  if (key.startsWith('alb.ingress.kubernetes.io/actions.')) return false
  if (!key.startsWith(ANNOTATION_PREFIX)) return INGRESS_ANNOTATION.test(key) || LOAD_BALANCER_ANNOTATION.test(key)
  const name = key.slice(ANNOTATION_PREFIX.length)
  return !Object.hasOwn(ANNOTATIONS, name) || DEPENDS_ON_CLIENT.test(name)
}

export function isUnmodelledRoutingObject({ object: { apiVersion, kind } }: Manifest): boolean {
  const type = `${apiVersion} ${kind}`
  return ROUTING_API.test(type) && !MODELLED_KIND.test(type)
}

function unmodelledPartsOf(manifest: Manifest): readonly string[] {
  if (isUnmodelledRoutingObject(manifest)) return [titleOf(manifest)]
  return Object.keys(writtenMetadata(manifest.object).annotations ?? {})
    .filter(isUnmodelledAnnotation)
    .map((key) => `${key} of ${titleOf(manifest)}`)
}

export const routingAssumptions = (
  manifests: readonly Manifest[],
): readonly Pick<Assumption, 'subject' | 'message'>[] =>
  manifests
    .flatMap(unmodelledPartsOf)
    .map((subject) => ({ subject, message: 'Not modelled, so requests are routed without them.' }))
