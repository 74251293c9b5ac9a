/** Asks the diagnosis why an object is not ready, and adds what only the checker knows: images and static calls. */

import { type ContainerWithPath, containersOf } from '../../../api/pod-template.ts'
import type { Container, ContainerStatus } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import type { Cause } from '../../../diagnosis/model/cause.ts'
import { type Chain, rootOf } from '../../../diagnosis/model/chain.ts'
import { workloadReference } from '../../../diagnosis/model/pod-owner.ts'
import { referenceTo, type Subject } from '../../../diagnosis/model/subject.ts'
import { diagnosisPart } from '../../../diagnosis/part.ts'
import {
  type Explanation,
  hasExitedWithError,
  lastTerminationOf,
  statusesOf,
} from '../../../diagnosis/readiness/pod-problems.ts'
import type { UnreadyState } from '../../../diagnosis/readiness/unready-state.ts'
import { type Symptom, symptomsIn } from '../../../diagnosis/reports/symptoms.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { isNumericNonRoot, publishedImageOf } from '../../../images/registry/published-images.ts'
import { unique } from '../../../std/lists.ts'
import { diagnosedBy, namedCauseOf } from '../../findings/cluster/diagnosed.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import type { RootCause, RootCauseWithEvidence, UnpullableImage } from '../../findings/cluster/root-cause.ts'
import { platformNames, type UnusableImage } from '../../findings/cluster/unusable-image.ts'
import { createFinding } from '../../findings/rule.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import type { Finding, FindingLocation, Place } from '../../model/findings/finding.ts'
import { storeAddressOf } from '../../model/objects/applied-manifest.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { CallProblem } from '../calls/call-problems.ts'
import { type InstalledManifests, placeOfChain } from './chain-place.ts'

/** An object whose Pods are not ready in the simulated cluster. */
export interface PodFailure {
  readonly manifest: Manifest
  readonly explanation: Explanation
  /** The state of the cluster that `explanation` describes, if its Pods have been deleted since. */
  readonly world?: World
  /** For a Pod that was ready at first, the cluster once it has had the time to fail again. To the diagnosis, one restart is no fault. */
  readonly afterRepeat?: () => World
}

/** An object that did not become ready in a first installation. */
export interface ReadinessFailure extends PodFailure {
  readonly state: UnreadyState
}

/** A failure that follows from what the registry says about the image. */
function unusableImageCause(
  container: Container,
  status: ContainerStatus,
  { symptoms }: Explanation,
  images: ImageSettings,
): UnusableImage | undefined {
  const published = publishedImageOf(images, container)
  if (published?.type !== 'found') return undefined
  const subject = { container: container.name, image: container.image }
  const waitsFor = symptomsIn(status.state?.waiting?.message ?? '')
  if (waitsFor.has('no-platform') || (symptoms.has('exec-format') && lastTerminationOf(status)?.exitCode))
    return { ...subject, type: 'no-platform', platforms: platformNames(published.platforms) }
  if (waitsFor.has('no-command')) return { ...subject, type: 'no-command' }
  const user = published.platforms.flatMap(({ config }) => config?.user ?? []).find((one) => !isNumericNonRoot(one))
  return waitsFor.has('image-user') && user !== undefined ? { ...subject, type: 'image-user', user } : undefined
}

interface CauseAtPlace {
  readonly cause: RootCause
  readonly place: Place | undefined
}

function imageFault(workload: Workload, explanation: Explanation, images: ImageSettings): CauseAtPlace | undefined {
  const failing = explanation.pods.flatMap(statusesOf).filter(({ ready, restartCount }) => !ready || restartCount > 0)
  for (const { container, path } of containersOf(workload)) {
    const { name, image } = container
    const status = failing.find((one) => one.name === name)
    if (!status) continue
    const imageClass = classifyImage(image ?? '', images, container)
    const cause: UnpullableImage | UnusableImage | undefined =
      imageClass.type === 'unavailable'
        ? { type: 'unpullable-image', container: name, image, unavailability: imageClass.cause }
        : unusableImageCause(container, status, explanation, images)
    if (cause) return { cause, place: locationIn(workload.manifest, [...path, 'image']).place }
    if (hasExitedWithError(status)) break
  }
  return undefined
}

/** Why a container cannot reach an address in its command, if it cannot. */
export type BlockedCallOf = (workload: Workload, placed: ContainerWithPath) => CallProblem | undefined

/** The hosts in a container's command that may belong to a part of the input that was not read. */
export type UnreadHostsOf = (workload: Workload, placed: ContainerWithPath) => readonly string[]

/** The containers that run and are not ready. */
function waitingContainers(workload: Workload, { pods }: Explanation): readonly ContainerWithPath[] {
  const running = pods.flatMap(statusesOf).filter(({ ready, state }) => !ready && state?.running)
  return containersOf(workload).filter(({ container }) => running.some(({ name }) => name === container.name))
}

export interface FailureContext extends InstalledManifests {
  readonly images: ImageSettings
  /** Everything in the cluster is known, so nothing else can end a wait. */
  readonly isClosed?: boolean | undefined
  /** `cluster.nodeLabels` has decided the labels of the nodes. */
  readonly hasListedLabels?: boolean
  readonly blockedCallOf?: BlockedCallOf
  readonly unreadHostsOf?: UnreadHostsOf | undefined
}

function blockedCall(workload: Workload, explanation: Explanation, context: FailureContext): CauseAtPlace | undefined {
  const [call] = waitingContainers(workload, explanation).flatMap((one) => context.blockedCallOf?.(workload, one) ?? [])
  return call && { cause: { type: 'blocked-call', failedCall: call.failedCall }, place: call.place }
}

/** The real cluster is assumed to serve metrics. */
const NO_EXPLANATION: readonly Cause['type'][] = ['unknown', 'autoscaler-lacks-metrics-api']

/** A workload looks healthy between two failures, so the Pod that failed and its history are asked too. */
function chainOfFailure(
  { manifest, explanation, afterRepeat }: PodFailure,
  { world, applied }: InstalledManifests,
): Chain | undefined {
  const own = applied.findLast((one) => titleOf(one.manifest) === titleOf(manifest))
  const [pod] = explanation.pods
  const objects = [own && referenceTo(storeAddressOf(own).resource, own.object), pod && workloadReference(pod)]
  const isOverdue = !afterRepeat
  const subjects = objects.flatMap((object): Subject[] => (object ? [{ type: 'object', object, isOverdue }] : []))
  if (pod && statusesOf(pod).some(({ restartCount }) => restartCount > 0))
    subjects.push({ type: 'history', pod: workloadReference(pod), question: 'restarted' })
  return subjects
    .flatMap((subject) => diagnosisPart().diagnose(world, subject))
    .find((chain) => diagnosisPart().isFault(chain) && !NO_EXPLANATION.includes(rootOf(chain).cause.type))
}

/** These say what a Pod or a Job waits for. That it waits in vain is at most a guess. */
const WAITS: readonly Cause['type'][] = [
  'container-hook-running',
  'init-container-keeps-running',
  'job-held-by-sidecar',
  'job-never-ends',
  'probe-delayed',
]

const PROGRAM_GAPS: readonly Cause['type'][] = ['gap-in-program', 'gap-reported']

const SOLVED_BY_OTHER_NODES: readonly Symptom[] = [
  'insufficient-resources',
  'too-many-pods',
  'node-affinity',
  'untolerated-taint',
  'pod-affinity',
  'pod-anti-affinity',
  'topology-spread',
  'host-port',
]

function probesUnstatedPort(cause: Cause, workload: Workload, images: ImageSettings): boolean {
  if (cause.type !== 'probe-wrong-port') return false
  const container = containersOf(workload).find((one) => one.container.name === cause.container)?.container
  const image = container && classifyImage(container.image ?? '', images, container)
  return image?.type === 'described' && image.rule.listens !== undefined
}

const requiresUnlistedLabel = (chain: Chain, { hasListedLabels = false }: FailureContext): boolean =>
  hasListedLabels && rootOf(chain).cause.type === 'no-node-with-label'

export interface LocatedRootCause {
  readonly location: FindingLocation
  readonly cause: RootCauseWithEvidence
  readonly chain: Chain | undefined
}

/** @param workload The manifest as a workload. Undefined for an object without Pods, such as a Service. */
export function findRootCause(
  failure: PodFailure,
  workload: Workload | undefined,
  context: FailureContext,
): LocatedRootCause {
  const { manifest, explanation, world = failure.afterRepeat?.() ?? context.world } = failure
  const { because: evidence, isStuck, symptoms } = explanation
  // Only the last state shows that a Job has passed its deadline.
  const chain = chainOfFailure(failure, { ...context, world }) ?? chainOfFailure(failure, context)
  const located = (cause: RootCauseWithEvidence, place = manifest.placeOf([])): LocatedRootCause => ({
    location: { place, object: titleOf(manifest) },
    cause,
    chain,
  })
  const isWaiting = !chain || !isStuck
  const known =
    workload &&
    (imageFault(workload, explanation, context.images) ?? (isWaiting && blockedCall(workload, explanation, context)))
  if (known) return located({ ...known.cause, evidence }, known.place)
  if (!chain) return located({ type: isStuck ? 'unexplained' : 'may-be-slow', evidence, isUndecided: !isStuck })
  const diagnosed = diagnosedBy(chain)
  const mayEnd = !isStuck && (!context.isClosed || WAITS.includes(diagnosed.type))
  const isUndecided = mayEnd || PROGRAM_GAPS.includes(diagnosed.type)
  const dependsOnNodes =
    chain.some(({ cause }) => cause.type === 'pod-has-no-node') &&
    SOLVED_BY_OTHER_NODES.some((one) => symptoms.has(one))
  const dependsOnStatedPorts =
    workload !== undefined && probesUnstatedPort(rootOf(chain).cause, workload, context.images)
  const needsUnlistedLabel = requiresUnlistedLabel(chain, context)
  return located(
    { ...diagnosed, evidence, isUndecided, dependsOnNodes, dependsOnStatedPorts, needsUnlistedLabel },
    placeOfChain({ ...context, world }, chain),
  )
}

/** Undefined if nothing suggests that the Pods wait. An init container that does not end does, even if its command shows no host. */
function awaitedHosts(
  workload: Workload,
  explanation: Explanation,
  unreadHostsOf: UnreadHostsOf,
): readonly string[] | undefined {
  const waiting = waitingContainers(workload, explanation)
  const hosts = unique(waiting.flatMap((placed) => unreadHostsOf(workload, placed)))
  return hosts.length > 0 || waiting.some(({ path }) => path.includes('initContainers')) ? hosts : undefined
}

function notReadyFinding(failure: ReadinessFailure, workload: Workload | undefined, context: FailureContext): Finding {
  const { location, cause, chain } = findRootCause(failure, workload, context)
  const { manifest, explanation, state } = failure
  const { unreadHostsOf } = context
  const mayWait = workload && unreadHostsOf && cause.isUndecided && cause.type !== 'probe-delayed'
  const unreadHosts = mayWait && awaitedHosts(workload, explanation, unreadHostsOf)
  if (unreadHosts)
    return createFinding(notReadyRule, locationIn(manifest), {
      type: 'may-be-slow',
      evidence: cause.evidence,
      state,
      unreadHosts,
    })
  const finding = {
    ...createFinding(notReadyRule, location, { ...cause, state }),
    ...(chain && { rootCause: namedCauseOf(rootOf(chain)) }),
  }
  if (cause.type !== 'blocked-call') return finding
  const unexplained = createFinding(notReadyRule, location, { type: 'unexplained', evidence: [], state })
  return {
    ...finding,
    formerIdentity: { rule: finding.rule, object: titleOf(manifest), baselineId: baselineIdOf(unexplained) },
  }
}

/** Leaves out the clients of a workload that is reported for the same root cause. */
export function notReadyFindings(
  failures: readonly ReadinessFailure[],
  workloads: readonly Workload[],
  context: FailureContext,
): readonly Finding[] {
  const byTitle = new Map(workloads.map((workload) => [titleOf(workload.manifest), workload]))
  const findings = failures.map((failure) => notReadyFinding(failure, byTitle.get(titleOf(failure.manifest)), context))
  const atFault = findings.filter(
    ({ object, rootCause, isInconclusive }) => object === rootCause?.object && !isInconclusive,
  )
  const repeats = ({ rootCause }: Finding): boolean =>
    atFault.some((one) => one.object === rootCause?.object && one.rootCause?.type === rootCause?.type)
  return findings.filter((finding) => atFault.includes(finding) || !repeats(finding))
}
