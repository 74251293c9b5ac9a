/**
 * Derives the Effects of one simulation event for the timeline diagram: who acted, on which object, and in reaction to which other objects.
 */

import { type KubeObject, keyFor, keyOf } from '#engine/api/object.ts'
import type { Event, Pod } from '#engine/api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '#engine/api/well-known-names.ts'
import { type Actor, controllerNamed, KUBE_PROXY, kubeletOn, SCHEDULER } from '#engine/cluster/acts/act.ts'
import { writerOf } from '#engine/cluster/acts/acts.ts'
import { endpointChanges, readyPodsIn, slicesSeenByProxy } from '#engine/cluster/acts/endpoints.ts'
import type { Fact } from '#engine/cluster/fact.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { changesSince, type LoggedChange } from '#engine/etcd/store.ts'
import { getSorted } from '#engine/std/sorted.ts'
import { visitDifferences } from '#engine/std/sorted-differences.ts'
import type { Transition } from '../replay.ts'
import { describeChange, describeEvent } from './describe-change.ts'
import type { Description, Effect } from './step.ts'

const idOf = (object: KubeObject): string => `${object.kind} ${keyOf(object)}`

const ownersOf = ({ metadata }: KubeObject): readonly string[] =>
  (metadata.ownerReferences ?? []).map(({ kind, name }) => `${kind} ${keyFor(metadata.namespace, name)}`)

/** These controllers change a Pod because of its node. */
const WATCHES_NODES = /^(node-lifecycle|taint-eviction|daemon-set|pod-garbage)/

function triggersOf(
  { role, name }: Actor,
  { before, after }: LoggedChange,
  { action }: Description,
  fact: Fact,
): readonly string[] {
  const object = (after ?? before)!
  if (role === 'user') return []
  if (role === 'scheduler' || role === 'kubelet' || action === 'readyReplicas') return [idOf(object)]
  if (name === 'horizontal-pod-autoscaler' && 'key' in fact) return [`HorizontalPodAutoscaler ${fact.key}`]
  const { added, removed } = endpointChanges(before, after)
  const changedPods = [...removed, ...added].map((key) => `Pod ${key}`)
  if (before && changedPods.length > 0) return changedPods
  const node = WATCHES_NODES.test(name) ? [`Node ${(object as Pod).spec?.nodeName}`] : []
  return [idOf(object), ...ownersOf(object), ...node]
}

function effectOfWrite({ before, fact }: Transition, change: LoggedChange): Effect | undefined {
  const object = (change.after ?? change.before)!
  const actor = writerOf(fact, object)
  const description = describeChange(change, actor, storeOf(before))
  if (!description) return undefined
  const { key, revision } = change
  const reactsTo = triggersOf(actor, change, description, fact)
  const concerns = [idOf(object), ...ownersOf(object)]
  return { ...description, actor, kind: object.kind, key, revision, reactsTo, concerns }
}

function reporterOf(fact: Fact, { source, reportingComponent, reportingInstance }: Event): Actor {
  const component = reportingComponent || source?.component || ''
  if (component === 'kubelet') return kubeletOn(source?.host ?? reportingInstance ?? '')
  if (component.endsWith('scheduler')) return SCHEDULER
  return controllerNamed('client' in fact ? fact.client : component)
}

function effectOfEvent({ fact }: Transition, { before, after }: LoggedChange): Effect | undefined {
  const event = after as Event | undefined
  const description = event && describeEvent(event, before !== undefined)
  if (!description) return undefined
  const { kind = '', namespace, name = '' } = event.involvedObject
  const key = keyFor(namespace, name)
  const ids = [`${kind} ${key}`]
  return { ...description, actor: reporterOf(fact, event), kind, key, reactsTo: ids, concerns: ids }
}

function sandboxEffects({ machines }: World, node: string, uid: string): readonly Effect[] {
  const machine = getSorted(machines, node)
  const pod = machine && getSorted(machine.pods, uid)?.pod
  if (!pod) return []
  const key = keyOf(pod)
  const ids = [`Pod ${key}`]
  return [{ action: 'sandbox', actor: kubeletOn(node), kind: 'Pod', key, reactsTo: ids, concerns: ids }]
}

function proxyEffects({ before, after }: Transition): readonly Effect[] {
  const effects: Effect[] = []
  visitDifferences(slicesSeenByProxy(before), slicesSeenByProxy(after), (sliceKey, was, is) => {
    if (readyPodsIn(was).join() === readyPodsIn(is).join()) return
    const { namespace, labels } = (is ?? was)!.metadata
    effects.push({
      action: 'rules',
      detail: String(readyPodsIn(is).length),
      actor: KUBE_PROXY,
      kind: 'Service',
      key: keyFor(namespace, labels?.[SERVICE_NAME_LABEL] ?? ''),
      reactsTo: [`EndpointSlice ${sliceKey}`],
      concerns: [],
    })
  })
  return effects
}

/** Machines that were switched off or on, and components that were stopped or started. */
function faultEffects({ before, after }: Transition): readonly Effect[] {
  const effects: Effect[] = []
  visitDifferences(before.faults.down, after.faults.down, (key, _was, is) => {
    const isNode = getSorted(after.machines, key) !== undefined
    const actor: Actor = isNode ? kubeletOn(key) : key === SCHEDULER.name ? SCHEDULER : controllerNamed(key)
    const ids = [`Node ${key}`]
    effects.push({
      action: 'fault',
      detail: is ? 'down' : 'up',
      actor,
      kind: isNode ? 'Node' : '',
      key,
      reactsTo: [],
      concerns: ids,
    })
  })
  return effects
}

export function effectsOf(transition: Transition): readonly Effect[] {
  const { before, fact, after } = transition
  const changes = changesSince(storeOf(after), storeOf(before).revision) ?? []
  return [
    ...faultEffects(transition),
    ...(fact.type === 'sandbox/created' ? sandboxEffects(after, fact.machine, fact.pod) : []),
    ...changes.flatMap(
      (change) => (change.resource === 'events' ? effectOfEvent : effectOfWrite)(transition, change) ?? [],
    ),
    ...proxyEffects(transition),
  ]
}
