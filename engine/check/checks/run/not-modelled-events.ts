/** Collects what the simulated cluster itself reports as not modelled, in Events with the reason NotModelled and in the terminal. */

import type { Event, Pod } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { eventsSince, getObject, listObjects } from '../../../etcd/store.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { memoize } from '../../../std/cache.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { noticesSince, outputEnd } from './commands.ts'

const REASON = 'NotModelled'

export type NotModelledNotice = Pick<Assumption, 'subject' | 'message'>

/** A Pod is named by its workload, because its own name differs between runs. */
function noticeOf(world: World, { involvedObject, message = '' }: Event): NotModelledNotice {
  const { kind, namespace, name } = involvedObject
  const key = namespace ? `${namespace}/${name}` : `${name}`
  const pod = kind === 'Pod' && (getObject(storeOf(world), 'pods', key) as Pod | undefined)
  return { subject: pod ? workloadOf(pod) : `${kind} ${key}`, message }
}

export const noticesIn = memoize((world: World): readonly NotModelledNotice[] =>
  (listObjects(storeOf(world), 'events') as readonly Event[])
    .filter(({ reason }) => reason === REASON)
    .map((event) => noticeOf(world, event)),
)

/** Events expire, so those of a run are read as they occur. */
function eventsBetween(before: World, after: World): readonly NotModelledNotice[] {
  if (storeOf(before).events === storeOf(after).events) return []
  const events = eventsSince(storeOf(after), storeOf(before).revision, REASON) as readonly Event[] | undefined
  return events?.map((event) => noticeOf(after, event)) ?? noticesIn(after)
}

export function noticesBetween(before: World, after: World): readonly NotModelledNotice[] {
  const events = eventsBetween(before, after)
  if (before.terminals === after.terminals) return events
  const ofCommands = noticesSince(after, outputEnd(before)).filter(({ kind }) => kind !== 'stand-in')
  return [...events, ...ofCommands.map(({ text }) => ({ subject: 'steps', message: text }))]
}

export function addNotices(known: Map<string, NotModelledNotice>, notices: readonly NotModelledNotice[]): void {
  for (const notice of notices) known.set(`${notice.subject}\n${notice.message}`, notice)
}
