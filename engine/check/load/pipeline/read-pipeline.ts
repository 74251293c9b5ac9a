/**
 * Reads what the scripts, Makefiles, CI workflows and Skaffold and Tilt files of a repository deploy. This is the entry point of this
 * folder.
 *
 * From the line `helm upgrade web charts/web -f values-prod.yaml --set image.tag=$TAG`, it learns that the chart is deployed, with which
 * values, and that one value is not known. Nothing is run. Where a value is not known, the result errs towards "may be deployed", so an
 * unknown variable matches any name.
 *
 * Whatever is not understood becomes a doubt of the command: a flag that `understood.ts` does not list, or an earlier step of the job
 * (`jobs.ts`) that may change the deployed files (`unknown-steps.ts`). A doubt turns an error into a warning only if the unknown could
 * repair that mistake, so each reader gives its doubts as narrow a `Reach` as it can.
 */
import { isLimitError, type Limit, newBudget } from '../../../std/budget.ts'
import { lazy } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import type { ImageBuild } from '../../model/applications/built-program.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { baseName, clean, parentOf } from '../../model/files/paths.ts'
import type { Pipeline } from '../../model/files/pipeline.ts'
import { ask, type Query } from '../../queries/store.ts'
import { excludesOf } from '../discovery/find.ts'
import { MANIFEST_NAME } from '../discovery/walk.ts'
import type { SourceOptions } from '../files/discovery-context.ts'
import { mentionsTool } from './commands.ts'
import { distinctCommands } from './distinct-commands.ts'
import { mentionsBuild } from './image-builds.ts'
import {
  type FoundPipelineFile,
  type FoundPipelineFiles,
  findPipelineFiles,
  repositoryRootOf,
} from './pipeline-files.ts'
import { type PipelineFile, readPipelineFile } from './read-file.ts'
import type { Reading } from './reading.ts'
import { CHECKOUT, checkoutPath, type Repository, textAt } from './repository.ts'
import { findTemplates } from './templates.ts'

const PIPELINE_STEPS: Limit = { what: 'steps to read all scripts, Makefiles and workflows', max: 1_000_000 }

type PipelineOptions = Pick<SourceOptions, 'config' | 'exclude'>

function repositoryOf(files: FileTree, root: string, found: FoundPipelineFiles): Repository {
  const inCheckout = (path: string): string => checkoutPath(files, root, path)
  const withFolders = (path: string): readonly string[] =>
    path.startsWith(`${CHECKOUT}/`) ? [path, ...withFolders(parentOf(path))] : []
  const sources = lazy(() => {
    const manifests = found.files.flatMap(({ path, isFixture }) => (isFixture ? [] : path))
    return unique([...manifests, ...found.charts, ...found.kustomizations].map(inCheckout).flatMap(withFolders))
  })
  return { files, root, sources, charts: found.charts.map(inCheckout), budget: newBudget(PIPELINE_STEPS) }
}

const namesTool = ({ type, text }: PipelineFile): boolean =>
  type === 'skaffold' ||
  type === 'tilt' ||
  mentionsTool(text) ||
  (/^(?:ci|terraform)$/.test(type) && /k8s[-:]|kubernetes/i.test(text))

const MAX_CALLED_NAMES = 200

/** The files that are wanted, and those that may call one of them with arguments or variables. */
function filesToRead(
  repository: Repository,
  pipelineFiles: readonly FoundPipelineFile[],
  isWanted: (file: PipelineFile) => boolean,
): readonly PipelineFile[] {
  const all = pipelineFiles.map((found): PipelineFile => {
    const path = checkoutPath(repository.files, repository.root, found.path)
    return { path, type: found.type, text: textAt(repository, path) }
  })
  const direct = new Set(all.filter(isWanted))
  const callsOf = ({ path, type }: PipelineFile): readonly string[] => {
    // A fragment such as `deploy.mk` is included by a Makefile, or named by `make -f`.
    if (type === 'make') return path.endsWith('.mk') ? ['include ', baseName(path)] : ['make ', '(MAKE)', '{MAKE}']
    return [baseName(/\/action\.ya?ml$/.test(path) ? parentOf(path) : path)]
  }
  const calls = unique([...direct].filter(({ type }) => /^(?:shell|make|ci)$/.test(type)).flatMap(callsOf)).slice(
    0,
    MAX_CALLED_NAMES,
  )
  return all.filter(
    (file) =>
      direct.has(file) ||
      (!/^(?:program|terraform)$/.test(file.type) && calls.some((call) => file.text.includes(call))),
  )
}

function readFiles(repository: Repository, files: readonly PipelineFile[], builds?: ImageBuild[]): readonly Reading[] {
  let steps = 0
  const fruitlessCalls = new Map<string, number>()
  const readings = files.map((file) => {
    const reading = readPipelineFile(repository, file, {
      fruitlessCalls,
      builds,
      isSkipped: steps > PIPELINE_STEPS.max,
    })
    steps += reading.repository.budget.spent
    return reading
  })
  // On its own, a fragment of a Makefile lacks its variables.
  const included = new Set(readings.flatMap((reading) => [...reading.included]))
  const isFragment = ({ path, type }: PipelineFile, at: number): boolean =>
    type === 'make' && included.has(path) && readings[at]!.included.size === 0
  return readings.filter((_, at) => !isFragment(files[at]!, at))
}

function templatesOf(repository: Repository, found: FoundPipelineFiles): Pipeline['templates'] {
  const { files, root } = repository
  const manifests = found.files.filter(({ path, chart, isFixture }) => !chart && !isFixture && MANIFEST_NAME.test(path))
  const paths = manifests.map(({ path }) => checkoutPath(files, root, path))
  try {
    return findTemplates(repository, paths)
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
    // The files are then checked as manifests.
    return []
  }
}

interface PipelineKey {
  readonly folders: readonly string[]
  readonly options: PipelineOptions
}

function computePipeline({ files }: { readonly files: FileTree }, { folders, options }: PipelineKey): Pipeline {
  const context = { files, options: { ...options, paths: folders }, config: options.config ?? DEFAULT_CONFIG }
  const parts = [...groupBy(folders, (folder) => repositoryRootOf(files, folder))].map(([root, inRoot]) => {
    const found = findPipelineFiles(files, root, inRoot, (folder) => excludesOf(context, folder))
    const repository = repositoryOf(files, root, found)
    const readings = readFiles(repository, filesToRead(repository, found.pipelineFiles, namesTool))
    return { readings, templates: templatesOf(repository, found) }
  })
  const readings = parts.flatMap((part) => part.readings)
  const distinct = <Item>(items: readonly Item[]): readonly Item[] => distinctBy(items, (item) => JSON.stringify(item))
  return {
    commands: distinctCommands(readings),
    createdObjects: distinct(readings.flatMap(({ createdObjects }) => createdObjects)),
    remoteInstalls: distinct(readings.flatMap(({ remoteInstalls }) => remoteInstalls)),
    templates: parts.flatMap(({ templates }) => templates),
  }
}

const PIPELINE: Query<{ readonly files: FileTree }, PipelineKey, Pipeline> = {
  name: 'pipeline',
  subjectOf: ({ folders }) => folders.join(' '),
  compute: computePipeline,
}

/** Reads the pipeline files in these folders, and those at the root of their git work trees. A path that is no folder is ignored. */
export function readPipeline(
  files: FileTree,
  roots: readonly string[],
  { config, exclude }: PipelineOptions = {},
): Pipeline {
  const folders = roots.map((path) => clean(files.normalize(path))).filter((path) => isFolder(files, path))
  return ask(files.queries, PIPELINE, { files }, { folders, options: { config, exclude } })
}

/** The images that these pipeline files of the repository at `root` build. */
export function readImageBuilds(
  files: FileTree,
  root: string,
  found: readonly FoundPipelineFile[],
): readonly ImageBuild[] {
  const repository: Repository = { files, root, sources: () => [], charts: [], budget: newBudget(PIPELINE_STEPS) }
  const builds: ImageBuild[] = []
  const mayBuild = ({ type, text }: PipelineFile): boolean => type === 'skaffold' || mentionsBuild(text)
  readFiles(repository, filesToRead(repository, found, mayBuild), builds)
  return builds
}
