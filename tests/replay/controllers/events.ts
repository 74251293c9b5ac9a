/**
 * Whether a controller's Events are those that were recorded: it notes what happened, its recorder makes Events of that, joins similar
 * ones and leaves some unsaid. Events are written beside everything else, so their order is a race; what they say is not.
 */

import { isDeleting, type KubeObject } from '../../../engine/api/object.ts'
import type { EventSpec } from '../../../engine/client/controller.ts'
import { buildEventWrite } from '../../../engine/client/event-recorder.ts'
import { emptyStore, listObjects, storeEvent } from '../../../engine/etcd/store.ts'
import type { Millis } from '../../../engine/std/time.ts'
import type { Noted } from './mind.ts'
import type { EventLine, Line, Recording, WriteLine } from './recording.ts'
import type { Speaker } from './speaker.ts'

const COMBINED = '(combined from similar events): '

const saidAlone = (message: string): string => (message.startsWith(COMBINED) ? message.slice(COMBINED.length) : message)

const idOf = (on: string, type: string, reason: string, message: string): string =>
  `${on} ${type} ${reason}: ${message}`

const idOfNote = ({ about, type, reason, message }: EventSpec): string =>
  idOf(`${about.kind}/${about.metadata.name}`, type, reason, message)

export const tells = ({ on, type, reason, message }: EventLine, { note }: Noted): boolean =>
  idOfNote(note) === idOf(on, type, reason, saidAlone(message))

/** What conflicts said, of which some Events tell. They need not recur. */
const conflicts = (lines: readonly Line[], who: string): readonly string[] =>
  lines.flatMap((line) => (line.is === 'refusal' && line.who === who && line.code === 409 ? [line.message] : []))

function linesOf(lines: readonly Line[], who: string): readonly EventLine[] {
  const told = conflicts(lines, who)
  return lines.filter(
    (line): line is EventLine =>
      line.is === 'event' && line.who === who && !told.some((message) => line.message.endsWith(message)),
  )
}

/** The notes in the order in which their Events were recorded; those without one come last. */
function inRecordedOrder(notes: readonly Noted[], recorded: readonly EventLine[]): readonly Noted[] {
  const places = new Map<string, number>()
  recorded.forEach(({ on, type, reason, message }, place) => {
    const id = idOf(on, type, reason, saidAlone(message))
    if (!places.has(id)) places.set(id, place)
  })
  const placeOf = ({ note }: Noted) => places.get(idOfNote(note)) ?? recorded.length
  return [...notes].sort((a, b) => placeOf(a) - placeOf(b))
}

const LATE: Millis = 1000

/**
 * Events wait in one line for leave to be written. Where the last that was recorded had waited for seconds, one that would have had to wait
 * beyond the end of the recording is not in it.
 */
function withoutLate(notes: readonly Noted[], recorded: readonly EventLine[], end: Millis): readonly Noted[] {
  const ids = new Set(recorded.map(({ on, type, reason, message }) => idOf(on, type, reason, saidAlone(message))))
  const told = notes.filter(({ note }) => ids.has(idOfNote(note)))
  const waited = (recorded.at(-1)?.at ?? 0) - Math.max(0, ...told.map(({ at }) => at))
  if (told.length === 0 || waited < LATE) return notes
  return notes.filter((noted) => noted.at + waited <= end || told.includes(noted))
}

type EventObject = KubeObject & {
  readonly involvedObject: { readonly kind: string; readonly name: string }
  readonly type: string
  readonly reason: string
  readonly message: string
  readonly count: number
  readonly source: { readonly component: string }
}

/** How often each Event ends up counted. */
type Counts = ReadonlyMap<string, number>

/** A namespace that is ending takes no new Events. */
const endingOf = (lines: readonly Line[]): ReadonlyMap<string, Millis> =>
  new Map(
    lines
      .filter((line) => line.is === 'write' && line.resource === 'namespaces' && isDeleting(line.last))
      .reverse()
      .map((line) => [(line as WriteLine).last.metadata.name, line.at]),
  )

function ownCounts(notes: readonly Noted[], speaker: Speaker, endings: ReadonlyMap<string, Millis>): Counts {
  let store = emptyStore()
  for (const { note, key, at } of notes) {
    const recording = buildEventWrite(store, note, { component: speaker.sourceFor(key) }, { now: at, seed: 1 })
    const isNew = recording?.before === undefined
    if (isNew && at > (endings.get(note.about.metadata.namespace ?? '') ?? Number.POSITIVE_INFINITY)) continue
    if (recording) store = storeEvent(store, recording.about, recording.before, recording.brief)
  }
  const events = listObjects(store, 'events') as readonly EventObject[]
  return new Map(
    events.map(({ involvedObject, type, reason, message, source, count }) => [
      `${source.component}: ${idOf(`${involvedObject.kind}/${involvedObject.name}`, type, reason, message)}`,
      count,
    ]),
  )
}

function recordedCounts(lines: readonly EventLine[]): Counts {
  const last = new Map(lines.map((line) => [line.name, line]))
  return new Map(
    [...last.values()].map(({ on, type, reason, message, source, count }) => [
      `${source}: ${idOf(on, type, reason, message)}`,
      count,
    ]),
  )
}

/** That a node is known was said when the cluster was set up, before or after the recording began. */
function isGreeting({ note }: Noted, { preset }: Recording, recorded: readonly EventLine[]): boolean {
  const { name } = note.about.metadata
  return (
    note.reason === 'RegisteredNode' &&
    preset.nodes.some((node) => node.name === name) &&
    !recorded.some(({ reason, on }) => reason === 'RegisteredNode' && on === `Node/${name}`)
  )
}

/** Scenarios ran side by side, and now and then one heard the Events of another: they are about objects that it never had. */
const isOfScenario =
  ({ lines, preset }: Recording) =>
  ({ on }: EventLine): boolean =>
    preset.nodes.some(({ name }) => on === `Node/${name}`) ||
    lines.some((line) => line.is === 'write' && on === `${line.last.kind}/${line.last.metadata.name}`)

/** An Event that was counted up is merged by time: how often is a matter of how often the controller looked. */
const sameCount = (ours: number | undefined, recorded: number | undefined): boolean =>
  ours === recorded || ((recorded ?? 0) > 1 && (ours ?? 0) > 0)

export function eventDifference(recording: Recording, speaker: Speaker, notes: readonly Noted[]): string | undefined {
  const told = linesOf(recording.lines, speaker.name).filter(isOfScenario(recording))
  const refused = conflicts(recording.lines, speaker.name)
  const own = notes.filter(
    (noted) => !isGreeting(noted, recording, told) && !refused.some((message) => noted.note.message.endsWith(message)),
  )
  const heard = withoutLate(own, told, recording.lines.at(-1)?.at ?? 0)
  const ours = ownCounts(inRecordedOrder(heard, told), speaker, endingOf(recording.lines))
  const recorded = recordedCounts(told)
  for (const id of new Set([...ours.keys(), ...recorded.keys()]))
    if (!sameCount(ours.get(id), recorded.get(id)))
      return `Event ${ours.get(id) ?? 0} times instead of ${recorded.get(id) ?? 0}: ${id}`
  return undefined
}
