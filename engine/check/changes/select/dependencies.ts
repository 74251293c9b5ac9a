/** Collects what the result of checking an application depends on, apart from its own objects, so that an unchanged one can be skipped. */

import { POD_TEMPLATE_PATH } from '../../../api/pod-template.ts'
import type { Service } from '../../../api/types.generated.ts'
import { isDefaultStorageClass } from '../../../kinds/storage/storageclass/default-class.ts'
import { isByName } from '../../../links/edge.ts'
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { hasBackends } from '../../deploy/setup/selectors.ts'
import { describesCluster } from '../../load/absence/presence.ts'
import { typeKeyOf } from '../../load/crds/crd-index.ts'
import { crdsServing } from '../../load/crds/sources.ts'
import { requiredObjectsOf } from '../../load/files/links.ts'
import { admissionObjectsIn } from '../../load/references/admission-policies.ts'
import { type ClusterQueries, queriesOf } from '../../load/references/cluster-queries.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { edgesOf, selectorReferenceOf } from '../../load/references/edges.ts'
import { generatedObjects } from '../../load/references/generated-objects.ts'
import { lookupIn } from '../../load/references/lookup.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Environment } from '../../model/applications/environment.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { builtInKindOf, kindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { claimsOf } from '../../model/objects/references.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { objectKey } from './pairs.ts'

/** Kinds that apply to a whole namespace, although no object refers to them. */
const NAMESPACE_POLICIES = ['LimitRange', 'ResourceQuota']

/** Kinds that affect only the objects that refer to them. A CRD affects only its custom resources. */
const ONLY_IF_NAMED =
  /^(ConfigMap|Secret|ServiceAccount|Service|PersistentVolumeClaim|Namespace|StorageClass|CustomResourceDefinition)$/

/**
 * What of an object can affect another application. Of a workload, that is only its existence. The labels of most objects
 * affect nothing that names them, and often hold the version of a chart.
 */
function relevantContentOf(manifest: Manifest): JsonValue {
  const { metadata: _, ...content } = manifest.object
  if (jsonAtPath(content, ...POD_TEMPLATE_PATH, 'spec', 'containers')) return titleOf(manifest)
  // Here metadata matters: labels select a Namespace, and an annotation makes a class the default.
  return /^(Namespace|.*Class)$/.test(kindOf(manifest)) ? manifest.object : content
}

/** By key: the objects, and the custom resources from which an operator creates one. */
const providersIn = memoize((manifests: readonly Manifest[]) => {
  const generated = generatedObjects(manifests).map(({ kind, namespace = '*', name, from }) => ({
    key: `${kind} ${namespace}/${name}`,
    manifest: from,
  }))
  return groupBy(
    [...manifests.map((manifest) => ({ key: objectKey(manifest), manifest })), ...generated],
    // A reference to a custom resource names its kind, and not always its group.
    ({ key }) => key.replace(/^[^ ]*\//, ''),
  )
})

/** The keys of the objects that these manifests name: the targets of their edges, and what the names of other fields suggest. */
function referencedKeysIn(manifests: readonly Manifest[]): readonly string[] {
  const { objects, hints } = requiredObjectsOf(manifests.map(({ object }) => object))
  const targets = manifests
    .flatMap(edgesOf)
    .filter(isByName)
    .map(({ target }) => targetTitle(target))
  const namespaces = manifests.filter((one) => builtInKindOf(one)?.namespaced).map(namespaceOf)
  const own = new Set(manifests.map(objectKey))
  return [...new Set([...targets, ...objects, ...hints, ...namespaces.map((name) => `Namespace ${name}`)])].filter(
    (key) => !own.has(key),
  )
}

/** A key is `Kind namespace/name`. An operator's object may have the namespace `*`, which stands for any. */
function objectsWithKeys(keys: readonly string[], others: ClusterQueries): readonly Manifest[] {
  const providers = providersIn(others.allManifests())
  return keys
    .flatMap((key) => providers.get(key) ?? providers.get(key.replace(/ .*\//, ' */')) ?? [])
    .map(({ manifest }) => manifest)
}

/** Whether each selector still finds Pods, and the ports of what a ServiceMonitor or PodMonitor selects. */
function selectorResults(own: ManifestIndex, others: ClusterQueries): readonly unknown[] {
  const inOwn = lookupIn([queriesOf(own)])
  const inOthers = lookupIn([others])
  const portsOf = ({ manifest, object }: DecodedManifest): unknown =>
    inOthers.workloadOf(manifest)?.spec.containers?.map(({ ports }) => ports) ?? asWritten<Service>(object).spec?.ports
  const edges = own.manifests
    .flatMap((one) => selectorReferenceOf(one) ?? [])
    // The selectors of Services are handled separately below.
    .filter(({ purpose }) => purpose !== 'endpoints')
  return [
    own
      .all<Service>('Service')
      .filter((service) => !hasBackends(own, service))
      .map((service) => hasBackends(others, service)),
    edges.map((edge) =>
      edge.purpose === 'monitor'
        ? inOthers.selected(edge).map(portsOf)
        : inOwn.selected(edge).length > 0 || inOthers.selected(edge).length > 0,
    ),
  ]
}

/** The ReferenceGrants and NetworkPolicies of the namespaces that the application refers to or sends traffic to. */
function permissionsFor({ manifests }: ManifestIndex, others: ClusterQueries): readonly Manifest[] {
  const { ofKindInNamespace } = lookupIn([others])
  const namespaces = manifests.flatMap(edgesOf).flatMap((edge) => {
    if (!isByName(edge)) return edge.purpose === 'monitor' ? (edge.namespaces ?? []) : []
    return ['backend', 'credentials', 'webhook'].includes(edge.purpose) ? edge.target.namespace : []
  })
  return [...new Set(namespaces)].flatMap((namespace) =>
    ['NetworkPolicy', 'ReferenceGrant'].flatMap((kind) => ofKindInNamespace({ kind, namespace })),
  )
}

const sortedContents = (manifests: readonly Manifest[]): readonly JsonValue[] =>
  [...groupBy(manifests, objectKey)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, same]) => same.map(relevantContentOf))

/** What the application's `own` objects depend on among the `others`. `keys` are those of the objects that they name. */
function dependenciesAmong(own: ManifestIndex, keys: readonly string[], others: ClusterQueries): readonly unknown[] {
  const namespaces = new Set(own.workloads.map(({ namespace }) => namespace))
  const policies = NAMESPACE_POLICIES.flatMap((kind) => others.all(kind)).filter((one) => namespaces.has(one.namespace))
  const usesDefaultClass = claimsOf(own).some(({ className }) => className === undefined)
  const classes = (usesDefaultClass ? others.all('StorageClass') : []).filter(({ object }) =>
    isDefaultStorageClass(object),
  )
  const unnamed = [...policies, ...classes].map(({ manifest }) => manifest)
  return [
    sortedContents([...objectsWithKeys(keys, others), ...unnamed, ...permissionsFor(own, others)]),
    selectorResults(own, others),
  ]
}

const existingIn = memoize(({ existing }: Environment) => indexManifests(existing))

/** The settings that apply to every application. Variables have already gone into its objects. */
export function settingsOf(environment: Environment): readonly unknown[] {
  const {
    nodes,
    images,
    unbuiltImages,
    lints,
    scenarios,
    version,
    severity = [],
    groupSeverity = [],
  } = environment.config
  const severities = [...severity, ...groupSeverity].map(({ place: _, ...setting }) => setting)
  const presence = [
    describesCluster(environment),
    environment.config.isSelfContained === true,
    environment.config.assumed,
    environment.listing,
    environment.config.nodeLabels,
  ]
  return [nodes, images, unbuiltImages, lints, scenarios, version, severities, presence]
}

/** Every cluster gets all of `cluster.existing`, where a policy, a webhook or a workload may affect any application. */
const clusterWideObjectsIn = memoize(({ existing }: Environment) =>
  existing
    .filter((one) => !ONLY_IF_NAMED.test(kindOf(one)) && !NAMESPACE_POLICIES.includes(kindOf(one)))
    .map(({ object }) => object),
)

function schemasFor(application: Application, { schemasOf }: ApplicationOptions): readonly unknown[] {
  const custom = application.manifests.filter((one) => !builtInKindOf(one))
  const sources = custom.length > 0 ? schemasOf?.(application) : undefined
  if (!sources) return []
  return [...groupBy(custom, typeKeyOf)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, [first]]) => {
      const listed = sources.catalogEntry(key)
      return crdsServing(sources, first!)[0]?.object.spec ?? (listed && 'schema' in listed ? listed.schema() : null)
    })
}

/** What `dependenciesOf` uses apart from the objects of the application, of its neighbours and of `cluster.existing`. */
export const settingsAndSchemasOf = (application: Application, options: ApplicationOptions): readonly unknown[] => [
  settingsOf(options.environment),
  schemasFor(application, options),
  application.builtImages,
  application.isEditedByPipeline === true,
  application.createdByPipeline?.map(({ place: _, ...object }) => object),
]

/** Plain data, to be compared with that of the other revision. */
export function dependenciesOf(application: Application, options: ApplicationOptions): readonly unknown[] {
  // `neighbours` are the objects of the applications that may share the cluster, and `peers` the applications known to share it.
  const { environment, neighbours = options.peers?.inventory } = options
  const { manifests } = application
  const own = indexManifests(manifests)
  const keys = referencedKeysIn(manifests)
  const admissionObjects = options.peers ? admissionObjectsIn(options.peers.inventory) : []
  return [
    settingsAndSchemasOf(application, options),
    clusterWideObjectsIn(environment),
    dependenciesAmong(own, keys, queriesOf(existingIn(environment))),
    dependenciesAmong(own, keys, neighbours ?? queriesOf(own)),
    sortedContents(admissionObjects.map(({ manifest }) => manifest)),
  ]
}

/**
 * An entry of a HelmRelease's `valuesFrom`, with the one key that it reads in place of the name of the object. Neither other keys nor a
 * generator's new hash change the values.
 */
function resolvedValuesEntry(entry: JsonValue, holders: readonly Manifest[]): JsonValue {
  if (!isMap(entry)) return entry
  const { name, ...settings } = entry
  const objects = holders.filter((one) => kindOf(one) === entry.kind && nameOf(one) === name)
  if (objects.length === 0) return entry
  const key = String(entry.valuesKey ?? 'values.yaml')
  const valuesIn = ({ object }: Manifest): JsonValue =>
    ['data', 'stringData', 'binaryData'].map((field) => jsonAtPath(object, field, key) ?? null)
  return { ...settings, values: objects.map(valuesIn) }
}

/** The GitOps object with the sources and values that it names. They stand for the objects of an application that was not rendered. */
export function gitOpsObjectInputsOf({ deployedBy }: Application, { peers }: ApplicationOptions): readonly unknown[] {
  if (!deployedBy) return []
  const keys = [...requiredObjectsOf([deployedBy.object]).objects].filter((key) => !key.startsWith('Namespace '))
  const used = peers ? objectsWithKeys(keys, peers.inventory) : []
  const { spec } = deployedBy.object
  if (!isMap(spec) || !Array.isArray(spec.valuesFrom)) return [relevantContentOf(deployedBy), sortedContents(used)]
  const entries: readonly JsonValue[] = spec.valuesFrom
  const holdsValues = (one: Manifest): boolean =>
    /^(ConfigMap|Secret)$/.test(kindOf(one)) &&
    entries.some((entry) => jsonAtPath(entry, 'kind') === kindOf(one) && jsonAtPath(entry, 'name') === nameOf(one))
  const valuesFrom = entries.map((entry) => resolvedValuesEntry(entry, used.filter(holdsValues)))
  return [{ ...spec, valuesFrom }, sortedContents(used.filter((one) => !holdsValues(one)))]
}
