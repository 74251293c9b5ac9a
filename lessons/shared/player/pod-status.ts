/**
 * Chooses the status that is written on a Pod in one frame of a recorded run. It starts with what the API server reports, and adds a
 * remark if the run knows more than that:
 *
 *     Ready                  all is well
 *     Ready, but crashed     the container has died, and the kubelet has not reported it yet
 *     Not ready · hangs      the readiness probe fails, and the remark says why
 *     No power               its node is down
 *     Evicted                the Pod is gone, and only its outline is drawn
 */
import { type NodeState, type PodState, stateAt } from '#engine/check/model/runs/run-frames.ts'
import type { Tone } from '../drawing/model.ts'
import { type PodState as DrawnState, POD_STATE_NAMES, POD_TONES } from '../drawing/pod-states.ts'
import { DRAWING_STRINGS, type DrawingStrings } from './drawing-strings.ts'
import { type DrawnFrame, faultOn } from './drawn-faults.ts'
import { type PodOnNode, UNSCHEDULED } from './pod-slots.ts'

type Problem = keyof DrawingStrings['remarks']

interface DrawnStatus {
  readonly text: string
  readonly tone: Tone
  /** What the API server says about the Pod is no longer true. */
  readonly isOutdated?: boolean
}

/** A recording has one state for all Pods that are not ready. A drawing tells apart those that wait for a node, start, or have a problem. */
function drawnStateOf({ frame }: DrawnFrame, { pod, node, from }: PodOnNode, { type, status }: PodState): DrawnState {
  if (type === 'terminating') return 'leaving'
  if (type === 'completed') return 'done'
  if (type !== 'not-ready') return type
  if (node === UNSCHEDULED) return 'waiting'
  if (status === 'starting' || status === 'restarting') return 'starting'
  const firstReady = pod.changes.find((change) => change.frame >= from && change.state?.type === 'ready')
  return firstReady && firstReady.frame > frame ? 'starting' : 'unready'
}

/** What the clients of a ready Pod notice. */
function problemOfRequests({ run, frame }: DrawnFrame, podLabel: string): Problem | undefined {
  const incoming = run.frames.links.flatMap((link) => stateAt(link, frame) ?? []).filter(({ to }) => to === podLabel)
  const failing = incoming.find(({ type }) => type === 'failing')
  if (failing) return failing.isUnreachable ? 'unreachable' : 'failsRequests'
  return incoming.some(({ isSlow }) => isSlow) ? 'slow' : undefined
}

/** What is wrong with a Pod although `kubectl get pods` does not show it. */
function hiddenProblemOf(at: DrawnFrame, podLabel: string, { type, status }: PodState): Problem | undefined {
  // A failing Pod already has a status such as `Error`.
  if (status === 'crashed') return type === 'failing' ? undefined : status
  if (status === 'hung' || status === 'overloaded' || status === 'unlisted') return status
  return type === 'ready' ? problemOfRequests(at, podLabel) : undefined
}

function statusOfReadyPod(at: DrawnFrame, podLabel: string, { restarts }: PodState, problem?: Problem): DrawnStatus {
  const { ready } = POD_STATE_NAMES[at.language]
  const { remarks, faults, restarted, but } = DRAWING_STRINGS[at.language]
  if (problem) {
    // A Pod that is slow or cannot be reached is still rightly called ready.
    const isOutdated = problem === 'crashed' || problem === 'hung'
    return { text: but(ready, remarks[problem]), tone: 'bad', isOutdated }
  }
  if (faultOn(at, podLabel) === 'NetworkDelay') return { text: `${ready} · ${faults.NetworkDelay}`, tone: 'changed' }
  return { text: restarts > 0 ? `${ready} · ${restarted}` : ready, tone: POD_TONES.ready }
}

/** For a Pod that is gone, `state` is the last one that it had. */
export function podStatus(
  at: DrawnFrame,
  placed: PodOnNode,
  state: PodState,
  node: NodeState | undefined,
): DrawnStatus {
  const { type, status, statusText } = state
  const names = POD_STATE_NAMES[at.language]
  const { endings, remarks, but } = DRAWING_STRINGS[at.language]
  if (at.frame >= placed.until)
    return { text: status === 'evicted' || status === 'preempted' ? endings[status] : endings.deleted, tone: 'gone' }
  if (node?.isDown && type === 'ready') return { text: names.stopped, tone: 'bad', isOutdated: true }
  if (node?.isDown) return { text: names.stopped, tone: POD_TONES.stopped }

  const problem = hiddenProblemOf(at, placed.pod.label, state)
  if (problem === 'unlisted') return { text: but(endings.deleted, remarks.unlisted), tone: 'bad', isOutdated: true }
  if (type === 'ready') return statusOfReadyPod(at, placed.pod.label, state, problem)
  const drawnState = drawnStateOf(at, placed, state)
  const reported = drawnState === 'failing' ? statusText : names[drawnState]
  if (problem) return { text: `${reported} · ${remarks[problem]}`, tone: 'bad' }
  return { text: reported, tone: POD_TONES[drawnState] }
}
