/**
 * The fields of the Gateway API resources that this controller reads. Their CustomResourceDefinitions are in
 * engine/cluster/presets/manifests/gateway-api.yaml.
 *
 * Upstream: sigs.k8s.io/gateway-api, apis/v1
 */
import type { KubeObject } from '../../api/object.ts'
import type { LabelSelector } from '../../api/selector.ts'
import type { Condition } from '../../api/types.generated.ts'

export const GROUP = 'gateway.networking.k8s.io'
export const CLASSES = `gatewayclasses.${GROUP}`
export const GATEWAYS = `gateways.${GROUP}`
export const ROUTES = `httproutes.${GROUP}`
export const GRANTS = `referencegrants.${GROUP}`

/** The `spec.controllerName` of this controller's GatewayClasses. */
export const CONTROLLER = 'kubefold.example/gateway-controller'

/** An object reference, by default in the same namespace. */
export interface Reference {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string; readonly parametersRef?: Reference }
  readonly status?: { readonly conditions?: readonly Condition[] }
}

export interface Listener {
  readonly name: string
  readonly hostname?: string
  readonly port: number
  readonly protocol: string
  readonly tls?: { readonly certificateRefs?: readonly Reference[] }
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector }
    readonly kinds?: readonly RouteKind[]
  }
}

export interface RouteKind {
  readonly group?: string
  readonly kind: string
}

export interface ListenerStatus {
  readonly name: string
  readonly supportedKinds: readonly RouteKind[]
  readonly attachedRoutes: number
  readonly conditions: readonly Condition[]
}

export interface Gateway extends KubeObject {
  readonly spec: {
    readonly gatewayClassName: string
    readonly listeners: readonly Listener[]
    readonly addresses?: readonly { readonly value?: string }[]
    readonly tls?: unknown
    readonly infrastructure?: {
      readonly labels?: Readonly<Record<string, string>>
      readonly annotations?: Readonly<Record<string, string>>
      readonly parametersRef?: Reference
    }
  }
  readonly status?: {
    readonly addresses?: readonly { readonly type: string; readonly value: string }[]
    readonly conditions?: readonly Condition[]
    readonly listeners?: readonly ListenerStatus[]
  }
}

export interface ParentReference extends Reference {
  readonly sectionName?: string
  readonly port?: number
}

/** A header or query parameter match. */
interface ValueMatch {
  readonly type?: string
  readonly name: string
  readonly value: string
}

export interface RouteMatch {
  readonly path?: { readonly type: string; readonly value: string }
  readonly headers?: readonly ValueMatch[]
  readonly queryParams?: readonly ValueMatch[]
  readonly method?: string
}

export interface HeaderChanges {
  readonly set?: readonly { readonly name: string; readonly value: string }[]
  readonly add?: readonly { readonly name: string; readonly value: string }[]
  readonly remove?: readonly string[]
}

export interface PathChange {
  readonly type: 'ReplaceFullPath' | 'ReplacePrefixMatch'
  readonly replaceFullPath?: string
  readonly replacePrefixMatch?: string
}

export interface Redirect {
  readonly scheme?: string
  readonly hostname?: string
  readonly path?: PathChange
  readonly port?: number
  readonly statusCode?: number
}

/** A RequestMirror filter: a backend that receives a copy of all or some requests. */
export interface Mirror {
  readonly backendRef: BackendReference
  readonly percent?: number
  readonly fraction?: { readonly numerator: number; readonly denominator?: number }
}

export interface CorsFilter {
  readonly allowOrigins?: readonly string[]
  readonly allowCredentials?: boolean
  readonly allowMethods?: readonly string[]
  readonly allowHeaders?: readonly string[]
  readonly exposeHeaders?: readonly string[]
  readonly maxAge?: number
}

export interface Filter {
  readonly type: string
  readonly requestHeaderModifier?: HeaderChanges
  readonly responseHeaderModifier?: HeaderChanges
  readonly requestRedirect?: Redirect
  readonly requestMirror?: Mirror
  readonly cors?: CorsFilter
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: PathChange }
}

export interface BackendReference extends Reference {
  readonly port?: number
  readonly weight?: number
  readonly filters?: readonly Filter[]
}

export interface RouteRule {
  readonly matches?: readonly RouteMatch[]
  readonly filters?: readonly Filter[]
  readonly backendRefs?: readonly BackendReference[]
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string }
}

export interface RouteParentStatus {
  readonly parentRef: ParentReference
  readonly controllerName: string
  readonly conditions: readonly Condition[]
}

export interface HttpRoute extends KubeObject {
  readonly spec: {
    readonly parentRefs?: readonly ParentReference[]
    readonly hostnames?: readonly string[]
    readonly rules?: readonly RouteRule[]
  }
  readonly status?: { readonly parents?: readonly RouteParentStatus[] }
}

export interface ReferenceGrant extends KubeObject {
  readonly spec: {
    readonly from: readonly { readonly group: string; readonly kind: string; readonly namespace: string }[]
    readonly to: readonly { readonly group: string; readonly kind: string; readonly name?: string }[]
  }
}

/** The reason and message of a failing condition. */
export interface ConditionError {
  readonly reason: string
  readonly message: string
}

export const isConditionError = (value: unknown): value is ConditionError =>
  typeof value === 'object' && value !== null && 'reason' in value
