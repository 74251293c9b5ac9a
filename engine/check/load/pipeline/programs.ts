/** The ordinary programs that carry a manifest or a path from one command to another, such as `cat`, `sed`, `envsubst` and `dirname`. */

import { spend } from '../../../std/budget.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import type { Reach } from '../../model/findings/doubt.ts'
import { flagValue, flagValues, hasFlag, parseArguments } from './arguments.ts'
import { assignmentReach, substitutionReach } from './edit-reach.ts'
import { noteWrite } from './jobs.ts'
import {
  absolutePath,
  asEdited,
  contentsOf,
  editInPlace,
  mapSources,
  withSubstitutedOutputs,
  writeFile,
} from './outputs.ts'
import { type Call, type NamedSource, newUnknown, type Output, textOutput } from './reading.ts'
import { CHECKOUT, isFolderAt, isGlob, textAt } from './repository.ts'
import { publicValue } from './set-arguments.ts'
import { pathsOf } from './sources.ts'
import { noteUnknownProgram, noteUnreadScript } from './unknown-steps.ts'
import { hasUnknown, withDefaults } from './unknowns.ts'

export type Program = (call: Call) => readonly Output[]

const operandsOf = ({ words }: Call): readonly string[] => parseArguments(words.slice(1), []).operands

const filesOrInput = (call: Call, paths: readonly string[]): readonly Output[] =>
  paths.length > 0 ? paths.flatMap((path) => contentsOf(call, path)) : withSubstitutedOutputs(call, call.input)

/** An edited manifest keeps its objects. Any other text becomes unknown. */
const withUnknownTexts = (call: Call, outputs: readonly Output[]): readonly Output[] =>
  outputs.flatMap((output) =>
    output.type === 'text' && output.text !== '' && !/\bkind"?:/.test(output.text)
      ? textOutput(newUnknown(call.reading))
      : output,
  )

const edited = (call: Call, outputs: readonly Output[], reach?: Reach): readonly Output[] =>
  withUnknownTexts(call, asEdited(call, outputs, reach))

/** `sed`, `perl` and `yq`. The first operand is the script, unless a flag gives that. */
function edit(call: Call): readonly Output[] {
  const isYq = baseName(call.words[0]!) === 'yq'
  const words = call.words.slice(1).map((word) => word.replace(/^(-[a-zA-Z]*i)\W.*$/s, '$1'))
  const parsed = parseArguments(words, isYq ? ['o', 'p', 'I'] : ['e', 'expression', 'f', 'v', 'F'])
  const operands = parsed.operands.filter((word) => !/^(?:e|eval|ea|eval-all|w|write|\.bak)$/.test(word))
  const hasScriptFlag = !isYq && flagValues(parsed, 'e', 'expression', 'f').length > 0
  const paths = operands.filter((word, at) => hasScriptFlag || at > 0 || /^[\w./-]+\.ya?ml$/.test(word))
  // Perl without `-e` runs a program of its own.
  if (baseName(call.words[0]!) === 'perl' && !hasScriptFlag) noteUnreadScript(call)
  const scripts = hasScriptFlag ? flagValues(parsed, 'e', 'expression', 'f') : operands.slice(0, 1)
  const reach = isYq ? assignmentReach(scripts[0] ?? '') : substitutionReach(scripts)
  const isInPlace = hasFlag(parsed, 'i', 'in-place', 'inplace')
  if (!isInPlace) return edited(call, filesOrInput(call, paths), reach)
  for (const path of paths) editInPlace(call, path, reach)
  return []
}

const VARIABLE = /\$\{?([A-Za-z_]\w*)/g

const variablesIn = (text: string): readonly string[] => [...text.matchAll(VARIABLE)].map(([, name]) => name!)

function envsubst(call: Call): readonly Output[] {
  const { repository } = call.reading
  const parsed = parseArguments(call.words.slice(1), ['i', 'o'])
  const listed = variablesIn(parsed.operands.join(' '))
  const withVariables = (source: NamedSource): NamedSource => {
    const files = source.type === 'manifests' ? pathsOf(repository, source, 'values', source.path) : []
    const used = files.flatMap((file) => variablesIn(textAt(repository, file)))
    const all = [...call.shell.variables.keys()].filter((name) => /^[A-Z][A-Z\d_]*$/.test(name))
    const names = [listed, used].find(({ length }) => length > 0) ?? (files.length > 0 ? [] : all)
    spend(repository.budget, names.length / 4)
    const known = names.flatMap((name) => {
      const text = call.shell.variables.get(name)
      const value = text === undefined ? undefined : publicValue(name, text)
      return value ? [[name, value]] : []
    })
    return { ...source, isEdited: true, variables: { ...Object.fromEntries(known), ...source.variables } }
  }
  // The variables apply, and one without a known value gets a dummy value, so this edit leaves no doubt.
  const outputs = mapSources(withUnknownTexts(call, filesOrInput(call, flagValues(parsed, 'i'))), withVariables)
  for (const path of flagValues(parsed, 'o')) writeFile(call, path, outputs)
  return outputs
}

function copy(call: Call): readonly Output[] {
  const operands = operandsOf(call)
  const target = operands.at(-1) ?? ''
  for (const path of operands.slice(0, -1)) {
    const name = baseName(path.replace(/\/$/, ''))
    const isFile = /\.\w+$/.test(baseName(withDefaults(target)))
    const isFolder = isFolderAt(call.reading.repository, absolutePath(call, path))
    const isWholeFolder = name === '*' || name === '.'
    const outputs = contentsOf(call, isWholeFolder ? parentOf(path.replace(/\.$/, '*')) : path)
    // A folder is copied into the target if that exists, and otherwise becomes it.
    if (isFile || isWholeFolder || (isFolder && !target.endsWith('/'))) writeFile(call, target, outputs)
    if (!isFile && !isWholeFolder) writeFile(call, `${target}/${name}`, outputs)
  }
  return []
}

function remove(call: Call): readonly Output[] {
  for (const path of operandsOf(call)) noteWrite(call, path)
  return []
}

function move(call: Call): readonly Output[] {
  for (const path of operandsOf(call).slice(0, -1)) noteWrite(call, path)
  return copy(call)
}

/** The subcommands of git that bring in files which were not read. */
const CHANGES_WORK_TREE =
  /^(?:checkout|switch|restore|reset|merge|rebase|cherry-pick|apply|am|stash|clone|submodule|mv|rm)$/

const GIT_FLAGS_WITH_VALUE = ['C', 'c', 'git-dir', 'work-tree', 'b', 'branch', 'depth']

function git(call: Call): readonly Output[] {
  const [subcommand = '', , target] = parseArguments(call.words.slice(1), GIT_FLAGS_WITH_VALUE).operands
  if (subcommand === 'clone' && target !== undefined) noteWrite(call, target)
  else if (CHANGES_WORK_TREE.test(subcommand)) noteUnreadScript(call)
  return textOutput(call.words.includes('--show-toplevel') ? CHECKOUT : newUnknown(call.reading))
}

function tee(call: Call): readonly Output[] {
  for (const path of operandsOf(call)) writeFile(call, path, call.input, { appends: call.words.includes('-a') })
  return call.input
}

function download(call: Call): readonly Output[] {
  const isCurl = call.words[0] === 'curl'
  const names = isCurl ? ['o', 'output'] : ['O', 'output-document']
  const parsed = parseArguments(call.words.slice(1), names)
  const outputs: readonly Output[] = [{ type: 'download' }]
  const keepsName = !isCurl || hasFlag(parsed, 'O')
  const file = flagValue(parsed, ...names) ?? (keepsName ? baseName(parsed.operands.at(-1) ?? '') : '-')
  if (file !== '-') writeFile(call, file, outputs)
  return outputs
}

/** Prints a glob that stands for the files, and reads the command of `-exec` with it. */
function find(call: Call): readonly Output[] {
  const { words, reading } = call
  const firstTest = words.findIndex((word) => /^[-(!]/.test(word))
  const folders = words.slice(1, firstTest < 0 ? undefined : firstTest)
  const names = words.filter((_, at) => /^-i?name$/.test(words[at - 1] ?? '') && !/^(!|-not)$/.test(words[at - 2]!))
  const depth = words[words.indexOf('-maxdepth') + 1] === '1' ? '' : '**/'
  const name = names.length === 1 ? names[0] : '*'
  const globs = (folders.length > 0 ? folders : ['.']).map((folder) => `${folder}/${depth}${name}`)
  const start = words.indexOf('-exec') + 1
  if (words.includes('-delete') || words.includes('-execdir')) for (const glob of globs) noteWrite(call, glob)
  if (start === 0) return globs.flatMap(textOutput)
  const command = words.slice(start).filter((word) => word !== ';' && word !== '+')
  return globs.flatMap((glob) =>
    reading.readers.command({ ...call, words: command.map((word) => word.replaceAll('{}', glob)) }),
  )
}

function list(call: Call): readonly Output[] {
  const [path = '.'] = operandsOf(call)
  return textOutput(isGlob(path) ? path : newUnknown(call.reading))
}

const withPath =
  (change: (path: string, call: Call) => string): Program =>
  (call) => {
    const [path = ''] = operandsOf(call)
    return textOutput(hasUnknown(baseName(withDefaults(path))) ? newUnknown(call.reading) : change(path, call))
  }

function withoutFolder(path: string, call: Call): string {
  const name = baseName(withDefaults(path).replace(/\/$/, ''))
  const [, suffix] = operandsOf(call)
  if (isGlob(name) || `/${name}` === CHECKOUT) return newUnknown(call.reading)
  return suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name
}

function echo({ words }: Call): readonly Output[] {
  return textOutput(words.slice(/^-[neE]+$/.test(words[1] ?? '') ? 2 : 1).join(' '))
}

function printf({ words: [, format = '', ...values] }: Call): readonly Output[] {
  return textOutput(format.replace(/%[sbd]/g, () => values.shift() ?? '').replaceAll('\\n', '\n'))
}

/** A program that is not known, such as a template engine, may print an edited form of its input and of the YAML files that it names. */
export function readUnknownProgram(call: Call): readonly Output[] {
  noteUnknownProgram(call)
  const paths = call.words.slice(1).filter((word) => /^[^-\s]\S*\.ya?ml(?:\.\w+)?$/.test(word))
  const outputs = [...withSubstitutedOutputs(call, call.input), ...paths.flatMap((path) => contentsOf(call, path))]
  return outputs.length > 0 ? edited(call, outputs) : textOutput(newUnknown(call.reading))
}

const passOn: Program = ({ input }) => input

export const PROGRAMS: ReadonlyMap<string, Program> = new Map<string, Program>([
  ['cat', (call) => filesOrInput(call, operandsOf(call))],
  ...['sed', 'gsed', 'perl', 'yq', 'awk'].map((name) => [name, edit] as const),
  ['envsubst', envsubst],
  ...['cp', 'rsync'].map((name) => [name, copy] as const),
  ['mv', move],
  ['rm', remove],
  ['tee', tee],
  ['sponge', tee],
  ['curl', download],
  ['wget', download],
  ['find', find],
  ['ls', list],
  ['sort', passOn],
  ['uniq', passOn],
  ['echo', echo],
  ['printf', printf],
  ['pwd', ({ shell }) => textOutput(shell.folder)],
  ['dirname', withPath((path) => parentOf(withDefaults(path)))],
  ['basename', withPath(withoutFolder)],
  ...['realpath', 'readlink'].map((name) => [name, withPath((path, { shell }) => join(shell.folder, path))] as const),
  ['mktemp', ({ reading }) => textOutput(`/tmp/${newUnknown(reading)}`)],
  ['which', (call) => textOutput(operandsOf(call)[0] ?? '')],
  ['git', git],
  ...[':', 'true', 'false', '[', 'test', 'mkdir', 'sleep'].map((name) => [name, () => []] as [string, Program]),
])
