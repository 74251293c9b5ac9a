/** Turns the output of `kubectl get -o yaml` back into manifests: removes what the API server and the controllers added. */

import { CONTAINER_LISTS, POD_TEMPLATE_PATH } from '../../../api/pod-template.ts'
import { kindOfObject } from '../../../api/schema-table.ts'
import type { Job, PersistentVolumeClaim, Service } from '../../../api/types.generated.ts'
import { PROVISIONED_BY_ANNOTATION } from '../../../api/well-known-names.ts'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonListAt,
  withJsonAtPath,
} from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { ownerReferencesOf, writtenAnnotation, writtenMetadata } from '../../model/objects/metadata.ts'
import { writtenNamespace } from './links.ts'

/** Whether the object was read from a cluster. `kubectl create --dry-run` writes a null creationTimestamp, which does not count. */
export const isDumped = (object: JsonObject): boolean =>
  (['uid', 'resourceVersion', 'creationTimestamp', 'managedFields'] as const).some(
    (field) => writtenMetadata(object)[field],
  )

const mapsAt = (value: JsonValue, ...path: readonly string[]): readonly JsonObject[] =>
  jsonListAt(value, ...path).filter(isMap)

/** Removes the matching keys from the mapping at `path`. */
function withoutMatchingKeys(object: JsonObject, path: readonly string[], keys: RegExp): JsonObject {
  const map = jsonAtPath(object, ...path)
  if (!isMap(map)) return object
  return withJsonAtPath(
    object,
    path,
    Object.fromEntries(Object.entries(map).filter(([key]) => !keys.test(key))),
  ) as JsonObject
}

const dumpedName = (object: JsonObject): string => String(writtenMetadata(object).name)

/** Finds an object of the dump by kind, namespace and name. */
export type DumpLookup = (kind: string, namespace: string, name: string) => JsonObject | undefined

export function dumpLookup(objects: readonly JsonObject[]): DumpLookup {
  const index = new Map(
    objects.map((object) => [`${object.kind} ${writtenNamespace(object)}/${dumpedName(object)}`, object]),
  )
  return (kind, namespace, name) => index.get(`${kind} ${namespace}/${name}`)
}

const OWNER_OF_CONTROLLER: ReadonlyMap<string, string> = new Map([
  ['ReplicaSet', 'Deployment'],
  ['Job', 'CronJob'],
])

/** Whether a built-in controller in the dump would create the object again. No operator runs in the simulation, so those do not count. */
function hasControllerIn(find: DumpLookup, object: JsonObject): boolean {
  const namespace = writtenNamespace(object)
  return ownerReferencesOf(object).some(({ apiVersion, kind, name, controller }) => {
    if (!controller || !kindOfObject(String(apiVersion), String(kind))) return false
    if (kind === 'Node' || find(String(kind), namespace, String(name))) return true
    // A dump may have a Pod and the Deployment `web`, but not the ReplicaSet `web-5d4f8c7b9` between them.
    const ownerKind = OWNER_OF_CONTROLLER.get(String(kind)) ?? ''
    return find(ownerKind, namespace, String(name).replace(/-[^-]*$/, '')) !== undefined
  })
}

/** Kinds that only record the state of a cluster. */
const STATE_KIND =
  /^(Event|Node|CSINode|ComponentStatus|ControllerRevision|VolumeAttachment|IPAddress|(Pod|Node)Metrics)$/

const isProvisioned = (volume: JsonObject): boolean =>
  writtenAnnotation(volume, PROVISIONED_BY_ANNOTATION) !== undefined

/** Whether a cluster creates this dumped object automatically. */
export function isCreatedByCluster(object: JsonObject, find: DumpLookup): boolean {
  const kind = String(object.kind)
  const namespace = writtenNamespace(object)
  const name = dumpedName(object)
  if (!kindOfObject(String(object.apiVersion), kind)) return /^(Pod|Node)Metrics$/.test(kind)
  if (STATE_KIND.test(kind) || hasControllerIn(find, object)) return true
  if (/^(Service|Endpoints|EndpointSlice)$/.test(kind) && namespace === 'default' && name === 'kubernetes') return true
  if (kind === 'Endpoints') return asWritten<Service>(find('Service', namespace, name)).spec?.selector !== undefined
  if (kind === 'PersistentVolume') return isProvisioned(object)
  return (kind === 'ConfigMap' && name === 'kube-root-ca.crt') || (kind === 'Lease' && namespace === 'kube-node-lease')
}

const SERVER_METADATA =
  /^(uid|resourceVersion|generation|selfLink|managedFields|ownerReferences|finalizers|(creation|deletion)Timestamp|deletionGracePeriodSeconds)$/
const SERVER_ANNOTATIONS =
  /^(kubectl\.kubernetes\.io\/last-applied-configuration|kubernetes\.io\/service-account\.uid|(deployment|pv|volume|volume\.beta)\.kubernetes\.io\/(?!storage-class$).*)$/
const JOB_LABELS = /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/

function cleanService(service: JsonObject): JsonObject {
  const isHeadless = asWritten<Service>(service).spec?.clusterIP === 'None'
  const withoutAddresses = withoutMatchingKeys(
    service,
    ['spec'],
    /^(clusterIPs|ipFamilies|ipFamilyPolicy|healthCheckNodePort)$/,
  )
  return isHeadless ? withoutAddresses : withoutMatchingKeys(withoutAddresses, ['spec'], /^clusterIP$/)
}

function cleanJob(job: JsonObject): JsonObject {
  if (asWritten<Job>(job).spec?.manualSelector === true) return job
  const unlabeled = withoutMatchingKeys(
    withoutMatchingKeys(job, ['metadata', 'labels'], JOB_LABELS),
    [...POD_TEMPLATE_PATH, 'metadata', 'labels'],
    JOB_LABELS,
  )
  return withoutMatchingKeys(unlabeled, ['spec'], /^selector$/)
}

/** Admission adds the volume `kube-api-access-…` with the ServiceAccount token to each Pod, and mounts it in each container. */
function withoutTokenVolume(owner: JsonObject, field: string): JsonObject {
  if (!isList(getOwn(owner, field))) return owner
  return { ...owner, [field]: mapsAt(owner, field).filter(({ name }) => !String(name).startsWith('kube-api-access-')) }
}

function cleanPod(pod: JsonObject): JsonObject {
  const { spec } = withoutMatchingKeys(
    pod,
    ['spec'],
    /^(nodeName|priority|preemptionPolicy|overhead|ephemeralContainers)$/,
  )
  if (!isMap(spec)) return pod
  const lists = CONTAINER_LISTS.filter((field) => isList(getOwn(spec, field)))
  const cleaned = lists.map((field) => [
    field,
    mapsAt(spec, field).map((container) => withoutTokenVolume(container, 'volumeMounts')),
  ])
  return { ...pod, spec: { ...withoutTokenVolume(spec, 'volumes'), ...Object.fromEntries(cleaned) } }
}

/** A claim stays bound only to a volume that the user created. */
function cleanClaim(claim: JsonObject, find: DumpLookup): JsonObject {
  const volume = find('PersistentVolume', '', String(asWritten<PersistentVolumeClaim>(claim).spec?.volumeName))
  return volume && !isProvisioned(volume) ? claim : withoutMatchingKeys(claim, ['spec'], /^volumeName$/)
}

const CLEANERS = new Map<JsonValue | undefined, (object: JsonObject, find: DumpLookup) => JsonObject>([
  ['Service', cleanService],
  ['Job', cleanJob],
  ['Pod', cleanPod],
  ['PersistentVolumeClaim', cleanClaim],
  ['PersistentVolume', (volume) => withoutMatchingKeys(volume, ['spec', 'claimRef'], /^(uid|resourceVersion)$/)],
])

export function withoutServerFields(object: JsonObject, find: DumpLookup): JsonObject {
  const bare = withoutMatchingKeys(withoutMatchingKeys(object, [], /^status$/), ['metadata'], SERVER_METADATA)
  const cleaned = withoutMatchingKeys(bare, ['metadata', 'annotations'], SERVER_ANNOTATIONS)
  const isBuiltIn = kindOfObject(String(object.apiVersion), String(object.kind)) !== undefined
  return (isBuiltIn && CLEANERS.get(object.kind)?.(cleaned, find)) || cleaned
}
