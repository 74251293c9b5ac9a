/**
 * Evaluates the topics of a run (`topic.ts`) in each frame, and stores the results as tracks. A track lists only the
 * frames in which its part or link changes. For example, the track of a Service may have three entries: two ready Pods,
 * none, and two again.
 */
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { unique } from '../../../../std/lists.ts'
import type { PropertyTrack } from '../../../model/runs/recorded-run.ts'
import {
  FRAME_LIMITS,
  type LinkState,
  type PartState,
  type RunFrames,
  stateAt,
  type Track,
} from '../../../model/runs/run-frames.ts'
import { trackOf } from '../../verdicts/frames/run-frames.ts'
import { type Description, joinDescriptions, type Topic } from './topic.ts'

export interface PropertyTopics {
  readonly property: PropertyTrack
  readonly topics: readonly Topic[]
}

const WRONG_STATUSES = { broken: 'bad', waiting: 'warning', holds: undefined, idle: undefined } as const

/**
 * Turns the labelled states of each frame into one track for each label. If a frame has a label twice, the first
 * counts.
 */
function tracksOf<State>(entriesByFrame: readonly (readonly (readonly [string, State])[])[]): readonly Track<State>[] {
  const states = entriesByFrame.map((entries) => new Map(entries.toReversed()))
  return unique(entriesByFrame.flat().map(([label]) => label)).map((label) =>
    trackOf(
      label,
      states.map((inFrame) => inFrame.get(label)),
    ),
  )
}

/**
 * Adds a link from the object that the cause blames to what it breaks, which is the first other part with the same
 * status.
 */
function withCulpritLink({ parts, links, culprit: from }: Description): Description {
  const status = parts.find(({ id }) => id === from)?.status
  const to = status && parts.find((part) => part.id !== from && part.status === status)?.id
  return { parts, links: from && to ? [...links, { from, to, type: 'reference', status }] : links }
}

/** Joins what all topics draw in one frame. */
function describeFrame(all: readonly PropertyTopics[], snapshot: Snapshot, frame: number): Description {
  const descriptions = all.flatMap(({ property, topics }) => {
    const wrongStatus = WRONG_STATUSES[stateAt({ label: '', ...property }, frame)?.type ?? 'idle']
    return topics.map((topic) => topic({ snapshot, frame, wrongStatus }))
  })
  return withCulpritLink(joinDescriptions(descriptions))
}

const labelledParts = ({ parts }: Description): readonly (readonly [string, PartState])[] =>
  parts.map(({ id, ...state }) => [id, state])

/** Idle links come last, so that a link with the same ends which carries requests wins. */
const labelledLinks = ({ links }: Description): readonly (readonly [string, LinkState])[] =>
  links
    .toSorted((link, other) => Number(link.type === 'idle') - Number(other.type === 'idle'))
    .map((link) => [`${link.from} → ${link.to}`, link])

/** @param snapshots One for each frame. */
export function topicTracks(
  all: readonly PropertyTopics[],
  snapshots: readonly Snapshot[],
): Pick<RunFrames, 'parts' | 'links'> {
  const frames = snapshots.map((snapshot, frame) => describeFrame(all, snapshot, frame))
  return {
    parts: tracksOf(frames.map(labelledParts)),
    links: tracksOf(frames.map(labelledLinks)).slice(0, FRAME_LIMITS.links),
  }
}
