/** `kubefold init --check`: chooses an application and a file for its first Check, writes it, and says what to do next. */

import { existsSync, lstatSync, readdirSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path'
import { loadSources } from '../../engine/check/load/discovery/discover.ts'
import { builtImageFinder } from '../../engine/check/load/files/built-images.ts'
import { restrictedFiles, workTreeOf } from '../../engine/check/load/files/read-gate.ts'
import { loadEnvironment } from '../../engine/check/load/revision.ts'
import type { Application } from '../../engine/check/model/applications/application.ts'
import type { SourceConfig } from '../../engine/check/model/applications/config.ts'
import { isFolder } from '../../engine/check/model/files/file-tree.ts'
import {
  checkNameFrom,
  rankApplications,
  sourcesOf,
  withConvertedPaths,
} from '../../engine/check/starter-check/sources.ts'
import { generateStarter, starterNotes } from '../../engine/check/starter-check/starter-check.ts'
import { unique } from '../../engine/std/lists.ts'
import { isWithin } from '../../engine/std/paths.ts'
import { counted } from '../../engine/std/plural.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import { EXIT, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { configLoader } from '../check/config.ts'
import { findConfig } from '../check/find-config.ts'
import { diskFiles } from '../disk/files.ts'
import { writeOutputs } from '../disk/write-output.ts'
import { cacheFolder } from '../fetch/cache.ts'
import { withCache } from '../fetch/mount.ts'

/** kubectl does not read subfolders by default, Helm renders only `templates`, and kustomize reads only what is listed. */
const CHECKS_FOLDER = 'checks'

const MAX_LISTED_APPLICATIONS = 5

const contains = (folder: string, path: string): boolean =>
  isWithin(diskFiles.realPath(path), diskFiles.realPath(folder))
const folderOf = (path: string): string => (isFolder(diskFiles, path) ? path : dirname(path))
const workTreeAt = (path: string): string | undefined => workTreeOf(diskFiles, diskFiles.realPath(path))
const pathFrom = (folder: string, path: string): string => relative(folder, path).split(sep).join('/') || '.'

/** A path that starts with `-` would be read as a flag. */
const pathWord = (path: string): string => shellWord(path.startsWith('-') ? `./${path}` : path)

/** The folder that gets `checks`. It is outside the application if the given path or the working directory allows that. */
function baseFolderOf(given: string, application: Application): string {
  const own = folderOf(application.path)
  if (!contains(own, given)) return folderOf(given)
  const isSameProject = workTreeAt('.') === workTreeAt(own) && findConfig(['.']) === findConfig([own])
  return contains('.', own) && isSameProject ? '.' : own
}

function checkNameOf(base: string, { path }: Application): string {
  const fromBase = relative(base, path) || basename(resolve(path))
  const stem = isFolder(diskFiles, path) ? fromBase : fromBase.slice(0, fromBase.length - extname(fromBase).length)
  return checkNameFrom(stem)
}

export const relativeSource = (folder: string, source: SourceConfig): SourceConfig =>
  withConvertedPaths(source, (path) => pathFrom(folder, path))

function otherApplicationNotes([chosen, ...others]: readonly Application[]): readonly string[] {
  const paths = unique(others.map(({ path }) => path)).filter((path) => path !== chosen!.path)
  if (paths.length === 0) return []
  const unlisted = paths.length - MAX_LISTED_APPLICATIONS
  return [
    'This is the largest application. For another, run:',
    ...paths.slice(0, MAX_LISTED_APPLICATIONS).map((path) => `  kubefold init --check ${pathWord(path)}`),
    ...(unlisted > 0 ? [`  and likewise for ${counted(unlisted, 'more application')}`] : []),
  ]
}

function placeNotes(file: string, { type, path }: Application): readonly string[] {
  if (type === 'kustomize' || !isFolder(diskFiles, path) || !contains(path, file)) return []
  return type === 'helm'
    ? [`To keep it out of the packaged chart, add ${CHECKS_FOLDER}/ to .helmignore.`]
    : ['If you deploy this folder with its subfolders, as `kubectl apply -R` and Flux do, move the Check out of it.']
}

const CONFIG_TEXT = `# This file marks the root of the project, so that the Checks in ${CHECKS_FOLDER}/ may read the files in this folder.
# To replace it with a Config for your manifests, run: kubefold init --force
`

/** A folder that the user has not named, and that holds other folders too, may be one of downloads or of unrelated projects. */
function isProjectFolder(base: string, given: string | undefined, { path }: Application): boolean {
  if (contains(base, homedir()) || contains(base, tmpdir())) return false
  const isOwn = (name: string): boolean => name === CHECKS_FOLDER || contains(join(base, name), path)
  return (
    (given !== undefined && contains(given, base)) ||
    readdirSync(base).every((name) => isOwn(name) || !isFolder(diskFiles, join(base, name)))
  )
}

/**
 * The path of the Config to write with the Check, if it needs one. Outside a git work tree, a Check may read only its own folder and that
 * of the Config. A Config opens its folder to every later check below it.
 */
function missingConfig(base: string, given: string | undefined, application: Application): string | undefined {
  const hasConfig = [base, application.path].some((path) => findConfig([path]) !== undefined)
  if (hasConfig || workTreeAt(base) !== undefined || !isProjectFolder(base, given, application)) return undefined
  const config = join(base, 'kubefold.yaml')
  return lstatSync(config, { throwIfNoEntry: false }) ? undefined : config
}

/** `--fix` writes only within the paths given. */
function nextCommand(file: string, { path }: Application, base: string): string {
  const configFile = findConfig([file])
  const isReadable = !restrictedFiles(diskFiles, { paths: [file, path], configFile }).refusal?.(base)
  return `kubefold check ${pathWord(file)} ${pathWord(path)}${isReadable ? '' : ` --allow-path ${pathWord(base)}`}`
}

export async function initCheck(args: ParsedArgs): Promise<number> {
  const [given = '.'] = args.positionals
  if (!diskFiles.stat(given)) throw new UsageError(`there is no file or folder "${given}"`)
  const configFile = findConfig([given])
  const files = withCache(restrictedFiles(diskFiles, { paths: [given], configFile }), cacheFolder(args.text('cache')))
  const config = (await configLoader(configFile))(files)
  const { applications } = loadSources(files, { paths: [given], config, skipsCiValues: true })
  const ranked = rankApplications(files, applications)
  const [application] = ranked
  if (!application)
    throw new UsageError(
      `"${given}" has no workload in manifests, a kustomization or a chart. Files that already hold a Check do not count. To see what was found, run: kubefold check ${pathWord(given)}`,
    )
  const base = baseFolderOf(given, application)
  const name = checkNameOf(base, application)
  const file = join(base, CHECKS_FOLDER, `${name}.yaml`)
  if (!args.isSet('stdout') && !args.isSet('force') && existsSync(file))
    throw new UsageError(`${file} already exists. Use --force to overwrite it, or --stdout to print the new one.`)
  const sources = sourcesOf(files, application, applications, config.sources ?? []).map((source) =>
    relativeSource(dirname(file), source),
  )
  const { environment } = loadEnvironment(files, config, undefined)
  const builtImages = builtImageFinder(files)(application.path)
  const starter = generateStarter({ files, file, name, sources, environment, builtImages })
  const notes = [...starterNotes(starter), ...otherApplicationNotes(ranked)]
  if (args.isSet('stdout')) {
    console.log(starter.text.trimEnd())
    console.error([`Its paths are relative to ${dirname(file)}.`, ...notes].join('\n'))
    return EXIT.ok
  }
  const newConfig = missingConfig(base, args.positionals[0], application)
  writeOutputs([
    { path: file, contents: starter.text },
    ...(newConfig ? [{ path: newConfig, contents: CONFIG_TEXT }] : []),
  ])
  const configNotes = newConfig
    ? [`Also wrote ${newConfig}. Outside a git work tree, it lets Checks read the files in its folder.`]
    : []
  const summary = `Wrote ${file}, a Check for "${application.path}". Its comments say what to edit.`
  console.log(
    [
      summary,
      ...configNotes,
      ...placeNotes(file, application),
      ...notes,
      `Run it: ${nextCommand(file, application, base)}`,
    ].join('\n'),
  )
  return EXIT.ok
}
