/**
 * `kubectl rollout status`: watches a rollout and prints its progress until it completes.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_status.go, pkg/polymorphichelpers/rollout_status.go
 */

import { REVISION_ANNOTATION } from '../../../api/well-known-names.ts'
import { goQuote } from '../../../std/go-text.ts'
import { isMap, type JsonObject, jsonAtPath } from '../../../std/json-value.ts'
import { hasOwn } from '../../../std/own.ts'
import type { Millis } from '../../../std/time.ts'
import { type Command, type CommandResult, continueWith, type Invocation } from '../../command.ts'
import { allowedTypesThenNames } from '../../complete-values.ts'
import { groupKind } from '../../discovery.ts'
import { combineErrors, isKubectlError, type KubectlError, kubectlError } from '../../errors.ts'
import { listAt } from '../../object-fields.ts'
import { writeStdout } from '../../session.ts'
import { type ObjectWatchCursor, objectCursorFor, pollObjectWatch } from '../../watch-object.ts'
import { findRollouts, missingResource, printNoResources, ROLLOUT_FLAGS } from './targets.ts'

interface RolloutStatus {
  readonly text: string
  readonly done: boolean
}

const count = (object: JsonObject, ...path: string[]): number => Number(jsonAtPath(object, ...path) ?? 0)

const isObserved = (object: JsonObject): boolean =>
  count(object, 'metadata', 'generation') <= count(object, 'status', 'observedGeneration')

const nameOf = (object: JsonObject): string => goQuote(String(jsonAtPath(object, 'metadata', 'name')))

const waiting = (text: string): RolloutStatus => ({ text: `${text}\n`, done: false })
const finished = (text: string): RolloutStatus => ({ text: `${text}\n`, done: true })

const REVISION = ['metadata', 'annotations', REVISION_ANNOTATION]

function deploymentStatus(object: JsonObject, revision: number): RolloutStatus | KubectlError {
  const running = Number(jsonAtPath(object, ...REVISION) ?? 0)
  if (revision > 0 && running !== revision)
    return kubectlError(`desired revision (${revision}) is different from the running revision (${running})`)
  const name = nameOf(object)
  if (!isObserved(object)) return waiting('Waiting for deployment spec update to be observed...')
  const progressing = listAt(object, 'status', 'conditions').find(({ type }) => type === 'Progressing')
  if (progressing?.reason === 'ProgressDeadlineExceeded')
    return kubectlError(`deployment ${name} exceeded its progress deadline`)
  const desired = count(object, 'spec', 'replicas')
  const [all, updated, available] = ['replicas', 'updatedReplicas', 'availableReplicas'].map((field) =>
    count(object, 'status', field),
  ) as [number, number, number]
  const prefix = `Waiting for deployment ${name} rollout to finish:`
  if (updated < desired) return waiting(`${prefix} ${updated} out of ${desired} new replicas have been updated...`)
  if (all > updated) return waiting(`${prefix} ${all - updated} old replicas are pending termination...`)
  if (available < updated) return waiting(`${prefix} ${available} of ${updated} updated replicas are available...`)
  return finished(`deployment ${name} successfully rolled out`)
}

const NOT_ROLLING = 'rollout status is only available for RollingUpdate strategy type'

function daemonSetStatus(object: JsonObject): RolloutStatus | KubectlError {
  if (jsonAtPath(object, 'spec', 'updateStrategy', 'type') !== 'RollingUpdate') return kubectlError(NOT_ROLLING)
  if (!isObserved(object)) return waiting('Waiting for daemon set spec update to be observed...')
  const [desired, updated, available] = ['desiredNumberScheduled', 'updatedNumberScheduled', 'numberAvailable'].map(
    (field) => count(object, 'status', field),
  ) as [number, number, number]
  const prefix = `Waiting for daemon set ${nameOf(object)} rollout to finish:`
  if (updated < desired) return waiting(`${prefix} ${updated} out of ${desired} new pods have been updated...`)
  if (available < desired) return waiting(`${prefix} ${available} of ${desired} updated pods are available...`)
  return finished(`daemon set ${nameOf(object)} successfully rolled out`)
}

function statefulSetStatus(object: JsonObject): RolloutStatus | KubectlError {
  if (jsonAtPath(object, 'spec', 'updateStrategy', 'type') !== 'RollingUpdate') return kubectlError(NOT_ROLLING)
  if (count(object, 'status', 'observedGeneration') === 0 || !isObserved(object))
    return waiting('Waiting for statefulset spec update to be observed...')
  const desired = count(object, 'spec', 'replicas')
  const ready = count(object, 'status', 'readyReplicas')
  const updated = count(object, 'status', 'updatedReplicas')
  const text = (field: string): string => String(jsonAtPath(object, 'status', field) ?? '')
  if (ready < desired) return waiting(`Waiting for ${desired - ready} pods to be ready...`)
  const rolling = jsonAtPath(object, 'spec', 'updateStrategy', 'rollingUpdate')
  if (isMap(rolling)) {
    const expected = desired - Number(rolling.partition ?? 0)
    if (rolling.partition !== undefined && updated < expected)
      return waiting(
        `Waiting for partitioned roll out to finish: ${updated} out of ${expected} new pods have been updated...`,
      )
    return finished(`partitioned roll out complete: ${updated} new pods have been updated...`)
  }
  if (text('updateRevision') !== text('currentRevision'))
    return waiting(
      `waiting for statefulset rolling update to complete ${updated} pods at revision ${text('updateRevision')}...`,
    )
  return finished(
    `statefulset rolling update complete ${count(object, 'status', 'currentReplicas')} pods at revision ${text('currentRevision')}...`,
  )
}

const STATUS_VIEWERS: Readonly<Record<string, (object: JsonObject, revision: number) => RolloutStatus | KubectlError>> =
  {
    'Deployment.apps': deploymentStatus,
    'DaemonSet.apps': daemonSetStatus,
    'StatefulSet.apps': statefulSetStatus,
  }

interface WatchedWorkload extends ObjectWatchCursor {
  readonly groupKind: string
}

interface StatusWatch {
  readonly workloads: readonly WatchedWorkload[]
  readonly until: Millis
  readonly errors: readonly KubectlError[]
}

/** Prints a status line for each new watch event. Returns true when there is nothing more to wait for. */
function pollStatus({ flags, session }: Invocation, workload: WatchedWorkload): WatchedWorkload | KubectlError | true {
  const batch = pollObjectWatch(session, workload)
  if (isKubectlError(batch)) return batch
  for (const { type, object } of batch.events) {
    if (type === 'DELETED') return kubectlError('object has been deleted')
    const status = STATUS_VIEWERS[workload.groupKind]!(object, flags.number('revision'))
    if (isKubectlError(status)) return status
    writeStdout(session, status.text)
    if (status.done || !flags.on('watch')) return true
  }
  return { ...workload, ...batch.cursor }
}

function continueWatch(invocation: Invocation, { workloads, until, errors }: StatusWatch): CommandResult {
  const [workload, ...rest] = workloads
  if (!workload) return combineErrors(errors)
  const result = pollStatus(invocation, workload)
  if (result === true) return continueWatch(invocation, { workloads: rest, until, errors })
  if (isKubectlError(result)) return continueWatch(invocation, { workloads: rest, until, errors: [...errors, result] })
  const { now } = invocation.session.client
  if (now >= until) return kubectlError('timed out waiting for the condition')
  return continueWith({ following: { workloads: [result, ...rest], until, errors } }, Math.min(200, until - now))
}

function run(invocation: Invocation): CommandResult {
  const { flags, session } = invocation
  const missing = missingResource(invocation)
  if (missing) return missing
  const revision = flags.number('revision')
  if (revision < 0) return kubectlError(`revision must be a positive integer: ${revision}`)
  const found = findRollouts(invocation)
  if (isKubectlError(found)) return found
  if (found.targets.length === 0 && found.errors.length === 0) printNoResources(invocation)
  const unsupported = found.targets.find(({ resource }) => !hasOwn(STATUS_VIEWERS, groupKind(resource)))
  if (unsupported) return kubectlError(`no status viewer has been implemented for ${groupKind(unsupported.resource)}`)
  const timeout = flags.number('timeout')
  return continueWatch(invocation, {
    workloads: found.targets.map((target) => ({ ...objectCursorFor(target), groupKind: groupKind(target.resource) })),
    until: timeout > 0 ? session.client.now + timeout : Number.MAX_SAFE_INTEGER,
    errors: found.errors,
  })
}

export const rolloutStatus: Command = {
  name: 'status',
  usage: '(TYPE NAME | TYPE/NAME) [flags]',
  short: 'Show the status of the rollout',
  help: 'Follow a rollout until it is done. With --watch=false, print only the current status.',
  examples: ['kubectl rollout status deployment/web'],
  flags: {
    ...ROLLOUT_FLAGS,
    revision: { kind: 'int64', help: 'The revision that must be the running one; 0 for any.' },
    timeout: { kind: 'duration', help: 'How long to wait; zero means no timeout.' },
    watch: { kind: 'bool', short: 'w', default: 'true', help: 'Watch until the rollout is complete.' },
  },
  run,
  resume: (invocation, progress) => continueWatch(invocation, (progress as { following: StatusWatch }).following),
  complete: allowedTypesThenNames(['deployment', 'daemonset', 'statefulset'], true),
}
