/**
 * Reads the files that the shell commands in the steps of a Check use, so that they can be copied into the simulated
 * terminal.
 *
 * These are the files that a command names, with their kustomize bases and chart dependencies. For a path with a
 * variable, such as `overlays/$name`, it is the whole folder before the variable. `.git`, `node_modules` and hidden
 * files that kubectl would not read are left out. `MAX_STEP_FILES` and `MAX_FILE_BYTES` limit what is copied.
 */

import { HOME_FILES } from '../../../cluster/presets/presets.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { textOfUtf8 } from '../../../std/base64.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { isGzip } from '../../../std/gzip.ts'
import { isWithin } from '../../../std/paths.ts'
import type { CheckInputCause } from '../../findings/checks/invalid-check-input.ts'
import { localDependencies, readChart } from '../../load/charts/chart-files.ts'
import { MANIFEST_NAME } from '../../load/discovery/walk.ts'
import { referenceFinder } from '../../load/files/kustomize-references.ts'
import { isChart } from '../../load/files/source-folders.ts'
import { decodeText } from '../../load/files/text.ts'
import { type FileTree, isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf, relative } from '../../model/files/paths.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { InputSource, StepFileProblem, StepFiles } from './inputs.ts'
import { commandsOf, type NamedPath, pathsInSteps } from './step-paths.ts'

const MAX_FILE_BYTES = 3 * 1024 * 1024
const MAX_STEP_FILES = 5000

/** `.kube` would replace the kubeconfig of the terminal. */
const NEVER_COPIED = ['.git', '.kube', 'node_modules']

/** Paths are relative to `folder`, which holds the Check. */
interface CopyState {
  readonly tree: FileTree
  readonly folder: string
  /** A step builds the dependencies of charts, which therefore are not added to them. */
  readonly buildsDependencies: boolean
  readonly files: Map<string, string>
  readonly tooLarge: Set<string>
  /**
   * Each path that was reached, together with its `use`: what the command reads it as (manifests, a chart or anything).
   */
  readonly visited: Set<string>
}

const pathInTree = ({ folder }: CopyState, path: string): string => join(folder, path)

function copyFile(copy: CopyState, path: string, size: number): void {
  if (size > MAX_FILE_BYTES) return void copy.tooLarge.add(path)
  const bytes = copy.tree.read(pathInTree(copy, path))
  copy.files.set(path, (isGzip(bytes) ? undefined : decodeText(bytes)) ?? textOfUtf8(bytes))
}

/** The chart with its dependencies unpacked in `charts/`. False if it is damaged, which Helm then reports in the step. */
function copyBuiltChart(copy: CopyState, path: string): boolean {
  const chart = catchTemplateOrLimitError(() => readChart(copy.tree, pathInTree(copy, path)))
  if (isTemplateError(chart)) return false
  for (const [name, { text }] of chart) if (!name.startsWith('.kube/')) copy.files.set(join(path, name), text)
  return true
}

/** The paths outside a folder that its Chart.yaml or kustomization refers to, and the hidden files inside it. */
function pathsReferencedBy(copy: CopyState, path: string): readonly string[] {
  const source = pathInTree(copy, path)
  const targets = isChart(copy.tree, source)
    ? localDependencies(copy.tree, source)
    : referenceFinder(copy.tree)(source).flatMap((reference) => (reference.state === 'present' ? reference.path : []))
  return targets.map((target) => join(path, relative(source, target) || '.'))
}

/** `ancestors` has the real paths of the folders that led here, to stop at a symbolic link to one of them. */
function copyPath(copy: CopyState, path: string, use: NamedPath['use'], ancestors: readonly string[] = []): void {
  const { tree, visited } = copy
  const source = pathInTree(copy, path)
  const info = tree.stat(source)
  const visit = `${use} ${path}`
  if (!info || info.isSpecial || visited.size > MAX_STEP_FILES || visited.has(visit)) return
  visited.add(visit)
  if (!info.isFolder) return copyFile(copy, path, info.size)
  if (ancestors.includes(tree.realPath(source))) return
  const chain = [...ancestors, tree.realPath(source)]
  if (use === 'chart' && !copy.buildsDependencies && isChart(tree, source) && copyBuiltChart(copy, path)) return
  // kubectl does not read a file such as .env, and the link to a counterexample would disclose it.
  const isUnread = (name: string): boolean => use === 'manifests' && name.startsWith('.') && !MANIFEST_NAME.test(name)
  for (const name of sortedNames(tree, source))
    if (!NEVER_COPIED.includes(name) && !isUnread(name)) copyPath(copy, join(path, name), use, chain)
  for (const target of pathsReferencedBy(copy, path)) copyPath(copy, target, use, chain)
}

const isChartAt = (copy: CopyState, path: string): boolean =>
  isChart(copy.tree, pathInTree(copy, path)) || (path.endsWith('.tgz') && isFile(copy.tree, pathInTree(copy, path)))

/** Why a path that a command needs cannot be read. The home directory of the terminal has some sample files of its own. */
function whyUnreadable(copy: CopyState, path: string): CheckInputCause | undefined {
  const { tree } = copy
  const source = pathInTree(copy, path)
  const refusal = tree.refusal?.(source)
  if (refusal) return { type: 'step-file-refused', source, refusal }
  if (tree.stat(source) || Object.keys(HOME_FILES).some((sample) => isWithin(sample, path))) return undefined
  const siblings = isFolder(tree, parentOf(source)) ? sortedNames(tree, parentOf(source)) : []
  return { type: 'step-file-missing', path, source, suggestion: closestName(baseName(source), siblings) }
}

/** Within a folder, a large file of another type is left out, since neither kubectl nor Helm needs it. */
function copyNamed(copy: CopyState, named: NamedPath): readonly StepFileProblem[] {
  // This argument of `helm` may be the name of a release, so it is copied only if it is a chart.
  if (named.use === 'chart' && !named.isRequired && !isChartAt(copy, named.path)) return []
  const wasFull = copy.visited.size > MAX_STEP_FILES
  copy.tooLarge.clear()
  copyPath(copy, named.path, named.use)
  const large = [...copy.tooLarge].filter((path) => path === named.path || /\.(ya?ml|json|tgz)$/.test(path))
  const unreadable = named.isRequired ? whyUnreadable(copy, named.path) : undefined
  const causes: CheckInputCause[] = unreadable ? [unreadable] : []
  for (const path of large)
    causes.push({ type: 'step-file-too-large', path, maxMebibytes: MAX_FILE_BYTES / 1024 / 1024 })
  if (!wasFull && copy.visited.size > MAX_STEP_FILES)
    causes.push({ type: 'too-many-step-files', maxEntries: MAX_STEP_FILES })
  return causes.map((cause) => ({ path: [...(named.step.path ?? []), 'run'], cause }))
}

/** `helm dependency build chart`, or `helm install --dependency-update`. */
const BUILDS_DEPENDENCIES = /\bhelm\b.*\s(dep\w*\s+(build|up|update)|--dependency-update|-u)\b/

export function findFiles(tree: FileTree, folder: string, check: Pick<CheckFile, 'steps'>): StepFiles {
  const buildsDependencies = commandsOf(check).some(({ run }) => BUILDS_DEPENDENCIES.test(run))
  const copy: CopyState = {
    tree,
    folder,
    buildsDependencies,
    files: new Map(),
    tooLarge: new Set(),
    visited: new Set(),
  }
  const named = pathsInSteps(check)
  const problems = named.flatMap((path) => copyNamed(copy, path))
  const charts = named.flatMap(({ path, release }) => {
    if (!release || !isChartAt(copy, path)) return []
    const { name, namespace } = release
    const values = release.values.filter((file) => copy.files.has(join('.', file)))
    return [{ chart: path, values, set: [], ...(name && { release: name }), ...(namespace && { namespace }) }]
  })
  return { files: Object.fromEntries(copy.files), charts, problems }
}

/** Finds the files that the steps of the Check in `checkPath` use. */
export const stepFiles =
  (tree: FileTree, checkPath: string): InputSource['find'] =>
  (check) =>
    findFiles(tree, parentOf(checkPath), check)
