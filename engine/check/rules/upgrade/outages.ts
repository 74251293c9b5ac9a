/** Builds the `upgrade-outage` findings of a simulated upgrade, one for each cause, and the data for the chart of available replicas. */

import { serviceTitleOf } from '../../../diagnosis/lookup/service-ports.ts'
import { desiredReplicas, isStored } from '../../../diagnosis/lookup/stored-workload.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { Millis } from '../../../std/time.ts'
import { type Outage, seriesOf, type Track, type TrackEntry } from '../../deploy/monitor/tracks.ts'
import { type AddressAvailability, type Interruption, isBrief, outagesAt } from '../../deploy/upgrade/address-watch.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import type { ClientAddress } from '../../deploy/upgrade/endpoints.ts'
import { byTitle } from '../../deploy/upgrade/prerequisites.ts'
import { failingObjectsIn, failingObjectsInBoth } from '../../deploy/upgrade/revision.ts'
import { type OutageSubject, upgradeOutageRule } from '../../findings/changes/upgrade-outage.ts'
import { isExpectedDowntime } from '../../findings/changes/upgrade-outage-reasons.ts'
import { createFinding } from '../../findings/rule.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ReplicaSeries } from '../../model/runs/scenario-result.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import { addressCause, type LocatedReason, workloadCause } from './locate.ts'
import { blockingFailures } from './rejections.ts'
import { changeTimeline, podEntries } from './timeline.ts'

type Span = Pick<Outage, 'from' | 'until'>

/** Something that was unavailable. */
interface Unavailability {
  readonly subject: OutageSubject
  readonly spans: readonly Span[]
  /** How the first span began, for the timeline. */
  readonly symptom: string
  /** The Service has endpoints, but they refuse its requests. */
  readonly isWrongPort?: boolean
  /** The Service or its port does not exist. */
  readonly isTargetMissing?: boolean
  /** The workloads behind it. */
  readonly workloads: readonly string[]
  /** Absent for a workload without a Service. */
  readonly address?: ClientAddress
  readonly cause: LocatedReason | undefined
}

function symptomOf({ failureReason, address }: Interruption): string {
  const service = serviceTitleOf(address.target)
  const provided = address.route ?? `port ${address.target.port}`
  const symptoms = {
    absent: `${address.object} no longer provides ${provided}`,
    'no-service': `${service} does not exist`,
    'no-port': `${service} has no port ${address.target.port}`,
    'no-endpoint': `${service} has no ready endpoint`,
    'wrong-port': `${service} sends requests to a port on which the old Pods do not listen`,
  }
  return symptoms[failureReason]
}

/** Another application or an operator provides these objects or their Pods now, and this cluster does not show when. */
export const objectsProvidedElsewhere = ({ otherApplicationsObjects, to }: SimulatedUpgrade): readonly Manifest[] => [
  ...otherApplicationsObjects,
  ...(to.installation?.setup.withUnknownReadiness ?? []),
]

const isProvidedElsewhere = (upgrade: SimulatedUpgrade, { target }: ClientAddress): boolean =>
  byTitle(objectsProvidedElsewhere(upgrade)).has(serviceTitleOf(target))

function addressUnavailability(upgrade: SimulatedUpgrade, track: AddressAvailability): readonly Unavailability[] {
  const spans = outagesAt(track, upgrade.addresses, upgrade.monitor.world)
  const first = spans.find((span) => !isBrief(span)) ?? spans[0]
  if (!first || isProvidedElsewhere(upgrade, first.address)) return []
  const { address } = first
  const subject = { object: address.object, route: address.route }
  const cause = addressCause(upgrade, track, first)
  if (!cause && isBrief(first)) return []
  const isWrongPort = first.failureReason === 'wrong-port'
  const isTargetMissing = first.failureReason === 'no-service' || first.failureReason === 'no-port'
  return [
    {
      subject,
      spans,
      symptom: symptomOf(first),
      isWrongPort,
      isTargetMissing,
      workloads: track.workloads,
      address,
      cause,
    },
  ]
}

/** The times without a ready Pod of a workload that ran before the change and is meant to run after it. */
function downtimeOf({ monitor: { world } }: SimulatedUpgrade, { workload, points, outages }: Track): readonly Span[] {
  const staysInUse = isStored(world, workload) && desiredReplicas(world, workload) > 0
  return points[0]!.available > 0 && staysInUse ? outages : []
}

/** The downtime of a workload that is behind no Service. */
function workloadUnavailability(upgrade: SimulatedUpgrade, track: Track): readonly Unavailability[] {
  const { title } = track.workload
  const spans = downtimeOf(upgrade, track)
  const cause = spans.length > 0 ? workloadCause(upgrade, track) : undefined
  if (!cause || upgrade.addresses.tracks.some(({ workloads }) => workloads.includes(title))) return []
  return [{ subject: { object: title }, spans, symptom: 'no Pod is ready', workloads: [title], cause }]
}

const neverRecovers = ({ spans }: Unavailability): boolean => spans.at(-1)!.until === undefined

const totalDowntime = ({ monitor }: SimulatedUpgrade, { spans }: Unavailability): Millis =>
  spans.reduce((sum, { from, until = monitor.world.now }) => sum + until - from, 0)

const longestFirst = (upgrade: SimulatedUpgrade, unavailable: readonly Unavailability[]): readonly Unavailability[] =>
  unavailable.toSorted((a, b) => totalDowntime(upgrade, b) - totalDowntime(upgrade, a))

function outageTimeline(
  upgrade: SimulatedUpgrade,
  outage: Unavailability,
  { object, reason }: LocatedReason,
): readonly string[] {
  const { spans, symptom, workloads, address } = outage
  const { until } = spans.at(-1)!
  const end: TrackEntry =
    until === undefined
      ? { at: upgrade.monitor.world.now, text: 'the cluster is steady, and requests still fail' }
      : { at: until, text: `available again, after an outage of ${durationText(totalDowntime(upgrade, outage))}` }
  // Clients may be waiting for a workload that the change adds. That is no explanation for the downtime of an ordinary rollout.
  const showsAdded = address !== undefined && !isExpectedDowntime(reason)
  const added = upgrade.monitor.tracks.filter(({ initialPods }) => showsAdded && initialPods.length === 0)
  const involved = [...workloads, ...added.map(({ workload }) => workload.title)]
  const entries = [...podEntries(upgrade, involved, end.at), { at: spans[0]!.from, text: symptom }, end]
  return changeTimeline(upgrade, [object, ...workloads], entries)
}

const distinctSubjects = (unavailable: readonly Unavailability[]): readonly OutageSubject[] =>
  distinctBy(
    unavailable.map(({ subject }) => subject),
    ({ object, route }) => `${object} ${route}`,
  )

/** One finding for outages with the same cause. It describes the longest, and names the others. */
function outageFinding(upgrade: SimulatedUpgrade, unavailable: readonly Unavailability[]): Finding {
  const sorted = longestFirst(upgrade, unavailable)
  const longest = sorted[0]!
  const cause = longest.cause!
  return createFinding(upgradeOutageRule, cause, {
    ...cause.reason,
    subject: longest.subject,
    isOwnOutage: longest.subject.object === cause.object,
    duration: neverRecovers(longest) ? undefined : totalDowntime(upgrade, longest),
    isWrongPort: longest.isWrongPort === true,
    hasNoService: longest.address === undefined,
    alsoUnavailable: distinctSubjects(sorted).slice(1),
    timeline: outageTimeline(upgrade, longest, cause),
  })
}

export interface Outages {
  readonly findings: readonly Finding[]
  /** The titles of the workloads that served a subject of `lostByFailure`. */
  readonly workloadsBehind: (subject: OutageSubject) => readonly string[]
  /** For an upgrade that failed, what stays unavailable because of that. */
  readonly lostByFailure: readonly OutageSubject[]
}

/** A lasting outage that follows from an error of the new revision, or from a workload that it scales to zero. */
function isExplained({ to, monitor }: SimulatedUpgrade, { address, workloads, cause }: Unavailability): boolean {
  const broken = failingObjectsIn(to)
  const isStopped = ({ workload }: Track): boolean =>
    workloads.includes(workload.title) &&
    isStored(monitor.world, workload) &&
    desiredReplicas(monitor.world, workload) === 0
  // The check of the new revision alone (`to.result`) may already report the line that causes the outage.
  const isAtCause = ({ object, place, severity }: Finding): boolean =>
    severity !== 'note' && address?.route === undefined && object === cause?.object && place.line === cause?.place.line
  return (
    [...workloads, ...(address ? [serviceTitleOf(address.target)] : [])].some((title) => broken.has(title)) ||
    monitor.tracks.some(isStopped) ||
    to.result.findings.some(isAtCause)
  )
}

export function outagesOf(upgrade: SimulatedUpgrade): Outages {
  const { addresses, monitor, from, to, unfinishedRollouts } = upgrade
  const unavailable = [
    ...addresses.tracks.flatMap((track) => addressUnavailability(upgrade, track)),
    ...monitor.tracks.flatMap((track) => workloadUnavailability(upgrade, track)),
  ]
  const isRejected = blockingFailures(upgrade).length > 0
  const broken = failingObjectsInBoth(from, to)
  const isStuck = unfinishedRollouts.some(({ workload }) => !broken.has(workload.title))
  const lasting = unavailable.filter(neverRecovers)
  // A stuck rollout explains missing endpoints, but not a missing Service or port.
  const followsFromFailure = ({ isTargetMissing }: Unavailability): boolean =>
    isRejected || (isStuck && !isTargetMissing)
  const isReportedElsewhere = (outage: Unavailability): boolean =>
    neverRecovers(outage) && (followsFromFailure(outage) || isExplained(upgrade, outage))
  const reportable = unavailable.filter((outage) => outage.cause && !isReportedElsewhere(outage))
  const byCause = groupBy(reportable, ({ cause }) => `${placeText(cause!.place)} ${cause!.object}`)
  return {
    findings: [...byCause.values()].map((outages) => outageFinding(upgrade, outages)),
    workloadsBehind: ({ object, route }) =>
      lasting
        .filter(({ subject }) => subject.object === object && subject.route === route)
        .flatMap(({ workloads }) => workloads),
    lostByFailure: distinctSubjects(lasting.filter(followsFromFailure)),
  }
}

/** The replica counts over time, for each workload that had or was meant to have Pods. */
export const availabilityOf = (upgrade: SimulatedUpgrade): readonly ReplicaSeries[] =>
  upgrade.monitor.tracks
    .filter(({ points }) => points.some(({ desired }) => desired > 0))
    .map((track) => {
      const atAddresses = upgrade.addresses.tracks
        .filter(({ workloads }) => workloads.includes(track.workload.title))
        .flatMap((addressTrack) => addressUnavailability(upgrade, addressTrack))
      const [longest] = longestFirst(upgrade, atAddresses)
      return seriesOf(upgrade.monitor, track, longest?.spans ?? downtimeOf(upgrade, track))
    })
