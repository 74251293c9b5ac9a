/**
 * The CustomResourceDefinition naming, establishing and finalizer controllers. A CRD is Established once its names are
 * accepted. When it is deleted, its custom resources are deleted first.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/controller/{status,establish,finalizer}
 * Left out: the KubernetesAPIApprovalPolicyConformant condition.
 */
import { hasCondition } from '../../api/custom/conditions.ts'
import { equalJson } from '../../api/equal.ts'
import { isDeleting, type Key, type KubeObject } from '../../api/object.ts'
import type {
  CustomResourceDefinitionCondition as Condition,
  CustomResourceDefinition as Definition,
  CustomResourceDefinitionNames as Names,
} from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { type Millis, seconds, timestamp } from '../../std/time.ts'
import { asking, updateStatus } from '../ask.ts'
import { keepApiServices } from './api-services.ts'

const RESOURCE = 'customresourcedefinitions.apiextensions.k8s.io'

type Said = Omit<Condition, 'lastTransitionTime'>

function withCondition(definition: Definition, said: Said, now: Millis): Definition {
  const conditions = definition.status?.conditions ?? []
  const old = conditions.find(({ type }) => type === said.type)
  const lastTransitionTime = old?.status === said.status ? old.lastTransitionTime! : timestamp(now)
  const { type, status, ...why } = said
  const next = { type, status, lastTransitionTime, ...why }
  const all = old ? conditions.map((one) => (one === old ? next : one)) : [...conditions, next]
  return { ...definition, status: { ...definition.status, conditions: all } }
}

const write = (definition: Definition): Command =>
  updateStatus(RESOURCE, definition, { tolerate: ['NotFound', 'Conflict'] })

interface Taken {
  readonly resources: ReadonlySet<string | undefined>
  readonly kinds: ReadonlySet<string | undefined>
}

const inGroup = (view: View, group: string): readonly Definition[] =>
  view.list<Definition>(RESOURCE).filter(({ spec }) => spec.group === group)

/** The names already accepted in the group. */
function takenIn(view: View, { spec }: Definition): Taken {
  const accepted = inGroup(view, spec.group).flatMap(({ status }) => status?.acceptedNames ?? [])
  return {
    resources: new Set(accepted.flatMap(({ plural, singular, shortNames = [] }) => [plural, singular, ...shortNames])),
    kinds: new Set(accepted.flatMap(({ kind, listKind }) => [kind, listKind])),
  }
}

const inUse = (name: string): string => `${JSON.stringify(name)} is already in use`

/** Checked in this order. The last conflict is reported. */
const SINGLE = [
  ['plural', 'PluralConflict', 'resources'],
  ['singular', 'SingularConflict', 'resources'],
  ['kind', 'KindConflict', 'kinds'],
  ['listKind', 'ListKindConflict', 'kinds'],
] as const

interface Naming {
  readonly names: Names
  readonly accepted: Said
}

const ACCEPTED: Said = {
  type: 'NamesAccepted',
  status: 'True',
  reason: 'NoConflicts',
  message: 'no conflicts found',
}

const conflict = (reason: string, message: string): Said => ({
  type: 'NamesAccepted',
  status: 'False',
  reason,
  message,
})

function shortNamesOf({ shortNames = [] }: Names, had: Names, taken: Taken): readonly string[] {
  return shortNames.filter((name) => !had.shortNames?.includes(name) && taken.resources.has(name))
}

/** Each name that does not conflict is accepted, even if others do. */
function naming(definition: Definition, taken: Taken): Naming {
  const { names: wanted } = definition.spec
  const had = definition.status?.acceptedNames ?? { plural: '', kind: '' }
  const names: Record<string, unknown> = { ...had, categories: wanted.categories }
  let accepted = ACCEPTED
  for (const [name, reason, where] of SINGLE) {
    const asked = wanted[name] ?? ''
    if (asked !== (had[name] ?? '') && taken[where].has(asked)) accepted = conflict(reason, inUse(asked))
    else names[name] = asked
    if (name !== 'singular') continue
    const lost = shortNamesOf(wanted, had, taken)
    if (lost.length > 0) accepted = conflict('ShortNamesConflict', aggregate(lost.map(inUse)))
    else names.shortNames = wanted.shortNames
  }
  return { names: withoutUnsaid(names), accepted }
}

const aggregate = (texts: readonly string[]): string => (texts.length === 1 ? texts[0]! : `[${texts.join(', ')}]`)

const withoutUnsaid = (names: Record<string, unknown>): Names =>
  Object.fromEntries(Object.entries(names).filter(([, value]) => value !== undefined)) as unknown as Names

const INSTALLING: Said = {
  type: 'Established',
  status: 'False',
  reason: 'Installing',
  message: 'the initial names have been accepted',
}

const NOT_ACCEPTED: Said = {
  type: 'Established',
  status: 'False',
  reason: 'NotAccepted',
  message: 'not all names are accepted',
}

const ESTABLISHED: Said = { ...INSTALLING, status: 'True', reason: 'InitialNamesAccepted' }

const conditionOf = ({ status }: Definition, type: string): Condition | undefined =>
  status?.conditions?.find((condition) => condition.type === type)

/** Updates the accepted names and conditions. Returns the same object if nothing changes. */
function named(view: View, definition: Definition): Definition {
  const { status } = definition
  if (equalJson(definition.spec.names, status?.acceptedNames)) return definition
  const { names, accepted } = naming(definition, takenIn(view, definition))
  if (equalJson(names, status?.acceptedNames) && conditionOf(definition, 'NamesAccepted')?.message === accepted.message)
    return definition
  const told = withCondition({ ...definition, status: { ...status, acceptedNames: names } }, accepted, view.now)
  if (hasCondition(definition, 'Established')) return told
  const before = conditionOf(definition, 'Established')
  return withCondition(told, accepted === ACCEPTED ? INSTALLING : (before ?? NOT_ACCEPTED), view.now)
}

const FINALIZER = 'customresourcecleanup.apiextensions.k8s.io'

const ENDING: Said = {
  type: 'Terminating',
  status: 'True',
  reason: 'InstanceDeletionInProgress',
  message: 'CustomResource deletion is in progress',
}

const ENDED: Said = {
  type: 'Terminating',
  status: 'False',
  reason: 'InstanceDeletionCompleted',
  message: 'removed all instances',
}

const LOOK_EVERY = seconds(5)

/** The simulated delay before the finalizer observes the deletion. */
const HEARING: Millis = 100

function released(definition: Definition, now: Millis): Command {
  const finalizers = (definition.metadata.finalizers ?? []).filter((finalizer) => finalizer !== FINALIZER)
  const ended = withCondition(definition, ENDED, now)
  return write({ ...ended, metadata: { ...ended.metadata, finalizers } })
}

function emptied(view: View, definition: Definition, hasHeard: boolean): readonly Command[] {
  const { name } = definition.metadata
  if (conditionOf(definition, 'Terminating')?.reason !== ENDING.reason)
    return hasHeard
      ? [{ do: 'remember', value: undefined }, write(withCondition(definition, ENDING, view.now))]
      : [
          { do: 'remember', value: true },
          { do: 'lookAgain', after: HEARING },
        ]
  const instances = view.list<KubeObject>(name)
  if (instances.length === 0) return [released(definition, view.now)]
  const asked = instances.some((instance) => !isDeleting(instance))
    ? [asking({ verb: 'deletecollection', resource: name }, { tolerate: ['NotFound'] })]
    : []
  return [...asked, { do: 'lookAgain', after: asked.length > 0 ? 0 : LOOK_EVERY }]
}

function reconcile(view: View, key: Key, hasHeard: unknown): readonly Command[] {
  const group = key.slice(key.indexOf('.') + 1)
  return [...settled(view, key, hasHeard), ...keepApiServices(view, group, inGroup(view, group))]
}

function settled(view: View, key: Key, hasHeard: unknown): readonly Command[] {
  const definition = view.get<Definition>(RESOURCE, key)
  if (!definition) return []
  if (isDeleting(definition))
    return definition.metadata.finalizers?.includes(FINALIZER) ? emptied(view, definition, hasHeard === true) : []
  const next = named(view, definition)
  if (next !== definition) return [write(next)]
  const isReady = hasCondition(definition, 'NamesAccepted') && !hasCondition(definition, 'Established')
  return isReady ? [write(withCondition(definition, ESTABLISHED, view.now))] : []
}

const isRefused = (definition: Definition): boolean => conditionOf(definition, 'NamesAccepted')?.status === 'False'

/** Also enqueues the group's CRDs with name conflicts, because a name may have been freed. */
function keysOf({ key, before, after }: Change, view: View): readonly Key[] {
  const { spec } = (after ?? before) as Definition
  const waiting = inGroup(view, spec.group).filter((one) => one.metadata.name !== key && isRefused(one))
  return [key, ...waiting.map(({ metadata }) => metadata.name)]
}

export const definitionController: Controller = {
  name: 'definition-controller',
  ofServer: true,
  workers: 1,
  watches: { [RESOURCE]: keysOf },
  reconcile,
}
