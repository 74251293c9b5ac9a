/** An edge of the graph of references: a field of one manifest that names another object, or that selects objects by label. */
import type { LabelSelector } from '../../api/selector.ts'
import type { FieldPath } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'

export interface Target {
  readonly kind: string
  /** Undefined if the kind may be in any API group. */
  readonly group?: string | undefined
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

/** A part of the target that an edge depends on, with the field that names it. */
export interface Part<Value = string> {
  readonly value: Value
  readonly path: FieldPath
}

/** A number or a name. */
export type Port = number | string

/**
 * What the target is to the source. `dependency` is what Pods, claims and Ingresses cannot work without; `credentials` is the same for a
 * custom resource; `webhook` is a Service that the API server calls, and `call` one that a workload calls.
 */
export type Purpose =
  | 'backend'
  | 'ca-source'
  | 'call'
  | 'credentials'
  | 'dependency'
  | 'governing-service'
  | 'issuer'
  | 'parent'
  | 'role'
  | 'scale-target'
  | 'subject'
  | 'webhook'

export interface NamedEdge {
  readonly from: Manifest
  readonly purpose: Purpose
  /** The field that holds the name. */
  readonly path: FieldPath
  readonly target: Target
  /** The port that is used, if the target is a Service or a Gateway. */
  readonly port?: Part<Port> | undefined
  /** The listener that is used, if the target is a Gateway. */
  readonly listener?: Part | undefined
  /** The containers that are named, if the target is a workload. */
  readonly containers?: readonly Part[]
  /** The keys that are read, if the target is a Secret. */
  readonly keys?: readonly Part[]
  /** For a backend, the hosts and paths at which clients reach it: `shop.example.com/api`. */
  readonly entries?: readonly string[]
  /** For a call: NetworkPolicies drop the connection or its DNS lookup. */
  readonly isBlocked?: true
  /** The source works without the target. */
  readonly isOptional?: boolean | undefined
}

export interface ScrapedPort extends Part<Port> {
  readonly of: 'Service' | 'container'
}

export interface SelectorEdge {
  readonly from: Manifest
  readonly purpose: 'endpoints' | 'budget' | 'policy' | 'monitor'
  /** The field that holds the selector. */
  readonly path: FieldPath
  readonly kind: 'Pod' | 'Service'
  /** Undefined for all namespaces. */
  readonly namespaces: readonly string[] | undefined
  readonly selector: LabelSelector
  readonly ports?: readonly ScrapedPort[]
}

export type Edge = NamedEdge | SelectorEdge

/** `Service default/web`, `ClusterRole view` */
export const targetTitle = ({ kind, namespace, name }: Target): string =>
  `${kind} ${namespace && `${namespace}/`}${name}`
