/**
 * Reconstructs the running (old) revision of each application from a dump, so that an upgrade to the checked files can
 * be simulated.
 *
 * If the files deploy to several clusters or namespaces, `--environment` or `--namespace` selects the one that the dump
 * came from. If the dump has only one namespace, manifests without a namespace are taken to be in it. An object that
 * only the dump has counts as deleted only if Helm, Flux or Argo CD has marked it as its own.
 *
 * If the dump has no object of a kind, those of the files are assumed to exist unchanged, and their findings count as
 * new. Every application is simulated, its volumes start empty, and a conflict of a server-side apply with another
 * manager is not predicted.
 */

import { withOwner } from '../../../helm/kube-client.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { DumpBase } from '../../model/results/base.ts'
import { dumpLookup, isCreatedByCluster } from '../files/dumps.ts'
import { writtenNamespace } from '../files/links.ts'
import { withObject, withPlaces } from '../files/positions.ts'
import { prepare } from '../prepare/prepare.ts'
import { dumpDelivery } from './delivery.ts'
import { appliedOnServer, deployedForm, lastApplied, probablyApplied } from './fields.ts'
import { keptByApply } from './namespaces.ts'
import { objectsRelevantTo } from './others.ts'
import { isManagedBy } from './ownership.ts'
import { type DumpedRelease, releasesIn } from './releases.ts'

/** A dump, or the snapshot of a cluster. */
export interface LiveSource {
  /** Without the objects that controllers create. */
  readonly objects: readonly Manifest[]
  readonly releases: readonly DumpedRelease[]
  /** Whether it would show this object if the cluster had it. */
  readonly wouldShow: (manifest: Manifest) => boolean
  /** Fills in the values that were not read, from the manifest in the new revision. */
  readonly withValues?: (live: Manifest, next: Manifest | undefined) => Manifest
  /** The messages of the assumptions about an object that it would not show, and about one whose applied fields are unknown. */
  readonly whenNotShown: string
  readonly whenFieldsUnknown: string
}

/** The kinds of `kubectl get all`. Few other dumps have both Pods and Services. */
const GET_ALL_KINDS =
  /^(Pod|Service|ReplicationController|(Replica|Stateful|Daemon)Set|Deployment|(Cron)?Job|HorizontalPodAutoscaler)$/

function dumpedClusterOf({ dump }: DumpBase): LiveSource {
  const find = dumpLookup(dump.map(({ object }) => object))
  const kinds = new Set(dump.map(kindOf))
  const isFromGetAll = kinds.has('Pod') && kinds.has('Service') && kinds.has('ReplicaSet')
  return {
    objects: dump.filter(({ object }) => !isCreatedByCluster(object, find)),
    releases: releasesIn(dump),
    wouldShow: (one) => kinds.has(kindOf(one)) || (isFromGetAll && GET_ALL_KINDS.test(kindOf(one))),
    whenNotShown:
      'The dump has no object of this kind, so these were assumed to exist unchanged. Add the kind to kubectl get.',
    whenFieldsUnknown:
      'The dump does not say which fields were applied, so kubefold guessed which ones the cluster set. Add --show-managed-fields to kubectl get.',
  }
}

/**
 * Returns a function that finds the manifest of the same object. The scope of a custom resource is unknown, so one
 * without a namespace may be in any.
 */
export function sameObjectFinder(manifests: readonly Manifest[]): (manifest: Manifest) => Manifest | undefined {
  const looseId = (one: Manifest): string => `${groupOf(one)} ${kindOf(one)} ${nameOf(one)}`
  const index = new Map(manifests.map((one) => [objectIdOf(one), one]))
  const custom = manifests.filter((one) => !builtInKindOf(one))
  const isSame = (one: Manifest, other: Manifest): boolean =>
    looseId(one) === looseId(other) && [one, other].some(({ object }) => writtenNamespace(object) === '')
  return (one) =>
    index.get(objectIdOf(one)) ?? (builtInKindOf(one) ? undefined : custom.find((other) => isSame(one, other)))
}

const ASSUMED_AS_STORED = 'The dump has no object of this kind, so these were assumed to be as Helm last applied them.'

const assumptionAbout = (manifest: Manifest, message: string): Assumption => ({
  topic: 'input',
  subject: titleOf(manifest),
  message,
  place: manifest.place,
})

interface RunningObject {
  readonly manifest: Manifest
  /** Absent if the dump does not show it. */
  readonly live?: Manifest
  /** `live` with the values that were not read. Absent if it is not known which of its fields the tool has applied. */
  readonly whole?: Manifest['object']
  readonly assumption?: Assumption
}

/** What Helm last applied, if the dump has the Secret of the release. */
function storedManifests({ releases }: LiveSource, { delivery }: Application): readonly Manifest[] {
  const { name, namespace } = delivery?.release ?? {}
  const manifests = releases.find((one) => one.name === name && one.namespace === namespace)?.manifests ?? []
  return prepare({ manifests, findings: [], assumptions: [] }, { namespace, variables: undefined }).manifests
}

/**
 * Reconstructs the old manifest of a `live` object of the dump.
 *
 * @param next Its manifest in the new revision.
 * @param stored Its manifest in the Secret of the Helm release.
 */
function runningObjectOf(
  cluster: LiveSource,
  application: Application,
  live: Manifest,
  next?: Manifest,
  stored?: Manifest,
): RunningObject {
  const titles = [titleOf(live), `${kindOf(live)} ${nameOf(live)}`]
  const isEncrypted = application.assumptions.some(
    ({ subject, type }) => type === 'sops-encrypted' && titles.includes(subject),
  )
  // The values of an encrypted manifest are made up, so they cannot be compared with the live ones.
  if (next && isEncrypted) return { live, manifest: next }
  const { object: liveObject } = cluster.withValues?.(live, next) ?? live
  const applied = stored?.object ?? lastApplied(live)
  // Without this, nothing would be left of a custom resource that the change removes.
  const fallback = next ? undefined : liveObject
  const form = deployedForm(liveObject, applied ?? probablyApplied(live) ?? fallback, next?.object)
  // A custom resource that is written without a namespace may match a live one in any, so it takes the metadata of the new manifest.
  const isUnscoped = next && !builtInKindOf(next) && writtenNamespace(next.object) === ''
  const object = isUnscoped ? { ...form, metadata: next.object.metadata! } : form
  // Helm does not use the annotation of kubectl, which may be older than the release.
  const isRecorded = application.delivery?.release ? (stored ?? appliedOnServer(live)) : applied
  return {
    live,
    manifest: withObject(live, object),
    ...(next && isRecorded !== undefined && { whole: liveObject }),
    ...(next && !applied && { assumption: assumptionAbout(next, cluster.whenFieldsUnknown) }),
  }
}

/** A hook that runs to completion is recreated each time. */
const isJobOrPodHook = (one: Manifest): boolean => hookEvents(one.object).length > 0 && /^(Job|Pod)$/.test(kindOf(one))

/** The objects of the application that run in the cluster: those in the dump, and those of kinds that the dump lacks. */
function deployedObjects(cluster: LiveSource, application: Application): readonly RunningObject[] {
  const wanted = application.manifests.filter((one) => !isJobOrPodHook(one))
  const stored = storedManifests(cluster, application)
  const findWanted = sameObjectFinder(wanted)
  const findStored = sameObjectFinder(stored)
  const shown = cluster.objects
    .filter((live) => findWanted(live) ?? (isManagedBy(application, live) && !isJobOrPodHook(live)))
    .map((live) => runningObjectOf(cluster, application, live, findWanted(live), findStored(live)))
  const isInstalled = shown.length + stored.length > 0
  if (!isInstalled) return []
  const release = application.delivery?.release
  const isOfRelease = stored.length > 0 || shown.some(({ live }) => isManagedBy(application, live!))
  const assumeDeployed = (manifest: Manifest, assumption: Assumption): RunningObject => ({
    manifest: release && isOfRelease ? withObject(manifest, withOwner(manifest.object, release)) : manifest,
    assumption,
  })
  const isKindMissing = (one: Manifest): boolean => !cluster.wouldShow(one)
  // The manifest that Helm stores for a release has no hooks.
  const guessed = wanted.filter((one) => stored.length === 0 || hookEvents(one.object).length > 0)
  return [
    ...shown,
    ...stored.filter(isKindMissing).map((one) => assumeDeployed(one, assumptionAbout(one, ASSUMED_AS_STORED))),
    ...guessed
      .filter(isKindMissing)
      .map((one) => assumeDeployed(one, { ...assumptionAbout(one, cluster.whenNotShown), type: 'kind-not-in-dump' })),
  ]
}

function oldRevision(application: Application, deployed: readonly RunningObject[]): Application {
  // The old manifests have their places in the dump, so each place also names a file of the new revision.
  const pathInChange = application.manifests[0]?.place.file ?? application.path
  const manifests = deployed.map(({ manifest }) => manifest)
  // The objects that count as deployed by the tool of the application: those with its labels or annotations, and the assumed ones.
  const marked = deployed.filter(({ live }) => !live || isManagedBy(application, live))
  const guessed = deployed.filter(({ assumption }) => assumption?.type === 'kind-not-in-dump')
  return {
    ...application,
    copiedFromNewRevision: new Set(guessed.map(({ manifest }) => titleOf(manifest))),
    liveObjects: Object.fromEntries(
      deployed.flatMap(({ manifest, whole }) => (whole ? [[objectIdOf(manifest), whole]] : [])),
    ),
    ...withPlaces({ manifests, findings: [], assumptions: [] }, (place) => ({ ...place, pathInChange })),
    delivery: dumpDelivery(application, new Set(marked.map(({ manifest }) => objectIdOf(manifest)))),
  }
}

/** A namespace exists if the dump has objects in it, even if the dump lacks the Namespace itself. */
function impliedNamespaces({ dump }: DumpBase, manifests: readonly Manifest[]): readonly Manifest[] {
  const defined = new Set([...dump, ...manifests].filter((one) => kindOf(one) === 'Namespace').map(nameOf))
  return [...new Map(dump.map((one) => [writtenNamespace(one.object), one]))]
    .filter(([name]) => name !== '' && !defined.has(name))
    .map(([name, one]) => withObject(one, { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }))
}

const UNKNOWN_NAMESPACE =
  'These Namespaces are not in the dump, and were assumed to admit every Pod. Use --context, or add namespace,resourcequota,limitrange to kubectl get.'

/** A dump without the Namespace does not show its Pod Security labels. */
function withUnknownNamespaces(application: Application, { dump }: DumpBase): Application {
  const shown = new Set(dump.filter((one) => kindOf(one) === 'Namespace').map(nameOf))
  const unknown = distinctBy(indexManifests(application.manifests).workloads, ({ namespace }) => namespace)
    .filter(({ namespace }) => !shown.has(namespace))
    .map(({ manifest, namespace }) => ({
      ...assumptionAbout(manifest, UNKNOWN_NAMESPACE),
      subject: `Namespace ${namespace}`,
    }))
  return { ...application, assumptions: [...application.assumptions, ...unknown] }
}

export interface RevisionsFromDump {
  /** The old revision of each application that the dump has objects of. */
  readonly before: readonly Application[]
  /** The applications, with what was assumed about the dump. */
  readonly after: readonly Application[]
  /** The objects of the dump that belong to no application, but that the applications refer to or are affected by. */
  readonly existing: readonly Manifest[]
}

/** `owned` has the live objects that belong to an application. */
export function runningRevisions(
  cluster: LiveSource,
  applications: readonly Application[],
): Omit<RevisionsFromDump, 'existing'> & { readonly owned: ReadonlySet<Manifest | undefined> } {
  const pairs = applications.map((application) => ({ application, deployed: deployedObjects(cluster, application) }))
  const before = pairs.flatMap(({ application, deployed }) =>
    deployed.length > 0 ? oldRevision(application, deployed) : [],
  )
  const owned = new Set(pairs.flatMap(({ deployed }) => deployed.map(({ live }) => live)))
  return {
    before,
    owned,
    after: pairs.map(({ application, deployed }) => ({
      ...application,
      assumptions: [...application.assumptions, ...deployed.flatMap(({ assumption }) => assumption ?? [])],
    })),
  }
}

export function revisionsFromDump(base: DumpBase, applications: readonly Application[]): RevisionsFromDump {
  const cluster = dumpedClusterOf(base)
  const { before, after, owned } = runningRevisions(cluster, applications)
  const manifests = [...before, ...applications].flatMap((one) => one.manifests)
  const findNext = sameObjectFinder(applications.flatMap((one) => one.manifests))
  const others = cluster.objects.flatMap((live) => (owned.has(live) ? keptByApply(live, findNext(live)) : live))
  return {
    before,
    after: after.map((one) => withUnknownNamespaces(one, base)),
    existing: objectsRelevantTo(manifests, [...others, ...impliedNamespaces(base, manifests)]),
  }
}
