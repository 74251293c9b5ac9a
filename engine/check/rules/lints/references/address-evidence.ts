/**
 * Collects the evidence that a failing address breaks its workload. Kubernetes does not read an address, and the program may not either,
 * so it takes more than for other links.
 */

import { profileOfPorts } from '../../../../images/products/recognize.ts'
import { isOwnService, type PredictedConnection, predictConnections } from '../../../deploy/calls/attempts.ts'
import type { ExpectedConnection } from '../../../deploy/calls/calls.ts'
import type { HostDiagnosis } from '../../../deploy/calls/unknown-host.ts'
import { changeOfTarget, formerVersionOf } from '../../../load/absence/link-change.ts'
import { slippedTarget } from '../../../load/absence/slipped-target.ts'
import type { ObjectReference } from '../../../load/references/edge.ts'
import { lookupIn } from '../../../load/references/lookup.ts'
import type { LintInput } from '../input/lint-input.ts'
import { isUnlisted, type ProofOfMistake } from './verdicts.ts'
import { lookupsOf } from './view.ts'

/** Whether the text is certainly an address, and the container gets it as it is written. */
const isDefinite = ({ isGuess, configValue }: ExpectedConnection): boolean => !isGuess && !configValue.mayBeReplaced

/** What the same setting of the same workload reached before the change. */
function formerCallsOf(
  { changedObjects }: LintInput,
  { from, configValue }: ExpectedConnection,
): readonly PredictedConnection[] {
  const manifest = changedObjects && formerVersionOf(changedObjects, from.manifest)
  const workload = manifest && lookupIn(changedObjects.before).workloadOf(manifest)
  const attempts = workload ? predictConnections(workload, changedObjects.before) : []
  return attempts.filter(({ call }) => call.configValue.subject === configValue.subject)
}

const addressOf = ({ host, port }: ExpectedConnection): string => `${host}:${port}`

/** The Services that the setting reached in the base, at this address or at one that it no longer has. */
function formerServicesOf(
  lintInput: LintInput,
  call: ExpectedConnection,
  attempts: readonly PredictedConnection[],
): readonly ObjectReference[] {
  const former = formerCallsOf(lintInput, call)
  const current = attempts.map((one) => addressOf(one.call))
  const unchanged = former.filter((one) => addressOf(one.call) === addressOf(call))
  const predecessors = unchanged.length > 0 ? unchanged : former.filter((one) => !current.includes(addressOf(one.call)))
  return predecessors.flatMap(({ outcome }) => (outcome.type === 'open' ? outcome.service : []))
}

/**
 * For an address that names a Service, but a port or a Pod that the Service lacks: whether that is known to fail.
 * @param attempts All calls of the workload.
 */
export function contradictsService(
  lintInput: LintInput,
  attempt: PredictedConnection,
  attempts: readonly PredictedConnection[],
): boolean {
  const { call, outcome } = attempt
  // Lists of peers often name more Pods than there are, and a program may listen on a port that it does not declare.
  if (outcome.type !== 'unknown-port' || isOwnService(attempt)) return false
  // The program may add a port of its own to a URL that has none.
  const hasOwnPort = !call.defaultPortScheme || isPortOfServer(call.port)
  return (isDefinite(call) && hasOwnPort) || formerServicesOf(lintInput, call, attempts).length > 0
}

/** Whether the port is that of a database, a cache or a broker. */
const isPortOfServer = (port: number | undefined): boolean => port !== undefined && profileOfPorts([port]) !== undefined

export interface MissingService {
  readonly call: ExpectedConnection
  readonly target: ObjectReference
  readonly diagnosis: HostDiagnosis | undefined
  /** All calls of the workload. */
  readonly attempts: readonly PredictedConnection[]
  readonly isUsed: (service: ObjectReference) => boolean
}

/**
 * Working applications keep addresses of features that are off. One counts as needed if a container waits for it, if it is that of a
 * database or the like, or if the files have a workload or a Service that it seems to be meant for.
 */
const isNeeded = ({ call, diagnosis }: MissingService): boolean =>
  call.isAwaited === true || diagnosis?.remedy !== undefined || (isDefinite(call) && isPortOfServer(call.port))

export function proofAboutAddress(lintInput: LintInput, missing: MissingService): ProofOfMistake {
  const { call, target, attempts, isUsed } = missing
  const { inventory, others } = lookupsOf(lintInput)
  const { changedObjects } = lintInput
  const link = { from: call.from.manifest, target, purpose: 'call' } as const
  const change = changedObjects && changeOfTarget(changedObjects, target, formerServicesOf(lintInput, call, attempts))
  // A single word under a key such as ENDPOINT may be no host at all.
  const isAddress = !call.configValue.mayBeReplaced && (!call.isGuess || call.port !== undefined)
  return {
    hasSlip: isAddress && slippedTarget(link, { application: inventory, others, isUsed }) !== undefined,
    change,
    isKnownAbsent: isAddress && isUnlisted(lintInput, target) && isNeeded(missing),
  }
}
