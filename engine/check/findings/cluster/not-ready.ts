/** The rule `not-ready`: an object does not become ready in the simulated cluster. */

import { type UnreadyState, unreadyStateText } from '../../../diagnosis/readiness/unready-state.ts'
import type { FindingText, Rule } from '../rule.ts'
import {
  describeImageCause,
  describeRootCause,
  type RootCauseWithEvidence,
  type UnpullableImage,
} from './root-cause.ts'
import type { UnusableImage } from './unusable-image.ts'

export type NotReadyCause =
  | (RootCauseWithEvidence & {
      readonly state: UnreadyState
      /** Set if a container may wait for input that was not read. It lists the hosts in its command that nothing provides. */
      readonly unreadHosts?: readonly string[]
    })
  /** Found without running a Pod, as for a CronJob whose time has not come. */
  | UnpullableImage
  | UnusableImage

const awaitedText = (hosts: readonly string[]): string =>
  hosts.length > 0 ? `a Service, such as "${hosts[0]}",` : 'a Service'

const waitingForUnreadInput = ({ message, because = [] }: FindingText, hosts: readonly string[]): FindingText => ({
  message,
  because: [
    ...because,
    `It probably waits for ${awaitedText(hosts)} of a source that was not fetched or could not be read.`,
  ],
  fix: 'Add --fetch if a chart or a remote base was not fetched. Otherwise correct the source that could not be read.',
  isInconclusive: true,
  gap: { reason: 'it waits for a Service that may be in a source that was left out', remedy: 'check that source too' },
})

function describeNotReady(cause: NotReadyCause): FindingText {
  if (!('state' in cause)) return describeImageCause(cause)
  const text = describeRootCause(cause, unreadyStateText(cause.state))
  if (cause.unreadHosts) return waitingForUnreadInput(text, cause.unreadHosts)
  return cause.isUndecided ? { ...text, isInconclusive: true } : text
}

export const notReadyRule: Rule<NotReadyCause> = {
  name: 'not-ready',
  severity: 'error',
  description: 'An object does not become ready.',
  why: "Usually the object's Pods cannot be scheduled, pull their image, start or pass their probes. The object may also be waiting for something else that never comes.",
  fix: 'Correct the root cause that the message names. If the object is only slow, allow more time with --timeout.',
  requires: ['simulation'],
  describe: describeNotReady,
}
