/** Reports the fault that the diagnosis finds at its place in a manifest, and adds what only the checker knows: images and static calls. */

import { type ContainerWithPath, containersOf } from '../../../api/pod-template.ts'
import type { Container, ContainerStatus } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import type { FaultAtField } from '../../../diagnosis/readiness/container-fault.ts'
import { type Explanation, lastTerminationOf, statusesOf } from '../../../diagnosis/readiness/pod-problems.ts'
import type { UnreadyState } from '../../../diagnosis/readiness/unready-state.ts'
import { delayedProbeOf, workloadFault } from '../../../diagnosis/readiness/workload-fault.ts'
import { symptomsIn } from '../../../diagnosis/reports/symptoms.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { isNumericNonRoot, publishedImageOf } from '../../../images/registry/published-images.ts'
import { unique } from '../../../std/lists.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import type { RootCauseWithEvidence, UnpullableImage } from '../../findings/cluster/root-cause.ts'
import { platformNames, type UnusableImage } from '../../findings/cluster/unusable-image.ts'
import { createFinding } from '../../findings/rule.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { baselineIdOf } from '../../model/baseline-id.ts'
import type { Finding, FindingLocation } from '../../model/finding.ts'
import { locationIn, titleOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { Workload } from '../../model/workload.ts'
import type { CallProblem } from '../calls/call-problems.ts'

/** An object whose Pods are not ready in the simulated cluster. */
export interface PodFailure {
  readonly manifest: Manifest
  readonly explanation: Explanation
  /** The state of the cluster that `explanation` describes, if its Pods have been deleted since. */
  readonly world?: World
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

function imageFault(
  container: Container,
  status: ContainerStatus,
  explanation: Explanation,
  images: ImageSettings,
): FaultAtField<UnpullableImage | UnusableImage> | undefined {
  const { name, image } = container
  const imageClass = classifyImage(image ?? '', images, container)
  const fault =
    imageClass.type === 'unavailable'
      ? ({ type: 'unpullable-image', container: name, image, unavailability: imageClass.cause } as const)
      : unusableImageCause(container, status, explanation, images)
  return fault && { fault, path: ['image'] }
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

const firstBlockedCall = (
  workload: Workload,
  explanation: Explanation,
  blockedCallOf: BlockedCallOf,
): CallProblem | undefined =>
  waitingContainers(workload, explanation).flatMap((placed) => blockedCallOf(workload, placed) ?? [])[0]

export interface LocatedRootCause {
  readonly location: FindingLocation
  readonly cause: RootCauseWithEvidence
}

/** @param workload The manifest as a workload. Undefined for an object without Pods, such as a Service. */
export function findRootCause(
  { manifest, explanation }: PodFailure,
  workload: Workload | undefined,
  images: ImageSettings,
  blockedCallOf?: BlockedCallOf,
): LocatedRootCause {
  const evidence = explanation.because
  const found =
    workload &&
    workloadFault(workload, explanation, (container, status) => imageFault(container, status, explanation, images))
  if (found) return { location: locationIn(manifest, found.path), cause: { ...found.fault, evidence } }
  const location = locationIn(manifest)
  const call = workload && blockedCallOf && firstBlockedCall(workload, explanation, blockedCallOf)
  if (call)
    return {
      location: { ...location, place: call.place },
      cause: { type: 'blocked-call', failedCall: call.failedCall, evidence },
    }
  const delayed = workload && !explanation.isStuck && delayedProbeOf(workload, explanation)
  if (delayed)
    return {
      location: locationIn(manifest, delayed.path),
      cause: { type: 'may-be-slow', delayedProbe: delayed.fault, evidence },
    }
  return { location, cause: { type: explanation.isStuck ? 'unexplained' : 'may-be-slow', evidence } }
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

export function notReadyFinding(
  failure: ReadinessFailure,
  workload: Workload | undefined,
  images: ImageSettings,
  blockedCallOf: BlockedCallOf,
  unreadHostsOf?: UnreadHostsOf,
): Finding {
  const { location, cause } = findRootCause(failure, workload, images, blockedCallOf)
  const mayWait = workload && unreadHostsOf && cause.type === 'may-be-slow' && !cause.delayedProbe
  const unreadHosts = mayWait ? awaitedHosts(workload, failure.explanation, unreadHostsOf) : undefined
  const finding = createFinding(notReadyRule, location, {
    ...cause,
    state: failure.state,
    ...(unreadHosts && { unreadHosts }),
  })
  if (cause.type !== 'blocked-call') return finding
  const unexplained = createFinding(notReadyRule, location, { type: 'unexplained', evidence: [], state: failure.state })
  return {
    ...finding,
    formerIdentity: { rule: finding.rule, object: titleOf(failure.manifest), baselineId: baselineIdOf(unexplained) },
  }
}
