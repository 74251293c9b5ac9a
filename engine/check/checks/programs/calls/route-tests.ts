/** Sends single requests through a deployed cluster, to learn what answers and what a request passes. */
import { selectorOfLabels, selectorText } from '../../../../api/selector.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { hopsOf } from '../../../../cluster/traffic/graph/call-graph.ts'
import type { Listener } from '../../../../cluster/traffic/graph/listeners.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { testRequests, testSourceOf } from '../../../../conditions/connections/requests.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { workloadOf } from '../../../../kinds/core/pod/workload-title.ts'
import type { TrafficCause } from '../../../../traffic/graph.ts'
import type { TrafficSource } from '../../../../traffic/settings.ts'
import type { UnmodelledSetting } from '../../../findings/checks/unmodelled-setting.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { mayRouteRequests } from '../../routes/policies.ts'
import { unmodelledSettingsOnRoute } from '../../routes/route-settings.ts'
import { hostMistake } from '../../traffic/hosts.ts'

function isServed(world: World, source: TrafficSource): boolean {
  const { successes, failures } = testRequests(world, { ...source, rate: 0 })
  return successes > 0 && failures.length === 0
}

export const failureOf = (world: World, source: TrafficSource): TrafficCause | undefined =>
  testRequests(world, { ...source, rate: 0 }).failures[0]?.cause

export const answersUsers = (world: World, source: TrafficSource): boolean =>
  (source.from !== undefined || !hostMistake(world, source.url, undefined)) && isServed(world, source)

/** Undefined if no Pod of the workload runs, as for a CronJob. */
export function answersWorkload(world: World, workload: string, namespace: string, url: string): boolean | undefined {
  if (hostMistake(world, url, namespace)) return false
  const pods = listObjects(storeOf(world), 'pods', namespace) as readonly Pod[]
  const pod = pods.find((one) => workloadOf(one) === workload && one.status?.phase === 'Running')
  const selector = selectorText(selectorOfLabels(pod?.metadata.labels ?? {}))
  return selector === '' ? undefined : isServed(world, testSourceOf(url, selector))
}

/** The containers that receive the requests of a source, or the calls that those cause. The first to receive them comes first. */
export const serversOf = (world: World, source: TrafficSource): readonly Listener[] =>
  hopsOf(world, source).flatMap((hop) => (hop.type === 'server' ? hop.listener : []))

export const workloadAt = ({ record }: Listener): string => workloadOf(record.pod)

/** With any of these, an expectation on the source cannot hold. */
export const unmodelledSettingsOf = (
  world: World,
  source: TrafficSource,
  manifests: readonly Manifest[],
): readonly UnmodelledSetting[] =>
  unmodelledSettingsOnRoute(world, source, {
    initial: world,
    sources: [source],
    policies: manifests.filter(mayRouteRequests),
  })
