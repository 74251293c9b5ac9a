/** Names the parts of an operation that apply to a workload, but that no experiment can show it to survive. */
import { ZONE_LABEL } from '../../../api/well-known-names.ts'
import { clusterNodes, zoneOf } from '../../../diagnosis/lookup/cluster-state.ts'
import { unique } from '../../../std/lists.ts'
import { servesRequests } from '../../fixes/remedies/related-objects.ts'
import type { OperationName } from '../../model/risks/risk-operations.ts'
import type { RunningWorkload } from '../experiment/dependents.ts'
import type { Subject } from '../experiment/experiment.ts'
import { remedyTargetOf } from '../experiment/suspects/fixes.ts'
import { spreadingKeysOf } from './node-faults.ts'

export type Reasons = Partial<Record<OperationName, string | undefined>>

interface Exposure {
  readonly kind: string
  readonly replicas: number
  readonly spreadingKeys: readonly string[]
  readonly hasHostPort: boolean
  readonly hasOneNodePerZone: boolean
  /**
   * A Service or a probe shows whether its program works. For a worker without a readiness or startup probe, nothing
   * would stop a release that starts but does not work.
   */
  readonly isObservable: boolean
  /** How many members it can lose, if it needs a quorum. */
  readonly spareMembers: number | undefined
}

export function exposureOf(subject: Subject, workload: RunningWorkload): Exposure {
  const { containers } = workload.pods[0]!.spec
  const zones = clusterNodes(subject.world).map(zoneOf)
  const quorum = subject.model.quorums.find((one) => one.workload === workload.model.workload)
  return {
    kind: workload.kind,
    replicas: workload.pods.length,
    spreadingKeys: spreadingKeysOf(workload),
    hasHostPort: containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort)),
    hasOneNodePerZone: subject.config.nodes !== undefined && unique(zones).length === zones.length,
    isObservable:
      servesRequests(remedyTargetOf(subject, workload)) ||
      containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe),
    spareMembers: quorum && quorum.members - quorum.needed,
  }
}

/** Replicas that are lost together are down. So if such a workload is unharmed, no experiment has brought them together. */
function untriedPlacements({ kind, replicas, spreadingKeys, hasHostPort, hasOneNodePerZone }: Exposure): Reasons {
  if (kind === 'DaemonSet' || replicas < 2) return {}
  const isOverNodes = spreadingKeys.length > 0 || hasHostPort
  const isOverZones = spreadingKeys.includes(ZONE_LABEL) || (isOverNodes && hasOneNodePerZone)
  const reasonFor = (domain: string): string =>
    `no rule spreads its replicas over ${domain}s, and the loss of a ${domain} that has all of them was not tried`
  return {
    ...(!isOverNodes && { 'node-loss': reasonFor('node') }),
    ...(!isOverZones && { 'zone-loss': reasonFor('zone') }),
  }
}

const STOPPING_A_MEMBER = ['rollout', 'bad-release', 'scaling', 'drain', 'zone-loss', 'restart', 'stall'] as const

/** A quorum without a spare member is watched only in the loss of a node, and only that of a StatefulSet is watched in drains. */
function unwatchedQuorum({ kind, spareMembers }: Exposure): Reasons {
  const reason = 'it may lose its quorum, which was not watched in this operation'
  if (spareMembers === 0) return Object.fromEntries(STOPPING_A_MEMBER.map((operation) => [operation, reason]))
  return spareMembers === undefined || kind === 'StatefulSet' ? {} : { drain: reason }
}

export const untriedPartsOf = (exposure: Exposure): Reasons => ({
  ...(!exposure.isObservable && {
    'bad-release': 'only a wrong image was tried, and it has no readiness probe to stop a release that does not work',
  }),
  ...untriedPlacements(exposure),
  ...unwatchedQuorum(exposure),
})
