/**
 * The Priority plugin resolves a Pod's priorityClassName, allows only one global default, and protects the system
 * PriorityClasses from deletion.
 *
 * Upstream: plugin/pkg/admission/priority, pkg/registry/scheduling/priorityclass
 */
import type { KubeObject } from '../../api/object.ts'
import type { Pod, PodSpec } from '../../api/types.generated.ts'
import { type Collection, collectionOf, getObject, listObjects, type Store } from '../../etcd/store.ts'
import { memoize, memoizeWithDependency } from '../../std/cache.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { forbidden, nameOrGenerateName } from '../status-errors.ts'
import type { AdmissionPlugin } from './admission.ts'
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

const priorityOf = memoize(
  ({ metadata, value, preemptionPolicy = PREEMPTS }: PriorityClass): Priority => ({
    name: metadata.name,
    value,
    policy: preemptionPolicy,
  }),
)

const NO_CLASS: Priority = { name: '', value: 0, policy: PREEMPTS }

/** If there are several defaults, the lowest value wins. */
const defaultPriorityOf = memoize(({ objects }: Collection): Priority => {
  const defaults = (sortedValues(objects) as readonly KubeObject[] as readonly PriorityClass[]).filter(
    ({ globalDefault }) => globalDefault,
  )
  const lowest = defaults.sort((a, b) => a.value - b.value)[0]
  return lowest ? priorityOf(lowest) : NO_CLASS
})

function classOf(store: Store, name: string | undefined): Priority | undefined {
  if (!name) return defaultPriorityOf(collectionOf(store, CLASSES))
  const found = getObject(store, CLASSES, name) as PriorityClass | undefined
  return found && priorityOf(found)
}

const COMPUTED = 'priority admission controller computed'
const FROM_NAME = 'from the given PriorityClass name'

/** A Pod must not set a priority or preemptionPolicy that differs from its class. */
function priorityMismatch({ spec }: Pod, { value, policy }: Priority): string | undefined {
  if (spec?.priority !== undefined && spec.priority !== value)
    return `the integer value of priority (${spec.priority}) must not be provided in pod spec; ${COMPUTED} ${value} ${FROM_NAME}`
  if (spec?.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy)
    return `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; ${COMPUTED} ${policy} ${FROM_NAME}`
  return undefined
}

/** Memoized, so that Pods from one template share the result. */
const withPriority = memoizeWithDependency(
  (spec: PodSpec, { name, value, policy }: Priority): PodSpec => ({
    ...spec,
    ...(name && { priorityClassName: name }),
    priority: value,
    preemptionPolicy: policy,
  }),
)

const admitPod: Stage = (ctx) => {
  const pod = ctx.object as Pod
  const className = pod.spec?.priorityClassName
  const deny = (reason: string) => forbidden(ctx.resource, nameOrGenerateName(pod), reason)
  const priority = classOf(ctx.store, className)
  if (!priority) return deny(`no PriorityClass with name ${className} was found`)
  const mismatch = priorityMismatch(pod, priority)
  return mismatch ? deny(mismatch) : withSpec(ctx, withPriority(pod.spec!, priority))
}

/** An update that omits these fields keeps the old values. */
const preservePriority: Stage = (ctx) => {
  const pod = ctx.object as Pod
  const before = (ctx.old as Pod).spec
  const { priority, preemptionPolicy } = pod.spec ?? {}
  if (!before || (priority !== undefined && preemptionPolicy !== undefined)) return ctx
  const spec = {
    ...pod.spec!,
    ...(priority === undefined && before.priority !== undefined && { priority: before.priority }),
    ...(preemptionPolicy === undefined &&
      before.preemptionPolicy !== undefined && { preemptionPolicy: before.preemptionPolicy }),
  }
  return { ...ctx, object: { ...pod, spec } as KubeObject }
}

function otherDefault({ store, object }: RequestContext): PriorityClass | undefined {
  const classes = listObjects(store, CLASSES) as readonly PriorityClass[]
  return classes.find(({ globalDefault, metadata }) => globalDefault && metadata.name !== object!.metadata.name)
}

const validateSingleDefault: Stage = (ctx) => {
  if (!(ctx.object as PriorityClass).globalDefault) return ctx
  const other = otherDefault(ctx)
  if (!other) return ctx
  const reason = `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`
  return forbidden(ctx.resource, ctx.object!.metadata.name, reason)
}

const SYSTEM = ['system-node-critical', 'system-cluster-critical']

const protectSystemClasses: Stage = (ctx) =>
  SYSTEM.includes(ctx.old?.metadata.name ?? '')
    ? forbidden(ctx.resource, ctx.old!.metadata.name, 'this is a system priority class and cannot be deleted')
    : ctx

export const podPriority: AdmissionPlugin = {
  name: 'Priority',
  operations: ['create'],
  resources: ['pods'],
  reads: () => [CLASSES],
  mutate: admitPod,
}

export const podPriorityOnUpdate: AdmissionPlugin = {
  name: 'Priority',
  operations: ['update'],
  resources: ['pods'],
  mutate: preservePriority,
}

export const defaultPriorityClass: AdmissionPlugin = {
  name: 'Priority',
  operations: ['create', 'update'],
  resources: [CLASSES],
  validate: validateSingleDefault,
}

export const systemPriorityClass: AdmissionPlugin = {
  name: 'Priority',
  operations: ['delete'],
  resources: [CLASSES],
  mutate: protectSystemClasses,
}
