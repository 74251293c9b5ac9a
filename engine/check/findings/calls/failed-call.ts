/**
 * The data of a call that fails: the address, the setting that names it, and the reason. The lints about addresses and the rules
 * `not-ready` and `connection-closed` report it. Objects are given by their titles, such as `Service shop/db`.
 */
import type { PodPort } from '../../../diagnosis/causes/requests/network-policies.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { BlockingPolicies } from './blocking-policies.ts'

export interface CallAddress {
  readonly host: string
  readonly port: number | undefined
  /** The URL scheme that implies the port, if the address has none. */
  readonly defaultPortScheme: string | undefined
  /** The host or the port comes from a Secret, so neither may be shown. */
  readonly isSecret: boolean
}

/** What would probably make a host resolve. */
export type HostRemedy =
  | { readonly type: 'other-host'; readonly host: string }
  | { readonly type: 'add-headless-service'; readonly service: string; readonly statefulSet: string }
  | { readonly type: 'add-service'; readonly kind: string; readonly workload: string }
  | { readonly type: 'keep-service'; readonly service: string }

export type CallFailure =
  | {
      readonly type: 'unknown-host'
      /** The Service that the host stands for, unless it exists and the host is malformed. */
      readonly missingService: { readonly namespace: string; readonly name: string } | undefined
      readonly remedy: HostRemedy | undefined
    }
  | { readonly type: 'unknown-external-name'; readonly service: string }
  | {
      readonly type: 'unknown-port'
      readonly service: string
      readonly servicePorts: readonly PodPort[]
      /** The port of the Service whose targetPort the call uses. */
      readonly forwardingPort: number | undefined
    }
  | {
      readonly type: 'unknown-pod'
      readonly service: string
      readonly serviceName: string
      /** The StatefulSet after which the Pod is named. `usesService`: its spec.serviceName is this Service. */
      readonly statefulSet:
        | { readonly name: string; readonly replicas: number; readonly usesService: boolean }
        | undefined
    }
  /** The host resolves to the Pods themselves, so the port of the Service is not translated to its targetPort. */
  | { readonly type: 'untranslated-port'; readonly service: string; readonly targetPort: number }
  | { readonly type: 'closed-target-port'; readonly service: string; readonly targetPort: number }
  /** The Pod uses the DNS server of its node, which does not know Services. */
  | { readonly type: 'node-dns'; readonly isHostNetwork: boolean }
  | {
      readonly type: 'blocked'
      readonly backend: string
      /** Empty if the port is secret. */
      readonly podPorts: readonly PodPort[]
      readonly blockedBy: readonly BlockingPolicies[]
    }
  /** NetworkPolicies block the DNS lookup of the host. */
  | { readonly type: 'blocked-lookup'; readonly blockedBy: BlockingPolicies }

export interface FailedCall {
  /** The variable, argument or file that has the address. */
  readonly setting: string
  /** The setting has only the port, and another one has the host. */
  readonly setsOnlyPort: boolean
  /** The line of the address, in a value of several lines. */
  readonly line: number | undefined
  readonly address: CallAddress
  readonly failure: CallFailure
  /** A container runs a loop until the call succeeds. */
  readonly isAwaited?: true
}

export interface FailedCallCause {
  readonly type: 'failed-call'
  readonly failedCall: FailedCall
}

/** The call that a finding reports, whichever rule it has. Undefined if the cause is masked to hide the value of a Secret. */
export const failedCallOf = ({ cause }: Finding): FailedCall | undefined =>
  cause.type === 'failed-call' && !cause.isMasked ? (cause as FailedCallCause).failedCall : undefined
