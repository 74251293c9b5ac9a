/**
 * Compares a controller's Events with the recorded ones, after the event recorder has aggregated and rate-limited them.
 * Events are written asynchronously, so their content and counts are compared but not their order.
 */

import { isDeleting, type KubeObject } from '../../../engine/api/object.ts'
import type { EventSpec } from '../../../engine/client/controller.ts'
import { buildEventWrite } from '../../../engine/client/event-recorder.ts'
import { emptyStore, listObjects, storeEvent } from '../../../engine/etcd/store.ts'
import type { Millis } from '../../../engine/std/time.ts'
import type { EmittedEvent } from './mind.ts'
import type { EventLine, Line, Recording, WriteLine } from './recording.ts'
import type { ControllerGroup } from './speaker.ts'

const COMBINED = '(combined from similar events): '

const stripCombinedPrefix = (message: string): string =>
  message.startsWith(COMBINED) ? message.slice(COMBINED.length) : message

const idOf = (on: string, type: string, reason: string, message: string): string =>
  `${on} ${type} ${reason}: ${message}`

const idOfEvent = ({ involvedObject: about, type, reason, message }: EventSpec): string =>
  idOf(`${about.kind}/${about.metadata.name}`, type, reason, message)

export const matchesEvent = ({ on, type, reason, message }: EventLine, { note }: EmittedEvent): boolean =>
  idOfEvent(note) === idOf(on, type, reason, stripCombinedPrefix(message))

/** The messages of recorded Conflict errors. Events that report them need not be reproduced. */
const conflicts = (lines: readonly Line[], writer: string): readonly string[] =>
  lines.flatMap((line) => (line.is === 'refusal' && line.who === writer && line.code === 409 ? [line.message] : []))

function linesOf(lines: readonly Line[], writer: string): readonly EventLine[] {
  const matching = conflicts(lines, writer)
  return lines.filter(
    (line): line is EventLine =>
      line.is === 'event' && line.who === writer && !matching.some((message) => line.message.endsWith(message)),
  )
}

/** Sorts emitted Events into the recorded order, with unrecorded ones last. */
function inRecordedOrder(emitted: readonly EmittedEvent[], recorded: readonly EventLine[]): readonly EmittedEvent[] {
  const positions = new Map<string, number>()
  recorded.forEach(({ on, type, reason, message }, position) => {
    const id = idOf(on, type, reason, stripCombinedPrefix(message))
    if (!positions.has(id)) positions.set(id, position)
  })
  const positionOf = ({ note }: EmittedEvent) => positions.get(idOfEvent(note)) ?? recorded.length
  return [...emitted].sort((a, b) => positionOf(a) - positionOf(b))
}

const MIN_QUEUE_DELAY: Millis = 1000

/**
 * Events are written through one rate-limited queue. If the last recorded Event was delayed, this drops the Events that
 * the same delay would have pushed past the end of the recording.
 */
function withoutLate(
  emitted: readonly EmittedEvent[],
  recorded: readonly EventLine[],
  end: Millis,
): readonly EmittedEvent[] {
  const ids = new Set(
    recorded.map(({ on, type, reason, message }) => idOf(on, type, reason, stripCombinedPrefix(message))),
  )
  const matching = emitted.filter(({ note }) => ids.has(idOfEvent(note)))
  const waited = (recorded.at(-1)?.at ?? 0) - Math.max(0, ...matching.map(({ at }) => at))
  if (matching.length === 0 || waited < MIN_QUEUE_DELAY) return emitted
  return emitted.filter((entry) => entry.at + waited <= end || matching.includes(entry))
}

type EventObject = KubeObject & {
  readonly involvedObject: { readonly kind: string; readonly name: string }
  readonly type: string
  readonly reason: string
  readonly message: string
  readonly count: number
  readonly source: { readonly component: string }
}

/** The final count of each Event. */
type Counts = ReadonlyMap<string, number>

/** When each namespace began terminating, after which it rejects new Events. */
const terminationTimes = (lines: readonly Line[]): ReadonlyMap<string, Millis> =>
  new Map(
    lines
      .filter((line) => line.is === 'write' && line.resource === 'namespaces' && isDeleting(line.last))
      .reverse()
      .map((line) => [(line as WriteLine).last.metadata.name, line.at]),
  )

function simulatedCounts(
  emitted: readonly EmittedEvent[],
  controller: ControllerGroup,
  terminations: ReadonlyMap<string, Millis>,
): Counts {
  let store = emptyStore()
  for (const { note, key, at } of emitted) {
    const recording = buildEventWrite(store, note, { component: controller.sourceFor(key) }, { now: at, seed: 1 })
    const isNew = recording?.before === undefined
    if (isNew && at > (terminations.get(note.involvedObject.metadata.namespace ?? '') ?? Number.POSITIVE_INFINITY))
      continue
    if (recording) store = storeEvent(store, recording.involvedObject, recording.before, recording.event)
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

/** RegisteredNode Events for preset nodes were emitted during setup, possibly before the recording began. */
function isSetupEvent({ note }: EmittedEvent, { preset }: Recording, recorded: readonly EventLine[]): boolean {
  const { name } = note.involvedObject.metadata
  return (
    note.reason === 'RegisteredNode' &&
    preset.nodes.some((node) => node.name === name) &&
    !recorded.some(({ reason, on }) => reason === 'RegisteredNode' && on === `Node/${name}`)
  )
}

/** Scenarios were recorded in parallel, so a recording can contain Events about another scenario's objects. */
const isOfScenario =
  ({ lines, preset }: Recording) =>
  ({ on }: EventLine): boolean =>
    preset.nodes.some(({ name }) => on === `Node/${name}`) ||
    lines.some((line) => line.is === 'write' && on === `${line.last.kind}/${line.last.metadata.name}`)

/** The count of a repeated Event depends on how often the controller synced, so any positive count matches. */
const sameCount = (actual: number | undefined, recorded: number | undefined): boolean =>
  actual === recorded || ((recorded ?? 0) > 1 && (actual ?? 0) > 0)

export function eventDifference(
  recording: Recording,
  controller: ControllerGroup,
  emitted: readonly EmittedEvent[],
): string | undefined {
  const matching = linesOf(recording.lines, controller.name).filter(isOfScenario(recording))
  const conflictMessages = conflicts(recording.lines, controller.name)
  const own = emitted.filter(
    (entry) =>
      !isSetupEvent(entry, recording, matching) &&
      !conflictMessages.some((message) => entry.note.message.endsWith(message)),
  )
  const written = withoutLate(own, matching, recording.lines.at(-1)?.at ?? 0)
  const actual = simulatedCounts(inRecordedOrder(written, matching), controller, terminationTimes(recording.lines))
  const recorded = recordedCounts(matching)
  for (const id of new Set([...actual.keys(), ...recorded.keys()]))
    if (!sameCount(actual.get(id), recorded.get(id)))
      return `Event ${actual.get(id) ?? 0} times instead of ${recorded.get(id) ?? 0}: ${id}`
  return undefined
}
