/**
 * The rule `upgrade-outage`.
 *
 * An outage is an error if traffic switches before the new Pods are ready, because the selector or port of a Service
 * changes, or the backend of an Ingress or HTTPRoute. It is also an error if a workload is renamed, or deleted and
 * created again.
 *
 * It is a warning if it is shorter than `CERTAIN_OUTAGE`, or if the strategy stops all Pods at once, as Recreate does.
 * A new numeric `targetPort` is a warning too, because the old containers may listen on a port that they do not
 * declare.
 *
 * It is a note if every rollout of the base had it, if a volume or a host port keeps the old and new Pods from running
 * together, or if the workload has no Service.
 */

import { type Millis, seconds } from '../../../std/time.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import { unseen, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { describeOutageReason, type OutageReason } from './upgrade-outage-reasons.ts'

/** A Service or a workload, or one route of an Ingress or HTTPRoute. */
export interface OutageSubject {
  /** The title of the object. */
  readonly object: string
  /** The host and path. */
  readonly route?: string | undefined
}

export type UpgradeOutageCause = OutageReason & {
  readonly subject: OutageSubject
  /** The subject is the object that the finding is about, or a route of it. */
  readonly isOwnOutage: boolean
  /** Undefined if the subject never recovers. */
  readonly duration: Millis | undefined
  /** The Service has endpoints, but they refuse its requests. */
  readonly isWrongPort: boolean
  /** The subject is a workload without a Service. No client of it is known, so its downtime is a note. */
  readonly hasNoService: boolean
  readonly alsoUnavailable: readonly OutageSubject[]
  readonly timeline: readonly string[]
}

/** `Service default/web`, `Ingress default/shop (shop.example/)` */
const outageSubjectText = ({ object, route }: OutageSubject): string =>
  route === undefined ? object : `${object} (${route})`

/** A detail for the finding of a failed change that causes the outage. */
export const lastingOutageText = (subject: OutageSubject): string => `${outageSubjectText(subject)} stays unavailable.`

/** Whether clients notice a shorter gap depends on how fast the real containers start and stop. */
const CERTAIN_OUTAGE = seconds(5)

const SHORT_GAP_NOTE =
  'This assumes that the containers start and stop at once. Describe them with images[].startup and onSigterm in kubefold.yaml.'

function describeUpgradeOutage(cause: UpgradeOutageCause): FindingText {
  const { subject, isOwnOutage, duration, isWrongPort, hasNoService, alsoUnavailable, timeline } = cause
  const reason = describeOutageReason(cause)
  const severity = hasNoService ? 'note' : reason.severity
  const isShort = severity === 'error' && !reason.doubt && duration !== undefined && duration < CERTAIN_OUTAGE

  const ownSubject = subject.route ? `its route ${subject.route}` : 'it'
  const what = isOwnOutage ? ownSubject : outageSubjectText(subject)
  const state = isWrongPort ? 'fails requests' : 'is unavailable'
  const extent = duration === undefined ? 'after the change' : `for ${durationText(duration)} during the change`

  const because = [...timeline]
  if (alsoUnavailable.length > 0)
    because.push(`Also unavailable: ${alsoUnavailable.map(outageSubjectText).join(', ')}.`)
  because.push(...(reason.notes ?? []))
  if (isShort) because.push(SHORT_GAP_NOTE)
  return {
    severity,
    doubt: isShort
      ? withEvidence(unseen('real containers may start and stop so that no client notices'))
      : reason.doubt,
    message: `${what} ${state} ${extent}, because ${reason.clause}`,
    because,
    fix: reason.fix,
  }
}

export const upgradeOutageRule: Rule<UpgradeOutageCause> = {
  name: 'upgrade-outage',
  severity: 'error',
  description: 'A Service or a workload is unavailable during or after a change.',
  why: 'Requests fail while the change is deployed, and in some cases afterwards too. The finding is only a warning or a note if the outage lasts less than 5 seconds, or if it follows from a strategy that you chose, such as Recreate.',
  fix: 'Keep the old Pods reachable until the new ones are ready. To change a selector, a port or a name, use two releases: add the new value in the first, and remove the old value in the second.',
  requires: ['simulation', 'base'],
  describe: describeUpgradeOutage,
}
