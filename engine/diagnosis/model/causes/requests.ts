/** Why a request fails, and what is wrong with a Service, an Ingress, a Gateway, a route or a NetworkPolicy. */

import type { PolicyType } from '../../../api/types.generated.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { NearObject } from '../near-object.ts'
import type { ObjectReference } from '../subject.ts'

type Of<Type extends string, Values> = Readonly<{ type: Type } & Values>

/** Selectors and labels are written as kubectl prints them: `app=web,tier=front`. */
export type ServiceCause =
  | Of<'service-no-endpoints', { service: string }>
  | Of<'service-selector-mismatch', { service: string; wanted: string; pod: string; labels: string }>
  | Of<'service-selects-nothing', { service: string; selector: string; namespace: string; otherNamespace?: string }>
  | Of<
      'service-selects-foreign-pod',
      { service: string; selector: string; pod: string; owner?: ObjectReference; intendedPod: string; label?: string }
    >
  | Of<'service-without-selector', { service: string }>
  | Of<'service-endpoint-unused', { service: string; slice: string; address: string }>
  | Of<'service-backend-scaled-to-zero', { service: string; kind: string; name: string }>
  | Of<'service-port-unknown', { service: string; port: number; ports: readonly number[]; forwardingPort?: number }>
  | Of<'service-headless-port', { service: string; port: number; targetPort: number }>
  | Of<'service-wrong-protocol', { service: string; port: number; protocol: string }>
  | Of<'service-target-port-closed', { service: string; port: number; pod: string; listening: readonly number[] }>
  | Of<'service-target-port-undeclared', { service: string; portName: string; pod: string; names: readonly string[] }>
  | Of<'service-local-traffic-policy', { service: string; policy: string; node: string }>
  | Of<'load-balancer-pending', { service: string }>
  | Of<'load-balancer-provisioning', { service: string }>

/** `meant` is the host that would resolve to the Service that was probably meant. */
export type NameCause =
  | Of<'name-not-resolved', { host: string; pod: string }>
  | Of<'dns-server-unreachable', { pod: string; nameserver: string }>
  | Of<'name-of-no-service', { host: string; name: string; namespace: string; similar?: string; meant?: string }>
  | Of<'name-of-pod', { host: string; name: string; namespace: string; meant?: string }>
  | Of<
      'name-in-other-namespace',
      { host: string; name: string; namespace: string; otherNamespace: string; meant: string }
    >
  | Of<'name-malformed', { host: string; service: string; fullName: string }>
  | Of<'name-of-no-pod', { host: string; service: string; hostname: string }>
  | Of<'name-under-other-service', { host: string; service: string; statefulSet: string; serviceName: string }>
  | Of<'headless-service-missing', { statefulSet: string; service: string }>
  | Of<'dns-policy-skips-cluster-dns', { pod: string; dnsPolicy: string; hostNetwork: boolean }>
  | Of<'dns-search-domains-missing', { pod: string; host: string }>
  | Of<'corefile-does-not-answer', { host: string; service: string }>
  | Of<'host-outside-cluster', { host: string }>
  | Of<'host-unknown-to-workstation', { host: string }>
  /** `node` is absent for the workstation. */
  | Of<'reachable-only-in-cluster', { host: string; node?: string }>

/** What admits a denied connection: another rule in a policy that exists, or a new policy. */
export type PolicyAddition =
  | { readonly type: 'rule'; readonly namespace: string; readonly policy: string; readonly rule: JsonObject }
  | { readonly type: 'policy'; readonly policy: JsonObject }

export interface PodPort {
  readonly port: number
  /** `TCP` or `UDP` */
  readonly protocol: string
}

interface Admission {
  readonly isDns: boolean
  /** Absent if one of the Pods has no label by which a policy could select it. */
  readonly addition?: PolicyAddition
  /** The client is no Pod, or its address was translated. */
  readonly isFromAddress?: boolean
}

export interface Blocked {
  policy: string
  direction: PolicyType
  /** Absent if no connection was asked about. */
  admission?: Admission
  /** The peer that is meant, such as `to[1]`, if its rule has several. */
  peer?: string
}

/**
 * `policies` are all that isolate the Pod. `from` and `to` are Pods or addresses, and `client` and `server` the workloads of those Pods.
 */
export type BlockedConnectionCause = Of<
  'policy-blocks-connection',
  Blocked & {
    policies: readonly string[]
    from: string
    to: string
    port: string
    client?: ObjectReference
    server?: ObjectReference
  }
>

/** `pod` is at the other end than the Pod that the policy selects. A port is written as `53/UDP`. */
export type NetworkPolicyCause =
  | BlockedConnectionCause
  | Of<'policy-allows-other-port', Blocked & { port: string; allowed: readonly string[]; isServicePort: boolean }>
  | Of<'policy-peer-labels-differ', Blocked & { selector: string; pod: string; labels: string }>
  | Of<'policy-namespace-labels-differ', Blocked & { selector: string; namespace: string; missingKey?: string }>
  | Of<'policy-peer-in-other-namespace', Blocked & { pod: string; namespace: string }>
  | Of<'policy-label-not-on-pods', { policy: string; selector: string; kind: string; name: string }>
  | Of<'policy-selector-mismatch', { policy: string; wanted: string; pod: string; labels: string }>
  | Of<'policy-selects-nothing', { policy: string; selector: string; namespace: string }>

/** An Ingress, an HTTPRoute or a Gateway. */
interface Router {
  kind: string
  name: string
}

export type RoutingCause =
  | Of<'routed-to-service', Router & { service: string }>
  | Of<
      'route-backend-missing',
      Router & { service: string; namespace: string; services: readonly string[]; near: NearObject | undefined }
    >
  | Of<'route-backend-port-unknown', Router & { service: string; port: string; ports: readonly string[] }>
  | Of<'route-class-unknown', Router & { className?: string; classes: readonly string[] }>
  | Of<'route-controller-missing', Router>
  | Of<'route-controller-down', Router>
  | Of<'route-certificate-missing', Router & { secret: string; namespace: string; near: NearObject | undefined }>
  | Of<'route-reference-not-granted', Router & { target: string; targetKind: string; namespace: string }>
  | Of<'route-host-unknown', { host: string; hosts: readonly string[] }>
  | Of<'route-path-unknown', Router & { path: string; paths: readonly string[] }>
  | Of<'route-path-not-served', Router & { path: string; sent: string; served: string }>
  | Of<'route-wrong-backend-protocol', Router & { served: 'HTTP' | 'HTTPS' }>
  | Of<'ingress-body-too-large', { name: string; limit: string; bytes: number | undefined }>
  | Of<'ingress-source-refused', { name: string; ranges: readonly string[] }>
  | Of<'ingress-password-required', { name: string; secret: string }>
  | Of<'ingress-auth-secret-unusable', { name: string; error: string }>
  | Of<'route-parent-missing', { route: string; gateway: string; namespace: string; gateways: readonly string[] }>
  | Of<'route-listener-unknown', { route: string; gateway: string; listeners: readonly string[] }>
  | Of<'route-namespace-not-allowed', { route: string; gateway: string; namespace: string }>
  | Of<'route-hostname-not-allowed', { route: string; gateway: string; hostnames: readonly string[] }>
  | Of<'route-condition-false', Router & { reason: string; message: string }>

export type ConnectionCause =
  | Of<'pod-port-closed', { pod: string; port: number; listening: readonly number[] }>
  | Of<'pod-port-on-loopback', { pod: string; container: string; port: number }>
  | Of<'node-port-closed', { node: string; port: number; nodePort?: number; service?: string }>
  | Of<'local-port-closed', { port: number }>
  | Of<'port-forwarded', { port: number; pod: string; podPort: number }>
  | Of<'address-unused', { address: string }>
  | Of<'packets-lost', { address: string; port: number }>
  /** `tunnel` is what the rule sees if the overlay network carries the connection: `8472/UDP`. */
  | Of<'packets-dropped-by-firewall', { node: string; port: number; tunnel?: string }>
  | Of<'service-rules-updating', { address: string }>
  | Of<'large-packets-lost', { from: string; to: string }>
  | Of<'packets-lost-in-partition', { from: string; to: string }>
  | Of<'upstream-request-fails', { pod: string; upstream: string }>
  /** `addresses` are those that the host has now. */
  | Of<'upstream-address-stale', { pod: string; host: string; address: string; addresses: readonly string[] }>
  | Of<'upstream-name-not-qualified', { pod: string; host: string; fullName: string }>
  | Of<'request-wrong-scheme', { pod: string; port: number; served: 'HTTP' | 'HTTPS' }>
  | Of<'http-error-status', { pod: string; path: string; status: number }>
  | Of<'request-url-invalid', { url: string }>

export const SERVER_LIMITS = ['cpu-saturated', 'workers-busy', 'too-many-connections', 'hung', 'slow-server'] as const

/** What the running traffic and the customers of the course's shop meet. */
export type ClientCause =
  | Of<'traffic-fails', { url: string; percent: number }>
  | Of<'server-cannot-keep-up', { limit: (typeof SERVER_LIMITS)[number] }>
  | Of<'shop-visit-fails', unknown>
  | Of<'shop-without-cluster-ip', { alias: string | undefined }>
  | Of<'shop-runs-other-program', { pod: string; image: string }>

export type RequestCause = ClientCause | ServiceCause | NameCause | NetworkPolicyCause | RoutingCause | ConnectionCause
