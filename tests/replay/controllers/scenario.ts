/**
 * A whole scenario: the cluster as it was before, the tape of everything that was written, and each controller followed along it.
 */

import { type KubeObject, keyOf } from '../../../engine/api/object.ts'
import { indexRules } from '../../../engine/apiserver/indexes.ts'
import type { Controller } from '../../../engine/client/controller.ts'
import { autoscalerWithSyncPeriod } from '../../../engine/controllers/podautoscaler/controller.ts'
import { emptyStore, put, remove, type Store } from '../../../engine/etcd/store.ts'
import { seconds } from '../../../engine/std/time.ts'
import { dieOf } from './die.ts'
import { eventDifference } from './events.ts'
import { type Account, followController, type Handle, type Tape } from './follow.ts'
import { withMeasurements } from './measurements.ts'
import { presetObjects } from './preset.ts'
import type { EventLine, Recording } from './recording.ts'
import { type Speaker, speakersOf } from './speaker.ts'

/** As much of an Event as controllers read that retell what others say. */
function eventObject({ name, namespace, on, type, reason, message }: EventLine): KubeObject {
  const [kind, of] = on.split('/')
  const metadata = { name, namespace, uid: name, resourceVersion: '', creationTimestamp: '' }
  const event = { apiVersion: 'v1', kind: 'Event', metadata, involvedObject: { kind, name: of }, type, reason, message }
  return event as KubeObject
}

const withEvent = (store: Store, event: EventLine): Store =>
  put(store, indexRules, 'events', `${event.namespace}/${event.name}`, eventObject(event))[0]

function tapeOf(recording: Recording, handle: Handle): Tape {
  const stores: Store[] = [emptyStore()]
  const push = (store: Store) => {
    stores[store.revision] = store
    return store
  }
  let store = stores[0]!
  for (const [resource, object] of presetObjects(recording.preset))
    store = push(put(store, indexRules, resource, keyOf(object), object)[0])
  const revisions: number[] = []
  const times: number[] = []
  for (const line of recording.lines) {
    revisions.push(store.revision)
    times[store.revision + 1] = line.at
    // Events about what lives in no namespace may be read by whoever retells them.
    if (line.is === 'event' && line.namespace === 'default') store = push(withEvent(store, line))
    if (line.is !== 'write') continue
    store = push(
      line.after
        ? put(store, indexRules, line.resource, line.key, line.after)[0]
        : remove(store, indexRules, line.resource, line.key),
    )
  }
  revisions.push(store.revision)
  const { lines, endsQuiet } = recording
  return { handle, lines, stores, revisions, times, die: dieOf(lines), endsQuiet }
}

const ACCOUNTS: readonly Account[] = [{}, { byEvents: true }, { explains: true }]

/** Of several courses that led to what was written, one must also have led to what was said. */
function speakerDifference(recording: Recording, tape: Tape, speaker: Speaker): string | undefined {
  let events: string | undefined
  for (const account of ACCOUNTS) {
    const { notes, difference } = followController(tape, speaker, account)
    if (difference && events === undefined) return difference
    if (difference) continue
    const found = eventDifference(recording, speaker, notes)
    if (!found) return undefined
    events ??= `${speaker.name} ${found}`
  }
  return events
}

/** The autoscaler looked every second, and what was measured is in the script. */
function autoscalerIn({ lines }: Recording): Controller {
  const steps = lines.flatMap((line) => (line.is === 'step' && line.does.metrics ? [line] : []))
  return withMeasurements(autoscalerWithSyncPeriod(seconds(1)), (now) =>
    Object.assign({}, ...steps.filter(({ at }) => at < now).map(({ does }) => does.metrics)),
  )
}

/** The first difference, or undefined when everything agrees. */
export function scenarioDifference(
  recording: Recording,
  controllers: readonly Controller[],
  handle: Handle,
): string | undefined {
  const tape = tapeOf(recording, handle)
  const autoscaler = autoscalerIn(recording)
  const present = controllers.map((one) => (one.name === autoscaler.name ? autoscaler : one))
  for (const speaker of speakersOf(present)) {
    const difference = speakerDifference(recording, tape, speaker)
    if (difference) return difference
  }
  return undefined
}
