/** An Ingress controller or a Gateway, described in the same terms: where it listens, and its rules for one request. */
import type { HttpRequest } from '#engine/std/http.ts'

export interface BackendRef {
  /** `NAMESPACE/NAME` of the Service. */
  readonly service: string
  readonly port: string
  /** Set if the rule has several backends. */
  readonly weight?: number
  /** The reason of the route's condition `ResolvedRefs`, if that is false. */
  readonly refusal?: string
  /** Whether a ReferenceGrant permits the reference. Set if the Service is in another namespace than the route. */
  readonly isGranted?: boolean
}

export interface Condition {
  readonly type: 'host' | 'path' | 'other'
  readonly text: string
  /** The type of a path. */
  readonly note?: string
  readonly isMet: boolean
}

export interface Rule {
  /** Such as `Ingress shop`. */
  readonly owner: string
  readonly namespace: string
  /** Empty for a default backend. */
  readonly conditions: readonly Condition[]
  readonly backends: readonly BackendRef[]
  /** Why the proxy does not use the rule: the class of an Ingress, or the reason of a route's condition `Accepted`. */
  readonly ignored: string | undefined
  readonly isChosen: boolean
}

export interface Proxy {
  /** The name of the Gateway. Undefined for an Ingress controller. */
  readonly gateway: string | undefined
  /** The Gateway's namespace, and `allowedRoutes.namespaces.from` of the listener that gets the request. */
  readonly listener?: { readonly namespace: string; readonly allowedRoutes: string }
  /** The IngressClass of an Ingress controller. */
  readonly className?: string | undefined
  /** For HTTPS, the Secret that an Ingress names for the host. */
  readonly secret?: { readonly name: string; readonly exists: boolean } | undefined
  /** Undefined if no controller has given it an address. */
  readonly entry: { readonly address: string; readonly port: number } | undefined
  readonly rules: readonly Rule[]
}

export interface Asked {
  readonly host: string
  /** The port of the URL, if it has one. */
  readonly port: number | undefined
  readonly request: HttpRequest
}
