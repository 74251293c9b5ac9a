/** Finds the calls that work before a change and fail after it, although the caller still has the same address. */
import {
  calledService,
  isUsedByOtherWorkload,
  type PredictedConnection,
  predictConnections,
} from '../../deploy/calls/attempts.ts'
import {
  blockedLookupProblem,
  type CallProblem,
  failedConnectionProblem,
  unknownHostProblem,
} from '../../deploy/calls/call-problems.ts'
import type { Inventories } from '../../deploy/calls/inventories.ts'
import { dnsDenialOf } from '../../deploy/calls/policies.ts'
import { connectionClosedRule } from '../../findings/changes/connection-closed.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { ConnectionChange } from '../../model/results/change-result.ts'
import { DNS } from './endpoints.ts'
import { type DesiredState, objectTitle } from './revision.ts'

export interface ClosedCall {
  readonly connection: ConnectionChange
  readonly finding: Finding
}

interface PredictedCalls {
  readonly inventories: Inventories
  readonly attempts: readonly PredictedConnection[]
}

function predictCalls({ manifests }: DesiredState): PredictedCalls {
  const inventory = indexManifests(manifests)
  return {
    inventories: [inventory],
    attempts: inventory.workloads.flatMap((workload) => predictConnections(workload, [inventory])),
  }
}

const callerAndAddress = ({ call }: PredictedConnection): string =>
  `${titleOf(call.from.manifest)} ${call.host}:${call.port}`

/** `end` describes the destination of the call. */
function closedCallFor(
  { call }: PredictedConnection,
  problem: CallProblem,
  end: Pick<ConnectionChange, 'to' | 'ports' | 'cause'>,
): ClosedCall {
  const { place, failedCall } = problem
  const from = titleOf(call.from.manifest)
  return {
    connection: { change: 'closed', from, ...end, usedBy: call.configValue.subject },
    finding: createFinding(connectionClosedRule, { place, object: from }, { type: 'failed-call', failedCall }),
  }
}

/** Empty if the call still works. */
function callIfClosed(
  attempt: PredictedConnection,
  earlier: PredictedConnection,
  { inventories, attempts }: PredictedCalls,
): readonly ClosedCall[] {
  const { call, outcome } = attempt
  // `outside`: the name is resolved by something that the manifests do not describe, so nothing shows that the call fails.
  if (outcome.type === 'open' || outcome.type === 'outside') return []
  if (outcome.type === 'blocked') {
    const ports = outcome.isPortSecret ? [] : outcome.ports.map(({ port, protocol }) => `${port}/${protocol}`)
    const end = { to: titleOf(outcome.backend.manifest), ports, cause: objectTitle(outcome.denials[0]!.policies[0]!) }
    // Workloads that load the same ConfigMap get all its addresses, so one that another of them reaches may not be meant for this one.
    return isUsedByOtherWorkload(attempt, attempts)
      ? []
      : [closedCallFor(attempt, failedConnectionProblem(call, outcome, inventories), end)]
  }
  const service = calledService(earlier)!
  const to = titleOf(service.manifest)
  const problem =
    outcome.type === 'unknown'
      ? unknownHostProblem(call, service, { type: 'keep-service', service: to }, outcome.alias)
      : failedConnectionProblem(call, outcome, inventories)
  // The port is not shown if the address comes from a Secret.
  const ports = call.port === undefined || call.isSecret ? [] : [`${call.port}/${call.protocol ?? 'TCP'}`]
  return [closedCallFor(attempt, problem, { to, ports })]
}

export function closedCalls(before: DesiredState, after: DesiredState): readonly ClosedCall[] {
  const old = predictCalls(before)
  const working = old.attempts.filter(
    ({ call, outcome }) => outcome.type === 'open' && !dnsDenialOf(call.from, old.inventories),
  )
  if (working.length === 0) return []
  const earlier = new Map(working.map((attempt) => [callerAndAddress(attempt), attempt]))
  const next = predictCalls(after)
  const lasting = next.attempts.filter((attempt) => earlier.has(callerAndAddress(attempt)))
  // A blocked DNS lookup is reported once for each workload, at its first call.
  const firstCalls = new Map(lasting.toReversed().map((attempt) => [attempt.call.from, attempt]))
  const lookups = [...firstCalls.values()].flatMap((attempt) => {
    const denial = dnsDenialOf(attempt.call.from, next.inventories)
    if (!denial) return []
    const end = { to: DNS, ports: ['53/UDP', '53/TCP'], cause: objectTitle(denial.policies[0]!) }
    return [closedCallFor(attempt, blockedLookupProblem(attempt.call, denial, next.inventories), end)]
  })
  const connections = lasting.flatMap((attempt) => callIfClosed(attempt, earlier.get(callerAndAddress(attempt))!, next))
  return [...lookups, ...connections]
}

/** Adds the closed calls, and marks the connections that they use. */
export function withClosedCalls(
  changes: readonly ConnectionChange[],
  calls: readonly ClosedCall[],
): readonly ConnectionChange[] {
  const endsOf = ({ change, from, to }: ConnectionChange): string => `${change} ${from} ${to}`
  const listed = new Map(changes.map((change) => [endsOf(change), change]))
  const used = new Map(
    calls.map(({ connection }) => [endsOf(connection), { ...connection, ...listed.get(endsOf(connection)) }]),
  )
  return [...used.values(), ...changes.filter((change) => !used.has(endsOf(change)))]
}
