/** Grades a blue-green switch by every state that the endpoints of a Service have had since the exercise began. */
import type { KubeObject } from '../api/object.ts'
import type { EndpointSlice } from '../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../api/well-known-names.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { changesSince, compactedTo, listObjects, storeAt } from '../etcd/store.ts'
import type { Check } from './exercise.ts'
import type { CheckFailure } from './grade.ts'
import { isSubject, objectsOf } from './selection.ts'

const SLICES = 'endpointslices.discovery.k8s.io'

function faultOf(slices: readonly KubeObject[], away: string): string | undefined {
  const ready = (slices as readonly EndpointSlice[])
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
  const old = ready.filter(({ targetRef }) => targetRef?.name?.startsWith(`${away}-`))
  if (ready.length === 0) return 'switched-early'
  return old.length > 0 && old.length < ready.length ? 'not-pinned' : undefined
}

/** The generation counts the changes of a slice, so it shows whether a state between these two was lost. */
const followsDirectly = ({ metadata: before }: KubeObject, { metadata: after }: KubeObject): boolean =>
  before.uid === after.uid && (after.generation ?? 0) <= (before.generation ?? 0) + 1

export function checkSwitch(
  world: World,
  initial: World,
  { switched, away }: Extract<Check, { switched: unknown }>,
): CheckFailure | undefined {
  const { name = '', namespace = 'default' } = switched
  const subject = { resource: SLICES, namespace, labels: { [SERVICE_NAME_LABEL]: name } }
  const store = storeOf(world)
  const oldest = Math.max(storeOf(initial).revision, compactedTo(store))
  let slices: KubeObject[] = listObjects(storeAt(store, SLICES, oldest)!, SLICES).filter((slice) =>
    isSubject(slice, subject),
  )
  const isComplete = objectsOf(initial, subject).every((first) => slices.some((slice) => followsDirectly(first, slice)))
  let says = isComplete ? faultOf(slices, away) : 'switch-unknown'
  for (const { before, after } of changesSince(store, oldest, SLICES) ?? []) {
    slices = slices.filter(({ metadata }) => metadata.uid !== before?.metadata.uid)
    if (after && isSubject(after, subject)) slices.push(after)
    says ??= faultOf(slices, away)
  }
  return says === undefined ? undefined : { says, facts: { object: name }, isFinal: true }
}
