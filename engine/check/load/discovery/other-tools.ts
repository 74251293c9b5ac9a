/**
 * Recognises the input of Helmfile, Jsonnet, Tanka and CUE. kubefold does not evaluate it, and reports the command
 * whose output it can check.
 */
import { groupBy } from '../../../std/group-by.ts'
import { pathArgument } from '../../../std/shell-word.ts'
import { createFinding } from '../../findings/rule.ts'
import { type NotEvaluatedCause, notEvaluatedRule } from '../../findings/sources/not-evaluated.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { isHelmfile } from '../files/helmfiles.ts'
import { startOf } from '../files/positions.ts'

/** A file that one of the tools starts from. */
export interface ToolInput {
  readonly tool: 'Helmfile' | 'Jsonnet' | 'Tanka' | 'CUE'
  readonly path: string
}

/** Tanka finds the root of a project by its jsonnetfile.json. An inline environment has no spec.json. */
function isTankaEnvironment(files: FileTree, path: string): boolean {
  if (baseName(path) !== 'main.jsonnet') return false
  const root = /^(.*?)(?:^|\/)environments\//.exec(path)?.[1]
  return (
    isFile(files, join(parentOf(path), 'spec.json')) ||
    (root !== undefined && isFile(files, join(root || '.', 'jsonnetfile.json')))
  )
}

export function toolInputAt(files: FileTree, path: string): ToolInput | undefined {
  if (isHelmfile(path)) return { tool: 'Helmfile', path }
  if (path.endsWith('.cue')) return /(^|\/)cue\.mod\//.test(path) ? undefined : { tool: 'CUE', path }
  if (!path.endsWith('.jsonnet') || /(^|\/)vendor\//.test(path)) return undefined
  return { tool: isTankaEnvironment(files, path) ? 'Tanka' : 'Jsonnet', path }
}

/** CUE reads a path without a leading dot as the name of a module. */
const cuePackage = (folder: string): string => (/^(\.\.?(\/|$)|\/)/.test(folder) ? folder : `./${folder}`)

const RENDER_COMMANDS: Readonly<Record<ToolInput['tool'], (path: string) => string>> = {
  Helmfile: (path) =>
    `helmfile --file ${pathArgument(baseName(parentOf(path)) === 'helmfile.d' ? parentOf(path) : path)} template`,
  Jsonnet: (path) => `jsonnet ${pathArgument(path)}`,
  Tanka: (path) => `tk show --dangerous-allow-redirect ${pathArgument(parentOf(path))}`,
  CUE: (path) => `cue export ${pathArgument(cuePackage(parentOf(path)))} --out yaml`,
}

/** Returns one "not checked" finding for each tool, at the file that is nearest to the root. */
export function toolGaps(inputs: readonly ToolInput[]): readonly Finding[] {
  const depthOf = ({ path }: ToolInput): number => path.split('/').length
  return [...groupBy(inputs, ({ tool }) => tool).values()].map((same) => {
    const { tool, path } = same.toSorted((a, b) => depthOf(a) - depthOf(b))[0]!
    const cause: NotEvaluatedCause = {
      type: 'other-tool',
      tool,
      path,
      otherFileCount: same.length - 1,
      renderCommand: RENDER_COMMANDS[tool](path),
    }
    return createFinding(notEvaluatedRule, { place: startOf(path) }, cause)
  })
}
