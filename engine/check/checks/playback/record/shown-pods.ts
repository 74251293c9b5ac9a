/**
 * Takes the Pods and nodes that do not matter out of the drawing of a run.
 *
 * For example, if requests to `web` fail during a drain, the drawing keeps the Pods of `web` and the nodes, and drops
 * the Pods of a `worker` that nothing mentions. If a Deployment merely lacks a label, the drawing needs only the box of
 * that Deployment.
 */
import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import type { RecordedRun } from '../../../model/runs/recorded-run.ts'
import type { PodState, RunFrames, Track } from '../../../model/runs/run-frames.ts'
import type { CheckRun } from '../../run/check-run.ts'
import type { Story } from '../story/story.ts'

/** The name of a Pod's workload. The Pods of a StatefulSet record no owner, so `db-0` loses its ordinal instead. */
const workloadNameOf = ({ label, changes }: Track<PodState>): string =>
  changes[0]?.state?.owner ?? label.replace(/-\d+( .*)?$/, '')

/** The names of the Pods and workloads that the story mentions, that a link leads to or from, or that violate the expectation. */
function mentionedNamesIn({ moments, frames }: RecordedRun, breach: Story['breach']): ReadonlySet<string> {
  const inStory = moments
    .flatMap(({ subjects }) => subjects)
    .filter(({ kind }) => kind === 'Pod' || podTemplatePathOf(kind))
    .map(({ key }) => key)
  const endsOfLinks = frames.links
    .flatMap(({ changes }) => changes)
    .flatMap(({ state }) => (state ? [state.from, state.to] : []))
  const violating = (breach?.objects ?? []).map(({ metadata }) => metadata.name)
  return new Set([...inStory, ...endsOfLinks, ...violating])
}

/** Returns all Pods of each workload that is mentioned, either by its own name or by that of one of its Pods. */
function relevantPodsOf(recorded: RecordedRun, breach: Story['breach']): RunFrames['pods'] {
  const { pods, parts } = recorded.frames
  const hasOtherBoxes = parts.length > 0
  // A wrong field of another object than a Pod explains such a violation, and that object has a box of its own.
  const isAboutManifest = breach?.type === 'state' && breach.cause && breach.objects.every(({ kind }) => kind !== 'Pod')
  if (isAboutManifest && hasOtherBoxes) return []

  const names = mentionedNamesIn(recorded, breach)
  const mentionedPods = pods.filter((pod) => names.has(pod.label) || names.has(workloadNameOf(pod)))
  const wouldBeEmpty = mentionedPods.length === 0 && !hasOtherBoxes
  if (wouldBeEmpty) return pods
  const workloads = new Set(mentionedPods.map(workloadNameOf))
  return pods.filter((pod) => workloads.has(workloadNameOf(pod)))
}

/** Keeps the relevant Pods. The nodes go too if only other objects are left to draw, and nothing happens to a node. */
export function framesWithoutUnrelatedPods(recorded: RecordedRun, breach: Story['breach']): RunFrames {
  const { frames, markers } = recorded
  const pods = relevantPodsOf(recorded, breach)
  const drawsOnlyOtherObjects = pods.length === 0 && frames.parts.length > 0
  const isAboutNodes =
    breach?.objects.some(({ kind }) => kind === 'Node') ||
    markers.some(({ fault }) => fault) ||
    frames.nodes.some(({ changes }) => changes.length > 1)
  return { ...frames, pods, nodes: drawsOnlyOtherObjects && !isAboutNodes ? [] : frames.nodes }
}

/** `shop` for `shop/web`, and `default` for `web`. */
const namespaceOf = (key: string): string => (key.includes('/') ? key.split('/')[0]! : 'default')

/**
 * Drops the Pods of the cluster's add-ons, such as an Ingress controller. A namespace counts as that of an add-on if it
 * has Pods from the first frame on, although the manifests put nothing there. It is kept if a fault hits one of its
 * Pods.
 */
export function framesWithoutAddOns({ frames, markers }: RecordedRun, { initial }: CheckRun): RunFrames {
  const keptNamespaces = new Set([
    'default',
    ...initial.applied.map(({ key }) => namespaceOf(key)),
    ...markers.map(({ fault }) => namespaceOf(fault?.target ?? '')),
  ])
  const podsAtStart = frames.pods.filter(({ changes }) => changes[0]?.frame === 0)
  const addOnNamespaces = new Set(
    podsAtStart.map(({ label }) => namespaceOf(label)).filter((namespace) => !keptNamespaces.has(namespace)),
  )
  return { ...frames, pods: frames.pods.filter(({ label }) => !addOnNamespaces.has(namespaceOf(label))) }
}
