/** An edge of the graph of links: a field of one object that names another object, or that selects objects by label. */
import type { FieldPath } from '../api/pod-template.ts'
import type { LabelSelector } from '../api/selector.ts'

export interface ObjectReference {
  readonly kind: string
  /** Undefined if the kind may be in any API group. */
  readonly group?: string | undefined
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

/** A value in an object, such as the name of a port, a container or a key, with the path of its field. */
export interface FieldValue<Value = string> {
  readonly value: Value
  readonly path: FieldPath
}

/** A number or a name. */
export type Port = number | string

/**
 * What the target is to the source. `dependency` is what Pods, claims and Ingresses cannot work without; `credentials` is the same for a
 * custom resource; `webhook` is a Service that the API server calls, and `call` one that a workload calls.
 */
export type ReferencePurpose =
  | 'backend'
  | 'ca-source'
  | 'call'
  | 'credentials'
  | 'dependency'
  | 'governing-service'
  | 'issuer'
  | 'middleware'
  | 'parent'
  | 'role'
  | 'scale-target'
  | 'subject'
  | 'volume'
  | 'webhook'

export interface NameEdge {
  readonly purpose: ReferencePurpose
  /** The field that holds the name. */
  readonly path: FieldPath
  readonly target: ObjectReference
  /** The port that is used, if the target is a Service or a Gateway. */
  readonly port?: FieldValue<Port> | undefined
  /** For a call, if the address specifies a protocol. */
  readonly protocol?: 'TCP' | 'UDP' | undefined
  /** The listener that is used, if the target is a Gateway. */
  readonly listener?: FieldValue | undefined
  /** The containers that are named, if the target is a workload. */
  readonly containers?: readonly FieldValue[]
  /** The keys that are read, if the target is a ConfigMap or a Secret. */
  readonly keys?: readonly FieldValue[]
  /** For a backend, the hosts and paths at which clients reach it: `shop.example.com/api`. */
  readonly hostsAndPaths?: readonly string[]
  /** For a backend of an Ingress, the host that its rule states. */
  readonly host?: string | undefined
  /** For a backend, the paths of its rule. */
  readonly urlPaths?: readonly string[]
  /** For a dependency such as a pull Secret, whose absence does not itself keep Pods from starting. */
  readonly podsStartWithoutIt?: true
  /** The source works without the target. */
  readonly isOptional?: boolean | undefined
}

/** A target port of a Service, or a port that a monitor scrapes. */
export interface SelectedPort extends FieldValue<Port> {
  readonly of: 'Service' | 'container'
}

export interface SelectorEdge {
  readonly purpose: 'endpoints' | 'budget' | 'policy' | 'monitor'
  /** The field that holds the selector. */
  readonly path: FieldPath
  readonly kind: 'Pod' | 'Service'
  /** Undefined for all namespaces. */
  readonly namespaces: readonly string[] | undefined
  readonly selector: LabelSelector
  readonly ports?: readonly SelectedPort[]
}

export type ObjectEdge = NameEdge | SelectorEdge

export const isByName = <Edge extends ObjectEdge>(edge: Edge): edge is Extract<Edge, NameEdge> => 'target' in edge

/** `Service default/web`, `ClusterRole view` */
export const targetTitle = ({ kind, namespace, name }: ObjectReference): string =>
  `${kind} ${namespace && `${namespace}/`}${name}`
