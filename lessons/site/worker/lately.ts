/** Summarizes a Pod's latest Event, which the map shows while the Pod is not ready. */
import type { Event, Pod } from '../../../engine/api/types.generated.ts'
import { objectsBetween, type Store } from '../../../engine/etcd/store.ts'

/** Event names start with the object's name and a dot. `'/'` is the character after `'.'`. */
function eventsAbout(store: Store, { metadata: { namespace, name, uid } }: Pod): readonly Event[] {
  const beginning = `${namespace}/${name}`
  const events = objectsBetween(store, 'events', `${beginning}.`, `${beginning}/`)
  return (events as readonly unknown[] as readonly Event[]).filter(({ involvedObject }) => involvedObject.uid === uid)
}

const written = ({ metadata }: Event): number => Number(metadata.resourceVersion)

/**
 * `Pulling image "registry.example/team/web:2"` → `Pulling web:2`. Failures show the message, and other Events only the
 * reason.
 */
const inShort = ({ reason = '', message = '' }: Event): string =>
  reason === 'Pulling'
    ? message.replace(/image "(?:.*\/)?(.*)"/, '$1')
    : /^(Unhealthy|Failed)/.test(reason)
      ? message
      : reason

/** Empty if the Pod has no Events. */
export function lastWordOn(store: Store, pod: Pod): string {
  const events = eventsAbout(store, pod)
  const last = events.toSorted((one, other) => written(one) - written(other)).at(-1)
  return last ? inShort(last) : ''
}
