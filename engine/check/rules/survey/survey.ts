/**
 * Asks the diagnosis what is wrong in the simulated cluster, as `kubefold why` does, and merges its answers with the findings of the
 * rules.
 *
 * The rules and the diagnosis often see the same fault. If the selector of a Service matches no Pod, `no-endpoints` has already reported
 * that, so the diagnosis only adds its root cause to that finding. If no rule has seen a fault, as when a client's password differs from
 * that of its database, it becomes a finding of the rule `not-working`. That happens only if kubefold knows enough to be sure: a password
 * that it has made up proves nothing.
 *
 * This diagnosis of the whole cluster is called a **survey**. Each of its answers is a **chain** of causes, which leads from the symptom to
 * the root cause.
 */

import type { Reporting } from '../../../diagnosis/causes/definition.ts'
import { reportingOf } from '../../../diagnosis/causes/lookup.ts'
import { diagnose } from '../../../diagnosis/diagnose.ts'
import { type Chain, rootOf } from '../../../diagnosis/model/chain.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import type { Installation } from '../../deploy/cluster/installation.ts'
import {
  type InstalledManifests,
  lastLinkInManifests,
  manifestOfLink,
  placeOfChain,
} from '../../deploy/readiness/chain-place.ts'
import { ownCreatorOf, peerCreatorOf } from '../../deploy/setup/absence.ts'
import { failedCallOf } from '../../findings/calls/failed-call.ts'
import { describeDiagnosed, diagnosedBy, namedCauseOf, statementOf } from '../../findings/cluster/diagnosed.ts'
import { MAX_TRACED_WORKLOADS, type NotWorkingCause, notWorkingRule } from '../../findings/cluster/not-working.ts'
import { createFinding } from '../../findings/rule.ts'
import { isKnownToExist, isListedAsAbsent, pipelineCreatorOf } from '../../load/absence/presence.ts'
import { judgeAbsence } from '../../load/absence/verdict.ts'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { locationIn, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { referencesOf } from '../../model/objects/references.ts'
import { isEnabled, lintNamed } from '../lints/lints.ts'

type Options = Installation['options']

/**
 * Whether the finding is about a failed connection to another host than the chain is. A client may have several, each with its own cause.
 */
function isAboutOtherCall(finding: Finding, chain: Chain): boolean {
  const host = failedCallOf(finding)?.address.host
  return (
    host !== undefined &&
    !chain.some(({ cause }) => cause.type === 'app-connection-fails' && cause.address.split(':')[0] === host)
  )
}

/**
 * The findings that probably report the same fault as the chain. The first of these groups that is not empty is taken:
 * 1. those at the field of the root cause,
 * 2. those about an object of the chain, the nearest to the root cause first,
 * 3. those about an object that refers to the object of the root cause.
 */
function findingsAbout(
  chain: Chain,
  candidates: readonly Finding[],
  observed: InstalledManifests,
  { setup }: DeployedCluster,
): readonly Finding[] {
  if (candidates.length === 0) return []
  const place = placeOfChain(observed, chain)
  const atField = candidates.filter((one) => place && placeText(one.place) === placeText(place))
  const { object } = namedCauseOf(rootOf(chain))
  const users = referencesOf(setup.input).flatMap((reference) =>
    targetTitle(reference) === object ? reference.from : [],
  )
  const titles = [...users, ...chain.flatMap((link) => manifestOfLink(observed, link) ?? [])].map(titleOf)
  const ofObjects = titles.map((title) =>
    candidates.filter((one) => one.object === title && !isAboutOtherCall(one, chain)),
  )
  return [...ofObjects, atField].findLast((found) => found.length > 0) ?? []
}

/** Adds the root cause to a finding. Where the definition of the cause asks for it, the finding gets its sentence and its fix too. */
function withRoot(finding: Finding, chain: Chain, { addsDetail, replacesFixOf }: Reporting): Finding {
  const root = rootOf(chain)
  // The text of a failed call already has the sentence of the diagnosis.
  const isShown = addsDetail && !failedCallOf(finding)
  const fix = replacesFixOf?.includes(finding.rule) && describeDiagnosed(diagnosedBy(chain)).fix
  return {
    ...finding,
    ...(fix && { fix }),
    rootCause: namedCauseOf(root),
    ...(isShown && { because: [statementOf(root), ...(finding.because ?? [])] }),
  }
}

/** Whether the simulation has the real facts on which a cause depends, and not ones that kubefold has made up or may have missed. */
function isKnown(needed: Reporting['needs'], namespace: string, deployed: DeployedCluster, options: Options): boolean {
  const { setup, hasInferredNodes, rejected, unvalidated } = deployed
  switch (needed) {
    case 'values':
      return setup.usingPlaceholders.size === 0 && !options.standInFields?.length && !options.isEditedByPipeline
    case 'nodes':
      return !hasInferredNodes
    case 'all-objects': {
      const policies = options.namespacePolicies?.namesInNamespace('NetworkPolicy', namespace) ?? []
      const hasOtherPolicy = policies.some((name) => !setup.input.find('NetworkPolicy', namespace, name))
      const hasOthers = options.isIncomplete || options.neighbours || hasOtherPolicy
      return setup.isClosed === true && !hasOthers && rejected.length + unvalidated.length === 0
    }
    default:
      return needed === 'manifests'
  }
}

/**
 * The cause to report for a Service that has no selector and no endpoints. A person or an operator may write those endpoints, so this is
 * undefined if they are known or assumed to exist in the real cluster.
 */
function absentEndpointsCause(chain: Chain, { setup }: DeployedCluster, options: Options): NotWorkingCause | undefined {
  const { namespace = '', name } = rootOf(chain).object!
  const target = { kind: 'Endpoints', namespace, name }
  const isInFiles = [queriesOf(setup.input), options.neighbours].some(
    (objects) =>
      objects?.has('Endpoints', namespace, name) || objects?.namesInNamespace('EndpointSlice', namespace).length,
  )
  if (isInFiles || isKnownToExist(setup, target) || pipelineCreatorOf(setup, target)) return undefined
  const hasCreator = ['endpoints', 'endpointslices']
    .map((resource) => ({ resource, namespace, names: [name] }))
    .some((sought) => ownCreatorOf(setup, sought) ?? peerCreatorOf(setup, sought, options))
  const mayBeCreated = hasCreator || options.isIncomplete === true
  // A list of the cluster's objects usually omits Endpoints.
  const isKnownAbsent = setup.isSelfContained === true && isListedAsAbsent(setup, target)
  const verdict = judgeAbsence({ hasNearMiss: false, isKnownAbsent, isExpected: !mayBeCreated, mayBeCreated })
  if (verdict === 'assumption') return undefined
  return { ...diagnosedBy(chain), absent: { title: targetTitle(target), isAssumedToExist: verdict === 'warning' } }
}

/** The finding of `not-working` for a fault that no rule has reported. There is none if the user has turned off a lint for that fault. */
function ownFinding(
  chain: Chain,
  { rules, needs }: Reporting,
  observed: InstalledManifests,
  deployed: DeployedCluster,
  options: Options,
): Finding | undefined {
  const root = rootOf(chain)
  const nearest = lastLinkInManifests(observed, chain) ?? root
  const manifest = manifestOfLink(observed, nearest)
  const lints = rules.flatMap((name) => lintNamed(name) ?? [])
  const isTurnedOff = lints.some((lint) => !isEnabled(lint, options.lints ?? []))
  if (!manifest || isTurnedOff || !isKnown(needs, namespaceOf(manifest), deployed, options)) return undefined
  const lacksEndpoints = root.cause.type === 'service-without-selector'
  // A Service outside the manifests is assumed to have EndpointSlices that are managed there too.
  if (lacksEndpoints && nearest !== root) return undefined
  const cause = lacksEndpoints ? absentEndpointsCause(chain, deployed, options) : diagnosedBy(chain)
  return cause && createFinding(notWorkingRule, locationIn(manifest, nearest.field), cause)
}

const isTooLargeToTrace = ({ setup }: DeployedCluster): boolean => setup.input.workloads.length > MAX_TRACED_WORKLOADS

/** If there are too many workloads to trace their connections, returns the assumption that those connections work. */
export function surveyAssumptions(deployed: DeployedCluster): readonly Assumption[] {
  if (!isTooLargeToTrace(deployed)) return []
  const { workloads } = deployed.setup.input
  const subject = `the connections of ${workloads.length} workloads`
  const message = `were not traced from ready Pods, because the limit is ${MAX_TRACED_WORKLOADS} workloads: they were assumed to work unless a lint reports them`
  return [{ topic: 'behavior', subject, message, place: workloads[0]!.manifest.place }]
}

/**
 * Merges the root causes that the diagnosis finds into the findings of the rules. If exactly one finding reports the same fault, it gets
 * the root cause. If none does, a finding of `not-working` may be added. If several do, they stay as they are.
 */
export function withSurvey(
  reported: readonly Finding[],
  deployed: DeployedCluster,
  options: Options,
): readonly Finding[] {
  const findings = [...reported]
  const named = new Set(reported.map(({ rootCause }) => JSON.stringify(rootCause)))
  const skipsReadyPrograms = isTooLargeToTrace(deployed)
  const surveyed = deployed.observed.flatMap((observed) =>
    diagnose(observed.world, { type: 'cluster', skipsReadyPrograms }).map((chain) => ({ chain, observed })),
  )
  for (const { chain, observed } of surveyed) {
    const reporting = reportingOf(rootOf(chain).cause)
    const key = JSON.stringify(namedCauseOf(rootOf(chain)))
    if (!reporting || named.has(key)) continue
    named.add(key)
    const candidates = findings.filter(({ rule }) => reporting.rules.includes(rule))
    const [same, ...others] = findingsAbout(chain, candidates, observed, deployed)
    if (same && !same.rootCause && others.length === 0)
      findings[findings.indexOf(same)] = withRoot(same, chain, reporting)
    const own = !same && ownFinding(chain, reporting, observed, deployed, options)
    if (own) findings.push(own)
  }
  return findings
}
