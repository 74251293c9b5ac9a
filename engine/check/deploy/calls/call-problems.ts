/** Turns the predicted failure of a call into the data that a finding reports, and finds the place of its address. */
import type { Service } from '../../../api/types.generated.ts'
import { forwardingPortOf, ordinalIn } from '../../../diagnosis/requests/meant-service.ts'
import type { EndDecision } from '../../../diagnosis/requests/policies/denials.ts'
import { denialChain } from '../../../diagnosis/requests/policies/near-miss.ts'
import type { ServiceName } from '../../../links/addresses/hosts.ts'
import { blockingPoliciesOf } from '../../findings/calls/blocking-policies.ts'
import type { CallFailure, FailedCall, HostRemedy } from '../../findings/calls/failed-call.ts'
import type { Place } from '../../model/findings/finding.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import type { ExpectedConnection } from './calls.ts'
import type { Inventories } from './inventories.ts'
import type { ConnectionOutcome } from './outcome.ts'
import { endsNear } from './policies.ts'
import { serviceBackends } from './resolve.ts'

export interface CallProblem {
  readonly place: Place
  readonly failedCall: FailedCall
}

/** The host names a Service, but the connection fails. */
type FailedOutcome = Exclude<ConnectionOutcome, { readonly type: 'open' | 'outside' | 'unknown' }>

/** A problem with the port points at the port, which may be in another variable than the host. */
export function callProblem(call: ExpectedConnection, failure: CallFailure): CallProblem {
  const isAboutPort = failure.type === 'unknown-port' || failure.type === 'untranslated-port'
  const { configValue, line } = (isAboutPort && call.portSource) || call
  const { host, port, defaultPortScheme, isSecret } = call
  return {
    place: configValue.manifest.placeOf(configValue.path.map(String)),
    failedCall: {
      setting: configValue.subject,
      setsOnlyPort: configValue !== call.configValue,
      line,
      address: { host, port, defaultPortScheme, isSecret },
      failure,
      ...(call.isAwaited && { isAwaited: true }),
    },
  }
}

/** @param alias The ExternalName Service through which the call reaches the unknown host. */
export function unknownHostProblem(
  call: ExpectedConnection,
  missing: ServiceName | undefined,
  remedy: HostRemedy | undefined,
  alias: DecodedManifest<Service> | undefined,
): CallProblem {
  if (alias) return callProblem(call, { type: 'unknown-external-name', service: titleOf(alias.manifest) })
  const missingService = missing && { namespace: missing.namespace, name: missing.name }
  return callProblem(call, { type: 'unknown-host', missingService, remedy })
}

export function blockedLookupProblem(
  call: ExpectedConnection,
  denial: EndDecision,
  inventories: Inventories,
): CallProblem {
  const [blockedBy] = blockingPoliciesOf([denialChain(denial)], () => endsNear([denial], inventories))
  return callProblem(call, { type: 'blocked-lookup', blockedBy: blockedBy! })
}

function callFailureOf(call: ExpectedConnection, outcome: FailedOutcome, inventories: Inventories): CallFailure {
  const service = titleOf(outcome.service.manifest)
  switch (outcome.type) {
    case 'blocked':
      return {
        type: 'blocked',
        backend: titleOf(outcome.backend.manifest),
        podPorts: outcome.isPortSecret ? [] : outcome.ports,
        blockedBy: blockingPoliciesOf(
          outcome.denials.map((denial) => denialChain(denial, outcome.ports)),
          () => endsNear(outcome.denials, inventories),
        ),
      }
    case 'unknown-port': {
      const ports = (outcome.service.object.spec?.ports ?? []).filter(Boolean)
      const servicePorts = ports.map(({ port, protocol = 'TCP' }) => ({ port, protocol }))
      return { type: 'unknown-port', service, servicePorts, forwardingPort: forwardingPortOf(ports, call.port) }
    }
    case 'unknown-pod': {
      const serviceName = outcome.service.name
      const owner = serviceBackends(outcome.service, inventories).find(
        (backend) => ordinalIn(backend, outcome.hostname) !== undefined,
      )
      const statefulSet = owner && {
        name: owner.name,
        replicas: owner.replicas,
        usesService: controllerSpecOf(owner.object).serviceName === serviceName,
      }
      return { type: 'unknown-pod', service, serviceName, statefulSet }
    }
    case 'untranslated-port':
      return { type: 'untranslated-port', service, targetPort: outcome.targetPort }
    case 'node-dns':
      return { type: 'node-dns', isHostNetwork: Boolean(call.from.spec.hostNetwork) }
  }
}

export const failedConnectionProblem = (
  call: ExpectedConnection,
  outcome: FailedOutcome,
  inventories: Inventories,
): CallProblem => callProblem(call, callFailureOf(call, outcome, inventories))
