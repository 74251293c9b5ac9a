/**
 * Explains a real Pod that is stuck in ContainerCreating, because the kubelet cannot mount its volumes or create its sandbox.
 *
 * Only Warning Events, such as FailedMount, tell of these failures, and an Event stays for an hour after the failure has ended. Healthy Pods
 * get such Events too, for example while a CSI driver starts on a new node. So `lastingSetupFailures` first drops the Events that are outdated
 * or too early to matter. `mountLink` and `sandboxLink` then turn a remaining one into a cause.
 */

import type { Event, Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import type { MountProblem } from '../../../causes/storage/pod-volumes.ts'
import { beginningOfStart, isPassingError } from '../../../lookup/passing-errors.ts'
import { eventShows, latestEventOf, secondsSince } from '../../../lookup/recorded-events.ts'
import type { Link } from '../../../model/chain.ts'
import { fieldInWorkload } from '../../../model/pod-owner.ts'
import { isMountTimeout, parseFailedVolume, parseMountError, parseSandboxError } from '../../../reports/setup-errors.ts'
import { symptomsIn } from '../../../reports/symptoms.ts'
import { isTransientError } from '../../../reports/transient-errors.ts'
import { podDescriptionShows, podLink, SETUP_FAILURES, warningsOf } from '../pod-container.ts'

/** During the first minute of a start, the kubelet's next attempt is expected to succeed. */
const RETRY_SECONDS = 60

/** A driver that is missing may be starting on a new node, and a server may be starting too. */
const PASSING_PROBLEMS: readonly MountProblem[] = ['csi-driver-missing', 'nfs-unreachable']

/** Whether no retry can overcome the error, because someone has to change an object or the node. */
function needsChange(message: string): boolean {
  const mount = parseMountError(message)
  if (mount) return !PASSING_PROBLEMS.includes(mount.problem)
  return symptomsIn(message).has('missing-reference') || parseSandboxError(message)?.problem === 'runtime-handler'
}

/** Whether a healthy Pod may show this error so soon in its start. */
function mayPass(world: World, pod: Pod, message: string): boolean {
  const since = beginningOfStart(world, pod)
  return !needsChange(message) && (secondsSince(world, since) < RETRY_SECONDS || isPassingError(world, message, since))
}

/** The kubelet turns to the images only after it has mounted the volumes and created the sandbox. */
const AFTER_SETUP = ['Pulling', 'Pulled']

/** Whether a later Event shows that the kubelet has got past the step that failed. */
function isOver(world: World, pod: Pod, { reason, metadata }: Event): boolean {
  const successes = [...AFTER_SETUP, ...(reason === 'FailedAttachVolume' ? ['SuccessfulAttachVolume'] : [])]
  return successes.some(
    (success) =>
      Number(latestEventOf(world, pod, success)?.metadata.resourceVersion) > Number(metadata.resourceVersion),
  )
}

const isVague = ({ message = '' }: Event): boolean => isMountTimeout(message) || isTransientError(message)

/** The Events about failures that still hold the Pod. The latest comes first, but one that gives no reason, such as a mere timeout, comes last. */
export const lastingSetupFailures = (world: World, pod: Pod): readonly Event[] =>
  warningsOf(world, pod)
    .filter(({ reason = '' }) => SETUP_FAILURES.includes(reason))
    .filter((event) => !isOver(world, pod, event) && !mayPass(world, pod, event.message ?? ''))
    .toSorted((one, other) => Number(isVague(one)) - Number(isVague(other)))

/** Whether the Event says that the ConfigMap or Secret of a volume, or a key of it, is missing. The objects themselves show that better. */
export function isAboutVolumeData(pod: Pod, { message = '' }: Event): boolean {
  const failed = parseFailedVolume(message)
  const { configMap, secret, projected } = pod.spec.volumes?.find(({ name }) => name === failed) ?? {}
  return Boolean(configMap ?? secret ?? projected) && symptomsIn(message).has('missing-reference')
}

/** The field to look at for each problem, relative to the Pod's volume or to the spec of the PersistentVolume. */
const SOURCE_FIELDS: Readonly<Record<MountProblem, readonly string[]>> = {
  'host-path-type': ['hostPath'],
  'local-path-missing': ['local', 'path'],
  'helper-missing': [],
  'nfs-access-denied': ['nfs'],
  'nfs-path-missing': ['nfs', 'path'],
  'nfs-unreachable': ['nfs', 'server'],
  'csi-driver-missing': ['csi', 'driver'],
}

/** The cause of a failed mount, placed in the Pod's volume or else in the PersistentVolume. Undefined if the message is not recognised. */
export function mountLink(world: World, pod: Pod, { message = '' }: Event): Link | undefined {
  const error = parseMountError(message)
  const volume = parseFailedVolume(message)
  if (!error || volume === undefined) return undefined
  const index = (pod.spec.volumes ?? []).findIndex(({ name }) => name === volume)
  // A CSI driver may mount NFS too.
  const isThroughDriver = message.includes('rpc error') && error.problem !== 'csi-driver-missing'
  const field = isThroughDriver ? ['csi'] : SOURCE_FIELDS[error.problem]
  const place =
    index >= 0
      ? fieldInWorkload(world, pod, ['spec', 'volumes', index, ...field])
      : { object: { resource: 'persistentvolumes', kind: 'PersistentVolume', name: volume }, field: ['spec', ...field] }
  const cause = { type: 'volume-mount-fails', volume, node: pod.spec.nodeName ?? '', ...error } as const
  return { cause, ...place, evidence: [podDescriptionShows(pod, error.text)] }
}

/** The cause is unknown unless the Event is about the sandbox, in words that are recognised. */
export function sandboxLink(world: World, pod: Pod, event: Event): Link {
  const { message = '' } = event
  const error = parseSandboxError(message)
  if (!error) return podLink(pod, { type: 'unknown' }, [])
  const { problem } = error
  const about = { pod: pod.metadata.name, node: pod.spec.nodeName ?? '' }
  const link = podLink(pod, { type: 'pod-sandbox-fails', ...about, problem, message }, [eventShows(event)])
  return problem === 'runtime-handler'
    ? { ...link, ...fieldInWorkload(world, pod, ['spec', 'runtimeClassName']) }
    : link
}
