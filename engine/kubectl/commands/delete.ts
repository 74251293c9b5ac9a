/**
 * `kubectl delete`: deletes objects and waits until they are removed from the API server.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/delete
 */
import { type JsonObject, jsonAtPath } from '../../std/json-value.ts'
import { hours, type Millis, minutes, seconds } from '../../std/time.ts'
import { type Command, type CommandResult, continueWith, type Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { combineErrors, isKubectlError, isNotFound, type KubectlError, kubectlError, withContext } from '../errors.ts'
import { ALL_FLAG, ALL_NAMESPACES_FLAG, FIELD_SELECTOR_FLAG, SELECTOR_FLAG } from '../flag-groups.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix } from '../printers/output.ts'
import { readStdin } from '../remote-command.ts'
import {
  FILENAME_FLAGS,
  filenameOptionsOf,
  planTargets,
  type Target,
  type TargetPlan,
  targetPath,
  visitObjects,
} from '../resource-builder.ts'
import { requestObject, type Session, warn, writeStdout } from '../session.ts'
import { type ObjectWatchCursor, objectCursorFor, pollObjectWatch } from '../watch-object.ts'
import { checkCascade, deleteOptionsOf } from './apply/delete-options.ts'
import { deleteRaw } from './raw.ts'

/** The grace period in seconds. -1 uses the object's own. */
function gracePeriodOf({ flags }: Pick<Invocation, 'flags'>): number {
  if (flags.on('now')) return 1
  const grace = flags.number('grace-period')
  if (flags.on('force') && grace < 0) return 0
  return grace === 0 && !flags.on('force') ? 1 : grace
}

function validateOptions(invocation: Invocation): KubectlError | undefined {
  const { flags } = invocation
  const cascade = checkCascade(invocation)
  if (cascade) return cascade
  return flags.on('now') && flags.number('grace-period') >= 0
    ? kubectlError('--now and --grace-period cannot be specified together')
    : undefined
}

/** Checks that upstream runs only after the resource arguments are resolved. */
function validateAfterResolve({ flags }: Invocation): KubectlError | undefined {
  const output = flags.text('output')
  if (output && output !== 'name')
    return kubectlError(`unexpected -o output mode: ${output}. We only support '-o name'`)
  return flags.on('force') && flags.number('grace-period') > 0
    ? kubectlError('--force and --grace-period greater than 0 cannot be specified together')
    : undefined
}

const kindText = ({ resource }: Target): string =>
  resource.group ? `${resource.kind.toLowerCase()}.${resource.group}` : resource.kind.toLowerCase()

export function printDeleted({ flags, session }: Invocation, target: Target, dryRun: DryRun, grace: number): void {
  if (flags.text('output') === 'name') {
    writeStdout(session, `${kindText(target)}/${target.name}\n`)
    return
  }
  const operation = grace === 0 ? 'force deleted' : 'deleted'
  const from = target.namespace ? ` from ${target.namespace} namespace` : ''
  writeStdout(session, `${kindText(target)} "${target.name}" ${operation}${from}${dryRunSuffix(dryRun)}\n`)
}

export function deleteOne(
  invocation: Invocation,
  target: Target,
  dryRun: DryRun,
  grace: number,
): JsonObject | KubectlError {
  if (dryRun === 'client') return {}
  const deleted = requestObject(invocation.session, {
    method: 'DELETE',
    path: targetPath(target),
    contentType: 'application/json',
    body: deleteOptionsOf(invocation, dryRun, grace),
  })
  return isKubectlError(deleted) && target.source
    ? withContext(deleted, `error when deleting "${target.source}": `)
    : deleted
}

/** An object whose deletion is awaited. Objects are awaited in sequence. */
interface PendingDeletion {
  readonly path: string
  readonly name: string
  readonly uid: string
  readonly cursor: ObjectWatchCursor
  /** The object existed at the last check and has been watched since. */
  readonly followed?: true
}

interface DeletionWait {
  readonly awaited: readonly PendingDeletion[]
  readonly until: number
}

const uidOf = (answer: JsonObject): string => {
  const uid = jsonAtPath(answer, 'metadata', 'uid') ?? jsonAtPath(answer, 'details', 'uid')
  return typeof uid === 'string' ? uid : ''
}

const pendingDeletionFor = (target: Target, uid: string): PendingDeletion => ({
  path: targetPath(target),
  name: `${target.resource.plural}/${target.name}`,
  uid,
  cursor: objectCursorFor(target),
})

/** Returns 'gone', or the updated wait state. An object with the same name and a new UID counts as deleted. */
function checkDeleted(session: Session, pending: PendingDeletion): PendingDeletion | KubectlError | 'gone' {
  if (!pending.followed) {
    const object = requestObject(session, { method: 'GET', path: pending.path })
    if (isKubectlError(object)) return isNotFound(object) ? 'gone' : object
    if (pending.uid && uidOf(object) !== pending.uid) return 'gone'
  }
  const batch = pollObjectWatch(session, pending.cursor)
  if (isKubectlError(batch)) return batch
  const wasDeleted = batch.events.some(
    ({ type, object }) => type === 'DELETED' || (pending.uid !== '' && uidOf(object) !== pending.uid),
  )
  const neverSeen = pending.cursor.resourceVersion === '' && batch.events.length === 0
  return wasDeleted || neverSeen ? 'gone' : { ...pending, cursor: batch.cursor, followed: true }
}

const timeoutOf = ({ flags }: Invocation): Millis => flags.number('timeout') || hours(7 * 24)

/** A deletion that has taken 10 minutes is probably stuck, and frequent checks would slow the simulation down. */
const pollInterval = (waited: Millis): Millis => (waited < minutes(10) ? 200 : seconds(10))

function waitForDeletion(invocation: Invocation, { awaited, until }: DeletionWait): CommandResult {
  const { session } = invocation
  for (const [index, pending] of awaited.entries()) {
    const seen = checkDeleted(session, pending)
    if (seen === 'gone') continue
    // A user who may delete an object but not read it has still succeeded.
    if (isKubectlError(seen)) return seen.origin === 'server' && seen.status.reason === 'Forbidden' ? undefined : seen
    const remaining = [seen, ...awaited.slice(index + 1)]
    if (session.client.now >= until)
      return combineErrors(remaining.map(({ name }) => kubectlError(`timed out waiting for the condition on ${name}`)))
    const left = until - session.client.now
    const delay = Math.min(pollInterval(timeoutOf(invocation) - left), left)
    return continueWith({ waiting: { awaited: remaining, until } }, delay)
  }
  return undefined
}

/** The state of the --interactive prompt: the objects to delete and the input so far. */
interface Confirmation {
  readonly plan: TargetPlan
  readonly dryRun: DryRun
  readonly typed: string
}

/** Enter or EOF. */
const END_OF_LINE = /[\n\u0004]/

/** Waits for a line of input and deletes the objects on `y` or `yes`. */
function awaitConfirmation(invocation: Invocation, confirmation: Confirmation): CommandResult {
  const typed = confirmation.typed + readStdin(invocation.session)
  const [answer = ''] = typed.split(END_OF_LINE)
  if (!END_OF_LINE.test(typed))
    return { ...continueWith({ confirmation: { ...confirmation, typed } }), readsInput: true }
  if (/^y(es)?$/i.test(answer.trim())) return deleteAll(invocation, confirmation.plan, confirmation.dryRun)
  writeStdout(invocation.session, 'deletion is cancelled\n')
  return undefined
}

function run(invocation: Invocation): CommandResult {
  const { args, flags, session } = invocation
  const error = validateOptions(invocation)
  if (error) return error
  const dryRun = dryRunOf(session, flags)
  if (isKubectlError(dryRun)) return dryRun
  if (flags.text('raw')) return validateAfterResolve(invocation) ?? deleteRaw(invocation)
  const plan = planTargets(session, {
    args,
    ...filenameOptionsOf(flags),
    labelSelector: flags.text('selector'),
    fieldSelector: flags.text('field-selector'),
    all: flags.on('all'),
    allNamespaces: flags.on('all-namespaces'),
  })
  if (isKubectlError(plan)) return plan
  const lateError = validateAfterResolve(invocation)
  if (lateError) return lateError
  if (gracePeriodOf(invocation) === 0)
    warn(
      session,
      'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
    )
  return flags.on('interactive') ? confirmAndDelete(invocation, plan, dryRun) : deleteAll(invocation, plan, dryRun)
}

/** With -i, resolves and lists all objects before deleting any. */
function confirmAndDelete(invocation: Invocation, plan: TargetPlan, dryRun: DryRun): CommandResult {
  const targets: Target[] = []
  const errors = visitObjects(invocation.session, plan, { local: true }, (target) => void targets.push(target))
  const found: TargetPlan = { kind: 'targets', targets, errors, single: targets.length === 1, fromFiles: true }
  if (targets.length === 0) return deleteAll(invocation, found, dryRun)
  const names = targets.map((target) => `${kindText(target)}/${target.name}\n`).join('')
  writeStdout(
    invocation.session,
    `You are about to delete the following ${targets.length} resource(s):\n${names}Do you want to continue? (y/N): `,
  )
  return awaitConfirmation(invocation, { plan: found, dryRun, typed: '' })
}

function deleteAll(invocation: Invocation, plan: TargetPlan, dryRun: DryRun): CommandResult {
  const { flags, session } = invocation
  const grace = gracePeriodOf(invocation)
  const awaited: PendingDeletion[] = []
  let warnsOfScope = session.flags.isSet('namespace') && !flags.on('all-namespaces')
  const errors = visitObjects(session, plan, { local: true }, (target) => {
    if (warnsOfScope && !target.resource.namespaced) {
      warn(session, 'deleting cluster-scoped resources, not scoped to the provided namespace')
      warnsOfScope = false
    }
    const answer = deleteOne(invocation, target, dryRun, grace)
    const missing = isKubectlError(answer) && flags.on('ignore-not-found') && isNotFound(answer)
    if (isKubectlError(answer) && !missing) return answer
    awaited.push(pendingDeletionFor(target, isKubectlError(answer) ? '' : uidOf(answer)))
    if (!missing) printDeleted(invocation, target, dryRun, grace)
    return undefined
  })
  if (errors.length > 0) return combineErrors(errors)
  if (awaited.length === 0) {
    writeStdout(session, 'No resources found\n')
    return undefined
  }
  if (!flags.on('wait') || dryRun !== 'none') return undefined
  return waitForDeletion(invocation, { awaited, until: session.client.now + timeoutOf(invocation) })
}

export const deleteCommand: Command = {
  name: 'delete',
  usage: '([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)])',
  short: 'Delete resources by file names, stdin, resources and names, or by resources and label selector',
  group: 'Basic Commands (Intermediate)',
  help: 'Delete objects by name, file or label. kubectl waits for graceful termination and finalizers.',
  examples: ['kubectl delete pod web', 'kubectl delete -f app.yaml', 'kubectl delete pods -l app=web'],
  flags: {
    ...ALL_FLAG,
    ...ALL_NAMESPACES_FLAG,
    cascade: {
      kind: 'string',
      default: 'background',
      noOptDefault: 'background',
      help: 'Cascading deletion policy for dependents: background, orphan or foreground.',
    },
    ...DRY_RUN_FLAG,
    ...FIELD_SELECTOR_FLAG,
    ...FILENAME_FLAGS('A file, directory or - that names the objects.'),
    force: { kind: 'bool', help: 'Remove the object from the API immediately, without graceful termination.' },
    'grace-period': {
      kind: 'int',
      default: '-1',
      help: 'Termination grace period in seconds; -1 uses the default of the object.',
    },
    'ignore-not-found': { kind: 'bool', help: 'Do not treat a missing object as an error.' },
    interactive: { kind: 'bool', short: 'i', help: 'Prompt for confirmation.' },
    now: { kind: 'bool', help: 'Use a grace period of one second.' },
    output: { kind: 'string', short: 'o', help: "With 'name', print only type and name." },
    raw: { kind: 'string', help: 'A path of the API to delete.' },
    ...SELECTOR_FLAG,
    timeout: { kind: 'duration', default: '0s', help: 'How long to wait; 0 means no timeout.' },
    wait: { kind: 'bool', default: 'true', help: 'Wait until the object is removed.' },
  },
  run,
  resume: (invocation, progress) => {
    const { confirmation, waiting } = progress as {
      readonly confirmation?: Confirmation
      readonly waiting: DeletionWait
    }
    return confirmation ? awaitConfirmation(invocation, confirmation) : waitForDeletion(invocation, waiting)
  },
  complete: typeThenNames,
}
