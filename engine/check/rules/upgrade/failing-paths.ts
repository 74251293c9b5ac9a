/**
 * Finds the URL paths of a workload whose calls to other servers succeed before an upgrade and fail after it. The user
 * describes such paths and their calls under `images[].paths`. The `subject` of a failure's cause is the server at
 * which it begins, and `via` lists the workloads through which it spread.
 *
 * Left out: the calls during the upgrade. `unwatchedCallAssumptions` tells the user so.
 */

import { imageSettingsOf } from '../../../cluster/configure-images.ts'
import {
  mayFailWhileListening,
  type RequestFailure,
  requestFailuresAt,
} from '../../../cluster/traffic/observer/failures.ts'
import { storedServiceOf } from '../../../diagnosis/lookup/service-ports.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { TrafficCause } from '../../../traffic/graph.ts'
import { nodeOf } from '../../deploy/monitor/workload.ts'
import type { AddressAvailability } from '../../deploy/upgrade/address-watch.ts'
import type { SimulatedUpgrade } from '../../deploy/upgrade/attempt.ts'
import { backendsAt } from '../../deploy/upgrade/endpoints.ts'
import { byTitle } from '../../deploy/upgrade/prerequisites.ts'
import { upgradeOutageRule } from '../../findings/changes/upgrade-outage.ts'
import { isLastingCallFailure } from '../../findings/changes/upgrade-outage-reasons.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import { objectsProvidedElsewhere } from './outages.ts'

const describesCalls = ({ monitor }: SimulatedUpgrade): boolean =>
  (imageSettingsOf(monitor.world)?.rules ?? []).some(({ paths, meshProxy }) => paths || meshProxy)

/**
 * The failures at one Service port after the upgrade, for the paths that worked before it. `listening` has the backends
 * that accepted connections before it.
 */
function newFailuresAt(
  { worldAtStart, monitor: { world } }: SimulatedUpgrade,
  { address: { target }, listening }: AddressAvailability,
): readonly RequestFailure[] {
  const service = storedServiceOf(world, target)
  if (!service || listening.size === 0) return []
  const failedBefore = requestFailuresAt(worldAtStart, [...listening.values()]).map(({ path }) => path)
  return requestFailuresAt(world, backendsAt(world, service, target)).filter(({ path }) => !failedBefore.includes(path))
}

/**
 * Whether the failed call goes to a Service that another application or an operator provides. `subject` is the title of
 * a Service, or a host name.
 */
const isCallToOtherProvider = (upgrade: SimulatedUpgrade, { subject }: TrafficCause): boolean =>
  objectsProvidedElsewhere(upgrade)
    .filter((manifest) => kindOf(manifest) === 'Service')
    .some((service) => titleOf(service) === subject || nameOf(service) === subject.split('.')[0])

/** One finding for each workload whose own call fails. Those that call it in turn get none. */
export function failingPathFindings(upgrade: SimulatedUpgrade): readonly Finding[] {
  // Without a duration, the upgrade did not finish or ran no Pods.
  if (!describesCalls(upgrade) || upgrade.duration === undefined) return []
  const manifests = byTitle(upgrade.manifests)
  const failures = upgrade.addresses.tracks.flatMap((track) => newFailuresAt(upgrade, track))
  const findings = failures.flatMap(({ path, cause }) => {
    const { reason, subject, via } = cause
    // With a single workload in `via`, that workload's own call failed.
    const caller = via?.length === 1 ? manifests.get(via[0]!) : undefined
    if (!caller || !isLastingCallFailure(reason) || isCallToOtherProvider(upgrade, cause)) return []
    return createFinding(upgradeOutageRule, locationIn(caller, ['metadata', 'name']), {
      type: 'call-fails',
      failure: reason,
      dependency: subject,
      subject: { object: titleOf(caller), route: path },
      isOwnOutage: true,
      duration: undefined,
      isWrongPort: false,
      hasNoService: false,
      alsoUnavailable: [],
      timeline: [],
    })
  })
  return distinctBy(findings, ({ object }) => object)
}

export function unwatchedCallAssumptions(upgrade: SimulatedUpgrade): readonly Assumption[] {
  if (!describesCalls(upgrade)) return []
  const { world, tracks } = upgrade.monitor
  return tracks
    .filter(({ pods }) => pods.some((pod) => mayFailWhileListening(world, nodeOf(pod), pod.metadata.uid)))
    .map(({ workload }) => ({
      topic: 'behavior',
      subject: workload.title,
      message:
        'While the change or its rollback is deployed, its Ready Pods are assumed to answer, whatever images[].paths and meshProxy say. To test that, use a Check with traffic.',
      place: workload.manifest.place,
    }))
}
