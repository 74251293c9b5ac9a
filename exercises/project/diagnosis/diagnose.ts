/**
 * Finds the mistake behind a failed trial. The engine's diagnosis finds what would be a fault in any application, and
 * this folder what only fails a requirement of the shop. It never changes a verdict.
 */

import { amountOf } from '../../../engine/api/quantity-units.ts'
import { matchesSelector } from '../../../engine/api/selector.ts'
import type { Deployment, NetworkPolicy, PodDisruptionBudget } from '../../../engine/api/types.generated.ts'
import { storeOf, type World } from '../../../engine/cluster/world.ts'
import type { Cause } from '../../../engine/diagnosis/model/cause.ts'
import { POLICIES } from '../../../engine/diagnosis/requests/policies/denials.ts'
import { listObjects } from '../../../engine/etcd/store.ts'
import { startupMebibytes } from '../../../engine/images/startup-memory.ts'
import { hasPreStop } from '../../../engine/kinds/core/pod/lifecycle.ts'
import { MEBIBYTE } from '../../../engine/node/kubelet/eviction/state.ts'
import type { ReasonKey } from '../messages.ts'
import type { TrialCause, TrialFailure } from '../result.ts'
import { MYSQL_IMAGE } from '../trials/orders.ts'
import { podsBehind, type ShopService, shopObjects, shopPods, unreadyPod, writtenLabelsText } from '../trials/shop.ts'
import { differentSettings, sharedPods, whyNoDatabase, whyUnreachable } from './connections.ts'
import { about, firstCause } from './general.ts'
import { whyOrderLost } from './storage.ts'
import { noRoomInZone } from './zones.ts'

function lowDatabaseMemory(world: World): TrialCause | undefined {
  const container = shopPods(world)
    .flatMap(({ spec }) => spec.containers)
    .find(({ image = '' }) => MYSQL_IMAGE.test(image))
  const limit = container?.resources?.limits?.memory
  const isTooLow = container && amountOf(limit) > 0 && amountOf(limit) < startupMebibytes('mysql', container) * MEBIBYTE
  return isTooLow ? { says: 'database-memory', values: { value: String(limit) } } : undefined
}

function whyNotReady(world: World): TrialCause | undefined {
  const pod = unreadyPod(world)
  return lowDatabaseMemory(world) ?? firstCause(world, pod ? [about('pods', pod)] : [])
}

const BUDGETS = 'poddisruptionbudgets.policy'

function budgetFault(world: World, type: Cause['type']): TrialCause | undefined {
  const subjects = shopObjects<PodDisruptionBudget>(world, BUDGETS).map((budget) => about(BUDGETS, budget))
  return firstCause(world, subjects, [type])
}

const strictBudget = (world: World): TrialCause | undefined => budgetFault(world, 'budget-allows-no-disruption')

/** Only the shop's requirements say which Pods a selector was meant for. */
const labelsOf = (world: World, service: ShopService): TrialCause => ({
  says: 'pod-labels',
  values: { service, labels: writtenLabelsText(podsBehind(world, service)[0]!) },
})

function unusedBudget(world: World): readonly TrialCause[] {
  const unused = budgetFault(world, 'budget-selects-no-pod')
  return unused ? [unused, labelsOf(world, 'web')] : []
}

/** A rule that only prefers to spread the Pods lets them run, so it fails nothing but the trial. */
function unknownTopology(world: World): TrialCause | undefined {
  const labels = listObjects(storeOf(world), 'nodes').flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}))
  const key = shopPods(world)
    .flatMap(({ spec }) => spec.topologySpreadConstraints ?? [])
    .find(({ topologyKey }) => !labels.includes(topologyKey ?? ''))?.topologyKey
  return key === undefined ? undefined : { says: 'unknown-topology', values: { key } }
}

function unusedPolicy(world: World): readonly TrialCause[] {
  const subjects = shopObjects<NetworkPolicy>(world, POLICIES).map((policy) => about(POLICIES, policy))
  const unused = firstCause(world, subjects, ['policy-selects-nothing', 'policy-selector-mismatch'])
  return unused ? [unused, labelsOf(world, 'db')] : []
}

function rollingDatabase(world: World): TrialCause | undefined {
  const { labels } = podsBehind(world, 'db')[0]!.metadata
  const deployment = shopObjects<Deployment>(world, 'deployments.apps').find(
    ({ spec }) => matchesSelector(spec.selector, labels) && spec.strategy?.type !== 'Recreate',
  )
  return deployment && { says: 'rolling-database', values: { name: deployment.metadata.name } }
}

function missingPreStop(world: World): TrialCause | undefined {
  const containers = podsBehind(world, 'web').flatMap(({ spec }) => spec.containers)
  return containers.some(hasPreStop) ? undefined : { says: 'no-pre-stop' }
}

function missingReadinessProbe(world: World): TrialCause | undefined {
  const containers = podsBehind(world, 'web').flatMap(({ spec }) => spec.containers)
  const hasProbe = containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe)
  return hasProbe ? undefined : { says: 'no-readiness-probe' }
}

type Diagnosis = (world: World) => TrialCause | readonly TrialCause[] | undefined

/** Only a mistake that can lead to the failure is reported for it. */
const DIAGNOSES: Readonly<Partial<Record<ReasonKey, readonly Diagnosis[]>>> = {
  'not-ready': [whyNotReady, sharedPods],
  unreachable: [whyUnreachable],
  'no-database': [whyNoDatabase],
  'not-mysql': [sharedPods],
  'order-refused': [differentSettings],
  'no-replica': [unusedBudget],
  'drain-blocked': [strictBudget],
  'one-zone': [unknownTopology, noRoomInZone],
  'neighbour-connects': [unusedPolicy],
  'stray-connects': [unusedPolicy],
  stopped: [missingPreStop],
  'not-listening': [missingReadinessProbe],
  'databases-overlap': [rollingDatabase],
  'order-lost': [whyOrderLost],
  'check-failed': [rollingDatabase],
}

export function withCauses(world: World, failure: TrialFailure | undefined): TrialFailure | undefined {
  if (!failure) return undefined
  const found = (DIAGNOSES[failure.reason] ?? []).flatMap((diagnose) => diagnose(world) ?? [])
  return { ...failure, causes: [...found, ...(failure.causes ?? [])] }
}
