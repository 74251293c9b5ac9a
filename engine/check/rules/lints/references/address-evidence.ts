/**
 * Collects the evidence that a failing address breaks its workload. Kubernetes does not read an address, and the program may not either,
 * so it takes more than for other links.
 */

import { containersOf } from '../../../../api/pod-template.ts'
import type { Service } from '../../../../api/types.generated.ts'
import { COMMON_PORTS } from '../../../../diagnosis/requests/meant-service.ts'
import { PROFILES } from '../../../../images/products/profiles.ts'
import { profileOfPorts } from '../../../../images/products/recognize.ts'
import { isGuessWithoutPort } from '../../../../links/addresses/addresses.ts'
import type { ServiceName } from '../../../../links/addresses/hosts.ts'
import { isVariantOfName } from '../../../../links/names/near-misses.ts'
import { isOwnService, type PredictedConnection } from '../../../deploy/calls/attempts.ts'
import { connectionsOfContainer, type ExpectedConnection } from '../../../deploy/calls/calls.ts'
import type { Inventories } from '../../../deploy/calls/inventories.ts'
import { predictOutcome } from '../../../deploy/calls/outcome.ts'
import { serviceBackends } from '../../../deploy/calls/resolve.ts'
import type { HostDiagnosis } from '../../../deploy/calls/unknown-host.ts'
import type { CallFailure } from '../../../findings/calls/failed-call.ts'
import { changeOfTarget, formerVersionOf } from '../../../load/absence/link-change.ts'
import { slippedTarget } from '../../../load/absence/slipped-target.ts'
import type { ObjectReference } from '../../../load/references/edge.ts'
import { lookupIn } from '../../../load/references/lookup.ts'
import type { ManifestIndex } from '../../../model/objects/inventory.ts'
import type { DecodedManifest, Workload } from '../../../model/objects/workload.ts'
import type { LintInput } from '../input/lint-input.ts'
import { containerPortsOf } from './ports.ts'
import { isUnlisted, type ProofOfMistake } from './verdicts.ts'
import { lookupsOf } from './view.ts'

/** Whether the text is certainly an address, and a running container gets it as it is written. */
export const isDefinite = ({ isGuess, isAwaited, configValue, from }: ExpectedConnection): boolean =>
  (!isGuess || isAwaited === true) && from.maxReplicas > 0 && !configValue.mayBeReplaced

const addressOf = ({ host, port }: ExpectedConnection): string => `${host}:${port}`

/** The Services that the same setting reached in the base, at this address or at one that it no longer has. */
function formerServicesOf({ changedObjects }: LintInput, call: ExpectedConnection): readonly ObjectReference[] {
  const manifest = changedObjects && formerVersionOf(changedObjects, call.from.manifest)
  const formerWorkload = manifest && lookupIn(changedObjects.before).workloadOf(manifest)
  if (!formerWorkload) return []
  const callsOfSetting = (workload: Workload, objects: Inventories): readonly ExpectedConnection[] =>
    containersOf(workload)
      .flatMap((placed) => connectionsOfContainer(workload, placed, objects))
      .filter(({ configValue }) => configValue.subject === call.configValue.subject)
  const former = callsOfSetting(formerWorkload, changedObjects.before)
  const current = callsOfSetting(call.from, changedObjects.after).map(addressOf)
  const unchanged = former.filter((one) => addressOf(one) === addressOf(call))
  return (unchanged.length > 0 ? unchanged : former.filter((one) => !current.includes(addressOf(one))))
    .map((one) => predictOutcome(one, changedObjects.before))
    .flatMap((outcome) => (outcome.type === 'open' ? outcome.service : []))
}

/** For an address that names a Service, but a port or a Pod that the Service lacks: whether that is known to fail. */
export function contradictsService(lintInput: LintInput, attempt: PredictedConnection, failure: CallFailure): boolean {
  const { call, outcome } = attempt
  if (outcome.type === 'node-dns') return isDefinite(call)
  // Lists of peers often name more Pods than there are, but no number of replicas helps if the StatefulSet has another Service.
  if (failure.type === 'unknown-pod') return isDefinite(call) && failure.statefulSet?.usesService === false
  if (outcome.type !== 'unknown-port' || isOwnService(attempt)) return false
  // The program may add a port of its own to a URL that has none.
  const hasOwnPort = !call.defaultPortScheme || isPortOfServer(call.port)
  return (isDefinite(call) && hasOwnPort) || formerServicesOf(lintInput, call).length > 0
}

/** Whether the port is that of a database, a cache or a broker. */
const isPortOfServer = (port: number | undefined): boolean => port !== undefined && profileOfPorts([port]) !== undefined

const SERVER_WORDS = ['db', 'database', ...PROFILES.flatMap(({ clients, words }) => (clients ? words : []))]

/** Whether the host or its variable is named after a database, a cache or a broker. */
const namesServer = ({ host, configValue }: ExpectedConnection): boolean =>
  `${host} ${configValue.key}`
    .toLowerCase()
    .split(/[^a-z]+/)
    .some((word) => SERVER_WORDS.includes(word))

export interface MissingService {
  readonly call: ExpectedConnection
  readonly target: ObjectReference & ServiceName
  readonly diagnosis: HostDiagnosis | undefined
  readonly isUsed: (service: ObjectReference) => boolean
}

/**
 * Working applications keep addresses of features that are off. One counts as needed if a container waits for it, if it is that of a
 * database or the like, or if the files have a workload or a Service that it seems to be meant for.
 */
function isNeeded({ call, target, diagnosis }: MissingService, inventory: ManifestIndex): boolean {
  const { port, isAwaited } = call
  if (isAwaited || diagnosis?.remedy || isPortOfServer(port) || (isDefinite(call) && namesServer(call))) return true
  const hasPort = ({ object }: DecodedManifest<Service>): boolean =>
    object.spec?.ports?.some((one) => one?.port === port) === true
  const services = inventory.allInNamespace<Service>('Service', target.namespace)
  if (isDefinite(call) && !COMMON_PORTS.includes(port ?? 0) && services.some(hasPort)) return true
  const selected = new Set(services.flatMap((service) => serviceBackends(service, [inventory])))
  const lacksService = (workload: Workload): boolean =>
    !selected.has(workload) && isVariantOfName(workload.name, target.name) && containerPortsOf(workload).length > 0
  return inventory.selected(target.namespace, {}).some(lacksService)
}

export function proofAboutAddress(
  lintInput: LintInput,
  missing: MissingService,
): ProofOfMistake & { readonly meant?: ObjectReference | undefined } {
  const { call, target, isUsed } = missing
  const { inventory, slipSearch } = lookupsOf(lintInput)
  const { changedObjects } = lintInput
  const meant = slippedTarget({ from: call.from.manifest, target, purpose: 'call' }, { ...slipSearch, isUsed })
  const change = changedObjects && changeOfTarget(changedObjects, target, formerServicesOf(lintInput, call))
  const isHost = !isGuessWithoutPort(call) || (namesServer(call) && missing.diagnosis?.remedy !== undefined)
  const isAddress = isHost && !call.configValue.mayBeReplaced
  return {
    hasSlip: isAddress && meant !== undefined,
    meant,
    change,
    isKnownAbsent: isAddress && isUnlisted(lintInput, target) && isNeeded(missing, inventory),
  }
}
