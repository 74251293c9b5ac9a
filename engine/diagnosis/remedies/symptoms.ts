/** Asks a later world for the symptoms of a chain. Pods may have been replaced by then, so their workloads stand for them. */

import { allPods, storeOf, type World } from '../../cluster/world.ts'
import { stringifyJson } from '../../std/int64.ts'
import { distinctBy } from '../../std/lists.ts'
import { getOwn } from '../../std/own.ts'
import { diagnose, followedSubjects } from '../diagnose.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import { topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import type { ObjectReference, Subject } from '../model/subject.ts'
import type { Topic } from '../questions/findings.ts'
import { editedWorkload, storedObject } from '../refusals/sender.ts'
import { denialsIn } from '../requests/policies/side-effects.ts'
import { isSameObject } from './commands.ts'

/** The arguments that tell two faults in one field apart. Others change with the Pod in which a fault is seen, or with time. */
const DISTINGUISHING = ['missing', 'port', 'key', 'variable', 'service', 'component', 'request', 'finalizer']

/** The same for a fault in two worlds. */
export function faultKey(world: World, chain: Chain): string {
  // Each new rule changes which rule nearly allows a connection that is still denied.
  const [denial] = denialsIn([chain])
  if (denial)
    return stringifyJson([denial.direction, denial.client ?? denial.from, denial.server ?? denial.to, denial.port])
  const { cause, object, field } = rootOf(chain)
  const { kind, namespace, name } = (object && editedWorkload(world, object)) ?? {}
  const details = DISTINGUISHING.map((argument) => getOwn<unknown>({ ...cause }, argument) ?? null)
  return stringifyJson([cause.type, kind ?? '', namespace ?? '', name ?? '', field ?? [], details])
}

/** The objects through which a chain passes. */
export const objectsIn = (world: World, chain: Chain): readonly ObjectReference[] =>
  distinctBy(
    chain.flatMap(({ object }) => (object ? editedWorkload(world, object) : [])),
    ({ kind, namespace, name }) => `${kind}/${namespace}/${name}`,
  )

/** The subjects that show the chain, beside the whole cluster. A command's output stays as it was, so its requests stand for it. */
export function symptomSubjects(world: World, topic: Topic, chain: Chain): readonly Subject[] {
  const asked = topic.type === 'request' || topic.type === 'command' ? followedSubjects(world, topic) : []
  const key = faultKey(world, chain)
  const watched = (topic.type === 'cluster' && topic.watched) || []
  const requests = [...watched, ...asked.filter(({ type }) => type === 'request' || type === 'refusal')].filter(
    (subject) => diagnose(world, subject).some((found) => faultKey(world, found) === key),
  )
  return [...requests.slice(0, 1), ...objectsIn(world, chain).map((object): Subject => ({ type: 'object', object }))]
}

/** The subject with a sender that exists in the later world. Undefined if its Pod has no successor yet. */
export function subjectIn(later: World, start: World, subject: Subject): Subject | undefined {
  if ((subject.type !== 'request' && subject.type !== 'refusal') || subject.from?.kind !== 'Pod') return subject
  const same = storedObject(storeOf(later), subject.from)
  if (same && !same.metadata.deletionTimestamp) return subject
  const workload = editedWorkload(start, subject.from)
  const successor = allPods(later).find(
    (pod) =>
      pod.status?.phase === 'Running' &&
      !pod.metadata.deletionTimestamp &&
      isSameObject(workloadReference(topWorkloadOf(later, pod)), workload),
  )
  return successor && { ...subject, from: workloadReference(successor) }
}
