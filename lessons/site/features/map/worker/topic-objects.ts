/** Finds the objects that a topic adds to the map, such as ConfigMaps or Roles, and the references between them and the other cards. */
import { type KubeObject, keyOf } from '#engine/api/object.ts'
import { resourceNameOf } from '#engine/api/schema-table.ts'
import { matchesSelector } from '#engine/api/selector.ts'
import { BOOTSTRAPPING_LABEL, HELM_RELEASE_NAME_ANNOTATION } from '#engine/api/well-known-names.ts'
import { CRD_RESOURCE, kindsIn } from '#engine/apiserver/resources.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { isByName, type ObjectReference, type ReferencePurpose } from '#engine/links/edge.ts'
import { resolveEdge } from '#engine/links/resolve.ts'
import { edgesFrom } from '#engine/links/table.ts'
import { jsonListAt, jsonTextAt } from '#engine/std/json-value.ts'
import { distinctBy } from '#engine/std/lists.ts'
import type { Scene } from '../../../ui/cluster/scene.ts'
import { isSystem, isSystemNamespace } from '../../../ui/cluster/system-namespaces.ts'
import { type ObjectName, objectId, podsOf, type TopicDetails, type Workload } from '../model.ts'
import { summaryOf } from './summaries.ts'

/** The map stays legible with this many. */
const MAX_OBJECTS = 40

interface Link {
  readonly from: ObjectName
  readonly to: ObjectName
  readonly isBroken: boolean
}

type Namer = (reference: ObjectReference) => ObjectName

/** A kind that the API server does not store, such as User, stands for its own resource. */
function namerFor(store: Store): Namer {
  const all = kindsIn(store)
  return ({ kind, group, namespace, name }) => {
    const served = all.find((one) => one.kind === kind && (group ?? one.group) === one.group)
    const key = served?.namespaced ? `${namespace}/${name}` : name
    return { kind, resource: served ? resourceNameOf(served) : kind, key, name }
  }
}

const stored = (store: Store, { resource, key }: ObjectName): KubeObject | undefined => getObject(store, resource, key)

/** Kubernetes or an add-on has created it, so it is drawn only if another of the topic's objects refers to it. */
function isBuiltIn(object: KubeObject, store: Store): boolean {
  const { name, namespace, labels } = object.metadata
  if (isSystemNamespace(namespace) || labels?.[BOOTSTRAPPING_LABEL]) return true
  if (/^(system[:-]|kubeadm:|kube-root-ca\.crt$)/.test(name)) return true
  if (object.kind === 'ServiceAccount') return name === 'default'
  if (object.kind === 'ClusterRole')
    return listObjects(store, 'clusterrolebindings.rbac.authorization.k8s.io').some(
      (binding) => binding.roleRef.name === name && isBuiltIn(binding, store),
    )
  const subjects = jsonListAt(object, 'subjects')
  return subjects.length > 0 && subjects.every((subject) => isSystemNamespace(jsonTextAt(subject, 'namespace')))
}

/** These wires start at the object that is named: from a Gateway to its routes, and from a ServiceAccount to its bindings. */
const REVERSED: readonly ReferencePurpose[] = ['parent', 'subject']

const storedPods = (store: Store, workload: Workload): readonly KubeObject[] =>
  podsOf(workload).flatMap(({ key }) => getObject(store, 'pods', key) ?? [])

/** A route's status has an entry for each listener that it names. */
function isRefusedBy({ name }: ObjectName, route: KubeObject): boolean {
  const verdicts = jsonListAt(route, 'status', 'parents')
    .filter((parent) => jsonTextAt(parent, 'parentRef', 'name') === name)
    .flatMap((parent) => jsonListAt(parent, 'conditions'))
    .filter((condition) => jsonTextAt(condition, 'type') === 'Accepted')
  return verdicts.length > 0 && verdicts.every((condition) => jsonTextAt(condition, 'status') === 'False')
}

interface Cluster {
  readonly store: Store
  readonly nameOf: Namer
  readonly workloads: readonly Workload[]
  /** Every wire leads from an owner, so one to an object that is merely used would mislead. */
  readonly showsOwners: boolean
}

/** A selector of all Pods says so on its card, and a class says nothing new once its volume exists, so neither has wires. */
function tableLinks({ store, nameOf, workloads }: Cluster, source: ObjectName, object: KubeObject): readonly Link[] {
  return edgesFrom(object).flatMap((edge): Link | readonly Link[] => {
    if (!isByName(edge)) {
      const selects = ({ metadata }: KubeObject): boolean =>
        metadata.namespace === object.metadata.namespace && matchesSelector(edge.selector, metadata.labels)
      if (Object.keys(edge.selector).length === 0) return []
      return workloads
        .filter((to) => storedPods(store, to).some(selects))
        .map((to) => ({ from: source, to, isBroken: false }))
    }
    const target = nameOf(edge.target)
    const found = stored(store, target)
    // A claim may name a class that is no object, in order to match a volume that was created by hand.
    if (target.kind === 'StorageClass' && !(found && jsonTextAt(object, 'status', 'phase') === 'Pending')) return []
    if (!found && edge.isOptional) return []
    const isBroken =
      (!edge.isOptional && resolveEdge(edge, found).type !== 'resolved') ||
      (edge.purpose === 'parent' && isRefusedBy(target, object))
    return REVERSED.includes(edge.purpose)
      ? { from: target, to: source, isBroken }
      : { from: source, to: target, isBroken }
  })
}

/** What leads to an object, but is not in the table of references: its owners, its users, its policy, its definition and its Helm release. */
function originsOf({ store, nameOf }: Cluster, { resource }: ObjectName, object: KubeObject): readonly ObjectName[] {
  const { namespace = '', ownerReferences = [], annotations } = object.metadata
  const named = (kind: string, name: string): ObjectName => nameOf({ kind, namespace, name })
  const people = jsonListAt(object, 'subjects')
    .map((subject) => named(jsonTextAt(subject, 'kind'), jsonTextAt(subject, 'name')))
    .filter(({ kind }) => kind !== 'ServiceAccount')
    .map((subject) => {
      const account = subject.kind === 'User' && /^system:serviceaccount:([^:]+):([^:]+)$/.exec(subject.name)
      return account ? nameOf({ kind: 'ServiceAccount', namespace: account[1]!, name: account[2]! }) : subject
    })
  const release = annotations?.[HELM_RELEASE_NAME_ANNOTATION]
  const revisions = (release ? listObjects(store, 'secrets', namespace) : []).filter(
    ({ metadata: { labels } }) => labels?.name === release && labels?.status === 'deployed',
  )
  const objects = [
    ...ownerReferences.map(({ kind, name }) => named(kind, name)),
    ...revisions.map(({ metadata }) => named('Secret', metadata.name)),
    named(object.kind?.replace(/Binding$/, '') ?? '', jsonTextAt(object, 'spec', 'policyName')),
    named('CustomResourceDefinition', resource),
  ]
  return [...people, ...objects.filter((one) => stored(store, one))]
}

/** A workload also refers to what its Pods do, such as the claims of a StatefulSet. */
function linksOf(cluster: Cluster, source: ObjectName | Workload): readonly Link[] {
  const object = stored(cluster.store, source)
  if (!object) return []
  const pods = 'groups' in source ? storedPods(cluster.store, source) : []
  return [
    ...(cluster.showsOwners ? [] : [object, ...pods]).flatMap((one) => tableLinks(cluster, source, one)),
    ...originsOf(cluster, source, object).map((from) => ({ from, to: source, isBroken: false })),
  ]
}

/** @param kinds `CustomResourceDefinition` brings the custom resources with it. */
export function topicObjectsOf(
  store: Store,
  { routes, services }: Scene,
  allWorkloads: readonly Workload[],
  kinds: readonly string[],
  showsOwners: boolean,
): Omit<TopicDetails, 'topic'> {
  const nameOf = namerFor(store)
  const workloads = allWorkloads.filter((workload) => !isSystem(workload))
  const drawn = [...workloads, ...routes, ...services.map((one) => ({ ...one, kind: 'Service', resource: 'services' }))]
  const drawnIds = new Set(drawn.map(objectId))
  const served = kindsIn(store).filter(
    ({ kind, custom }) => kinds.includes(kind) || (custom && kinds.includes('CustomResourceDefinition')),
  )
  const own = distinctBy(served, resourceNameOf)
    .flatMap((one) =>
      listObjects(store, resourceNameOf(one))
        .filter((object) => !isBuiltIn(object, store))
        .map((object) => ({
          kind: one.kind,
          resource: resourceNameOf(one),
          key: keyOf(object),
          name: object.metadata.name,
        })),
    )
    .filter((one) => !drawnIds.has(objectId(one)))
    .slice(0, MAX_OBJECTS)
  const linksFrom = (sources: readonly ObjectName[]) =>
    sources.flatMap((one) => linksOf({ store, nameOf, workloads, showsOwners }, one))
  const endsOf = (links: readonly Link[]) => links.flatMap(({ from, to }) => [from, to])
  const ofOwn = linksFrom(own)
  const ofDrawn = linksFrom([...workloads, ...routes.filter((route) => !isSystem(route))])
  const referred = [
    ...endsOf(ofOwn).filter((one) => kinds.includes(one.kind) || (one.kind === 'Service' && !stored(store, one))),
    ...endsOf(ofDrawn).filter((one) => kinds.includes(one.kind) && !stored(store, one)),
  ]
  const cards = distinctBy([...own, ...referred], objectId).map((name) => cardOf(store, name))
  const ids = new Set(cards.map(({ object }) => objectId(object)))
  const references = [...ofOwn, ...ofDrawn]
    .map(({ from, to, isBroken }) => ({ from: objectId(from), to: objectId(to), isBroken }))
    .filter(({ from, to }) => from !== to && (ids.has(from) || ids.has(to)))
    .sort((a, b) => Number(b.isBroken) - Number(a.isBroken))
  return {
    objects: cards.map(({ object }) => object),
    tags: Object.fromEntries(cards.map(({ object, tags }) => [objectId(object), tags])),
    references: distinctBy(references, ({ from, to }) => [from, to].sort().join()),
  }
}

function cardOf(store: Store, name: ObjectName) {
  const found = stored(store, name)
  const group = jsonTextAt(getObject(store, CRD_RESOURCE, name.resource), 'spec', 'group')
  // A role such as `view` has dozens of rules, and its name says more than the first few would.
  const summary =
    found && !isBuiltIn(found, store) ? summaryOf(group ? `${name.kind}.${group}` : name.kind, found) : undefined
  const presence = found ? 'stored' : name.kind === 'User' || name.kind === 'Group' ? 'external' : 'missing'
  const state = found?.metadata.deletionTimestamp ? 'Terminating' : summary?.state
  return { object: { ...name, presence, state } as const, tags: summary?.tags ?? [] }
}
