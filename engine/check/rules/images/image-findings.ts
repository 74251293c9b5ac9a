/**
 * Compares each Pod template with what `--fetch-images` learned from the registries: whether each image exists, and its
 * platforms, user, command and ports. This finds what no simulated Pod has shown: with `--static`, for a CronJob,
 * behind a container that fails first, or on a node that the scheduler did not choose.
 */

import { allContainers, containersOf } from '../../../api/pod-template.ts'
import type { Container, Taint } from '../../../api/types.generated.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import {
  choosePlatform,
  imageOnNode,
  isNumericNonRoot,
  possiblePlatforms,
  publishedImageOf,
} from '../../../images/registry/published-images.ts'
import type { MachineSpecification } from '../../../node/machine-state.ts'
import { defaultLabels } from '../../../node/node-registration.ts'
import { matchesRequiredNodeAffinity } from '../../../scheduler/node-selector.ts'
import { hasUntolerated } from '../../../scheduler/tolerations.ts'
import type { Installation } from '../../deploy/cluster/installation.ts'
import { imageSettingsFor } from '../../deploy/setup/image-settings.ts'
import { describedPools, machinesOf } from '../../deploy/setup/nodes.ts'
import { imageNotCheckedRule } from '../../findings/cluster/image-not-checked.ts'
import { type ImagePlatformCause, imagePlatformRule } from '../../findings/cluster/image-platform.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import type { UnpullableImage } from '../../findings/cluster/root-cause.ts'
import { platformNames, type UnusableImage } from '../../findings/cluster/unusable-image.ts'
import { causeUnder, createFinding } from '../../findings/rule.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { answerAbout, type ImageFacts } from '../../model/applications/image-facts.ts'
import { type Finding, isBlockingError, placeText } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import { imagePortFindings } from './image-ports.ts'

type LabelsOfNodes = readonly Readonly<Record<string, string>>[]

/** The labels of the described nodes that the Pods can be scheduled on. Without any, one node about which nothing is known. */
function eligibleNodeLabels({ spec }: Workload, machines: readonly MachineSpecification[]): LabelsOfNodes {
  const eligible = machines.filter(({ name, labels, taints = [] }) => {
    if (spec.nodeName) return spec.nodeName === name
    const node = { name, labels: { ...defaultLabels(name), ...labels } }
    return matchesRequiredNodeAffinity({ spec }, node) && !hasUntolerated(taints as readonly Taint[], spec.tolerations)
  })
  return eligible.length > 0 ? eligible.map(({ labels = {} }) => labels) : [{}]
}

/** Why the container starts on none of the nodes, or for a DaemonSet not on all. The order is that of the kubelet. */
function certainImageFailure(
  { spec, kind }: Workload,
  container: Container,
  nodes: LabelsOfNodes,
  settings: ImageSettings,
): UnpullableImage | UnusableImage | undefined {
  const published = publishedImageOf(settings, container)
  if (!published) return undefined
  const subject = { container: container.name, image: container.image }
  const imageClass = classifyImage(container.image!, settings, container)
  if (imageClass.type === 'unavailable')
    return { ...subject, type: 'unpullable-image', unavailability: imageClass.cause }

  const outcomes = nodes.map((labels) => imageOnNode(settings, spec, container, labels))
  if (published.type === 'missing' || outcomes.includes(undefined)) return undefined
  const runnable = outcomes.filter((outcome) => outcome?.type === 'runnable')
  const neededNodes = kind === 'DaemonSet' ? nodes.length : 1
  if (runnable.length < neededNodes)
    return { ...subject, type: 'no-platform', platforms: platformNames(published.platforms) }

  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...container.securityContext }
  const isUserRefused = runnable.every(({ user }) => user !== undefined && !isNumericNonRoot(user))
  if (runAsNonRoot && runAsUser === undefined && isUserRefused)
    return { ...subject, type: 'image-user', user: runnable[0]!.user! }
  return runnable.some(({ hasCommand }) => hasCommand) ? undefined : { ...subject, type: 'no-command' }
}

function possiblePlatformFailure(
  { spec }: Workload,
  container: Container,
  nodes: LabelsOfNodes,
  settings: ImageSettings,
): ImagePlatformCause | undefined {
  const published = publishedImageOf(settings, container)
  if (published?.type !== 'found' || published.platforms.length === 0) return undefined
  const { platforms } = published
  // Each node is assumed to have the first of its possible platforms.
  const doubtful = nodes
    .map((labels) => possiblePlatforms(spec, labels))
    .filter(([assumed]) => !choosePlatform(platforms, assumed!))
  if (doubtful.length === 0) return undefined
  const unsuitable = doubtful.filter((possible) => !possible.some((node) => choosePlatform(platforms, node)))
  const isKnown = unsuitable.length > 0
  return {
    type: isKnown ? 'some-nodes' : 'assumed-platform',
    container: container.name,
    image: container.image,
    platforms: platformNames(platforms),
    nodePlatforms: platformNames((isKnown ? unsuitable : doubtful).map(([assumed]) => assumed!)),
  }
}

const containerImageFindings = (
  workload: Workload,
  nodes: LabelsOfNodes,
  settings: ImageSettings,
): readonly Finding[] =>
  containersOf(workload).flatMap(({ container, path }) => {
    const locate = () => locationIn(workload.manifest, [...path, 'image'])
    const certain = certainImageFailure(workload, container, nodes, settings)
    if (certain) return createFinding(notReadyRule, locate(), certain)
    const possible = possiblePlatformFailure(workload, container, nodes, settings)
    return possible ? createFinding(imagePlatformRule, locate(), possible) : []
  })

/**
 * A note about the workload's images for which there is no answer from a registry. There is at most one, because the
 * coverage counts workloads.
 */
function unansweredImageNotes(workload: Workload, facts: ImageFacts): readonly Finding[] {
  const unanswered = containersOf(workload).flatMap(({ container, path }) => {
    const answer = answerAbout(facts, container)
    return answer?.type === 'unknown' ? { ...answer, image: container.image!, path } : []
  })
  if (unanswered.length === 0) return []
  const images = [...new Map(unanswered.map(({ image, reason }) => [image, { image, reason }])).values()]
  const location = locationIn(workload.manifest, [...unanswered[0]!.path, 'image'])
  const type = unanswered.every(({ hasSecret }) => hasSecret) ? 'secret-in-name' : 'no-answer'
  return [createFinding(imageNotCheckedRule, location, { type, images })]
}

const ASSUMED_PLATFORM =
  'The nodes are assumed to have this platform. Set kubernetes.io/arch and kubernetes.io/os under cluster.nodes in kubefold.yaml.'

function platformAssumptions(findings: readonly Finding[]): readonly Assumption[] {
  const assumptions = new Map<string, Assumption>()
  for (const finding of findings) {
    const cause = causeUnder(imagePlatformRule, finding)
    if (cause?.type !== 'assumed-platform') continue
    for (const subject of cause.nodePlatforms.filter((platform) => !assumptions.has(platform)))
      assumptions.set(subject, { topic: 'nodes', subject, message: ASSUMED_PLATFORM, place: finding.place })
  }
  return [...assumptions.values()]
}

const objectAndPlace = ({ object, place }: Finding): string => `${object} ${placeText(place)}`

/** The images from which no container starts. */
function imagesThatNeverRun(
  workloads: readonly Workload[],
  machines: readonly MachineSpecification[],
  settings: ImageSettings,
): ReadonlySet<string | undefined> {
  const images = new Set(workloads.flatMap(allContainers).map(({ image }) => image))
  for (const workload of workloads) {
    const nodes = eligibleNodeLabels(workload, machines)
    for (const container of allContainers(workload))
      if (!certainImageFailure(workload, container, nodes, settings)) images.delete(container.image)
  }
  return images
}

type FindingsAndAssumptions = Pick<ApplicationResult, 'findings' | 'assumptions'>

/**
 * Adds the findings that the installation has not shown, and drops the assumptions about images that never run.
 *
 * The platform of a node comes from the labels `kubernetes.io/arch` and `kubernetes.io/os`, on the node or in the Pod's
 * node selector or required affinity. Without them, linux/amd64 is assumed, and an image that lacks it gets only a
 * warning.
 *
 * A check without `--fetch-images` uses no such facts, even if an earlier run left them in the cache.
 */
export function withImageFindings(
  { setup, options: { environment }, applied }: Installation,
  known: FindingsAndAssumptions,
): FindingsAndAssumptions {
  const { imageFacts } = environment
  if (!imageFacts) return known
  const accepted = new Set(applied.map(({ manifest }) => titleOf(manifest)))
  const workloads = setup.input.workloads.filter(({ manifest }) => accepted.has(titleOf(manifest)))
  const settings = imageSettingsFor(environment, setup.input.manifests, [])
  // A pool that autoscales from zero can run Pods too.
  const pools = describedPools(environment)?.map((pool) => ({ ...pool, count: Math.max(1, pool.count) }))
  const machines = machinesOf(pools ?? [])

  const errors = known.findings.filter(isBlockingError)
  const failedFields = new Set(errors.map(objectAndPlace))
  const findings = workloads
    .flatMap((workload) => [
      ...containerImageFindings(workload, eligibleNodeLabels(workload, machines), settings),
      ...imagePortFindings(workload, setup, imageFacts, settings),
    ])
    .filter((finding) => !failedFields.has(objectAndPlace(finding)))
  const neverRun = imagesThatNeverRun(workloads, machines, settings)
  const stillAssumed = known.assumptions.filter(({ topic, subject }) => topic !== 'images' || !neverRun.has(subject))
  return {
    findings: [
      ...known.findings,
      ...findings,
      ...workloads.flatMap((workload) => unansweredImageNotes(workload, imageFacts)),
    ],
    assumptions: [...stillAssumed, ...platformAssumptions(findings)],
  }
}
