/** Writes the message, the details and the fix for a call that fails. A host or a port that comes from a Secret is never shown. */
import { unique } from '../../../std/lists.ts'
import { joinNames } from '../wording.ts'
import { type BlockingPolicies, nearMissDetails, policyFixText } from './blocking-policies.ts'
import type { CallAddress, CallFailure, FailedCall, HostRemedy } from './failed-call.ts'

export interface FailedCallText {
  readonly message: string
  readonly details: readonly string[]
  readonly fix: string | undefined
}

interface FailureText {
  /** The clause that follows the address. */
  readonly clause: string
  readonly details?: readonly string[]
  readonly fix: string | undefined
}

type FailureOfType<Type extends CallFailure['type']> = Extract<CallFailure, { readonly type: Type }>

function callAddressText({ host, port, defaultPortScheme, isSecret }: CallAddress): string {
  if (isSecret) return 'an address from a Secret'
  return port === undefined || defaultPortScheme ? `"${host}"` : `"${host}:${port}"`
}

function hostRemedyText(remedy: HostRemedy): string {
  switch (remedy.type) {
    case 'other-host':
      return `Did you mean "${remedy.host}"?`
    case 'add-headless-service':
      return `Add the headless Service "${remedy.service}", which StatefulSet "${remedy.statefulSet}" names in spec.serviceName.`
    case 'add-service':
      return `Add a Service "${remedy.workload}" that selects the Pods of ${remedy.kind} "${remedy.workload}".`
    case 'keep-service':
      return `Keep ${remedy.service}, or change the address too.`
  }
}

function unknownHostText({ missingService, remedy }: FailureOfType<'unknown-host'>, address: CallAddress): FailureText {
  const fix = remedy && hostRemedyText(remedy)
  if (!missingService || address.isSecret) return { clause: 'which does not resolve', fix }
  const { namespace, name } = missingService
  return { clause: `which does not resolve: there is no Service ${namespace}/${name}`, fix }
}

function requestedPortText({ port, defaultPortScheme, isSecret }: CallAddress): string {
  if (isSecret) return 'such port'
  return defaultPortScheme ? `port ${port} (the default of ${defaultPortScheme})` : `port ${port}`
}

function unknownPortText(failure: FailureOfType<'unknown-port'>, address: CallAddress): FailureText {
  const { service, servicePorts, forwardingPort } = failure
  const offered = unique(
    servicePorts.map(({ port, protocol }) => (protocol === 'TCP' ? `${port}` : `${port}/${protocol}`)),
  )
  const alternatives = offered.length > 0 ? `, only ${joinNames(offered)}` : ''
  const fix =
    forwardingPort === undefined || address.isSecret
      ? 'Use a port of the Service, or add this port to it.'
      : `Use port ${forwardingPort}. ${address.port} is the targetPort, on which only the Pods listen.`
  return { clause: `but ${service} has no ${requestedPortText(address)}${alternatives}`, fix }
}

function unknownPodFix({ statefulSet, serviceName }: FailureOfType<'unknown-pod'>): string {
  if (!statefulSet) return 'Name the Service, or a Pod of a StatefulSet whose spec.serviceName it is.'
  const { name, replicas, usesService } = statefulSet
  return usesService
    ? `Name an existing Pod, or raise the replicas of StatefulSet "${name}", which has ${replicas}.`
    : `Use the Service in spec.serviceName of StatefulSet "${name}", or set that field to "${serviceName}".`
}

function policiesAllowText({ policies }: BlockingPolicies): string {
  const verb = policies.length > 1 ? 'allow' : 'allows'
  return `${joinNames(unique(policies).map((key) => `NetworkPolicy ${key}`))} ${verb}`
}

function blockedConnectionText({ backend, podPorts, blockedBy }: FailureOfType<'blocked'>): FailureText {
  const denials = blockedBy.map((blocking) => {
    const traffic = blocking.direction === 'Egress' ? 'egress to it' : 'ingress from this workload'
    return `${policiesAllowText(blocking)} no ${traffic}`
  })
  const clause = `but ${denials.join(', and ')}`
  if (podPorts.length === 0) return { clause, fix: `Add a rule that allows the connection to ${backend}.` }
  const ports = joinNames(podPorts.map(({ port, protocol }) => `${port}/${protocol}`))
  return {
    clause,
    details: [
      `The connection goes to ${backend} on ${ports}. Policies see the port of the Pod, not that of the Service.`,
      ...blockedBy.flatMap(nearMissDetails),
    ],
    fix: policyFixText(blockedBy),
  }
}

function callFailureText(failure: CallFailure, address: CallAddress): FailureText {
  switch (failure.type) {
    case 'unknown-host':
      return unknownHostText(failure, address)
    case 'unknown-external-name':
      return {
        clause: `but the externalName of ${failure.service} does not resolve`,
        fix: 'Correct its spec.externalName.',
      }
    case 'unknown-port':
      return unknownPortText(failure, address)
    case 'unknown-pod':
      return { clause: `but ${failure.service} has no Pod of that host name`, fix: unknownPodFix(failure) }
    case 'untranslated-port':
      return {
        clause: `but that name resolves to the Pods of ${failure.service}, which listen on port ${failure.targetPort}`,
        fix: `Use port ${failure.targetPort}. Only a cluster IP translates a port to its targetPort.`,
      }
    case 'closed-target-port':
      return {
        clause: `but ${failure.service} forwards to port ${failure.targetPort}, on which its Pods do not listen`,
        fix: 'Set the targetPort of the Service to the port on which its Pods listen.',
      }
    case 'node-dns':
      return {
        clause: "but the Pod uses its node's DNS server, which does not know Services",
        fix: failure.isHostNetwork ? 'Set dnsPolicy: ClusterFirstWithHostNet.' : 'Set dnsPolicy: ClusterFirst.',
      }
    case 'blocked':
      return blockedConnectionText(failure)
    case 'blocked-lookup':
      return {
        clause: `but ${policiesAllowText(failure.blockedBy)} no egress to DNS (port 53)`,
        details: nearMissDetails(failure.blockedBy),
        fix: policyFixText([failure.blockedBy]),
      }
  }
}

export function describeFailedCall({ setting, setsOnlyPort, line, address, failure }: FailedCall): FailedCallText {
  const { clause, details = [], fix } = callFailureText(failure, address)
  const verb = setsOnlyPort ? 'sets the port of' : 'names'
  const lineDetails = line === undefined ? [] : [`The address is on line ${line} of this value.`]
  return {
    message: `${setting} ${verb} ${callAddressText(address)}, ${clause}`,
    details: [...lineDetails, ...details],
    fix,
  }
}
