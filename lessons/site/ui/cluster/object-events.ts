/** Finds the Events of an object, and describes a starting Pod's progress from them. */
import type { KubeObject } from '#engine/api/object.ts'
import type { Event } from '#engine/api/types.generated.ts'
import { objectsBetween, type Store } from '#engine/etcd/store.ts'

const revisionOf = ({ metadata }: Event): number => Number(metadata.resourceVersion)

/** Oldest first. Event names start with the object's name and a dot, and `'/'` is the character after `'.'`. */
export function eventsAbout(store: Store, { metadata: { namespace, name, uid } }: KubeObject): readonly Event[] {
  const prefix = `${namespace}/${name}`
  const events = objectsBetween(store, 'events', `${prefix}.`, `${prefix}/`) as readonly unknown[] as readonly Event[]
  return events.filter(({ involvedObject }) => involvedObject.uid === uid).sort((a, b) => revisionOf(a) - revisionOf(b))
}

/** The Event's reason. `Pulling image "registry.example/team/web:2"` becomes `Pulling web:2`. */
export const progressText = ({ reason = '', message = '' }: Event): string =>
  reason === 'Pulling' ? message.replace(/image "(?:.*\/)?(.*)"/, '$1') : reason
