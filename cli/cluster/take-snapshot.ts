/**
 * Decides what to read from a real cluster for some manifests, and what of it to keep in the snapshot.
 *
 * It reads the version, the APIs and the CRDs in use, and the nodes with the requests and host ports of their Pods. It
 * reads Namespaces, LimitRanges, quotas with their usage, classes, and admission policies with their parameters. Last
 * come the objects that the manifests define or refer to, or that their tool would delete, and all Services if a
 * manifest asks for a node port or cluster IP.
 *
 * Left out: values for Flux's `valuesFrom` and `substituteFrom`, and Helm's records of releases. A snapshot file does
 * not record the health of objects, so `--snapshot` ignores it, and says so.
 */

import { podTemplatePathOf } from '../../engine/api/pod-template.ts'
import { splitGroupVersion } from '../../engine/api/schema-table.ts'
import type { ResourceQuota } from '../../engine/api/types.generated.ts'
import { NODE_AUTOSCALERS } from '../../engine/check/knowledge/node-autoscalers.ts'
import { releasesIn } from '../../engine/check/load/dump/releases.ts'
import { POLICY_KINDS } from '../../engine/check/load/references/admission-policies.ts'
import { liveManifestOf, nameKey } from '../../engine/check/load/snapshot/live-objects.ts'
import type { NamedObject, SnapshotNeeds } from '../../engine/check/load/snapshot/needs.ts'
import { withoutSecretCopies } from '../../engine/check/load/snapshot/secret-copies.ts'
import type { LoadFacts } from '../../engine/check/load/snapshot/settings.ts'
import type { ObjectName } from '../../engine/check/model/applications/cluster-listing.ts'
import type { ClusterSnapshot, UnreadItem } from '../../engine/check/model/applications/cluster-snapshot.ts'
import { compareText, type JsonObject, jsonAtPath, jsonEquals, jsonTextAt } from '../../engine/std/json-value.ts'
import type { ClusterClient } from './kubectl.ts'
import { type ClusterReader, objectNameIn } from './reader.ts'
import { crdForValidation, webhookRulesOf } from './reduce.ts'
import { type Discovery, discover, isNamespaceName, pathOf, type Resource } from './resources.ts'
import { readServiceAddresses } from './service-addresses.ts'
import { type SnapshotObjects, snapshotObjects } from './snapshot-objects.ts'
import { readUsage } from './usage.ts'

/** Listed in the whole cluster, and kept. */
const CLUSTER_KINDS = [
  'Namespace',
  'StorageClass',
  'IngressClass',
  'PriorityClass',
  'RuntimeClass',
  ...POLICY_KINDS.flatMap((kind) => [kind, `${kind}Binding`]),
  'ValidatingWebhookConfiguration',
  'MutatingWebhookConfiguration',
]

/** Listed in each namespace of the manifests, and kept: they affect objects that do not name them. */
const SHARED_KINDS = ['ResourceQuota', 'LimitRange', 'NetworkPolicy', 'Service', 'PersistentVolumeClaim']

/** Listed there too, to find what a tool would delete. Secrets are only ever asked for by name. */
const DEPLOYED_KINDS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'ConfigMap',
  'ServiceAccount',
  'Ingress',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
]

/** Of other objects that the manifests only refer to, only the name is kept. */
const READ_WHEN_REFERENCED = /^(ConfigMap|Secret|ServiceAccount|(Cluster)?Role|Gateway)$/

/** From this many namespaces on, if they are a quarter of the cluster's, one list of each kind is cheaper than one for each. If it fails, each is asked for. */
const MANY_NAMESPACES = 4

/** A release may render other objects under the name that the cluster shows, and those may show another release. */
const MAX_LOADS = 3

interface Collection {
  readonly discovery: Discovery
  readonly reader: ClusterReader
  readonly found: SnapshotObjects
  /** The objects whose contents go into the snapshot, with what is kept of each. */
  readonly kept: Map<JsonObject, JsonObject>
}

function keep(
  { kept }: Collection,
  objects: readonly JsonObject[] = [],
  reduce = (object: JsonObject) => object,
): void {
  for (const object of objects) if (!kept.has(object)) kept.set(object, reduce(object))
}

async function listKind({ discovery, found }: Collection, kind: string, namespace?: string) {
  const resource = discovery.find(kind)
  return resource && !resource.isCustom ? found.list(resource, namespace) : []
}

async function readCrdOf(collection: Collection, { group, plural, isCustom }: Resource): Promise<void> {
  const definitions = collection.discovery.find('CustomResourceDefinition')
  const crd = isCustom && definitions && (await collection.found.lookUp(definitions, '', `${plural}.${group}`))
  if (crd) keep(collection, [crd], crdForValidation)
}

async function readNamedObject(collection: Collection, named: NamedObject, isGone: (namespace: string) => boolean) {
  const { apiVersion, group, kind, namespace, name } = named
  const resource = collection.discovery.find(kind, group, apiVersion)
  if (!resource) return
  const isDefined = apiVersion !== undefined
  const canExist = !resource.isNamespaced || !isGone(namespace)
  const live = canExist ? await collection.found.lookUp(resource, namespace, name) : undefined
  const hasContents = isDefined || READ_WHEN_REFERENCED.test(kind)
  // This replaces a reduced copy, because the change is compared with the whole object.
  if (live && hasContents) collection.kept.set(live, live)
  if (isDefined || (live && hasContents)) await readCrdOf(collection, resource)
}

/** Returns the namespaces of the manifests that may exist. */
async function readNeeds(collection: Collection, needs: SnapshotNeeds): Promise<readonly string[]> {
  const { discovery, found } = collection
  const all = (await listKind(collection, 'Namespace'))?.map((object) => objectNameIn(object).name)
  const existing = await Promise.all(
    needs.namespaces.map((name) => found.lookUp(discovery.find('Namespace')!, '', name)),
  )
  keep(
    collection,
    existing.filter((one) => one !== undefined),
  )
  const isGone = (namespace: string): boolean =>
    all ? !all.includes(namespace) : found.absent.some(({ kind, name }) => kind === 'Namespace' && name === namespace)
  const namespaces = needs.namespaces.filter((name) => isNamespaceName(name) && !isGone(name))
  if (namespaces.length >= Math.max(MANY_NAMESPACES, (all?.length ?? Number.POSITIVE_INFINITY) / 4)) {
    const resources = [...SHARED_KINDS, ...DEPLOYED_KINDS].flatMap((kind) => discovery.find(kind) ?? [])
    await Promise.all(resources.map((resource) => collection.reader.read({ resource })))
  }
  const called = needs.calledNamespaces.filter((name) => all?.includes(name))
  await Promise.all([
    ...namespaces.flatMap((namespace) => [
      ...SHARED_KINDS.map(async (kind) => keep(collection, await listKind(collection, kind, namespace))),
      ...DEPLOYED_KINDS.map((kind) => listKind(collection, kind, namespace)),
    ]),
    ...called.map(async (namespace) => keep(collection, await listKind(collection, 'Service', namespace))),
  ])
  await Promise.all(needs.objects.map((named) => readNamedObject(collection, named, isGone)))
  return namespaces
}

async function readParameters(
  collection: Collection,
  binding: JsonObject,
  namespaces: readonly string[],
): Promise<void> {
  const { discovery, found } = collection
  const policyKind = String(binding.kind).replace(/Binding$/, '')
  const policy = (await listKind(collection, policyKind))?.find(
    (one) => objectNameIn(one).name === jsonTextAt(binding, 'spec', 'policyName'),
  )
  const apiVersion = jsonTextAt(policy, 'spec', 'paramKind', 'apiVersion')
  const kind = jsonTextAt(policy, 'spec', 'paramKind', 'kind')
  const resource = discovery.find(kind, splitGroupVersion(apiVersion)[1], apiVersion)
  const reference = jsonAtPath(binding, 'spec', 'paramRef')
  if (!resource || !reference || kind === 'Secret' || podTemplatePathOf(kind)) return
  const name = jsonTextAt(reference, 'name')
  const written = jsonTextAt(reference, 'namespace')
  const places = written || !resource.isNamespaced ? [written] : namespaces
  for (const place of places) {
    const parameters = name ? await found.lookUp(resource, place, name) : await found.list(resource, place || undefined)
    keep(collection, [parameters ?? []].flat())
  }
  await readCrdOf(collection, resource)
}

/** This is a hint, so a denied request is no gap. */
async function findNodeAutoscaler(client: ClusterClient, { apis, find }: Discovery): Promise<string | undefined> {
  for (const { product, group, configMap } of NODE_AUTOSCALERS) {
    if (apis.some(({ apiVersion }) => splitGroupVersion(apiVersion)[1] === group)) return product
    const status = configMap && (await client.get(pathOf(find('ConfigMap', '')!, 'kube-system', configMap)))
    if (typeof status === 'object') return product
  }
  return undefined
}

/** Requests end in any order, and the same cluster must give the same snapshot. */
const sorted = <Item>(items: Iterable<Item>, nameOf: (item: Item) => Partial<ObjectName>): readonly Item[] =>
  [...items].sort((one, other) => compareText(nameKey(nameOf(one)), nameKey(nameOf(other))))

const itself = <Item>(item: Item): Item => item

/** A list that could not be read stands for the objects in it that could not be read either. */
function withoutRepeats(unread: readonly UnreadItem[]): readonly UnreadItem[] {
  const keys = new Set(unread.map(nameKey))
  return unread.filter(({ name, ...list }) => name === undefined || !keys.has(nameKey(list)))
}

export interface SnapshotRequest {
  readonly context: string
  readonly reader: ClusterReader
  /** Loads the manifests. */
  readonly needsOf: (facts: LoadFacts) => SnapshotNeeds
  readonly onPods: (count: number) => void
}

export async function takeSnapshot({ context, reader, needsOf, onPods }: SnapshotRequest): Promise<ClusterSnapshot> {
  const { client } = reader
  const discovery = await discover(client)
  const found = snapshotObjects(reader)
  const collection: Collection = { discovery, reader, found, kept: new Map() }
  const liveObjects = () => sorted(found.objects.values(), objectNameIn).map(liveManifestOf)
  let facts: LoadFacts = { namespace: client.namespace, version: client.version, apis: discovery.apis, releases: [] }
  let needs = needsOf(facts)
  await Promise.all(
    CLUSTER_KINDS.map(async (kind) =>
      keep(
        collection,
        await listKind(collection, kind),
        kind.endsWith('WebhookConfiguration') ? webhookRulesOf : itself,
      ),
    ),
  )
  let namespaces = await readNeeds(collection, needs)
  for (let loads = 1; loads < MAX_LOADS; loads++) {
    const releases = releasesIn(liveObjects()).map(({ name, namespace, charts }) => ({ name, namespace, charts }))
    if (jsonEquals(releases, facts.releases)) break
    facts = { ...facts, releases }
    needs = needsOf(facts)
    namespaces = await readNeeds(collection, needs)
  }
  for (const live of liveObjects().filter(needs.isManaged)) keep(collection, [live.object])
  const ofKind = (pattern: RegExp): readonly JsonObject[] =>
    sorted(collection.kept.values(), objectNameIn).filter(({ kind }) => pattern.test(String(kind)))
  const quotas = ofKind(/^ResourceQuota$/) as readonly unknown[] as readonly ResourceQuota[]
  const [{ unread, ...usage }, nodeAutoscaler, addresses] = await Promise.all([
    readUsage({ reader, discovery, namespaces, quotas, onPods }),
    findNodeAutoscaler(client, discovery),
    needs.requestsServiceAddress ? readServiceAddresses(reader, discovery) : undefined,
    ...ofKind(/AdmissionPolicyBinding$/).map((binding) => readParameters(collection, binding, namespaces)),
  ])
  const others = [...found.objects.values()].filter((object) => !collection.kept.has(object))
  return {
    context,
    ...facts,
    ...(nodeAutoscaler && { nodeAutoscaler }),
    ...usage,
    ...(addresses?.serviceAddresses && { serviceAddresses: addresses.serviceAddresses }),
    objects: withoutSecretCopies(sorted(collection.kept.values(), objectNameIn), found.secretData, needs.secrets),
    completeLists: sorted(found.completeLists, itself),
    present: sorted(others.map(objectNameIn), itself),
    absent: sorted(found.absent, itself),
    unread: sorted(
      withoutRepeats([...discovery.unread, ...found.unread, ...unread, ...(addresses?.unread ?? [])]),
      itself,
    ),
  }
}
