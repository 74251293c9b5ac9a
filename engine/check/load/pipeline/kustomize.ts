/** Reads `kustomize build`, and the commands that make or change a kustomization before it. */

import { baseName } from '../../model/files/paths.ts'
import { type Doubt, ONLY_IMAGES } from '../../model/findings/doubt.ts'
import { type Arguments, flagValue, flagValues, parseArguments } from './arguments.ts'
import { absolutePath, asEdited, contentsOf, editInPlace, mapSources, sourceAt, writeFile } from './outputs.ts'
import { type Call, doubtAt, type NamedSource, type Output, placeOf, UNKNOWN_ARGUMENT, withDoubt } from './reading.ts'
import { isFolderAt } from './repository.ts'
import { pathsOf, recordSource } from './sources.ts'
import { flagDoubts, KUBECTL_FLAGS, KUSTOMIZE_FLAGS } from './understood.ts'
import { noteArguments } from './unknown-steps.ts'
import { unknown, withDefaults } from './unknowns.ts'

export const KUSTOMIZE_FLAGS_WITH_VALUE: readonly string[] =
  'o output e env load-restrictor load_restrictor reorder helm-command helm-api-versions helm-kube-version'.split(' ')

const BUILD = 'kustomize build'

const isFileName = (path: string): boolean =>
  /\.(?:ya?ml|json|env|properties|tm?pl|template)\b/.test(baseName(withDefaults(path)))

/** A folder whose kustomization file the pipeline makes is checked as plain manifests, so it is recorded as those. */
function folderSources(call: Call, folder: NamedSource, hasResources: boolean): readonly NamedSource[] {
  const { repository } = call.reading
  const kustomization = { ...folder, type: 'kustomize' } as const
  const isGenerated = call.reading.written.has(absolutePath(call, `${folder.path}/kustomization.yaml`))
  if (!isGenerated || pathsOf(repository, folder, 'kustomize', folder.path).length > 0) return [kustomization]
  if (hasResources) return []
  const unknownBase = { ...kustomization, path: unknown('base') }
  return isFolderAt(repository, absolutePath(call, folder.path))
    ? [unknownBase, { ...folder, isRecursive: true }]
    : [unknownBase]
}

/** The output of building a kustomization, which is recorded as a dry run until something applies it. */
export function build(call: Call, name: string, path = '.', doubts: readonly Doubt[] = []): readonly Output[] {
  const contents = contentsOf(call, path)
  const sources = contents.flatMap((output) => (output.type === 'file' ? output.source : []))
  const renders = mapSources(
    contents.filter(({ type }) => type === 'render' || type === 'download'),
    (source) => (source.type === 'manifests' ? { ...source, place: placeOf(call), name } : source),
  )
  const folders = sources.filter((source) => !isFileName(source.path))
  if (folders.length + renders.length === 0) folders.push(sourceAt(call, path))
  // The other contents are files that the pipeline has written into the folder.
  const isEdited = contents.length > folders.length
  const built = [
    ...folders.flatMap((folder) => folderSources(call, folder, renders.length > 0)),
    ...sources.filter((source) => /\.ya?ml\b/.test(source.path)),
  ].map((source): Output => ({ type: 'render', source: { ...source, place: placeOf(call), name, isDryRun: true } }))
  const outputs = mapSources(isEdited ? asEdited(call, built) : built, (source) => doubts.reduce(withDoubt, source))
  for (const output of outputs) if ('source' in output) recordSource(call, output.source)
  const generated = doubtAt(call, 'the pipeline adds it to a kustomization')
  return [...outputs, ...mapSources(renders, (source) => withDoubt(source, generated))]
}

export function buildTo(call: Call, name: string, operands: readonly string[], parsed: Arguments): readonly Output[] {
  // Beside the path may stand the value of an unknown flag, or a variable with flags.
  const words = operands.filter((operand) => !/^\uE000\w*\uE001\uE002$/.test(operand))
  const isKustomization = (word: string): boolean =>
    pathsOf(call.reading.repository, sourceAt(call, word), 'kustomize', word).length > 0
  const path = (words.length > 1 ? words.find(isKustomization) : undefined) ?? words[0] ?? operands.at(-1)
  const doubts = [
    ...flagDoubts(call, parsed, name === BUILD ? KUSTOMIZE_FLAGS : KUBECTL_FLAGS),
    ...(operands.length > 1 ? [doubtAt(call, UNKNOWN_ARGUMENT)] : []),
  ]
  const outputs = build(call, name, path, doubts)
  const file = flagValue(parsed, 'o', 'output')
  if (file !== undefined) writeFile(call, file, outputs)
  return file === undefined ? outputs : []
}

/** The resources are kept as the contents of the kustomization file, so that a build finds them. */
function addResources(call: Call, paths: readonly string[]): void {
  const outputs = paths.flatMap((path) => (isFileName(path) ? contentsOf(call, path) : build(call, BUILD, path)))
  const renders = outputs.map((output): Output => ('source' in output ? { ...output, type: 'render' } : output))
  writeFile(call, 'kustomization.yaml', renders, { appends: true })
}

export function readKustomize(call: Call): readonly Output[] {
  const parsed = parseArguments(call.words.slice(1), [...KUSTOMIZE_FLAGS_WITH_VALUE, 'resources', 'namespace'])
  const start = parsed.operands.findIndex((operand) => /^(?:build|edit|create|init|version)$/.test(operand))
  if (start < 0) noteArguments(call)
  const [verb, ...operands] = start < 0 ? [] : parsed.operands.slice(start)
  if (verb === 'build') return buildTo(call, BUILD, operands, parsed)
  const setsImage = operands[0] === 'set' && operands[1] === 'image'
  if (verb === 'edit') editInPlace(call, 'kustomization.yaml', setsImage ? ONLY_IMAGES : undefined)
  if (verb === 'edit' && /^add (?:resource|base|component) /.test(operands.join(' ')))
    addResources(call, operands.slice(2))
  if (verb === 'create' || verb === 'init') {
    const listed = flagValues(parsed, 'resources').flatMap((list) => list.split(','))
    addResources(call, listed.length > 0 ? listed : ['*.yaml'])
  }
  return []
}
