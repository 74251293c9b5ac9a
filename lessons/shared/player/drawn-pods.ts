/** One Pod of a run in one frame. It has the shared word for its state, and a remark if that word does not tell the whole truth. */
import { type NodeState, type PodState, type RunFrames, stateAt } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { distinctBy } from '#engine/std/lists.ts'
import type { Box, Tone } from '../drawing/model.ts'
import { POD_STATE_NAMES, POD_TONES, type PodState as SharedState } from '../drawing/pod-states.ts'
import { DRAWING_STRINGS, type DrawingStrings } from './drawing-strings.ts'
import { type DrawnFrame, faultOn } from './drawn-faults.ts'
import { type Stay, UNSCHEDULED } from './pod-slots.ts'
import { podNameOf } from './short-names.ts'

type Remark = keyof DrawingStrings['remarks']

/** The revisions of all workloads, each with the frame of its first Pod, the oldest first. */
const revisionsOf = memoize(({ pods }: RunFrames): readonly { readonly revision: string; readonly frame: number }[] => {
  const all = pods.flatMap(({ changes }) =>
    changes.flatMap(({ frame, state }) => (state ? { frame, revision: state.revision ?? '' } : [])),
  )
  return distinctBy(
    all.sort((one, other) => one.frame - other.frame),
    ({ revision }) => revision,
  )
})

const hasNotes = memoize(({ pods }: RunFrames): boolean =>
  pods.some(({ changes }) => changes.some(({ state }) => state?.note)),
)

/** Undefined while a workload has only one revision. One that has had no Pod yet is about to get its first, and so is the new one. */
export function versionOf({ run, frame }: DrawnFrame, revision: string): 'old' | 'new' | undefined {
  const own = revisionsOf(run.frames).filter(
    (one) => one.frame <= frame && one.revision.split(' ')[0] === revision.split(' ')[0],
  )
  if (own.length > 0 && own.every((one) => one.revision !== revision)) return 'new'
  if (own.length < 2) return undefined
  return own.at(-1)!.revision === revision ? 'new' : 'old'
}

function sharedStateOf({ frame }: DrawnFrame, { pod, node, from }: Stay, { type, status }: PodState): SharedState {
  if (type === 'terminating') return 'leaving'
  if (type === 'completed') return 'done'
  if (type !== 'not-ready') return type
  if (node === UNSCHEDULED) return 'waiting'
  const firstReady = pod.changes.find((change) => change.frame >= from && change.state?.type === 'ready')
  const isStarting = status === 'starting' || status === 'restarting' || (firstReady && firstReady.frame > frame)
  return isStarting ? 'starting' : 'unready'
}

/** What is wrong with a Pod although its record does not say so. */
function troubleOf({ run, frame }: DrawnFrame, { pod }: Stay, { type, status }: PodState): Remark | undefined {
  if (status === 'crashed') return type === 'failing' ? undefined : status
  if (status === 'hung' || status === 'overloaded' || status === 'unlisted') return status
  if (type !== 'ready') return undefined
  const links = run.frames.links.map((link) => stateAt(link, frame)).filter((link) => link?.to === pod.label)
  const failing = links.find((link) => link!.type === 'failing')
  if (failing) return failing.isUnreachable ? 'unreachable' : 'deaf'
  return links.some((link) => link!.isSlow) ? 'slow' : undefined
}

interface PodLook {
  readonly text: string
  readonly tone: Tone
  readonly isOutdated?: boolean
}

function lookOf(at: DrawnFrame, stay: Stay, state: PodState, node: NodeState | undefined): PodLook {
  const { type, status, statusText, restarts } = state
  const names = POD_STATE_NAMES[at.language]
  const { endings, remarks, faults, restarted, but } = DRAWING_STRINGS[at.language]
  const ending = status === 'evicted' || status === 'preempted' ? endings[status] : undefined
  if (at.frame >= stay.until) return { text: ending ?? endings.deleted, tone: 'gone' }
  if (node?.isDown && type === 'ready') return { text: names.stopped, tone: 'bad', isOutdated: true }
  if (node?.isDown) return { text: names.stopped, tone: POD_TONES.stopped }

  const shared = sharedStateOf(at, stay, state)
  const word = shared === 'failing' ? statusText : names[shared]
  const trouble = troubleOf(at, stay, state)
  if (trouble === 'unlisted') return { text: but(endings.deleted, remarks.unlisted), tone: 'bad', isOutdated: true }
  if (trouble && shared !== 'ready') return { text: `${word} · ${remarks[trouble]}`, tone: 'bad' }
  if (trouble)
    return { text: but(word, remarks[trouble]), tone: 'bad', isOutdated: trouble === 'crashed' || trouble === 'hung' }
  if (shared !== 'ready') return { text: word, tone: POD_TONES[shared] }
  if (faultOn(at, stay.pod.label) === 'NetworkDelay')
    return { text: `${word} · ${faults.NetworkDelay}`, tone: 'changed' }
  return { text: restarts > 0 ? `${word} · ${restarted}` : word, tone: POD_TONES.ready }
}

export function podBox(at: DrawnFrame, stay: Stay, node: NodeState | undefined): Box {
  const { run, frame, language } = at
  const { pod, until } = stay
  const state = stateAt(pod, Math.min(frame, until - 1))!
  const { text, tone, isOutdated } = lookOf(at, stay, state, node)
  const { revision = '' } = state
  const version = versionOf(at, revision)
  const isBlamed = run.moments.some(
    (moment) =>
      moment.type === 'violation' && moment.frame === frame && moment.subjects.some(({ key }) => key === pod.label),
  )
  // The replica of a StatefulSet may be back on another node.
  const isSuperseded = pod.changes.some((change) => change.state && until <= change.frame && change.frame <= frame)
  return {
    id: isSuperseded ? `${pod.label} until ${until}` : pod.label,
    kind: 'Pod',
    // A Pod without a node runs nowhere.
    isRecord: stay.node === UNSCHEDULED,
    isOutdated,
    name: podNameOf(pod.label, run),
    fullName: pod.label,
    status: version ? `${DRAWING_STRINGS[language].versions[version]} · ${text}` : text,
    // If no other part shows the violation, the Pod has to.
    tone: isBlamed && run.frames.parts.every((part) => stateAt(part, frame)?.status !== 'bad') ? 'bad' : tone,
    colour: revisionsOf(run.frames).findIndex((one) => one.revision === revision),
    emphasis: isBlamed && frame < until ? 'strong' : undefined,
    lines: hasNotes(run.frames) ? [{ text: state.note?.[language] ?? '' }] : undefined,
  }
}
