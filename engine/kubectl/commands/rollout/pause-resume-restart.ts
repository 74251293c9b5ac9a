/**
 * `kubectl rollout pause`, `resume` and `restart`. Each sends one strategic merge patch.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/rollout, pkg/polymorphichelpers/objectpauser.go, objectrestarter.go
 */

import { RESTARTED_AT_ANNOTATION } from '../../../api/well-known-names.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { unixTimestamp } from '../../../std/time.ts'
import type { Command, CommandResult, Invocation } from '../../command.ts'
import { allowedTypesThenNames } from '../../complete-values.ts'
import { groupKind, resourceName } from '../../discovery.ts'
import { combineErrors, isKubectlError, type KubectlError, kubectlError, messageOf } from '../../errors.ts'
import { mapAt, textAt } from '../../object-fields.ts'
import { PRINT_FLAGS, printerFor } from '../../printers/output.ts'
import { type Target, targetPath } from '../../resource-builder.ts'
import { requestObject } from '../../session.ts'
import { fieldManagerFlag, managerOf } from '../create/generator.ts'
import { ACCEPT_ANY, findRollouts, missingResource, printNoResources, ROLLOUT_FLAGS } from './targets.ts'

/** Returns a patch or an error message. */
type PatchBuilder = (target: Target, invocation: Invocation) => JsonObject | string

const isPaused = ({ object }: Target): boolean => mapAt(object, 'spec').paused === true

const buildPausePatch: PatchBuilder = (target) => {
  if (groupKind(target.resource) !== 'Deployment.apps') return 'pausing is not supported'
  return isPaused(target) ? 'is already paused' : { spec: { paused: true } }
}

const buildResumePatch: PatchBuilder = (target) => {
  if (groupKind(target.resource) !== 'Deployment.apps') return 'resuming is not supported'
  return isPaused(target) ? { spec: { paused: null } } : 'is not paused'
}

const buildRestartPatch: PatchBuilder = (target, { session }) => {
  if (!['Deployment.apps', 'DaemonSet.apps', 'StatefulSet.apps'].includes(groupKind(target.resource)))
    return 'restarting is not supported'
  if (isPaused(target)) return "can't restart paused deployment (run rollout resume first)"
  const now = unixTimestamp(session.client.nowUnix)
  if (textAt(target.object, 'spec', 'template', 'metadata', 'annotations', RESTARTED_AT_ANNOTATION) === now) return {}
  return { spec: { template: { metadata: { annotations: { [RESTARTED_AT_ANNOTATION]: now } } } } }
}

function sendPatch(
  invocation: Invocation,
  target: Target,
  body: JsonObject,
  operation: string,
): KubectlError | undefined {
  const { flags, session } = invocation
  const changed = requestObject(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: managerOf(flags),
    accept: ACCEPT_ANY,
    contentType: 'application/strategic-merge-patch+json',
    body,
  })
  if (isKubectlError(changed)) return kubectlError(`failed to patch: ${messageOf(changed)}`)
  const printer = printerFor(session, flags, { keepOrder: true, operation })
  return isKubectlError(printer) ? printer : printer.print(changed)
}

function patchWorkload(
  invocation: Invocation,
  target: Target,
  buildPatch: PatchBuilder,
  operation: string,
): KubectlError | undefined {
  const patch = buildPatch(target, invocation)
  if (typeof patch === 'string')
    return kubectlError(`error: ${resourceName(target.resource)} "${target.name}" ${patch}`)
  if (Object.keys(patch).length === 0)
    return kubectlError(
      `failed to create patch for ${target.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
    )
  return sendPatch(invocation, target, patch, operation)
}

const runPatch =
  (buildPatch: PatchBuilder, operation: string) =>
  (invocation: Invocation): CommandResult => {
    const missing = missingResource(invocation)
    if (missing) return missing
    const found = findRollouts(invocation)
    if (isKubectlError(found)) return found
    if (found.targets.length === 0 && found.errors.length === 0) printNoResources(invocation)
    const errors = found.targets
      .map((target) => patchWorkload(invocation, target, buildPatch, operation))
      .filter((error) => error !== undefined)
    return combineErrors([...found.errors, ...errors])
  }

const FLAGS = { ...fieldManagerFlag('kubectl-rollout'), ...ROLLOUT_FLAGS, ...PRINT_FLAGS }

export const rolloutPause: Command = {
  name: 'pause',
  usage: 'RESOURCE',
  short: 'Mark the provided resource as paused',
  help: 'Stop a Deployment from acting on changes of its template.',
  examples: ['kubectl rollout pause deployment/web'],
  flags: FLAGS,
  run: runPatch(buildPausePatch, 'paused'),
  complete: allowedTypesThenNames(['deployment']),
}

export const rolloutResume: Command = {
  name: 'resume',
  usage: 'RESOURCE',
  short: 'Resume a paused resource',
  help: 'Let a paused Deployment act on changes again.',
  examples: ['kubectl rollout resume deployment/web'],
  flags: FLAGS,
  run: runPatch(buildResumePatch, 'resumed'),
  complete: allowedTypesThenNames(['deployment']),
}

export const rolloutRestart: Command = {
  name: 'restart',
  usage: 'RESOURCE',
  short: 'Restart a resource',
  help: 'Trigger a rollout that replaces all Pods.',
  examples: ['kubectl rollout restart deployment/web'],
  flags: FLAGS,
  run: runPatch(buildRestartPatch, 'restarted'),
  complete: allowedTypesThenNames(['deployment', 'daemonset', 'statefulset']),
}
