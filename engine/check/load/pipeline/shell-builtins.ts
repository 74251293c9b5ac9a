/** The builtins that change the state of a shell: its variables and its working directory. */

import { isFile } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { isOutsideCheckout, noteChange, noteUnknownStep } from './jobs.ts'
import { type Call, doubtAt, MAY_BE_MEANT_TO_FAIL, type Output, originOf, unlessActive } from './reading.ts'
import { CHECKOUT, committedTextAt, isFolderAt, resolvePath, treePath } from './repository.ts'
import { ELEMENT_SEPARATOR, hasUnknown, overridable, unknown, withDefaults } from './unknowns.ts'

const operandsOf = ({ words }: Call): readonly string[] => words.slice(1).filter((word) => !/^-./.test(word))

/** The one file that a path names, such as a script that is called. */
export function fileNamed(call: Call, path: string): string | undefined {
  const { repository } = call.reading
  const isOrdinaryFile = (found: string): boolean => isFile(repository.files, treePath(repository, found))
  const found = resolvePath(repository, originOf(call), withDefaults(path), isOrdinaryFile)
  return found.length === 1 ? found[0] : undefined
}

/** The folder after `cd PATH`. One that does not exist here may be made by the script, or be a copy of the repository. */
export function folderNamed(call: Call, path: string): string {
  const { repository } = call.reading
  if (hasUnknown(path)) return join(hasUnknown(withDefaults(path).charAt(0)) ? '/' : call.shell.folder, path)
  const isFolder = (found: string): boolean => isFolderAt(repository, found)
  const candidates = [call.shell.folder, CHECKOUT, join(call.file, '..')].map((base) => join(base, path))
  return candidates.find(isFolder) ?? candidates[0]!
}

function changeFolder(call: Call): void {
  const { shell, words } = call
  const [path = unknown('HOME')] = operandsOf(call)
  const before = shell.folder
  const stack = shell.variables.get('DIRSTACK')?.split(ELEMENT_SEPARATOR) ?? []
  if (words[0] === 'popd') shell.folder = stack.pop() || before
  else shell.folder = path === '-' ? (shell.variables.get('OLDPWD') ?? before) : folderNamed(call, path)
  if (words[0] === 'pushd') stack.push(before)
  shell.variables.set('DIRSTACK', stack.join(ELEMENT_SEPARATOR))
  shell.variables.set('OLDPWD', before)
}

function declare(call: Call): void {
  for (const operand of operandsOf(call)) {
    const [, name, value] = /^(\w+)=(.*)$/s.exec(operand) ?? []
    if (name !== undefined) call.shell.variables.set(name, value!)
  }
}

/** `find … | while read file` gets the pattern that stands for the output of `find`. */
function read(call: Call): void {
  const [first] = call.input
  const names = operandsOf(call).filter((word) => /^\w+$/.test(word))
  const isOneWord = names.length === 1 && call.input.length === 1 && first?.type === 'text' && !/\s/.test(first.text)
  for (const name of names) call.shell.variables.set(name, isOneWord ? first.text : unknown(name))
}

function source(call: Call): void {
  const { reading, shell } = call
  const path = call.words[1] ?? ''
  const file = fileNamed(call, path)
  // `.env`, `venv/bin/activate` and `~/.profile` set variables, which are unknown anyway.
  if (file === undefined)
    return /\.env\b|\/bin\/activate$/.test(path) || isOutsideCheckout(path) ? undefined : noteUnknownStep(call)
  const before = new Map(shell.variables)
  reading.included.add(file)
  shell.variables.set('BASH_SOURCE', file)
  unlessActive(reading, file, () =>
    reading.readers.script({ ...call, file, line: 1 }, committedTextAt(reading.repository, file)),
  )
  shell.variables.set('BASH_SOURCE', call.file)
  // A file of settings is there to be edited.
  if (!/\.(ba)?sh$/.test(file))
    for (const [name, value] of shell.variables)
      if (value !== before.get(name)) shell.variables.set(name, overridable(name, value))
}

function shift({ shell: { variables }, words }: Call): void {
  const parameters = variables.get('@')?.split(ELEMENT_SEPARATOR)
  if (parameters) variables.set('@', parameters.slice(Number(words[1] ?? 1)).join(ELEMENT_SEPARATOR))
}

function set(call: Call): void {
  const { shell, words } = call
  if (/ \+(?:o errexit|[a-z]*e)/.test(words.join(' ')))
    noteChange(call, CHECKOUT, doubtAt(call, MAY_BE_MEANT_TO_FAIL, { only: 'exit-status' }))
  if (words[1] === '--') shell.variables.set('@', words.slice(2).join(ELEMENT_SEPARATOR))
}

function unset(call: Call): void {
  for (const name of operandsOf(call)) call.shell.variables.delete(name)
}

const BUILTINS: ReadonlyMap<string, (call: Call) => void> = new Map([
  ...['cd', 'pushd', 'popd'].map((name) => [name, changeFolder] as const),
  ...['declare', 'export', 'local', 'readonly', 'typeset'].map((name) => [name, declare] as const),
  ...['read', 'mapfile', 'readarray'].map((name) => [name, read] as const),
  ['source', source],
  ['.', source],
  ['shift', shift],
  ['unset', unset],
  ['set', set],
])

/** Undefined if the command is no such builtin. */
export function runBuiltin(call: Call): readonly Output[] | undefined {
  const builtin = BUILTINS.get(call.words[0]!)
  builtin?.(call)
  return builtin && []
}
