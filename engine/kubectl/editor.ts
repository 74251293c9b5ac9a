/**
 * The edit loop of `kubectl edit` and related commands. The command is suspended while the editor runs in the same
 * terminal. A rejected edit is reopened with the errors as comments, until it is fixed or saved unchanged.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/util/editor
 * Left out: --windows-line-endings.
 */
import { goQuote } from '../std/go-text.ts'
import { goJsonOf } from '../std/go-value.ts'
import type { Millis } from '../std/time.ts'
import { isMap, sameTree, type TreeMap } from '../std/tree.ts'
import { formatYaml, parseYaml } from '../std/yaml.ts'
import { type EndedProgram, type Ending, goOn, type Invocation, type Progress } from './command.ts'
import { fieldValidationOf } from './commands/create/generator.ts'
import { absolutePath, readFile } from './paths.ts'
import { formatKyaml } from './printers/kyaml.ts'
import { isRefusal, messageOf, type Refusal, refuse, severalRefusals } from './refusal.ts'
import { complain, type Session, say } from './session.ts'
import { namespaceOf, planTargets, type Target } from './targets.ts'
import { validator } from './validation.ts'

/** The reason that an edit was rejected, shown above the object when the editor reopens. */
export interface Reason {
  readonly head: string
  readonly details: readonly string[]
}

/** The serializable state of an edit while the editor runs. */
export interface Edit {
  readonly file: string
  readonly heading: string
  /** The object's name in errors: `configmaps "a"`. */
  readonly about: string
  readonly original: string
  /** The content that was rejected last. */
  readonly refused?: string
  /** The content to reopen the editor with. */
  readonly shows?: string
}

/** The delay before the editor reopens. A non-interactive editor can loop forever, so this leaves time for Ctrl-C. */
const OPENS_AFTER: Millis = 100

/** The result of a save: success, a fatal error, or the reasons to reopen the editor. */
export type Verdict = undefined | Refusal | readonly Reason[]

export const HEADING =
  "# Please edit the object below. Lines beginning with a '#' will be ignored,\n# and an empty file will abort the edit. If an error occurs while saving this file will be\n# reopened with the relevant failures.\n#\n"

const withoutComments = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.trimStart().startsWith('#'))
    .join('\n')

/** Formats a reason as comment lines. */
function told({ head, details }: Reason): string {
  const lines = [`${head}${details.length > 0 ? ':' : ''}`, ...details.map((detail) => `* ${detail}`), '']
  return lines.map((line) => `${`# ${line.replaceAll('\n', '\n# ')}`.trimEnd()}\n`).join('')
}

function editorOf({ client: { env } }: Session): { readonly words: readonly string[]; readonly isLine: boolean } {
  const editor = env.KUBE_EDITOR || env.EDITOR || 'vi'
  const isLine = editor.includes(' ') && /["'\\]/.test(editor)
  return isLine ? { words: ['/bin/bash', '-c', editor], isLine } : { words: editor.split(' '), isLine }
}

function runEditor(session: Session, state: Progress, edit: Edit, text: string): Ending {
  session.client.files.write(absolutePath(session.client, edit.file), text)
  const { words, isLine } = editorOf(session)
  const runs = isLine ? ['sh', '-c', `${words.at(-1)} ${goQuote(edit.file)}`] : [...words, edit.file]
  return { goesOn: { ...state, edit }, lookAgainAfter: 1000, runs }
}

/** A unique temporary file name. */
const fileFor = ({ client }: Session, extension: string): string =>
  `${client.env.TMPDIR || '/tmp'}/kubectl-edit-${1_000_000_000 + (Math.floor(client.now) % 1_000_000_000)}.${extension}`

/** Opens the editor on the objects, as a List if there are several. `state` is saved for the command to resume with. */
export function openEditor(
  { flags, session }: Invocation,
  objects: readonly TreeMap[],
  about: string,
  state: Progress = {},
  heading: string = HEADING,
): Ending {
  const shown = objects.length === 1 ? objects[0]! : { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} }
  const output = flags.text('output')
  const isJson = output === 'json'
  const asYaml = output === 'kyaml' ? formatKyaml : formatYaml
  const original = isJson ? `${goJsonOf(shown, { indent: '    ' })}\n` : asYaml(shown)
  const edit = { file: fileFor(session, isJson ? 'json' : 'yaml'), heading: isJson ? '' : heading, about, original }
  return runEditor(session, state, edit, edit.heading + original)
}

/** Reports where the user's changes were saved, and returns the error. */
function keeping({ session }: Invocation, { file }: Edit, refusal: Refusal): Refusal {
  complain(session, `A copy of your changes has been stored to ${goQuote(file)}\n`)
  return refusal
}

function againWith(progress: Progress, saved: string, reasons: readonly Reason[]): Ending {
  const { edit } = progress as { readonly edit: Edit }
  const shows = edit.heading + reasons.map(told).join('') + saved
  return goOn({ ...progress, edit: { ...edit, refused: saved, shows } }, OPENS_AFTER)
}

/** Parses and validates the saved content. Returns an error message if it is invalid. */
function shapeProblem(invocation: Invocation, saved: string): string | undefined {
  const parsed = parseYaml(saved, { allowsRepeated: true })
  if (!parsed.ok) return `yaml: ${parsed.problem.says}`
  const validation = fieldValidationOf(invocation.flags)
  if (isRefusal(validation)) return messageOf(validation)
  const refusal = validator(invocation.session, validation)(parsed.value, 'edited-file')
  return refusal && messageOf(refusal)
}

function isSame(a: string, b: string): boolean {
  const [one, other] = [parseYaml(a, { allowsRepeated: true }), parseYaml(b, { allowsRepeated: true })]
  return one.ok && other.ok && sameTree(one.value, other.value)
}

function objectsIn({ session }: Invocation, { file }: Edit): readonly Target[] | Refusal {
  const plan = planTargets(session, { args: [], filenames: [file] })
  if (isRefusal(plan)) return plan
  return plan.is === 'targets' ? (severalRefusals(plan.refusals) ?? plan.targets) : []
}

function elsewhere({ session }: Invocation, targets: readonly Target[]): Refusal | undefined {
  const home = namespaceOf(session)
  const stray = targets.find(({ namespace }) => namespace !== '' && namespace !== home)?.namespace
  return stray === undefined
    ? undefined
    : refuse(
        `the namespace from the provided object ${goQuote(stray)} does not match the namespace ${goQuote(home)}. You must pass '--namespace=${stray}' to perform this operation.`,
      )
}

function failedEditor(invocation: Invocation, edit: Edit, code: number): Refusal {
  const { words, isLine } = editorOf(invocation.session)
  const what = code === 127 && !isLine ? 'unable to launch the editor' : 'there was a problem with the editor'
  const refusal = refuse(`${what} ${goQuote(words.join(' '))}`)
  return edit.refused === undefined ? refusal : keeping(invocation, edit, refusal)
}

/** Processes the saved file once the editor exits. `accept` performs the command's action on the edited objects. */
export function afterEditor(
  invocation: Invocation,
  progress: Progress,
  ended: EndedProgram | undefined,
  accept: (objects: readonly Target[], edit: Edit) => Verdict,
): Ending {
  const { session } = invocation
  const { edit: known } = progress as { readonly edit: Edit }
  const { shows, ...edit } = known
  if (!ended) return shows === undefined ? goOn(progress) : runEditor(session, progress, edit, shows)
  say(session, ended.output)
  if (ended.code !== 0) return failedEditor(invocation, edit, ended.code)
  const text = readFile(session.client, edit.file)
  const saved = withoutComments(typeof text === 'string' ? text : '')
  if (edit.refused !== undefined && (saved === edit.refused || isSame(saved, edit.refused)))
    return keeping(invocation, edit, refuse('Edit cancelled, no valid changes were saved.'))
  const problem = shapeProblem(invocation, saved)
  if (problem !== undefined) {
    complain(session, `error: ${edit.about} is invalid\n`)
    const details = [`<nil>: Invalid value: "The edited file failed validation": ${problem}`]
    return againWith(progress, saved, [{ head: `${edit.about} was not valid`, details }])
  }
  const forget = (): void => session.client.files.remove(absolutePath(session.client, edit.file))
  if (isSame(saved, edit.original)) {
    forget()
    complain(session, 'Edit cancelled, no changes made.\n')
    return undefined
  }
  const objects = objectsIn(invocation, edit)
  if (isRefusal(objects)) {
    const head = `The edited file had a syntax error: ${messageOf(objects)}`
    return againWith(progress, saved, [{ head, details: [] }])
  }
  const verdict = elsewhere(invocation, objects) ?? accept(objects, edit)
  if (isRefusal(verdict)) return verdict.by === 'silence' ? verdict : keeping(invocation, edit, verdict)
  if (verdict && verdict.length > 0) return againWith(progress, saved, verdict)
  forget()
  return undefined
}

export const resourceText = ({ resource }: Target): string =>
  resource.group ? `${resource.plural}.${resource.group}` : resource.plural

/** `configmaps "a"` */
export const aboutTarget = (target: Target): string => `${resourceText(target)} ${goQuote(target.name)}`

/** Restores managedFields, which is hidden from the editor. */
export function withManagersOf(edited: TreeMap, original: TreeMap): TreeMap {
  const [metadata, before] = [edited.metadata, original.metadata]
  if (!isMap(metadata) || !isMap(before) || before.managedFields === undefined) return edited
  return { ...edited, metadata: { ...metadata, managedFields: before.managedFields } }
}
