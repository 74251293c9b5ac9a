/** The words for the states in a frame of a counterexample, and for what has changed since the frame before. */
import { percentText } from '../../../../../engine/check/findings/checks/traffic-results.ts'
import {
  type NodeState,
  type PodState,
  type RunFrames,
  type ServiceState,
  stateAt,
  type Track,
} from '../../../../../engine/check/model/run-frames.ts'
import { formatDuration } from '../../../../../engine/std/duration.ts'
import { counted } from '../../../../../engine/std/plural.ts'

const MAX_CHANGES = 3

export const reasonText = (reason: string): string => reason.replaceAll('-', ' ')

export function nodeStateText({ isReady, isDown, isCordoned }: NodeState): string {
  const condition = isReady ? 'Ready' : 'NotReady'
  const state = isDown ? `down, ${isReady ? 'still ' : ''}${condition}` : condition
  return isCordoned ? `${state}, cordoned` : state
}

export function podStateText({ type, statusText, restarts }: PodState): string {
  const readiness = type === 'ready' ? 'ready' : 'not ready'
  return [statusText, statusText === 'Running' && readiness, restarts > 0 && counted(restarts, 'restart')]
    .filter(Boolean)
    .join(', ')
}

const SERVICE_TEXTS: Readonly<Record<ServiceState['type'], string>> = {
  none: 'requests succeed',
  some: 'some requests fail',
  all: 'all requests fail',
}

export const serviceStateText = ({ type }: ServiceState): string => SERVICE_TEXTS[type]

/** The text that `describe` gives for each track in this frame, if it differs from the text for the previous frame. */
function changeTexts<State>(
  tracks: readonly Track<State>[],
  frame: number,
  describe: (label: string, state: State | undefined) => string,
): readonly string[] {
  return tracks.flatMap((track) => {
    const text = describe(track.label, stateAt(track, frame))
    return text === describe(track.label, stateAt(track, frame - 1)) ? [] : [text]
  })
}

function podChangeText(label: string, state: PodState | undefined): string {
  if (!state) return `Pod ${label} is gone`
  return `Pod ${label}${state.node ? ` on ${state.node}` : ''}: ${podStateText(state)}`
}

/** Empty if nothing that a frame shows has changed. */
export function changesText({ faults, nodes, pods, services, sources }: RunFrames, frame: number): string {
  if (frame === 0) return 'The manifests are ready.'
  const changes = [
    ...changeTexts(faults, frame, (label, isActive) => `${label} ${isActive ? 'begins' : 'ends'}`),
    ...changeTexts(nodes, frame, (label, state) => `Node ${label} is ${state ? nodeStateText(state) : 'gone'}`),
    ...changeTexts(services, frame, (label, state) => `Service ${label}: ${state ? serviceStateText(state) : 'gone'}`),
    ...changeTexts(pods, frame, podChangeText),
    ...changeTexts(
      sources,
      frame,
      (label, state) => `${percentText(state?.errorRate ?? 0)} of the requests of ${label} fail`,
    ),
  ]
  const more = changes.length > MAX_CHANGES ? [counted(changes.length - MAX_CHANGES, 'more change')] : []
  return [...changes.slice(0, MAX_CHANGES), ...more].map((text) => `${text}.`).join(' ')
}

export const frameTimeText = ({ times }: RunFrames, frame: number): string => formatDuration(times[frame]!)

export function framePositionText({ times, violationFrame }: RunFrames, frame: number): string {
  const side = frame < violationFrame ? 'before the violation' : 'after the violation'
  return `moment ${frame + 1} of ${times.length}, ${frame === violationFrame ? 'the violation' : side}`
}
