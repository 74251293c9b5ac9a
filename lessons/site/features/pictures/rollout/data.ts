/** Samples one rollout of a Deployment: its Pods, its surge and availability limits, and the share of requests to its Service that fail. */

import { isDeleting, type KubeObject, keyOf } from '#engine/api/object.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { REVISION_ANNOTATION } from '#engine/api/well-known-names.ts'
import { serviceRoutesOf } from '#engine/check/deploy/monitor/routes.ts'
import { proxyBackendsOf } from '#engine/cluster/traffic/observer/backends.ts'
import { requestFailuresAt } from '#engine/cluster/traffic/observer/failures.ts'
import { sharedInformerOf, storeOf, type World } from '#engine/cluster/world.ts'
import { type Deployment, maxSurge, maxUnavailable, usesRecreate } from '#engine/controllers/deployment/deployment.ts'
import { findNewReplicaSet } from '#engine/controllers/deployment/revision.ts'
import { isComplete } from '#engine/controllers/deployment/status.ts'
import type { ReplicaSet } from '#engine/controllers/replicaset/replicaset.ts'
import { wordpressImage } from '#engine/diagnosis/model/shop.ts'
import { getObject } from '#engine/etcd/store.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import { visitShop } from '#exercises/project/visit.ts'
import type { PictureData } from '../picture.ts'
import { type Sample, seriesOf } from '../series.ts'
import { candidatesIn, chooseCandidate, hasReadyCondition, ownedBy, podsOf, subjectsOf } from '../workloads.ts'

export interface RolloutState {
  readonly revision: number
  readonly replicas: number
  readonly maxSurge: number
  readonly maxUnavailable: number
  readonly isRecreate: boolean
  readonly oldReady: number
  readonly oldUnready: number
  readonly newReady: number
  readonly newUnready: number
  readonly terminating: number
  /** As `kubectl rollout status` judges it, which does not wait for terminating Pods. */
  readonly isComplete: boolean
  /** Absent if no Service selects the Pods. */
  readonly traffic?: Traffic
}

export interface Traffic {
  readonly service: string
  /** The endpoints in kube-proxy's rules, and how many of them answer no request. */
  readonly endpoints: number
  readonly refusing: number
  /** The share of new connections that fail, from 0 to 1. */
  readonly failing: number
}

export interface RolloutData {
  readonly revision: number
  readonly revisions: readonly number[]
  /** Times are relative to the start of the rollout. */
  readonly samples: readonly Sample<RolloutState>[]
  readonly end: Millis
  /** When the Deployment's status first reported the rollout as complete. */
  readonly completedAt: Millis | undefined
  /** How long some requests failed. */
  readonly failingFor: Millis
  /** The requests that a client loses if it sends 100 per second. */
  readonly lostRequests: number
  /** Whether requests fail at present, which may be long after the rollout. */
  readonly isFailingNow: boolean
}

const DEPLOYMENTS = 'deployments.apps'
const REQUEST_INTERVAL: Millis = 10

function trafficOf(world: World, { metadata, spec }: Deployment): Traffic | undefined {
  const [route] = serviceRoutesOf(world, {
    namespace: metadata.namespace!,
    labels: spec.template.metadata?.labels ?? {},
  })
  if (!route) return undefined
  const backends = proxyBackendsOf(sharedInformerOf(world, 'kube-proxies').seen, route)
  const refusing = requestFailuresAt(world, backends).filter(({ path }) => path === undefined).length
  const failing = backends.length === 0 ? 1 : refusing / backends.length
  return { service: route.service.metadata.name, endpoints: backends.length, refusing, failing }
}

const revisionOf = ({ metadata }: KubeObject): number => Number(metadata.annotations?.[REVISION_ANNOTATION] ?? 0)

function stateOf(world: World, key: string): RolloutState | undefined {
  const store = storeOf(world)
  const deployment = getObject(store, DEPLOYMENTS, key) as Deployment | undefined
  if (!deployment) return undefined
  const sets = ownedBy(store, 'replicasets.apps', deployment) as readonly ReplicaSet[]
  const newSet = findNewReplicaSet(deployment, sets)
  const oldSets = sets.filter((set) => set !== newSet)
  const oldPods = oldSets.flatMap((set) => podsOf(store, set))
  const newPods = newSet ? podsOf(store, newSet) : []
  const count = (pods: typeof newPods, isReady: boolean) =>
    pods.filter((pod) => !isDeleting(pod) && hasReadyCondition(pod) === isReady).length
  const traffic = trafficOf(world, deployment)
  return {
    // The rollout starts with the change of the template, before the controller has numbered it.
    revision: Math.max(newSet ? revisionOf(newSet) : 0, Math.max(0, ...oldSets.map(revisionOf)) + 1),
    replicas: deployment.spec.replicas,
    maxSurge: maxSurge(deployment),
    maxUnavailable: maxUnavailable(deployment),
    isRecreate: usesRecreate(deployment),
    oldReady: count(oldPods, true),
    oldUnready: count(oldPods, false),
    newReady: count(newPods, true),
    newUnready: count(newPods, false),
    terminating: [...oldPods, ...newPods].filter(isDeleting).length,
    isComplete: isComplete(deployment, deployment.status ?? {}),
    ...(traffic && { traffic }),
  }
}

/** Once the old Pods of a complete rollout are gone and kube-proxy has caught up, later changes are no longer part of it. */
const isSettled = ({ value }: Sample<RolloutState>): boolean =>
  value.isComplete &&
  value.terminating === 0 &&
  (!value.traffic || (value.traffic.failing === 0 && value.traffic.endpoints >= value.replicas))

/** A stalled rollout is drawn for this long after its last change. */
const STALL_MARGIN: Millis = seconds(20)

function rolloutOf(series: readonly Sample<RolloutState>[], revision: number, now: Millis) {
  const all = series.filter(({ value }) => value.revision === revision)
  const settled = all.findIndex(isSettled)
  const shown = settled < 0 ? all : all.slice(0, settled + 1)
  const start = shown[0]!.at
  const samples = shown.map((sample) => ({ ...sample, at: sample.at - start }))
  const last = samples.at(-1)!.at
  const limit = series[series.indexOf(shown.at(-1)!) + 1]?.at ?? now
  const end = Math.min(limit - start, last + (settled < 0 ? STALL_MARGIN : Math.max(last / 8, 500)))
  const failures = samples.map(({ at, value }, index) => ({
    share: value.traffic?.failing ?? 0,
    length: (samples[index + 1]?.at ?? end) - at,
  }))
  return {
    samples,
    end,
    completedAt: samples.find(({ value }) => value.isComplete)?.at,
    failingFor: failures.reduce((sum, { share, length }) => sum + (share > 0 ? length : 0), 0),
    lostRequests: Math.round(failures.reduce((sum, { share, length }) => sum + share * length, 0) / REQUEST_INTERVAL),
  }
}

/** The chart counts connections. The shop can accept one and answer with an error, so it is visited as in the customer's window. */
function failsNow(world: World, deployment: Deployment): boolean {
  const traffic = trafficOf(world, deployment)
  if (!traffic) return false
  const isShop =
    traffic.service === 'web' &&
    deployment.metadata.namespace === 'default' &&
    wordpressImage(deployment.spec.template as Pod) !== undefined
  return traffic.failing > 0 || (isShop && visitShop(world).outcome !== 'shop')
}

/** The option `to` selects the revision; the default is the latest. */
export const pictureData: PictureData<RolloutData> = (world, history, options) => {
  const candidates = candidatesIn(storeOf(world), [DEPLOYMENTS], options)
  const chosen = chooseCandidate(candidates, options)
  if (!chosen) return { data: undefined }
  const key = keyOf(chosen.object)
  const series = seriesOf(world, history, {
    name: `rollout ${key}`,
    measure: (at) => stateOf(at, key),
    resources: ['pods', DEPLOYMENTS],
  })
  const revisions = [...new Set(series.map(({ value }) => value.revision))]
  const revision = revisions.find((one) => String(one) === options.to) ?? revisions.at(-1)!
  const isFailingNow = failsNow(world, chosen.object as Deployment)
  const data = { revision, revisions, isFailingNow, ...rolloutOf(series, revision, world.now) }
  return { data, subjects: subjectsOf(candidates), subject: chosen.value }
}
