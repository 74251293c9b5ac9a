/**
 * Lints about addresses in a workload's configuration that do not resolve, lack their port, or are blocked by NetworkPolicies. A call is
 * such an address, with the workload that has it.
 */

import type { Ingress, NetworkPolicy, Pod, Service } from '../../../api/types.generated.ts'
import { hostOfService } from '../../../diagnosis/requests/meant-service.ts'
import { isGuessWithoutPort } from '../../../links/addresses/addresses.ts'
import type { ServiceName } from '../../../links/addresses/hosts.ts'
import { memoize } from '../../../std/cache.ts'
import {
  calledService,
  isOwnService,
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
import { findIn } from '../../deploy/calls/inventories.ts'
import { lacksPort } from '../../deploy/calls/listening.ts'
import { predictOutcome } from '../../deploy/calls/outcome.ts'
import { dnsDenialOf } from '../../deploy/calls/policies.ts'
import { connectsInSimulation } from '../../deploy/calls/trace.ts'
import { diagnoseHost, serviceNameOf } from '../../deploy/calls/unknown-host.ts'
import type { HostRemedy } from '../../findings/calls/failed-call.ts'
import { describeFailedCall } from '../../findings/calls/failed-call-text.ts'
import { mayBeMeant, mayExist, unseen, WHAT_EXISTS, withEvidence } from '../../findings/doubts.ts'
import { type ObjectReference, targetTitle } from '../../load/references/edge.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import { possibleCreator } from '../../load/references/operators.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import { hasGuessedPorts } from './image-knowledge.ts'
import { isServiceCertainlyMissing, mayServiceExistElsewhere } from './input/cluster-index.ts'
import { isDummyValue } from './input/dummy-values.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import { applicationManifestsOf } from './input/lint-input.ts'
import { podsOwnedBy } from './input/pods.ts'
import { workloadOf } from './input/received.ts'
import {
  contradictsService,
  isDefinite,
  type MissingService,
  proofAboutAddress,
} from './references/address-evidence.ts'
import { asContradiction, citedProof, isProven, isUnlisted } from './references/verdicts.ts'

/**
 * The calls of every Pod. `certain` holds the objects known to be in the cluster, and `possible` also those that may be. Outside an
 * environment, other folders may belong to other clusters, so they can suppress a finding but never cause one.
 */
const callsIn = memoize((lintInput: IndexedLintInput) => {
  const { neighbours = [], existing = [], unrenderedDeployersIn } = lintInput
  const own = indexManifests(applicationManifestsOf(lintInput))
  // `neighbours` hold the objects of other applications, and `existing` those of `cluster.existing` in the Config.
  // `unrenderedDeployersIn` is set only in an environment, where the neighbours are known to share the cluster.
  const certain = [own, unrenderedDeployersIn ? neighbours : existing].flat()
  const byPod = new Map(
    lintInput.appliedObjects.flatMap(({ pod }) =>
      pod ? [[pod, predictConnections(workloadOf(lintInput, pod), certain)] as const] : [],
    ),
  )
  const all = [...byPod.values()].flat()
  const routed = own.manifests
    .flatMap((manifest) => referencesByNameOf(manifest, 'backend'))
    .map(({ target }) => target)
  const used = new Set([...routed, ...all.flatMap((attempt) => calledService(attempt) ?? [])].map(({ name }) => name))
  return {
    own,
    certain,
    possible: [own, ...neighbours, ...(lintInput.namespacePolicies ? [lintInput.namespacePolicies] : [])],
    byPod,
    all,
    used,
  }
})

/** Whether an address names the Service itself, and not one of its Pods, with this port. */
export const isCalledAt = (lintInput: IndexedLintInput, { metadata }: Service, port: number): boolean =>
  callsIn(lintInput).all.some((attempt) => {
    const called = calledService(attempt)
    const isSame = called?.name === metadata.name && called.namespace === metadata.namespace
    return isSame && attempt.call.port === port && attempt.call.host.split('.')[0] === metadata.name
  })

/** Whether the host resembles no Service of the input. */
const lacksNearMiss = ({ failure }: CallProblem['failedCall']): boolean =>
  failure.type === 'unknown-host' && failure.missingService !== undefined && !failure.remedy

const asLintProblem = ({ place, failedCall }: CallProblem): LintProblem => ({
  ...describeFailedCall(failedCall),
  place,
  doubt:
    lacksNearMiss(failedCall) &&
    mayBeMeant('the address may be a default that is overridden, or belong to a feature that is off'),
  cause: { type: 'failed-call', failedCall },
})

const isIngressHost = (manifests: ManifestIndex, host: string): boolean =>
  host.includes('.') &&
  manifests.all<Ingress>('Ingress').some(({ object }) => object.spec?.rules?.some((rule) => rule.host === host))

/**
 * The Service that an unknown host stands for, unless something else may provide it. `isMalformed`: the Service exists, and only the form
 * of the host is wrong, as in `db.shop.cluster.local`.
 */
function requestedService(
  lintInput: IndexedLintInput,
  { call, outcome }: PredictedConnection,
): (ServiceName & ObjectReference & { readonly isMalformed: boolean }) | undefined {
  if (outcome.type !== 'unknown') return undefined
  const { own, certain } = callsIn(lintInput)
  const requested = serviceNameOf(outcome.host, call.from, certain)
  if (!requested || isIngressHost(own, outcome.host)) return undefined
  const isMalformed = findIn(certain, 'Service', requested.namespace, requested.name) !== undefined
  if (!isMalformed && mayServiceExistElsewhere(lintInput, requested.namespace, requested.name)) return undefined
  return { ...requested, kind: 'Service', group: '', isMalformed }
}

/** The Services that addresses name and the input lacks. */
export const assumedServices = (lintInput: IndexedLintInput): readonly Pick<Assumption, 'subject' | 'place'>[] =>
  callsIn(lintInput).all.flatMap((attempt) => {
    const { isSecret, configValue } = attempt.call
    const target = isGuessWithoutPort(attempt.call) ? undefined : requestedService(lintInput, attempt)
    if (
      !target ||
      target.isMalformed ||
      isUnlisted(lintInput, target) ||
      isDummyValue(lintInput, configValue.manifest, configValue.path)
    )
      return []
    const subject = isSecret ? `the Service in ${configValue.subject}` : targetTitle(target)
    return { subject, place: configValue.manifest.placeOf(configValue.path.map(String)) }
  })

function isSuspect(lintInput: IndexedLintInput, { call, target, diagnosis }: MissingService): boolean {
  const isInEnvironment = lintInput.unrenderedDeployersIn !== undefined
  if (isUnlisted(lintInput, target) && !isGuessWithoutPort(call)) return true
  const isCertain = isInEnvironment && isServiceCertainlyMissing(lintInput, target.namespace, target.name)
  if (call.isAwaited || (isCertain && !call.isGuess)) return true
  // A role or an operator that may create any Service says nothing about this one, so it does not outweigh a near miss.
  const isExcused = !diagnosis?.remedy && possibleCreator(callsIn(lintInput).own, 'services') !== undefined
  // A weaker diagnosis counts only outside an environment.
  return diagnosis !== undefined && (diagnosis.isCertainMistake || !(isInEnvironment || isExcused))
}

/** The Service that proves the mistake comes before any other that resembles the host. */
const remedyOf = (
  { call, target, diagnosis }: MissingService,
  meant: ObjectReference | undefined,
): HostRemedy | undefined =>
  meant && !target.hostname
    ? { type: 'other-host', host: hostOfService(meant, call.from.namespace, call.host) }
    : diagnosis?.remedy

function unknownHostProblems(lintInput: IndexedLintInput, attempt: PredictedConnection): readonly LintProblem[] {
  const { call } = attempt
  const target = requestedService(lintInput, attempt)
  if (!target) return []
  const { certain: inventories, used } = callsIn(lintInput)
  const isUsed = ({ name }: ServiceName): boolean => used.has(name)
  const hasRealNamespaces = lintInput.unrenderedDeployersIn !== undefined
  const diagnosis = diagnoseHost({ call, requested: target, inventories, hasRealNamespaces, isUsed })
  const missing = { call, target, diagnosis, isUsed }
  const proof = target.isMalformed
    ? { hasSlip: !call.isGuess, isKnownAbsent: false }
    : proofAboutAddress(lintInput, missing)
  if (!isProven(proof) && !proof.change && !isSuspect(lintInput, missing)) return []
  const found = asLintProblem(
    unknownHostProblem(
      call,
      target.isMalformed ? undefined : target,
      remedyOf(missing, proof.meant),
      calledService(attempt),
    ),
  )
  const problem: LintProblem = {
    ...found,
    details: [...(found.details ?? []), ...citedProof(lintInput, target, proof)],
    ...(call.isAwaited && { why: 'A container waits for this address, so the Pod does not start without it.' }),
    ...(proof.change && { doubt: undefined }),
  }
  if (isProven(proof)) return [{ ...problem, impact: 'error', doubt: undefined }]
  if (!call.isAwaited) return [problem]
  const doubt = call.isSecret
    ? unseen('something outside the input may create that Service', WHAT_EXISTS)
    : mayExist(targetTitle(target))
  return [{ ...problem, impact: 'error', doubt: withEvidence(doubt) }]
}

/** Whether the simulated Pods can connect after all, because admission or DNS differ from what the manifests show. */
function succeedsAnyway({ lintInput, object, pod }: LintContext, { call, outcome }: PredictedConnection): boolean {
  if (lintInput.isStatic) return false
  const policies = outcome.type === 'blocked' ? outcome.denials.flatMap((denial) => denial.policies) : []
  const port = call.port ?? calledService({ call, outcome })?.object.spec?.ports?.[0]?.port
  const clients = object.kind === 'Pod' ? [pod!] : podsOwnedBy(lintInput.world, object)
  return port !== undefined && connectsInSimulation(lintInput.world, clients, { host: call.host, port }, policies)
}

/**
 * A headless Service need not list a port, because its name resolves to the Pods. So an unlisted port is wrong only if those are known not
 * to listen on it. Peers are left out, because they often use ports that nothing declares.
 */
function closedHeadlessPort(lintInput: IndexedLintInput, attempt: PredictedConnection): readonly LintProblem[] {
  const { call } = attempt
  const { port, protocol = 'TCP' } = call
  const service = calledService(attempt)
  const { clusterIP, selector, ports = [] } = service?.object.spec ?? {}
  if (!service || clusterIP !== 'None' || !selector || port === undefined || protocol !== 'TCP') return []
  const isListed = ports.some((one) => one?.port === port || one?.targetPort === port)
  if (lintInput.isStatic || ports.length === 0 || isListed || !isDefinite(call) || isOwnService(attempt)) return []
  const pods = lintInput.selectPods(service.namespace, { matchLabels: selector })
  const isClosed = (pod: Pod): boolean => !hasGuessedPorts(lintInput, pod) && lacksPort(lintInput.world, pod, port)
  if (pods.length === 0 || !pods.every(isClosed)) return []
  return [asLintProblem(failedConnectionProblem(call, { type: 'unknown-port', service }, callsIn(lintInput).certain))]
}

function wrongAddresses(pod: Pod, context: LintContext): LintResult {
  const { lintInput } = context
  const { byPod, certain } = callsIn(lintInput)
  return (byPod.get(pod) ?? []).flatMap((attempt) => {
    const { call, outcome } = attempt
    if (outcome.type === 'open') return closedHeadlessPort(lintInput, attempt)
    if (outcome.type === 'outside' || outcome.type === 'blocked') return []
    if (outcome.type === 'unknown')
      return unknownHostProblems(lintInput, attempt).filter(() => !succeedsAnyway(context, attempt))
    if (succeedsAnyway(context, attempt)) return []
    const failed = failedConnectionProblem(call, outcome, certain)
    const problem = asLintProblem(failed)
    return contradictsService(lintInput, attempt, failed.failedCall.failure)
      ? asContradiction(problem, lintInput, [outcome.service.manifest])
      : problem
  })
}

/** Whether all policies of these namespaces are known. Input that was not read may hold one that allows the connection. */
const knowsPolicies = (lintInput: IndexedLintInput, policies: readonly NetworkPolicy[]): boolean =>
  !lintInput.hasUnreadInput &&
  policies.every(({ metadata }) => !lintInput.unrenderedDeployersIn?.(metadata.namespace ?? '').length)

/**
 * Reports that NetworkPolicies block the Pod's DNS lookups. The application's own policies with egress rules are left
 * to the lint `blocked-dns`.
 */
function blockedLookups(lintInput: IndexedLintInput, attempts: readonly PredictedConnection[]): readonly CallProblem[] {
  const { own, certain, possible } = callsIn(lintInput)
  // A container may never read an address that it loads in bulk, as with envFrom, so such a call counts only if it would succeed.
  const first =
    attempts.find((attempt) => calledService(attempt) && !attempt.call.configValue.isLoadedInBulk) ??
    attempts.find(({ outcome }) => outcome.type === 'open')
  const denial = first && dnsDenialOf(first.call.from, possible) && dnsDenialOf(first.call.from, certain)
  const isReported = ({ metadata: { namespace = '', name }, spec }: NetworkPolicy): boolean =>
    Boolean(spec.egress?.length && own.find('NetworkPolicy', namespace, name))
  if (!denial || denial.policies.some(isReported) || !knowsPolicies(lintInput, denial.policies)) return []
  return [blockedLookupProblem(first.call, denial, certain)]
}

function blockedConnections(pod: Pod, context: LintContext): LintResult {
  const { lintInput } = context
  const { byPod, all, certain, possible } = callsIn(lintInput)
  const attempts = byPod.get(pod) ?? []
  const blocked = attempts.flatMap((attempt) => {
    const { call, outcome } = attempt
    if (outcome.type !== 'blocked' || !outcome.denials.every(({ policies }) => knowsPolicies(lintInput, policies)))
      return []
    const mayStillConnect =
      predictOutcome(call, possible).type !== 'blocked' ||
      isUsedByOtherWorkload(attempt, all) ||
      succeedsAnyway(context, attempt)
    if (mayStillConnect) return []
    // In self-contained files, no other policy allows it.
    const isProvenBlocked = lintInput.isSelfContained && isDefinite(call)
    return {
      ...asLintProblem(failedConnectionProblem(call, outcome, certain)),
      impact: isProvenBlocked ? 'error' : 'warning',
    } as const
  })
  return [...blocked, ...blockedLookups(lintInput, attempts).map(asLintProblem)]
}

/**
 * The lints that test the addresses in the configuration of each workload.
 *
 * The lack of a finding does not prove that a connection works:
 * - An address that matches no Service is reported only with evidence of a mistake, or if a GitOps environment has
 *   workloads in the namespace that it names. Otherwise its Service is listed as an assumption. Public hosts, IP
 *   addresses and Services that an operator may create are never reported.
 * - A connection counts as allowed if the manifests cannot decide it: with `hostNetwork`, an `ipBlock` with a large
 *   private range, a namespace outside the files, or the policies of Cilium and Calico.
 * - If several workloads get an address from one ConfigMap, it is enough that one of them can reach it.
 *
 * A blocked connection may be intended, so it is a warning, and an error only with `--self-contained`. Even then it
 * stays a warning if another value may override the address, or if the workload has no replicas. Unless a container
 * waits for the address, it also stays a warning if the value only resembles an address, or if it is a short host name
 * among other text in a mounted file.
 *
 * A wrong port after a short host name in a mounted file is only a warning, because the file may hold a default. So is
 * a URL whose default port the Service lacks. If the address worked before the change, `--base` makes either an error.
 */
export const ADDRESSES: Lints = {
  'unknown-service-address': {
    subject: 'Pod',
    description:
      'An environment variable, an argument or a mounted file holds an address that the Pod cannot reach. Either the host name does not resolve, or it names a Service that does not have the port in the address.',
    why: 'The application cannot connect to this address.',
    fix: 'Correct the address, or add the Service.',
    field: 'spec',
    check: wrongAddresses,
  },
  'blocked-connection': {
    subject: 'Pod',
    description:
      'A workload is configured to connect to an address, but NetworkPolicies block the connection or the DNS lookup of that address.',
    why: 'The packets are dropped, so the application times out.',
    fix: 'Add a rule that allows the connection.',
    field: 'spec',
    check: blockedConnections,
  },
}
