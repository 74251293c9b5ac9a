/**
 * `kubectl apply view-last-applied`, `set-last-applied` and `edit-last-applied`: read and write the
 * last-applied-configuration annotation.
 */
import { goJsonOf } from '../../../std/go-value.ts'
import { type TreeMap, treeAt, withTreeAt } from '../../../std/tree.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { Command, Ending, Invocation } from '../../command.ts'
import { typeThenNames } from '../../complete-values.ts'
import { aboutTarget, afterEditor, openEditor } from '../../editor.ts'
import { ALL_FLAG, SELECTOR_FLAG } from '../../flag-groups.ts'
import { DRY_RUN_FLAG, dryRunOf, dryRunSuffix, PRINT_FLAGS, printerFor } from '../../printers/output.ts'
import { isRefusal, type Refusal, refuse, severalRefusals } from '../../refusal.ts'
import { ask, say } from '../../session.ts'
import { mergeDiff } from '../../strategic-diff.ts'
import { FILENAME_FLAGS, filesOf, findObjects, getTarget, type Target, targetPath } from '../../targets.ts'
import { fieldManagerFlag, fieldValidationOf, LAST_APPLIED, managerOf } from '../create/generator.ts'

const noteOf = (object: TreeMap): string | undefined => {
  const text = treeAt(object, 'metadata', 'annotations', LAST_APPLIED)
  return typeof text === 'string' ? text : undefined
}

function view(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const output = flags.text('output')
  const found = findObjects(session, {
    args,
    ...filesOf(flags),
    labelSelector: flags.text('selector'),
    all: flags.on('all'),
    typeMeansAll: flags.on('all'),
    latest: true,
  })
  if (isRefusal(found)) return found
  const texts: string[] = []
  for (const { object } of found.targets) {
    const note = noteOf(object)
    // Upstream discards its error for a missing annotation.
    if (note !== undefined) texts.push(note)
  }
  if (found.refusals.length > 0) return severalRefusals(found.refusals)
  for (const [index, text] of texts.entries()) {
    const value = JSON.parse(text) as TreeMap
    if (output === 'json') say(session, `${goJsonOf(value, { indent: '  ', keepOrder: true })}\n`)
    else if (output === 'yaml') say(session, (index > 0 ? '---\n' : '') + formatYaml(value))
    else
      return refuse(
        `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json\nSee 'kubectl apply view-last-applied -h' for help and examples`,
      )
  }
  return undefined
}

export const viewLastApplied: Command = {
  name: 'view-last-applied',
  usage: '(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME)',
  short: 'View the latest last-applied-configuration annotations of a resource/object',
  examples: ['kubectl apply view-last-applied deployment/web'],
  flags: {
    ...ALL_FLAG,
    ...FILENAME_FLAGS('A file, directory or - that names the objects.'),
    output: { kind: 'string', short: 'o', default: 'yaml', help: 'Output format: json or yaml.' },
    ...SELECTOR_FLAG,
  },
  run: view,
  complete: typeThenNames,
}

function setNote(
  invocation: Invocation,
  target: Target,
  printed: (object: TreeMap) => Refusal | undefined,
): Refusal | undefined {
  const { flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const live = getTarget(session, target)
  if (isRefusal(live)) return live
  if (noteOf(live) === undefined && !flags.on('create-annotation'))
    return refuse(
      `no last-applied-configuration annotation found on resource: ${target.name}, to create the annotation, run the command with --create-annotation`,
    )
  const text = `${goJsonOf(target.object)}\n`
  const patch = mergeDiff(live, withTreeAt(live, ['metadata', 'annotations', LAST_APPLIED], text) as TreeMap)
  if (Object.keys(patch).length === 0) {
    say(session, `set-last-applied ${target.name}: no changes required.\n`)
    return undefined
  }
  if (dryRun === 'client') return printed(live)
  const patched = ask(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: { ...(dryRun === 'server' && { dryRun: 'All' }) },
    contentType: 'application/merge-patch+json',
    body: patch,
  })
  return isRefusal(patched) ? patched : printed(patched)
}

function set(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const found = findObjects(session, { args, filenames: flags.list('filename') })
  if (isRefusal(found)) return found
  const printer = printerFor(session, flags, { operation: `configured${dryRunSuffix(dryRun)}` })
  if (isRefusal(printer)) return printer
  const refusals = found.targets.map((target) => setNote(invocation, target, printer.print)).filter(isRefusal)
  return severalRefusals([...refusals, ...found.refusals])
}

export const setLastApplied: Command = {
  name: 'set-last-applied',
  usage: '-f FILENAME',
  short: 'Set the last-applied-configuration annotation on a live object to match the contents of a file',
  examples: ['kubectl apply set-last-applied -f deployment.yaml'],
  flags: {
    ...DRY_RUN_FLAG,
    ...PRINT_FLAGS,
    'create-annotation': { kind: 'bool', help: 'Create the annotation if it is missing.' },
    filename: { kind: 'stringSlice', short: 'f', help: 'A file, directory or - with the objects.' },
  },
  run: set,
}

const HEADING =
  "# Please edit the 'last-applied-configuration' annotations below.\n# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.\n#\n"

const NO_NOTE =
  'no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`'

function edit(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const found = findObjects(session, { args, filenames: flags.list('filename'), latest: true })
  if (isRefusal(found)) return found
  const refusal = severalRefusals(found.refusals)
  if (refusal) return refusal
  const noted = found.targets.filter(({ object }) => noteOf(object) !== undefined)
  if (!noted[0]) return refuse(NO_NOTE)
  const notes = noted.map(({ object }) => JSON.parse(noteOf(object)!) as TreeMap)
  return openEditor(invocation, notes, aboutTarget(noted[0]), {}, HEADING)
}

/** Writes the edited documents to the annotation. */
function saveNotes(invocation: Invocation, edited: readonly Target[]): Refusal | undefined {
  const { flags, session } = invocation
  const fieldValidation = fieldValidationOf(flags)
  if (isRefusal(fieldValidation)) return fieldValidation
  const printer = printerFor(session, flags, { operation: 'edited' })
  if (isRefusal(printer)) return printer
  for (const target of edited) {
    const patched = ask(session, {
      method: 'PATCH',
      path: targetPath(target),
      query: { ...managerOf(flags), fieldValidation },
      contentType: 'application/merge-patch+json',
      body: { metadata: { annotations: { [LAST_APPLIED]: `${goJsonOf(target.object)}\n` } } },
    })
    const refusal = isRefusal(patched) ? patched : printer.print(target.object)
    if (refusal) return refusal
  }
  return undefined
}

export const editLastApplied: Command = {
  name: 'edit-last-applied',
  usage: '(RESOURCE/NAME | -f FILENAME)',
  short: 'Edit latest last-applied-configuration annotations of a resource/object',
  examples: ['kubectl apply edit-last-applied deployment/web'],
  flags: {
    ...fieldManagerFlag('kubectl-client-side-apply'),
    ...PRINT_FLAGS,
    ...FILENAME_FLAGS('A file, directory or - that names the objects.'),
    validate: {
      kind: 'string',
      default: 'strict',
      alone: 'strict',
      help: 'How to treat unknown and duplicate fields.',
    },
    'windows-line-endings': { kind: 'bool', help: 'Use CRLF line endings.' },
  },
  run: edit,
  follow: (invocation, progress, ended) =>
    afterEditor(invocation, progress, ended, (edited) => saveNotes(invocation, edited)),
  complete: typeThenNames,
}
