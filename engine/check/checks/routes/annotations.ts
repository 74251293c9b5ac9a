/**
 * Lists the annotations that are understood: those that traffic models, and those that cannot change whether or when a request is
 * answered. Any other annotation of an object on a route is doubted, because some controller may act on it.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { Ingress } from '../../../api/types.generated.ts'
import { objectTitle } from '../../../cluster/traffic/graph/entries.ts'
import { classNameOf } from '../../../controllers/ingress/ingress-class.ts'
import { ANNOTATION_PREFIX, ANNOTATIONS, type Format } from '../../../controllers/ingress/settings.ts'
import { INGRESS_ANNOTATION } from '../../../controllers/ingress/warnings.ts'
import { nginxAnnotation, rowOf, unreadAnnotationsOf } from '../../../links/ingress/annotations.ts'
import { getOwn } from '../../../std/own.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'
import { DEPENDS_ON_CLIENT } from '../traffic/unmodelled-routing.ts'

/** Who reads the object for this request: a proxy, a cloud load balancer, or only kube-proxy. */
export type Reader = 'proxy' | 'load-balancer' | 'kube-proxy'

/** Tools that deploy, monitor or document an object, or that publish its name and its certificate. */
const BOOKKEEPING_DOMAIN =
  /(?:^|\.)(?:kubefold|(?:kubectl|app|config|deployment)\.kubernetes\.io|(?:config|kustomize|kapp)\.k(?:8|14)s\.io|helm\.sh|argoproj\.io|fluxcd\.io|werf\.io|skaffold\.dev|spinnaker\.io|cattle\.io|stakater\.com|kyverno\.io|kube-linter\.io|checkov\.io|fairwinds\.com|cert-manager\.io|external-dns\.alpha\.kubernetes\.io|prometheus\.io|datadoghq\.com|newrelic\.com|grafana\.com|backstage\.io|a8r\.io|gethomepage\.dev|hajimari\.io|checksum)$/

/** Names that only describe an object, in any domain. */
const DESCRIPTIVE_NAME =
  /(?:^|[-_.])(?:owners?|team|contact|maintainers?|description|docs|documentation|runbook|repo|repository|commit|revision|checksum|cost-center|managed-by|created-by|change-cause)$/

const UNDERSTOOD_KEY =
  /^(?:kubernetes\.io\/(?:ingress\.class|ingress\.global-static-ip-name|tls-acme)|service\.kubernetes\.io\/topology-(?:mode|aware-hints)|networking\.gke\.io\/managed-certificates|cloud\.google\.com\/neg-status|alb\.ingress\.kubernetes\.io\/(?:actions\..+|ssl-redirect|listen-ports|group\.name)|traefik\.ingress\.kubernetes\.io\/router\.(?:entrypoints|tls(?:\.certresolver)?))$/

const CLOUD_PREFIX =
  /^(?:alb\.ingress\.kubernetes\.io\/|service\.(?:beta\.)?kubernetes\.io\/(?:\w+-load-?balancer-|azure-)?|(?:cloud\.google\.com|networking\.gke\.io)\/|metallb\.(?:io|universe\.tf)\/)/

/** The name, the address and the certificate of a cloud load balancer, after `CLOUD_PREFIX`. */
const CLOUD_IDENTITY =
  /^(?:(?:load-balancer-)?name|scheme|internal|load-balancer-type|subnets|(?:additional-resource-)?tags|certificate-(?:arn|id)|ssl-(?:cert|ports|policy|negotiation-policy)|eip-allocations|ip-address-type|resource-group|pip-name|dns-label-name|ipv4|address-pool|loadBalancerIPs|access-log-.+)$/

/** Only the controller of a cloud load balancer reads these. */
const LOAD_BALANCER_PREFIX =
  /^(?:service\.(?:beta\.)?kubernetes\.io|networking\.gke\.io|metallb\.(?:io|universe\.tf)|load-balancer\.hetzner\.cloud)\//

const GOOGLE_PREFIX = /^(?:beta\.)?cloud\.google\.com\//

const POD_TARGETS = /^(?:alb\.ingress\.kubernetes\.io\/target-type|cloud\.google\.com\/neg)$/

/** Settings of ingress-nginx for headers, logs, buffers, ciphers and the sending of a body. They are annotations or keys of its ConfigMap. */
const HARMLESS_NGINX_SETTING =
  /^(?:enable-cors|cors-.+|hsts.*|ssl-(?:ciphers|protocols|prefer-server-ciphers|session-.+)|.*buffer.*|proxy-(?:send-timeout|http-version|max-temp-file-size|cookie-.+|redirect-.+)|.*log-.+|.+-log|.*opentelemetry.*|otel-.+|otlp-.+|(?:use|enable)-(?:gzip|brotli|http2|forwarded-headers|real-ip)|(?:gzip|brotli)-.+|compute-full-forwarded-for|forwarded-for-header|server-tokens|hide-headers|annotations-risk-level|allow-snippet-annotations|preserve-trailing-slash|session-cookie-.+)$/

/** `formats` has the settings that the controller implements. */
export function isUnderstoodNginxSetting(
  formats: Readonly<Record<string, Format>>,
  name: string,
  value: string,
): boolean {
  if (HARMLESS_NGINX_SETTING.test(name)) return true
  const format = getOwn(formats, name)
  return format !== undefined && !DEPENDS_ON_CLIENT.test(name) && format.modelled?.test(value.trim()) !== false
}

/** A Service may be exposed in several ways, of which a request takes one. */
function isForOtherReader(key: string, reader: Reader): boolean {
  if (INGRESS_ANNOTATION.test(key)) return reader !== 'proxy'
  if (LOAD_BALANCER_PREFIX.test(key)) return reader !== 'load-balancer'
  return GOOGLE_PREFIX.test(key) && reader === 'kube-proxy'
}

/** Whether the key only describes its object, or belongs to a tool that leaves requests alone. */
export function isDescriptiveKey(key: string): boolean {
  const [domain = '', name = key] = key.split('/')
  return BOOKKEEPING_DOMAIN.test(domain) || DESCRIPTIVE_NAME.test(name)
}

function isUnderstood(key: string, value: string): boolean {
  if (key.startsWith(ANNOTATION_PREFIX))
    return isUnderstoodNginxSetting(ANNOTATIONS, key.slice(ANNOTATION_PREFIX.length), value)
  if (UNDERSTOOD_KEY.test(key)) return true
  if (CLOUD_PREFIX.test(key)) return CLOUD_IDENTITY.test(key.replace(CLOUD_PREFIX, ''))
  // A key without a prefix is private to the user: controllers must use one.
  return !key.includes('/') || isDescriptiveKey(key)
}

/** The annotations for ingress-nginx that it does not act on, which its lints report: misspelt, without their partner, or not on an Ingress. */
function hasNoEffect(object: KubeObject, key: string): boolean {
  if (object.kind !== 'Ingress') return key.startsWith(ANNOTATION_PREFIX)
  const ingress = object as Ingress
  if (!key.startsWith(ANNOTATION_PREFIX))
    return unreadAnnotationsOf(ingress, /nginx/.test((ingress.spec && classNameOf(ingress)) ?? '')).some(
      (mistake) => mistake.type === 'wrong-annotation-prefix' && mistake.key === key,
    )
  const name = key.slice(ANNOTATION_PREFIX.length)
  const row = rowOf(name)
  // With `auth-type` but no `auth-secret`, ingress-nginx answers every request with 503.
  return !row || (row.needs !== undefined && name !== 'auth-type' && nginxAnnotation(ingress, row.needs) === undefined)
}

export function unmodelledAnnotationsOf(object: KubeObject, reader: Reader): readonly UnmodelledSetting[] {
  return Object.entries(object.metadata.annotations ?? {})
    .filter(([key, value]) => !isUnderstood(key, value) && !hasNoEffect(object, key))
    .filter(([key]) => !(object.kind === 'Service' && isForOtherReader(key, reader)))
    .map(([name]) => ({
      type: POD_TARGETS.test(name) ? 'pod-targets' : 'annotation',
      object: objectTitle(object),
      name,
    }))
}
