/** Describes the topics of a run in each of its frames. */
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { unique } from '../../../../std/lists.ts'
import type { PropertyTrack } from '../../../model/runs/recorded-run.ts'
import { FRAME_LIMITS, type RunFrames, stateAt, type Track } from '../../../model/runs/run-frames.ts'
import { trackOf } from '../../verdicts/frames/run-frames.ts'
import { type Description, joinDescriptions, type Topic } from './topic.ts'

export interface PropertyTopics {
  readonly property: PropertyTrack
  readonly topics: readonly Topic[]
}

const WRONG_STATUSES = { broken: 'bad', waiting: 'warning', holds: undefined, idle: undefined } as const

function tracksOf<State>(entriesByFrame: readonly (readonly (readonly [string, State])[])[]): readonly Track<State>[] {
  const states = entriesByFrame.map((entries) => new Map(entries.toReversed()))
  return unique(entriesByFrame.flat().map(([label]) => label)).map((label) =>
    trackOf(
      label,
      states.map((inFrame) => inFrame.get(label)),
    ),
  )
}

/** The culprit points at the first part that is as wrong as it is. */
function withCulpritLink({ parts, links, culprit: from }: Description): Description {
  const status = parts.find(({ id }) => id === from)?.status
  const to = status && parts.find((part) => part.id !== from && part.status === status)?.id
  return { parts, links: from && to ? [...links, { from, to, type: 'reference', status }] : links }
}

/** There is one snapshot for each frame. */
export function topicTracks(
  all: readonly PropertyTopics[],
  snapshots: readonly Snapshot[],
): Pick<RunFrames, 'parts' | 'links'> {
  const described = snapshots
    .map((snapshot, frame) =>
      joinDescriptions(
        all.flatMap(({ property, topics }) => {
          const wrongStatus = WRONG_STATUSES[stateAt({ label: '', ...property }, frame)?.type ?? 'idle']
          return topics.map((topic) => topic({ snapshot, frame, wrongStatus }))
        }),
      ),
    )
    .map(withCulpritLink)
  const parts = tracksOf(described.map((one) => one.parts.map(({ id, ...state }) => [id, state] as const)))
  const links = tracksOf(
    described.map((one) =>
      one.links
        .toSorted((link, other) => Number(link.type === 'idle') - Number(other.type === 'idle'))
        .map((link) => [`${link.from} → ${link.to}`, link] as const),
    ),
  )
  return { parts, links: links.slice(0, FRAME_LIMITS.links) }
}
