/**
 * Draws one Pod of a recorded run in one frame. During a rollout, for example, the Pod `web-7d876db474-55dzf` becomes a box with the
 * name `web A`, the status `old · Ready`, and the colour of its revision.
 */
import { type NodeState, type RunFrames, stateAt } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import type { Box } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import type { DrawnFrame } from './drawn-faults.ts'
import { colourOf, versionOf } from './pod-revisions.ts'
import { type PodOnNode, UNSCHEDULED } from './pod-slots.ts'
import { podStatus } from './pod-status.ts'
import { podNameOf } from './short-names.ts'

/** If any Pod ever has a note, such as its CPU load, every Pod keeps a line free for one. */
const hasNotes = memoize(({ pods }: RunFrames): boolean =>
  pods.some(({ changes }) => changes.some(({ state }) => state?.note)),
)

/**
 * The ID of a Pod's box, which is usually its name. The replica of a StatefulSet may be back on another node while the outline of the
 * deleted Pod is still on the old one, and that outline then gets another ID.
 */
function boxIdOf({ frame }: DrawnFrame, { pod, until }: PodOnNode): string {
  const isBackElsewhere = pod.changes.some((change) => change.state && until <= change.frame && change.frame <= frame)
  return isBackElsewhere ? `${pod.label} until ${until}` : pod.label
}

/** Whether an expectation breaks in this frame, and the story names this Pod as a reason. */
const isNamedInViolation = ({ run, frame }: DrawnFrame, podLabel: string): boolean =>
  run.moments.some(
    (moment) =>
      moment.type === 'violation' && moment.frame === frame && moment.subjects.some(({ key }) => key === podLabel),
  )

export function podBox(at: DrawnFrame, placed: PodOnNode, node: NodeState | undefined): Box {
  const { run, frame, language } = at
  const { pod, until } = placed
  // The outline of a Pod that is gone is drawn from its last state.
  const state = stateAt(pod, Math.min(frame, until - 1))!
  const { text, tone, isOutdated } = podStatus(at, placed, state, node)
  const { revision = '' } = state
  const version = versionOf(at, revision)
  const isNamed = isNamedInViolation(at, pod.label)
  // A violation must be red somewhere. Usually that is a Service or a client, and otherwise it is the Pod.
  const showsViolation = isNamed && run.frames.parts.every((part) => stateAt(part, frame)?.status !== 'bad')
  return {
    id: boxIdOf(at, placed),
    kind: 'Pod',
    // A Pod without a node runs nowhere, and so is only an object in the API server.
    isRecord: placed.node === UNSCHEDULED,
    isOutdated,
    name: podNameOf(pod.label, run),
    fullName: pod.label,
    status: version ? `${DRAWING_STRINGS[language].versions[version]} · ${text}` : text,
    tone: showsViolation ? 'bad' : tone,
    colour: colourOf(run.frames, revision),
    emphasis: isNamed && frame < until ? 'strong' : undefined,
    lines: hasNotes(run.frames) ? [{ text: state.note?.[language] ?? '' }] : undefined,
  }
}
