/**
 * The boxes of Pods. Their real names are shortened, and the inspector has the full ones.
 *
 * A Pod has the colour of its workload's version. A dashed grey box is terminating, or is wanted but does
 * not exist. A full CPU bar is the Pod's limit, or else its request, or else one core.
 */
import type { Box, Line, Tone } from '../../../../shared/drawing/model.ts'
import { POD_TONES } from '../../../../shared/drawing/pod-states.ts'
import { shortPodName } from '../../../../shared/drawing/short-pod-name.ts'
import { type MapPod, podId } from '../model.ts'
import { symptomText } from '../strings.ts'
import { hasTag, type Tag } from '../topics.ts'
import type { MapContext } from './context.ts'
import { phrase, tagLines } from './lines.ts'

/** An idle container uses less. */
const MIN_MILLI_CPU = 15

const hasNoPower = ({ objects }: MapContext, pod: MapPod): boolean =>
  pod.symptom?.type === 'nodeLost' && objects.scene.nodes.some(({ name, powered }) => name === pod.node && !powered)

/** A failure has the name that kubectl gives it. */
function podStatus(context: MapContext, pod: MapPod): string {
  const { strings, offersHelp } = context
  const { symptom, status, health } = pod
  // An evicted Pod whose containers exit with 0 has the phase Succeeded, although it did not finish its work.
  if (pod.isEvicted && health === 'done') return strings.wasEvicted
  if (!offersHelp && symptom && status === 'Running') return strings.unhealthy
  if (offersHelp && hasNoPower(context, pod)) return strings.podStates.stopped
  // kubectl's status stays `Running` when a Pod is not ready or its node is lost.
  if (symptom && status === 'Running') return strings.podStates.unready
  return health === 'failing' ? status : strings.podStates[health]
}

/** The box of the Pod says its symptom already, so no line needs to. */
export const showsOwnSymptom = (context: MapContext, pod: MapPod): boolean =>
  context.detail !== 'tiles' && pod.symptom?.type === 'status' && pod.symptom.detail === podStatus(context, pod)

function podTone({ symptom, health }: MapPod): Tone {
  const isStuck = symptom && (symptom.type === 'nodeLost' || health === 'waiting' || health === 'starting')
  return isStuck ? 'bad' : POD_TONES[health]
}

function podDescription({ strings, offersHelp }: MapContext, pod: MapPod): string {
  const parts = [
    `Pod ${pod.key}`,
    `${pod.ready} ${strings.ready}`,
    pod.restarts > 0 && `${strings.restarts} ${pod.restarts}`,
    pod.node && `${strings.node} ${pod.node}`,
    offersHelp && pod.symptom && pod.symptom.type !== 'status' && symptomText(pod.symptom, strings),
  ]
  return phrase(parts, ', ')
}

function cpuLines(context: MapContext, { milliCpu, cpuShare }: MapPod): readonly Line[] {
  const isShown = milliCpu >= MIN_MILLI_CPU && (context.topic ?? 'resources') === 'resources'
  return isShown ? tagLines(context, [{ field: 'CPU', value: `${milliCpu}m`, share: cpuShare }]) : []
}

/** @param shared The tags that are written on its workload. */
export function podBox(context: MapContext, pod: MapPod, shared?: readonly Tag[], isOld = false): Box {
  const id = podId(pod.key)
  // With a further word, a narrow box would have no room for `Terminating`.
  const age = isOld && pod.health !== 'leaving' && context.strings.old
  const status = phrase([podStatus(context, pod), pod.restarts > 0 && `↻${pod.restarts}`, age])
  const tags = context.tags[id]?.filter((tag) => !hasTag(shared, tag))
  return {
    id,
    kind: 'Pod',
    // A Pod without a node runs nowhere.
    isRecord: !pod.node,
    name: shortPodName(pod.name),
    fullName: podDescription(context, pod),
    status: context.detail === 'brief' && status === context.strings.podStates.ready ? undefined : status,
    tone: podTone(pod),
    isOutdated: context.offersHelp && pod.health === 'ready' && hasNoPower(context, pod),
    colour: context.colours.get(id),
    lines: [...tagLines(context, tags), ...cpuLines(context, pod)],
    isSelectable: true,
  }
}

/** Draws the containers as parts of the Pod, in place of their tags. */
export function podWithContainers(context: MapContext, pod: MapPod): Box {
  const tags = context.tags[podId(pod.key)] ?? []
  const parts = tags.flatMap(({ field, value }) => {
    const container = pod.containers.find(({ name }) => name === value.split(' ')[0])
    if (!container) return []
    const { name, status, health } = container
    return { kind: 'Container' as const, name, caption: field, status, tone: POD_TONES[health] }
  })
  return {
    ...podBox(
      context,
      pod,
      tags.filter(({ health }) => health),
    ),
    parts,
  }
}
