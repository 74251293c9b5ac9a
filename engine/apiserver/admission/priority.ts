/**
 * The Priority plugin resolves a Pod's priorityClassName, allows only one global default, and protects the system
 * PriorityClasses from deletion.
 *
 * Upstream: plugin/pkg/admission/priority, pkg/registry/scheduling/priorityclass
 */
import type { KubeObject } from '../../api/object.ts'
import type { Pod, PodSpec } from '../../api/types.generated.ts'
import { type Collection, collectionOf, getObject, listObjects, type Store } from '../../etcd/store.ts'
import { remembered, rememberedWhile } from '../../std/remembered.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { calledBefore, forbidden } from '../refusals.ts'
import type { Admission } from './admission.ts'
import { withSpec } from './with-spec.ts'

const CLASSES = 'priorityclasses.scheduling.k8s.io'

type Policy = NonNullable<PodSpec['preemptionPolicy']>

interface PriorityClass extends KubeObject {
  readonly value: number
  readonly globalDefault?: boolean
  readonly preemptionPolicy?: Policy
}

interface Priority {
  readonly name: string
  readonly value: number
  readonly policy: Policy
}

const PREEMPTS = 'PreemptLowerPriority'

const priorityOf = remembered(
  ({ metadata, value, preemptionPolicy = PREEMPTS }: PriorityClass): Priority => ({
    name: metadata.name,
    value,
    policy: preemptionPolicy,
  }),
)

const NO_CLASS: Priority = { name: '', value: 0, policy: PREEMPTS }

/** If there are several defaults, the lowest value wins. */
const byDefault = remembered(({ objects }: Collection): Priority => {
  const defaults = (sortedValues(objects) as readonly KubeObject[] as readonly PriorityClass[]).filter(
    ({ globalDefault }) => globalDefault,
  )
  const least = defaults.sort((a, b) => a.value - b.value)[0]
  return least ? priorityOf(least) : NO_CLASS
})

function classOf(store: Store, name: string | undefined): Priority | undefined {
  if (!name) return byDefault(collectionOf(store, CLASSES))
  const found = getObject(store, CLASSES, name) as PriorityClass | undefined
  return found && priorityOf(found)
}

const COMPUTED = 'priority admission controller computed'
const FROM_NAME = 'from the given PriorityClass name'

/** A Pod must not set a priority or preemptionPolicy that differs from its class. */
function contradiction({ spec }: Pod, { value, policy }: Priority): string | undefined {
  if (spec?.priority !== undefined && spec.priority !== value)
    return `the integer value of priority (${spec.priority}) must not be provided in pod spec; ${COMPUTED} ${value} ${FROM_NAME}`
  if (spec?.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy)
    return `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; ${COMPUTED} ${policy} ${FROM_NAME}`
  return undefined
}

/** Memoized, so that Pods from one template share the result. */
const prioritized = rememberedWhile(
  (spec: PodSpec, { name, value, policy }: Priority): PodSpec => ({
    ...spec,
    ...(name && { priorityClassName: name }),
    priority: value,
    preemptionPolicy: policy,
  }),
)

const prioritize: Stage = (exchange) => {
  const pod = exchange.object as Pod
  const asked = pod.spec?.priorityClassName
  const refuse = (why: string) => forbidden(exchange.resource, calledBefore(pod), why)
  const priority = classOf(exchange.store, asked)
  if (!priority) return refuse(`no PriorityClass with name ${asked} was found`)
  const wrong = contradiction(pod, priority)
  return wrong ? refuse(wrong) : withSpec(exchange, prioritized(pod.spec!, priority))
}

/** An update that omits these fields keeps the old values. */
const keep: Stage = (exchange) => {
  const pod = exchange.object as Pod
  const before = (exchange.old as Pod).spec
  const { priority, preemptionPolicy } = pod.spec ?? {}
  if (!before || (priority !== undefined && preemptionPolicy !== undefined)) return exchange
  const spec = {
    ...pod.spec!,
    ...(priority === undefined && before.priority !== undefined && { priority: before.priority }),
    ...(preemptionPolicy === undefined &&
      before.preemptionPolicy !== undefined && { preemptionPolicy: before.preemptionPolicy }),
  }
  return { ...exchange, object: { ...pod, spec } as KubeObject }
}

function otherDefault({ store, object }: Exchange): PriorityClass | undefined {
  const classes = listObjects(store, CLASSES) as readonly PriorityClass[]
  return classes.find(({ globalDefault, metadata }) => globalDefault && metadata.name !== object!.metadata.name)
}

const oneDefault: Stage = (exchange) => {
  if (!(exchange.object as PriorityClass).globalDefault) return exchange
  const other = otherDefault(exchange)
  if (!other) return exchange
  const why = `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`
  return forbidden(exchange.resource, exchange.object!.metadata.name, why)
}

const SYSTEM = ['system-node-critical', 'system-cluster-critical']

const guardSystem: Stage = (exchange) =>
  SYSTEM.includes(exchange.old?.metadata.name ?? '')
    ? forbidden(exchange.resource, exchange.old!.metadata.name, 'this is a system priority class and cannot be deleted')
    : exchange

export const podPriority: Admission = {
  name: 'Priority',
  operations: ['create'],
  resources: ['pods'],
  mutate: prioritize,
}

export const keptPriority: Admission = { name: 'Priority', operations: ['update'], resources: ['pods'], mutate: keep }

export const defaultPriorityClass: Admission = {
  name: 'Priority',
  operations: ['create', 'update'],
  resources: [CLASSES],
  validate: oneDefault,
}

export const systemPriorityClass: Admission = {
  name: 'Priority',
  operations: ['delete'],
  resources: [CLASSES],
  mutate: guardSystem,
}
