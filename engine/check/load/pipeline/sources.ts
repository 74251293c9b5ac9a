/** Looks up the paths of a source that a command names, and records the command. */

import { spend } from '../../../std/budget.ts'
import { isWithin } from '../../../std/paths.ts'
import { baseName, join, parentOf, segmentsOf } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import { type Doubt, ONLY_IMAGES, ONLY_NAMESPACE, ONLY_VALUES, type Reach } from '../../model/findings/doubt.ts'
import { isGitIgnored } from '../files/exclusions.ts'
import { isChart, kustomizationFile } from '../files/source-folders.ts'
import { earlierChanges, noteUnknownStep } from './jobs.ts'

import {
  type Call,
  IN_UNCALLED_FUNCTION,
  KNOWN_BY_INPUTS,
  MAY_BE_MEANT_TO_FAIL,
  type NamedSource,
  ON_UNKNOWN_BRANCH,
  placeOf,
  REPLACES_IMAGES,
  withDoubt,
} from './reading.ts'
import { exists, expandGlob, isFolderAt, isGlob, type Repository, resolvePath, treePath } from './repository.ts'
import { splitSetFlags } from './set-arguments.ts'
import {
  asGlob,
  hasUnknown,
  isEnvironmentName,
  knownName,
  overridable,
  replaceUnknowns,
  unknown,
  unknownNamesIn,
  withDefaults,
} from './unknowns.ts'

type PathType = SourceCommand['type'] | 'values'

function isOfType(repository: Repository, type: PathType, path: string, isPattern: boolean): boolean {
  const { files } = repository
  if (type === 'helm') return path.endsWith('.tgz') || isChart(files, treePath(repository, path))
  if (type === 'kustomize') return kustomizationFile(files, treePath(repository, path)) !== undefined
  if (isFolderAt(repository, path)) return type === 'manifests'
  return !isPattern || /\.(?:ya?ml|json|tpl|tmpl|template)\b/.test(baseName(path))
}

/**
 * A default at the start of a path is a folder, and is taken as it is, apart from the name of an environment in it: a user who overrides
 * `overlays/dev` names `overlays/prod`.
 */
function withLeadingDefault(path: string): string {
  return replaceUnknowns(path, (name, fallback, offset) => {
    if (fallback === '' || isEnvironmentName(fallback) || (offset > 0 && !fallback.includes('/'))) return undefined
    const tokens = fallback.split(/([-_./])/)
    const at = tokens.findLastIndex(isEnvironmentName)
    return at < 0 ? fallback : tokens.with(at, overridable(`${name}_environment`, tokens[at]!)).join('')
  })
}

export function pathsOf(
  repository: Repository,
  { origin }: NamedSource,
  type: PathType,
  path: string,
): readonly string[] {
  const accepts = (found: string): boolean => isOfType(repository, type, found, /[*\uE000]/.test(path))
  const pattern = withLeadingDefault(path)
  const byDefault = { ...origin, folder: withDefaults(origin.folder) }
  const hasDefaults = withDefaults(pattern) !== pattern || byDefault.folder !== origin.folder
  if (!hasDefaults || hasUnknown(withDefaults(pattern))) return resolvePath(repository, origin, pattern, accepts)
  const matches = expandGlob(repository, join(withLeadingDefault(origin.folder), pattern)).filter(accepts)
  return matches.length > 0 ? matches : resolvePath(repository, byDefault, withDefaults(pattern), accepts)
}

/** The values that the unknowns of a pattern have in a path that it matches. Names are compared from the end. */
function bindingsOf(pattern: string, path: string): ReadonlyMap<string, string> {
  const bindings = new Map<string, string>()
  const names = segmentsOf(path)
  const segments = segmentsOf(replaceUnknowns(pattern, (name) => unknown(name)))
  for (const [index, segment] of segments.entries()) {
    const at = names.length - segments.length + index
    const [variable] = unknownNamesIn(segment)
    const [before = '', after = '', more] = asGlob(segment).split('*')
    const name = names[at] ?? ''
    if (variable === undefined || more !== undefined || !name.startsWith(before) || !name.endsWith(after)) continue
    const isFolder = index === 0 && before + after === '' && withDefaults(pattern).startsWith('\uE000')
    const value = isFolder
      ? `/${names.slice(0, at + 1).join('/')}`
      : name.slice(before.length, name.length - after.length)
    bindings.set(variable, value)
  }
  return bindings
}

function withBindings(source: NamedSource, bindings: ReadonlyMap<string, string>): NamedSource {
  const bind = (text: string): string => replaceUnknowns(text, (name) => bindings.get(name))
  const bindPath = (path: string): string => bind(withLeadingDefault(path))
  const { origin, path, namespace, release, values, set, variables = {} } = source
  return {
    ...source,
    origin: { ...origin, folder: bind(origin.folder) },
    path: bindPath(path),
    namespace: namespace && bind(namespace),
    release: release && bind(release),
    values: values?.map(bindPath),
    set: set?.map((flag) => ({ ...flag, argument: bind(flag.argument) })),
    variables: Object.fromEntries(Object.entries(variables).filter(([name]) => !bindings.has(name))),
  }
}

/** One source for each way to give the unknowns in its paths the name of an existing file. `at` counts the path, then the values files. */
function variantsOf(repository: Repository, source: NamedSource, at = 0): readonly NamedSource[] {
  const { values = [], origin } = source
  const path = [source.path, ...values][at]
  if (path === undefined) return [source]
  const pattern = withLeadingDefault(path.startsWith('\uE000') ? path : join(origin.folder, path))
  const matches = hasUnknown(pattern) ? pathsOf(repository, source, at === 0 ? source.type : 'values', path) : []
  if (matches.length === 0) return variantsOf(repository, source, at + 1)
  spend(repository.budget, matches.length * (4 + values.length))
  // `$ROOT/k8s` with one match is no guess.
  const isOnlyRootUnknown = matches.length === 1 && !hasUnknown(pattern.replace(/^\/?\uE000\w*\uE001\uE002\//, ''))
  return matches.flatMap((match) => {
    const bound = withBindings(source, bindingsOf(pattern, match))
    const isGuess = source.isGuess || (!isOnlyRootUnknown && match !== join(origin.folder, withDefaults(pattern)))
    const chosen = at === 0 ? { path: match } : { values: bound.values!.with(at - 1, match) }
    return variantsOf(repository, { ...bound, ...chosen, isGuess }, at + 1)
  })
}

/**
 * For a path that names no source of its type: whether that is all there is to it. A loop over a folder also meets its README, and a
 * Secret is kept out of the repository on purpose. Any other missing path may be made from a source.
 */
function namesNoSource(repository: Repository, { origin, path, type }: NamedSource): boolean {
  const file = join(origin.folder, withDefaults(path))
  if (type !== 'manifests') return exists(repository, file) && (type === 'helm' || !isFolderAt(repository, file))
  return !hasUnknown(file) && /secret|credential/i.test(baseName(file)) && isFolderAt(repository, parentOf(file))
}

/** The path of a values file that should be in the repository, judging by its folder. */
function missingValuesFile(
  { reading: { repository }, job }: Call,
  { origin }: NamedSource,
  path: string,
): readonly string[] {
  const file = join(origin.folder, path)
  if (
    hasUnknown(path + origin.folder) ||
    isGlob(file) ||
    !/\.ya?ml$/.test(file) ||
    !isFolderAt(repository, parentOf(file))
  )
    return []
  // An earlier step may create the file.
  if (job.changes.some((change) => isWithin(file, change.path))) return []
  const inTree = treePath(repository, file)
  return isGitIgnored(repository.files, parentOf(inTree), baseName(inTree)) ? [] : [inTree]
}

const isUnknownName = (name: string | undefined): boolean => name !== undefined && knownName(name) === undefined

/**
 * Which errors a doubt about the surroundings of a command affects. Undefined stands for all that the command deploys.
 *
 * - An unknown condition affects all errors if the command passes values or variables, and otherwise those that depend on its namespace.
 * - A tolerated failure, as with `|| true`, affects the errors that can fail the command, but not a broken reference.
 * - If Skaffold replaces the images, that affects the errors that depend on an image.
 */
function reachOf(reason: string, { type, values = [], set = [], variables = {} }: NamedSource): Reach | undefined {
  switch (reason) {
    case ON_UNKNOWN_BRANCH:
    case IN_UNCALLED_FUNCTION:
      // A condition changes no file, but it may rule out the settings with which the command was read.
      return values.length + set.length + Object.keys(variables).length === 0 ? ONLY_NAMESPACE : undefined
    case MAY_BE_MEANT_TO_FAIL:
      return { only: 'exit-status' }
    case REPLACES_IMAGES:
      return ONLY_IMAGES
    case KNOWN_BY_INPUTS:
      return type === 'helm' ? undefined : ONLY_VALUES
    default:
      return undefined
  }
}

/** `paths` are the source and its values files, as they were found. */
function doubtsOf(
  call: Call,
  source: NamedSource,
  paths: readonly string[],
  hasUnknownValues: boolean,
): readonly Doubt[] {
  const { place, type, namespace, release, isGuess, doubts = [] } = source
  const doubt = (reason: string, reach?: Reach): Doubt => ({ about: 'content', reason, place, ...(reach && { reach }) })
  const all = [
    ...doubts,
    ...call.doubtReasons.map((reason) => doubt(reason, reachOf(reason, source))),
    ...(isGuess ? [doubt('the command may name other files than these')] : []),
    ...(isUnknownName(namespace) ? [doubt('the namespace is not known', ONLY_NAMESPACE)] : []),
    ...(isUnknownName(release)
      ? [doubt('the name of the release is not known', { ...ONLY_VALUES, isReleaseName: true })]
      : []),
    ...(hasUnknownValues ? [doubt('some values of the release are not known')] : []),
    ...earlierChanges(call, type, paths),
  ]
  return all.reduce<{ readonly doubts: readonly Doubt[] }>(withDoubt, { doubts: [] }).doubts
}

function commandOf(call: Call, source: NamedSource): SourceCommand {
  const { repository } = call.reading
  const { place, name, type, values = [], variables = {} } = source
  const paths = pathsOf(repository, source, type, source.path)
  const valuesFiles = values.map((path) => pathsOf(repository, source, 'values', path))
  const flags = splitSetFlags(source.set ?? [])
  const namespace = knownName(source.namespace)
  const release = knownName(source.release)
  const hasUnknownValues =
    flags.hasUnknownValues || source.hasUnknownValues === true || valuesFiles.some(({ length }) => length !== 1)
  const missingValues = values.flatMap((path, at) =>
    valuesFiles[at]!.length === 0 ? missingValuesFile(call, source, path) : [],
  )
  const doubts = doubtsOf(call, source, [...paths, ...valuesFiles.flat()], hasUnknownValues)
  return {
    place,
    name,
    type,
    paths: paths.map((path) => treePath(repository, path)),
    hasUnknownPath: paths.length === 0 && !namesNoSource(repository, source),
    isGuess: source.isGuess === true,
    isRecursive: source.isRecursive === true,
    isDryRun: source.isDryRun === true,
    isEdited: source.isEdited === true,
    ...(doubts.length > 0 && { doubts }),
    ...(namespace && { namespace }),
    ...(namespace && source.requiresNamespace && { requiresNamespace: true }),
    ...(missingValues.length > 0 && { missingValues }),
    ...(release && { release }),
    values: valuesFiles.flatMap((found) => (found.length === 1 ? treePath(repository, found[0]!) : [])),
    ...flags,
    hasUnknownValues,
    variables,
  }
}

export function recordSource(call: Call, source: NamedSource): void {
  const { repository, commands } = call.reading
  spend(repository.budget, 8 + (source.set?.length ?? 0))
  const all = variantsOf(repository, source).map((variant) => commandOf(call, variant))
  for (const command of all) if (command.paths.length > 0 || command.hasUnknownPath) commands.push(command)
}

const DEPLOYING_TEXT: readonly (readonly [type: SourceCommand['type'], name: string, words: RegExp])[] = [
  ['manifests', 'kubectl apply', /kubectl\b.{0,200}\b(?:apply|create|replace)\b|rawYaml|k8s_yaml|manifests:/i],
  ['kustomize', 'kustomize build', /kustomize\b|kubectl\b.{0,200} -k\b/i],
  ['helm', 'helm upgrade', /helm\b.{0,200}\b(?:install|upgrade|template)\b|\bhelm(?:_resource)?[(:]/i],
]

/** Text that cannot be read may deploy any source of the tools that it names. */
export function recordUnreadable(call: Call, text: string): void {
  noteUnknownStep(call, 'a part of the script could not be read')
  const flags = { hasUnknownPath: true, isGuess: false, isRecursive: false, isDryRun: false, isEdited: false }
  const values = { values: [], set: [], unknownKeys: [], hasUnknownValues: true, variables: {} }
  for (const [type, name, words] of DEPLOYING_TEXT)
    if (words.test(text))
      call.reading.commands.push({ place: placeOf(call), name, type, paths: [], ...flags, ...values })
}
