/** Finds the objects that the words of a question name, with the resource names that kubectl accepts. */
import type { ResourceName } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { kindsIn } from '../../apiserver/resources.ts'
import type { World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { similarName } from '../../std/similar-name.ts'
import { fullNameOf } from '../lookup/shortened-name.ts'
import type { ObjectReference } from '../model/subject.ts'
import type { QuestionError } from './question.ts'

export const resourceOf = ({ plural, group }: ServedKind): ResourceName => (group ? `${plural}.${group}` : plural)

const namesOf = ({ plural, singular, kind, shortNames = [] }: ServedKind): readonly string[] => [
  plural,
  singular,
  kind.toLowerCase(),
  ...shortNames,
]

/** One version of each resource. */
const kindsOf = (world: World): readonly ServedKind[] => [
  ...new Map(kindsIn(world.server.store).map((kind) => [resourceOf(kind), kind])).values(),
]

export function findKind(world: World, word: string): ServedKind | QuestionError {
  const [name = '', group = ''] = word.toLowerCase().split(/\.(.*)/s)
  const kinds = kindsOf(world)
  const named = kinds.filter((kind) => namesOf(kind).includes(name))
  const found = named.find((kind) => kind.group === group) ?? named.find((kind) => kind.group.startsWith(group))
  return found ?? { error: 'unknown-kind', word, similar: similarName(name, kinds.flatMap(namesOf)) }
}

/** These share the name of the object that they describe. */
const DERIVED = ['Event', 'Endpoints', 'EndpointSlice', 'Lease', 'CSINode', 'PodMetrics', 'NodeMetrics']

/** The objects of a kind in every namespace. Without a kind, those of all kinds that a name alone can mean. */
export function objectsOf(world: World, only?: ServedKind): readonly ObjectReference[] {
  const kinds = only ? [only] : kindsOf(world).filter(({ kind }) => !DERIVED.includes(kind))
  return kinds.flatMap((served) => {
    const resource = resourceOf(served)
    return listObjects(world.server.store, resource).map(({ metadata: { name, namespace } }) => ({
      resource,
      kind: served.kind,
      name,
      ...(namespace && { namespace }),
    }))
  })
}

export const isVisibleIn = (namespace: string, object: ObjectReference): boolean =>
  (object.namespace ?? namespace) === namespace

/** Never empty. */
export function findObjects(
  world: World,
  kind: ServedKind | undefined,
  name: string,
  namespace: string,
): readonly ObjectReference[] | QuestionError {
  const all = objectsOf(world, kind)
  const visible = all.filter((object) => isVisibleIn(namespace, object))
  const found = visible.filter((object) => object.name === name)
  if (found.length > 0) return found
  const names = visible.map((object) => object.name)
  return {
    error: 'not-found',
    name,
    kind: kind?.kind,
    namespace: kind?.namespaced === false ? undefined : namespace,
    elsewhere: all.find((object) => object.name === name)?.namespace,
    similar:
      fullNameOf(name, names) ??
      similarName(name, names) ??
      (kind && names.find((other) => other.startsWith(`${name}-`))),
  }
}
