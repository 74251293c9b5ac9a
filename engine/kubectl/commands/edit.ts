/**
 * `kubectl edit`: opens objects in an editor and sends the changes as patches.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/util/editor/editoptions.go (visitToPatch)
 */
import { kindOfObject } from '../../api/schema-table.ts'
import { goJsonOf, goSyntax } from '../../std/go-value.ts'
import { isMap, sameTree, type TreeMap, treeAt, withoutKey } from '../../std/tree.ts'
import type { Command, EndedProgram, Ending, Invocation, Progress } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { aboutTarget, afterEditor, openEditor, type Reason, type Verdict, withManagersOf } from '../editor.ts'
import { SUBRESOURCE_FLAG } from '../flag-groups.ts'
import { PRINT_FLAGS, printerFor, unknownFormat } from '../printers/output.ts'
import { fallSilent, isNotFound, isRefusal, messageOf, type Refusal, refuse, severalRefusals } from '../refusal.ts'
import { ask, complain, say } from '../session.ts'
import { mergeDiff, twoWayPatch } from '../strategic-diff.ts'
import {
  FILENAME_FLAGS,
  filesOf,
  getListing,
  getTarget,
  itemsOf,
  planTargets,
  type Target,
  targetOf,
  targetPath,
} from '../targets.ts'
import { withNote } from './apply.ts'
import { fieldManagerFlag, fieldValidationOf, managerOf, SAVE_CONFIG_FLAG, VALIDATE_FLAG } from './create/generator.ts'

/** managedFields is always hidden from the editor, regardless of --show-managed-fields. */
const shownObject = (object: TreeMap): TreeMap => {
  const metadata = treeAt(object, 'metadata')
  return isMap(metadata) ? { ...object, metadata: withoutKey(metadata, 'managedFields') } : object
}

const FORMATS = ['json', 'kyaml', 'yaml']

/** Fetches the live objects, through the subresource if --subresource is set. */
function targetsOf({ args, flags, session }: Invocation): readonly Target[] | Refusal {
  const plan = planTargets(session, {
    args,
    ...filesOf(flags),
    typeMeansAll: true,
  })
  if (isRefusal(plan)) return plan
  const refusals: Refusal[] = plan.is === 'targets' ? [...plan.refusals] : []
  const found: Target[] = []
  for (const listing of plan.is === 'listings' ? plan.listings : []) {
    const list = getListing(session, listing)
    if (isRefusal(list)) refusals.push(list)
    else found.push(...itemsOf(list, listing.resource).map((object) => targetOf(listing.resource, object)))
  }
  for (const target of plan.is === 'targets' ? plan.targets : []) {
    const object = getTarget(session, target, {}, flags.text('subresource') || undefined)
    if (isRefusal(object)) refusals.push(object)
    else found.push({ ...target, object })
  }
  return severalRefusals(refusals) ?? found
}

function run(invocation: Invocation): Ending {
  const targets = targetsOf(invocation)
  if (isRefusal(targets)) return targets
  const output = invocation.flags.text('output')
  if (output && !FORMATS.includes(output)) return unknownFormat(output, FORMATS)
  const [first] = targets
  if (!first) return refuse('edit cancelled, no objects found')
  const objects = targets.map(({ object }) => shownObject(object))
  return openEditor(invocation, objects, aboutTarget(first), { targets })
}

interface Sent {
  readonly reasons: Reason[]
  /** The number of patches that failed with a retryable error. */
  retryable: number
  missing: number
}

const details = (refusal: Refusal): readonly string[] =>
  refusal.by === 'server'
    ? (refusal.status.details?.causes ?? []).map(({ field, message }) => `${field}: ${message}`)
    : []

/** Prints the server's error for an edit and records it in the results. */
function note(invocation: Invocation, target: Target, refusal: Refusal, sent: Sent): void {
  const about = aboutTarget(target)
  const say = (text: string): void => complain(invocation.session, `error: ${about} ${text}\n`)
  if (refusal.by === 'server' && refusal.status.reason === 'Invalid') {
    sent.reasons.push({ head: `${about} was not valid`, details: details(refusal) })
    say('is invalid')
  } else if (isNotFound(refusal)) {
    sent.missing++
    say('could not be found on the server')
  } else {
    sent.retryable++
    say(`could not be patched: ${messageOf(refusal)}`)
  }
}

const IDENTITY = [['apiVersion'], ['kind'], ['metadata', 'name']] as const

function sendEdit(invocation: Invocation, target: Target, original: TreeMap, sent: Sent): Refusal | undefined {
  const { flags, session } = invocation
  const edited = withManagersOf(target.object, original)
  const printed = (operation: string, object: TreeMap): Refusal | undefined => {
    const printer = printerFor(session, flags, { operation })
    return isRefusal(printer) ? printer : printer.print(object)
  }
  const next = flags.on('save-config') ? withNote(edited) : edited
  if (sameTree(next, original)) return printed('skipped', edited)
  if (IDENTITY.some((path) => treeAt(next, ...path) !== treeAt(original, ...path)))
    return refuse('At least one of apiVersion, kind and name was changed')
  const type = kindOfObject(String(next.apiVersion), String(next.kind))?.type
  const patch = type ? twoWayPatch(original, next, type) : mergeDiff(original, next)
  if (flags.on('output-patch')) say(session, `Patch: ${goJsonOf(patch)}\n`)
  const validation = fieldValidationOf(flags)
  if (isRefusal(validation)) return validation
  const patched = ask(session, {
    method: 'PATCH',
    path: targetPath(target, flags.text('subresource') || undefined),
    query: { ...managerOf(flags), fieldValidation: validation },
    contentType: type ? 'application/strategic-merge-patch+json' : 'application/merge-patch+json',
    body: patch,
  })
  if (!isRefusal(patched)) return printed('edited', patched)
  note(invocation, target, patched, sent)
  return undefined
}

function sendAll(
  invocation: Invocation,
  file: string,
  edited: readonly Target[],
  originals: readonly Target[],
): Verdict {
  const sent: Sent = { reasons: [], retryable: 0, missing: 0 }
  for (const target of edited) {
    const uid = treeAt(target.object, 'metadata', 'uid')
    const original = originals.find(({ object }) => treeAt(object, 'metadata', 'uid') === uid)
    if (!original)
      return refuse(`no original object found for &unstructured.Unstructured{Object:${goSyntax(target.object)}}`)
    const refusal = sendEdit(invocation, target, original.object, sent)
    if (refusal) return refusal
  }
  if (sent.retryable > 0) {
    complain(invocation.session, `You can run \`kubectl replace -f ${file}\` to try this update again.\n`)
    return fallSilent()
  }
  if (sent.missing === 0) return sent.reasons
  complain(invocation.session, `The edits you made on deleted resources have been saved to "${file}"\n`)
  return fallSilent()
}

function follow(invocation: Invocation, progress: Progress, ended?: EndedProgram): Ending {
  const { targets } = progress as { readonly targets: readonly Target[] }
  return afterEditor(invocation, progress, ended, (edited, { file }) => sendAll(invocation, file, edited, targets))
}

export const editCommand: Command = {
  name: 'edit',
  usage: '(RESOURCE/NAME | -f FILENAME)',
  short: 'Edit a resource on the server',
  group: 'Basic Commands (Intermediate)',
  help: 'Open an object in the editor that KUBE_EDITOR or EDITOR names, and send what was changed.',
  examples: ['kubectl edit deployment/web', "KUBE_EDITOR='nano' kubectl edit service/web"],
  flags: {
    ...PRINT_FLAGS,
    ...fieldManagerFlag('kubectl-edit'),
    ...FILENAME_FLAGS('Files that name the objects to edit.'),
    'output-patch': { kind: 'bool', help: 'Show the patch as well.' },
    ...SAVE_CONFIG_FLAG,
    ...SUBRESOURCE_FLAG,
    ...VALIDATE_FLAG,
    'windows-line-endings': { kind: 'bool', help: 'Use CRLF line endings.' },
  },
  run,
  follow,
  complete: typeThenNames,
}
