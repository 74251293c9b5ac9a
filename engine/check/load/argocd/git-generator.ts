/**
 * The git generator of an Argo CD ApplicationSet. It produces one set of template parameters for each matching folder, or reads them
 * from each matching file.
 *
 * Upstream: github.com/argoproj/argo-cd/applicationset/generators/git.go
 */
import { isList, isMap, type JsonObject, jsonTextAt } from '../../../std/json-value.ts'
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { createFinding } from '../../findings/rule.ts'
import { isFile } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import {
  isFinding,
  isTrueAt,
  type LocatedField,
  locatedFile,
  locatedItemsAt,
  locationOfField,
  textOrEmptyAt,
} from './field.ts'
import { flattened, type GeneratorContext, rejectGenerator, type TemplateParameters } from './parameters.ts'
import { locateRepository } from './repositories.ts'
import { normalizedDnsName } from './templates.ts'
import {
  candidatesFor,
  fixedFolderOf,
  greedyMatcher,
  isGlob,
  nearestExistingPath,
  pathMatcher,
  TYPOS_ONLY,
} from './tree.ts'

/** The parameters that describe a matched folder or file, such as `path` and `path.basename`. */
function pathParameters(
  { isGoTemplate }: GeneratorContext,
  git: LocatedField,
  folder: string,
  file?: string,
): JsonObject {
  const prefix = textOrEmptyAt(git, 'pathParamPrefix')
  const segments = folder.split('/')
  const names = {
    basename: baseName(folder),
    basenameNormalized: normalizedDnsName(baseName(folder)),
    ...(file !== undefined && { filename: file, filenameNormalized: normalizedDnsName(file) }),
  }
  if (isGoTemplate) {
    const path = { path: folder, segments, ...names }
    return prefix ? { [prefix]: { path } } : { path }
  }
  const key = prefix ? `${prefix}.path` : 'path'
  const indexed = Object.fromEntries(segments.map((segment, index) => [`${key}[${index}]`, segment]))
  return { [key]: folder, ...flattened({ [key]: names }), ...indexed }
}

const withLiteralBraces = (pattern: string): string => pattern.replace(/(?<!\\)[{}]/g, '\\$&')

/** Go's `path.Match` has neither braces nor `**`, and only `^` negates a class. */
const folderMatcher = (pattern: string): ((path: string) => boolean) =>
  pathMatcher(withLiteralBraces(pattern).replace(/\*+/g, '*').replaceAll('[!', '[\\!'))

/** In a pathspec of git, `*` crosses folders, and the name of a folder selects all files in it. */
const pathspecMatcher = (pattern: string): ((path: string) => boolean) =>
  greedyMatcher(withLiteralBraces(pattern) + (isGlob(pattern) ? '' : '{,/*}'))

const NEW_GLOBBING = 'applicationsetcontroller.enable.new.git.file.globbing'

const usesNewGlobbing = ({ scope: { deployed, declared } }: GeneratorContext): boolean =>
  [deployed, declared]
    .flatMap(({ configMapsWithKey }) => configMapsWithKey(NEW_GLOBBING))
    .some(({ object }) => jsonTextAt(object, 'data', NEW_GLOBBING) === 'true')

/** `{a,b}` */
const BRACE_ALTERNATIVES = /\{[^{},]*,/

/** A pattern may match nothing yet. It is reported only if it has braces, or if a similar path exists, as `apps` does for `aps/*`. */
function unmatchedPatternFindings(
  { scope, title }: GeneratorContext,
  root: string,
  entry: LocatedField,
): readonly Finding[] {
  const pattern = textOrEmptyAt(entry, 'path')
  if (BRACE_ALTERNATIVES.test(pattern)) {
    const cause = { type: 'braces-in-pattern', applicationSet: title, pattern } as const
    return [createFinding(pathNotFoundRule, locationOfField(entry, 'path'), cause)]
  }
  const fixed = isGlob(pattern) ? fixedFolderOf(pattern) : pattern
  const nearest = nearestExistingPath(scope.context.files, root, fixed, TYPOS_ONLY)
  if (nearest === undefined || nearest === fixed) return []
  const intendedPattern = nearest + pattern.slice(fixed.length)
  const cause = { type: 'pattern-matches-nothing', applicationSet: title, pattern, intendedPattern } as const
  return [createFinding(pathNotFoundRule, locationOfField(entry, 'path'), cause)]
}

/** An exclusion beats every inclusion, wherever it is in the list. */
function selectPaths(
  generation: GeneratorContext,
  root: string,
  entries: readonly LocatedField[],
  find: (pattern: string) => readonly string[],
): readonly string[] {
  const included = new Set<string>()
  const excluded = new Set<string>()
  for (const entry of entries) {
    const isExclusion = isTrueAt(entry, 'exclude')
    const found = find(textOrEmptyAt(entry, 'path'))
    if (found.length === 0 && !isExclusion)
      generation.findings.push(...unmatchedPatternFindings(generation, root, entry))
    const paths = isExclusion ? excluded : included
    for (const path of found) paths.add(path)
  }
  return [...included].filter((path) => !excluded.has(path)).sort()
}

function parametersInFile(
  generation: GeneratorContext,
  git: LocatedField,
  root: string,
  path: string,
): readonly TemplateParameters[] {
  const file = locatedFile(generation.scope.context.files, join(root, path))
  if (isFinding(file)) {
    generation.findings.push(file)
    return []
  }
  return (isList(file.value) ? locatedItemsAt(file) : [file]).flatMap((origin): readonly TemplateParameters[] => {
    const { value = {} } = origin
    if (!isMap(value)) return rejectGenerator(generation, origin, { type: 'git-file-not-mapping' })
    const paths = pathParameters(generation, git, parentOf(path), baseName(path))
    return [{ values: { ...(generation.isGoTemplate ? value : flattened(value)), ...paths }, origins: [origin] }]
  })
}

export function gitParameters(generation: GeneratorContext, git: LocatedField): readonly TemplateParameters[] {
  const { files } = generation.scope.context
  const root = locateRepository(generation, git, 'revision')
  if (isFinding(root)) {
    generation.findings.push(root)
    return []
  }
  // Argo CD skips hidden folders.
  const findFolders = (pattern: string): readonly string[] =>
    candidatesFor(files, root, pattern, pattern.split('/').length)
      .flatMap(({ path, isFolder }) => (isFolder && !/(^|\/)\./.test(path) ? [path] : []))
      .filter(folderMatcher(pattern))
  const findFiles = (pattern: string): readonly string[] => {
    const matches = usesNewGlobbing(generation)
      ? pathMatcher(pattern.replaceAll('**/', '{,**/}'))
      : pathspecMatcher(pattern)
    return candidatesFor(files, root, pattern.replace('{', '*')).flatMap(({ path }) =>
      matches(path) && isFile(files, join(root, path)) ? [path] : [],
    )
  }
  const folders = locatedItemsAt(git, 'directories')
  const patterns = locatedItemsAt(git, 'files')
  if (folders.length > 0)
    return selectPaths(generation, root, folders, findFolders).map((folder) => ({
      values: pathParameters(generation, git, folder),
      origins: [],
    }))
  if (patterns.length === 0) return rejectGenerator(generation, git, { type: 'git-without-paths' })
  const paths = selectPaths(generation, root, patterns, (pattern) => findFiles(pattern.replace(/^\.\/|\/$/g, '')))
  return paths.flatMap((path) => parametersInFile(generation, git, root, path))
}
