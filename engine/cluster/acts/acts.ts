/** Derives who did what from one fact of a run. It only compares two worlds, so the simulation does not know that it is watched. */
import type { KubeObject } from '../../api/object.ts'
import { changesSince } from '../../etcd/store.ts'
import { getSorted } from '../../std/sorted.ts'
import type { Fact } from '../fact.ts'
import type { Transition } from '../replay-steps.ts'
import { storeOf } from '../world.ts'
import {
  type Act,
  type Actor,
  controllerNamed,
  KUBE_PROXY,
  kubeletOn,
  type NodeAction,
  SCHEDULER,
  subjectOf,
  USER,
} from './act.ts'
import { recordChangesIn } from './container-changes.ts'
import { ruleChangesBetween, storeSeenByProxy } from './endpoints.ts'
import { kubeletActions } from './kubelet-actions.ts'
import { actsOfWrite } from './writes.ts'

/** The actor whose request the fact carries. */
export function writerOf(fact: Fact, { metadata }: KubeObject): Actor {
  if ('terminal' in fact && !('machine' in fact)) return USER
  if (fact.type === 'request/arrived') return controllerNamed(fact.client)
  if (fact.type === 'component/requested') return fact.from === SCHEDULER.name ? SCHEDULER : kubeletOn(fact.from)
  return { role: 'client', name: metadata.managedFields?.at(-1)?.manager ?? 'client' }
}

function writeActs({ before, fact, after }: Transition): readonly Act[] {
  const changes = changesSince(storeOf(after), storeOf(before).revision) ?? []
  return changes.flatMap((change) => {
    const actor = writerOf(fact, (change.after ?? change.before)!)
    return actsOfWrite(change, actor, storeOf(before)).map((act) => ({ at: after.now, actor, ...act }))
  })
}

const RECEIVE: NodeAction = { type: 'receive' }

function kubeletActs(transition: Transition): readonly Act[] {
  const { now, machines } = transition.after
  return recordChangesIn(transition)
    .filter(({ node }) => getSorted(machines, node)!.kubelet.running)
    .flatMap(({ node, before, after }) =>
      (before ? kubeletActions(before, after, now) : [RECEIVE]).map((action) => ({
        at: now,
        actor: kubeletOn(node),
        action,
        subject: subjectOf(after.pod),
      })),
    )
}

function proxyActs({ before, after }: Transition): readonly Act[] {
  const { added, removed } = ruleChangesBetween(storeSeenByProxy(before), storeSeenByProxy(after))
  const actOn = (key: string, type: 'route' | 'unroute'): Act => ({
    at: after.now,
    actor: KUBE_PROXY,
    action: { type },
    subject: { kind: 'Pod', key },
  })
  return [...removed.map((key) => actOn(key, 'unroute')), ...added.map((key) => actOn(key, 'route'))]
}

/** Most facts, such as the delivery of a watch event, have no act. */
export const actsOf = (transition: Transition): readonly Act[] => [
  ...kubeletActs(transition),
  ...writeActs(transition),
  ...proxyActs(transition),
]
