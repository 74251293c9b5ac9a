/**
 * `kubectl rollout undo`: rolls a workload back to the previous revision or to --to-revision.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_undo.go, pkg/polymorphichelpers/rollback.go
 */

import {
  DESIRED_REPLICAS_ANNOTATION,
  LAST_APPLIED_ANNOTATION,
  MAX_REPLICAS_ANNOTATION,
  POD_TEMPLATE_HASH_LABEL,
  REVISION_ANNOTATION,
  REVISION_HISTORY_ANNOTATION,
} from '../../../api/well-known-names.ts'
import { type JsonObject, type JsonValue, jsonEquals, withoutKey } from '../../../std/json-value.ts'
import type { Command, CommandResult, Invocation } from '../../command.ts'
import { allowedTypesThenNames } from '../../complete-values.ts'
import { podTemplateText } from '../../describe/pod-template.ts'
import { combineErrors, isKubectlError, type KubectlError, kubectlError, messageOf } from '../../errors.ts'
import { mapAt, textAt } from '../../object-fields.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix, PRINT_FLAGS, printerFor } from '../../printers/output.ts'
import { type Target, targetPath } from '../../resource-builder.ts'
import { ACCEPT_TYPED, requestObject, writeStderr } from '../../session.ts'
import { type History, historyOf, type Revision } from './revisions.ts'
import { findRollouts, missingResource, ROLLOUT_FLAGS } from './targets.ts'

const ANNOTATIONS_TO_SKIP = [
  LAST_APPLIED_ANNOTATION,
  REVISION_ANNOTATION,
  REVISION_HISTORY_ANNOTATION,
  DESIRED_REPLICAS_ANNOTATION,
  MAX_REPLICAS_ANNOTATION,
  'deprecated.deployment.rollback.to',
]

const withoutHash = (template: JsonObject): JsonObject => {
  const metadata = mapAt(template, 'metadata')
  return {
    ...template,
    metadata: { ...metadata, labels: withoutKey(mapAt(metadata, 'labels'), POD_TEMPLATE_HASH_LABEL) },
  }
}

const noRevision = (number: number): KubectlError =>
  kubectlError(`unable to find specified revision ${number} in history`)

/** Finds the revision to roll back to. 0 means the previous one. */
function findRevision({ workload, revisions }: History, number: number): Revision | KubectlError {
  if (number > 0) return revisions.find((entry) => entry.number === number) ?? noRevision(number)
  if (revisions.length > 1) return revisions.at(-2)!
  return workload.kind === 'Deployment'
    ? kubectlError(`no rollout history found for deployment "${textAt(workload, 'metadata', 'name')}"`)
    : kubectlError('no last revision to roll back to')
}

function rollbackAnnotations(workload: JsonObject, set: JsonObject): JsonObject {
  const own = Object.entries(mapAt(workload, 'metadata', 'annotations')).filter(([key]) =>
    ANNOTATIONS_TO_SKIP.includes(key),
  )
  const old = Object.entries(mapAt(set, 'metadata', 'annotations')).filter(
    ([key]) => !ANNOTATIONS_TO_SKIP.includes(key),
  )
  return Object.fromEntries([...own, ...old])
}

/** A Deployment gets a JSON patch. Other kinds get the patch stored in their ControllerRevision. */
function patchFor(
  workload: JsonObject,
  revision: Revision,
): { readonly contentType: string; readonly body: JsonValue } {
  if (workload.kind !== 'Deployment')
    return { contentType: 'application/strategic-merge-patch+json', body: mapAt(revision.source, 'data') }
  const operations = [
    { op: 'replace', path: '/spec/template', value: withoutHash(mapAt(revision.source, 'spec', 'template')) },
    { op: 'replace', path: '/metadata/annotations', value: rollbackAnnotations(workload, revision.source) },
  ]
  return { contentType: 'application/json-patch+json', body: operations }
}

/** Returns the operation to print, or an error. */
function rollBack({ flags, session }: Invocation, target: Target, dryRun: DryRun): string | KubectlError {
  const number = flags.number('to-revision')
  if (number < 0) return noRevision(number)
  const history = historyOf(session, target, 'rollbacker')
  if (isKubectlError(history)) return history
  const { workload } = history
  const revision = findRevision(history, number)
  if (isKubectlError(revision)) return revision
  const isDeployment = workload.kind === 'Deployment'
  const described = podTemplateText(isDeployment ? mapAt(revision.source, 'spec', 'template') : revision.template)
  if (dryRun === 'client') return isDeployment ? described : `will roll back to ${described}`
  if (mapAt(workload, 'spec').paused === true)
    return kubectlError(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    )
  const current = mapAt(workload, 'spec', 'template')
  const same = isDeployment
    ? jsonEquals(withoutHash(mapAt(revision.source, 'spec', 'template')), withoutHash(current))
    : jsonEquals(revision.template, current)
  if (same) return `skipped rollback (current template already matches revision ${number})`
  const patched = requestObject(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: { ...(dryRun === 'server' && { dryRun: 'All' }) },
    accept: ACCEPT_TYPED,
    ...patchFor(workload, revision),
  })
  return isKubectlError(patched)
    ? kubectlError(`failed restoring revision ${number}: ${messageOf(patched)}`)
    : 'rolled back'
}

function undo(invocation: Invocation, target: Target, dryRun: DryRun): KubectlError | undefined {
  const { flags, session } = invocation
  if (LAST_APPLIED_ANNOTATION in mapAt(target.object, 'metadata', 'annotations'))
    writeStderr(
      session,
      `Warning: resource ${target.resource.plural}/${target.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED_ANNOTATION} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
    )
  const result = rollBack(invocation, target, dryRun)
  if (isKubectlError(result)) return result
  const printer = printerFor(session, flags, { keepOrder: true, operation: result + dryRunSuffix(dryRun) })
  return isKubectlError(printer) ? printer : printer.print(target.object)
}

function run(invocation: Invocation): CommandResult {
  const { flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isKubectlError(dryRun)) return dryRun
  const missing = missingResource(invocation)
  if (missing) return missing
  const found = findRollouts(invocation)
  if (isKubectlError(found)) return found
  const errors = found.targets.map((target) => undo(invocation, target, dryRun)).filter((error) => error !== undefined)
  return combineErrors([...found.errors, ...errors])
}

export const rolloutUndo: Command = {
  name: 'undo',
  usage: '(TYPE NAME | TYPE/NAME) [flags]',
  short: 'Undo a previous rollout',
  help: 'Roll back to the previous revision, or to the one that --to-revision names.',
  examples: ['kubectl rollout undo deployment/web', 'kubectl rollout undo daemonset/agent --to-revision=3'],
  flags: {
    ...DRY_RUN_FLAG,
    ...ROLLOUT_FLAGS,
    ...PRINT_FLAGS,
    'to-revision': { kind: 'int64', help: 'The revision to roll back to; 0 for the previous one.' },
  },
  run,
  complete: allowedTypesThenNames(['deployment', 'daemonset', 'statefulset']),
}
