/** Recognises workloads of which two copies must not run. The simulation cannot tell, because it does not run their programs. */

import type { Container } from '../../../api/types.generated.ts'
import { imageNameOf } from '../../../images/products/recognize.ts'
import { traitsOf } from '../../../images/products/traits.ts'
import type { StatedTraits } from '../../../images/registry/image-settings.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { kindOf } from '../../model/objects/identity.ts'
import { leaderElectionOf } from './leader-election.ts'
import { nearMissOfAutoscaler, nearMissOfService } from './near-misses.ts'
import { autoscalerOf, minReplicasOf, servesRequests } from './related-objects.ts'
import type { Target } from './remedy.ts'
import { settingsOf } from './settings.ts'
import { leadingRoleInName, roleInCommand, roleInName } from './singleton-roles.ts'
import { stickyClientsOf } from './sticky-clients.ts'
import { embeddedDatabaseOf, exclusiveVolumeOf, writableVolumeOf } from './stored-data.ts'

/** What an image rule or the profile of a product states against a second replica, as the rest of a sentence about the container. */
function statedObstacle({ keepsData, needsQuorum, mustBeSingle }: StatedTraits): string | undefined {
  if (mustBeSingle) return 'must be a single instance'
  if (needsQuorum) return 'needs a quorum, and a new replica joins only if it is configured as a member'
  if (!keepsData) return undefined
  return `keeps data${keepsData === true ? '' : ` in ${keepsData}`}, which replicas would not share`
}

/** `keepsData: false` lifts no refusal, because two replicas of a cache would not share their entries either. */
function statefulServerIn({ settings }: Target, container: Container): string | undefined {
  const { stated, product, mustBeSingle, needsQuorum } = traitsOf(container, settings.images)
  const obstacle = statedObstacle(stated)
  // The message names no rule, because `kubefold risks` infers rules that the user has never seen.
  if (obstacle) return `container "${container.name}" ${obstacle}`
  if (!product) return undefined
  const subject = `container "${container.name}" looks like ${product.profile.name}`
  const ofProduct = statedObstacle({ mustBeSingle: mustBeSingle === true, needsQuorum: needsQuorum === true })
  if (ofProduct) return `${subject}, which ${ofProduct}`
  return product.profile.state && `${subject}, whose replicas would not share their data`
}

/** Why the Pods hold data of their own, or must not run side by side for a reason that an image rule states. */
export function stateOf(target: Target): string | undefined {
  const { kind, spec } = target.workload
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  const inContainer =
    [...spec.containers, ...sidecars].map((one) => statefulServerIn(target, one)).find(Boolean) ??
    embeddedDatabaseOf(target)
  const asStatefulSet = 'it is a StatefulSet, whose replicas work together only if they are configured as a cluster'
  return exclusiveVolumeOf(target) ?? inContainer ?? (kind === 'StatefulSet' ? asStatefulSet : undefined)
}

const LOAD_GENERATOR = /load.?(?:gen|test)|traffic.?gen|locust|(?:^|\W)(?:k6|simulator)(?:\W|$)/i

const isLoadGenerator = ({ workload: { name, spec } }: Target): boolean =>
  [name, ...spec.containers.map(imageNameOf)].some((text) => LOAD_GENERATOR.test(text))

function singletonRoleOf(target: Target): string | undefined {
  const { name, spec } = target.workload
  const election = leaderElectionOf(target)
  if (election === 'off') return 'its settings turn leader election off, so two replicas might do the same work twice'
  if (spec.containers.every((one) => traitsOf(one, target.settings.images).mustBeSingle === false)) return undefined
  const leading = leadingRoleInName(name)
  if (leading && election !== 'on')
    return `its name says "${leading}" and it shows no leader election, so two replicas might split its cluster`
  const named = [name, ...spec.containers.map(imageNameOf)].map(roleInName).find(Boolean)
  const running = settingsOf(target).filter(({ isInit }) => !isInit)
  const role = named ?? running.map(({ command }) => roleInCommand(command)).find(Boolean)
  return role && election !== 'on'
    ? `its ${named ? 'name or image' : 'command'} says "${role}" and it shows no leader election, so two replicas might do the same work twice`
    : undefined
}

const hasScaledObject = ({ workload, index }: Target): boolean =>
  index.manifests.some(
    (one) =>
      kindOf(one) === 'ScaledObject' && jsonTextAt(one.object, 'spec', 'scaleTargetRef', 'name') === workload.name,
  )

export const isRecreated = ({ workload }: Target): boolean =>
  jsonTextAt(workload.object, 'spec', 'strategy', 'type') === 'Recreate'

const RECREATED =
  'its strategy is Recreate, which keeps two of its Pods from running at once. If two can run, set replicas: 2 and search again'

const NO_REQUESTS =
  'no Service sends it requests other than for metrics, and two replicas of a worker, bot or exporter might do the same work twice'

/** Why one replica is taken as the user's choice, although more could run. */
export function deliberateSingleReplica(target: Target): string | undefined {
  const reason = minReplicasOf(target) === 1 ? target.settings.whyNotProduction?.(target.workload) : undefined
  const field = autoscalerOf(target) ? 'minReplicas' : 'replicas'
  return reason && `${reason}, so one replica is taken as deliberate. If it is not, set ${field}: 2 and search again`
}

/**
 * Why a fix must not add replicas to the workload. The main reasons are these:
 * - It keeps data: it is a StatefulSet, stores data on a volume, or looks like a database.
 * - It must run alone: it has the strategy `Recreate`, runs a controller or a scheduler without leader election, or is
 *   a product such as Jenkins or etcd. An image rule can state this too.
 * - It leads a cluster: its name ends in `coordinator`, `master`, `primary` or `leader`, and it elects no leader.
 * - It serves no requests, or each client must stay with one Pod, as with session affinity or WebSockets.
 * - It belongs to a tier before production, such as `dev`.
 */
export function whyNoMoreReplicas(target: Target): string | undefined {
  const state = stateOf(target)
  if (state) return state
  if (hasScaledObject(target)) return 'a ScaledObject of KEDA sets its replicas'
  const strayAutoscaler = autoscalerOf(target) ? undefined : nearMissOfAutoscaler(target)
  if (strayAutoscaler) return strayAutoscaler
  // Its maintainers already let several replicas run.
  if (target.workload.maxReplicas > 1) return deliberateSingleReplica(target)
  if (isRecreated(target)) return RECREATED
  if (autoscalerOf(target)) return 'maxReplicas of its HorizontalPodAutoscaler is 1'
  if (isLoadGenerator(target)) return 'it looks like a load generator, and a second replica would double the load'
  const isNeeded = target.mustStayUp || servesRequests(target)
  return (
    writableVolumeOf(target) ??
    singletonRoleOf(target) ??
    (isNeeded ? stickyClientsOf(target) : (nearMissOfService(target) ?? NO_REQUESTS)) ??
    deliberateSingleReplica(target)
  )
}

/**
 * Why a workload gets no remedy at all. Delaying the shutdown of a single stateful Pod would only lengthen its
 * downtime. This concerns a single replica that keeps data or uses `Recreate`.
 */
export function whyLeftAlone(target: Target): string | undefined {
  const { kind, replicas } = target.workload
  const isSingle = kind !== 'DaemonSet' && replicas === 1
  return isSingle && (stateOf(target) || isRecreated(target)) ? whyNoMoreReplicas(target) : undefined
}
