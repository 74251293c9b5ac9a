/**
 * Finds the folder that the `repoURL` of an Argo CD source refers to: the repository that is being checked, or the local copy of a remote
 * one.
 *
 * The `RenderScope` has the rest of the input, and collects guesses.
 */
import { LIST_GENERATION, memoize } from '../../../std/cache.ts'
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { isFile } from '../../model/files/file-tree.ts'
import { parentOf } from '../../model/files/paths.ts'
import type { GitSource, RemoteSource } from '../../model/files/remote-source.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { locateRemote } from '../files/remote-copies.ts'
import {
  guessRevision,
  guessThisRepository,
  isKnownAsThisRepository,
  looksLikeBranch,
  looksLikeThisRepository,
  pathInSource,
  repositoryKey,
} from '../gitops/repository.ts'
import type { RenderScope } from '../gitops/tool.ts'
import { fieldPlace, type LocatedField, locatedAt, locatedItemsAt, locatedManifest, textOrEmptyAt } from './field.ts'
import { fixedFolderOf, isGlob, nearestExistingPath, TYPOS_ONLY } from './tree.ts'

/** The inputs for rendering one Application or ApplicationSet, and the assumptions that were made on the way. */
export interface ArgoContext {
  readonly scope: RenderScope
  /** `Application argocd/web` */
  readonly title: string
  readonly assumptions: Assumption[]
}

export const isApplicationOrSet = (manifest: Manifest): boolean =>
  /^Application(Set)?$/.test(kindOf(manifest)) && groupOf(manifest) === 'argoproj.io'

/** The `repoURL` of an Application that kubefold makes up itself, to install a chart of the checked repository. */
export const THIS_REPOSITORY = '<this repository>'

/** The sources of an Application: `sourceHydrator.drySource` if it is set, or else `sources`, or else `source`. */
export function sourcesOf(application: LocatedField): readonly LocatedField[] {
  const spec = locatedAt(application, 'spec')
  const choices = [
    [locatedAt(spec, 'sourceHydrator', 'drySource')],
    locatedItemsAt(spec, 'sources'),
    [locatedAt(spec, 'source')],
  ]
  return choices.find(([first]) => first?.value !== undefined) ?? []
}

/** A path that a GitOps object expects in a repository. */
interface PathReference {
  readonly repository: string
  readonly path: string
  readonly isFile?: true
}

const repositoryOf = (source: LocatedField): string => repositoryKey(textOrEmptyAt(source, 'repoURL'))

function generatorPathReferences(generator: LocatedField): readonly PathReference[] {
  const git = locatedAt(generator, 'git')
  const patterns = ['directories', 'files']
    .flatMap((key) => locatedItemsAt(git, key))
    .map((entry) => textOrEmptyAt(entry, 'path'))
  const nested = ['matrix', 'merge'].flatMap((key) => locatedItemsAt(generator, key, 'generators'))
  return [
    ...patterns.map((pattern) => ({
      repository: repositoryOf(git),
      path: fixedFolderOf(pattern.replaceAll('{{', '*')),
    })),
    ...nested.flatMap(generatorPathReferences),
  ]
}

/**
 * The paths that an Application or an ApplicationSet expects: its folders, values files in other sources, and patterns of git generators.
 */
const pathReferencesOf = memoize((gitOpsObject: Manifest): readonly PathReference[] => {
  const sources = sourcesOf(locatedManifest(gitOpsObject))
  const valueFiles = sources
    .flatMap((source) => locatedItemsAt(source, 'helm', 'valueFiles'))
    .map((entry) => textOrEmptyAt(entry))
  const ofSource = (source: LocatedField): readonly PathReference[] => {
    const repository = repositoryOf(source)
    const prefix = `$${textOrEmptyAt(source, 'ref')}/`
    const referenced = valueFiles.filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length))
    return [
      { repository, path: textOrEmptyAt(source, 'path') },
      ...referenced.map(
        (path): PathReference =>
          isGlob(path) ? { repository, path: fixedFolderOf(path) } : { repository, path, isFile: true },
      ),
    ]
  }
  const uses = [
    ...sources.flatMap(ofSource),
    ...locatedItemsAt(locatedManifest(gitOpsObject), 'spec', 'generators').flatMap(generatorPathReferences),
  ]
  return uses.filter(({ path }) => path !== '')
}, LIST_GENERATION)

/** How many distinct paths are enough to judge a repository. The limit keeps an input with thousands of Applications fast. */
const SAMPLED_PATHS = 40

function sampledPaths(scope: RenderScope, repository: string): readonly PathReference[] {
  const lists = ['Application', 'ApplicationSet'].flatMap((kind) => [
    scope.deployed.ofKind(kind),
    scope.declared.ofKind(kind),
  ])
  const byPath = new Map<string, PathReference>()
  for (const gitOpsObjects of lists)
    for (const gitOpsObject of gitOpsObjects)
      for (const use of pathReferencesOf(gitOpsObject)) {
        if (use.repository === repository) byPath.set(use.path, use)
        if (byPath.size === SAMPLED_PATHS) return [...byPath.values()]
      }
  return [...byPath.values()]
}

/** Whether the paths that the input uses with a URL suggest that it is the checked repository. A sample of them is enough. */
function looksLocal(scope: RenderScope, url: string): boolean {
  const { root, context } = scope
  const sample = sampledPaths(scope, repositoryKey(url))
  const hasAllFiles = sample.every((use) => use.isFile && isFile(context.files, pathInSource(root, use.path)))
  // A typing error in a nested path, such as apps/wbe, must not make the repository look like another one.
  const corrected = (path: string): string =>
    (path.includes('/') && nearestExistingPath(context.files, root, path, TYPOS_ONLY)) || path
  const folders = sample.map((use) => corrected(use.isFile ? parentOf(use.path) : use.path))
  return (sample.length > 0 && hasAllFiles) || looksLikeThisRepository(scope, url, folders)
}

/** `1.2.*`, `^1.2`, `>=1.0, <2.0` or `1.x`. Argo CD resolves such a revision to the highest tag that matches. */
const isSemverRange = (revision: string): boolean => /[*^~<>=|, ]|^v?\d+(\.\d+)?\.[xX]/.test(revision)

/** Whether `chart` says what to download. An `oci://` URL is the whole address, and Argo CD ignores a `chart` beside it. */
export const isChartSource = (source: LocatedField): boolean =>
  textOrEmptyAt(source, 'chart') !== '' && !textOrEmptyAt(source, 'repoURL').startsWith('oci://')

function gitRevisionOf(
  revision: string | undefined,
  tagPrefix: string,
): Pick<GitSource, 'ref' | 'semver' | 'tagPrefix'> {
  if (revision === undefined) return {}
  if (isSemverRange(revision)) return { semver: revision, ...(tagPrefix && { tagPrefix }) }
  const isVersion = /^v?\d+(\.\d+){0,2}([-+].+)?$/.test(revision)
  return { ref: isVersion ? tagPrefix + revision : revision }
}

function remoteOfArgoSource(source: LocatedField, revision: string): RemoteSource {
  const url = textOrEmptyAt(source, 'repoURL')
  const given = revision === '' || revision === 'HEAD' ? undefined : revision
  if (isChartSource(source)) {
    // Argo CD writes the OCI registry of a chart without a scheme.
    const repository = url.includes('://') ? url : `oci://${url}`
    return { type: 'chart', repository, name: textOrEmptyAt(source, 'chart'), version: given }
  }
  if (!url.startsWith('oci://'))
    return { type: 'git', url, ...gitRevisionOf(given, textOrEmptyAt(source, 'tagPrefix')), includesSubmodules: true }
  if (revision.startsWith('sha256:')) return { type: 'oci', url, digest: given }
  return isSemverRange(revision) ? { type: 'oci', url, semver: given } : { type: 'oci', url, tag: given }
}

/** A scope whose guesses explain a missing path only if its source has this repository, or this revision. */
function limitedTo(scope: RenderScope, field: 'repository' | 'revision', value: string): RenderScope {
  const isInOtherSource = (finding: Finding): boolean => {
    const cause = causeUnder(pathNotFoundRule, finding)
    return cause?.type === 'not-in-argo-source' && cause[field] !== value
  }
  const addGuess = (guess: Guess): void =>
    scope.addGuess({ ...guess, mayCause: (finding) => !isInOtherSource(finding) && guess.mayCause?.(finding) === true })
  return { ...scope, addGuess }
}

/** The root of the repository of a source or a git generator. For a `chart`, the folder of that chart. */
export function locateRepository(
  { scope, title }: ArgoContext,
  source: LocatedField,
  revisionKey = 'targetRevision',
): string | Finding {
  const url = textOrEmptyAt(source, 'repoURL')
  const revision = textOrEmptyAt(source, revisionKey)
  const remote = remoteOfArgoSource(source, revision)
  // Undefined if neither the git remotes nor the Config say whether the URL is the checked repository. It is then guessed.
  const isThisRepository = url === THIS_REPOSITORY || isKnownAsThisRepository(scope, url)
  if (remote.type !== 'git' || !(isThisRepository ?? looksLocal(scope, url)))
    return locateRemote(
      scope.context.files,
      remote,
      fieldPlace(source, isChartSource(source) ? 'chart' : 'repoURL'),
      title,
    )
  if (!isThisRepository)
    guessThisRepository(limitedTo(scope, 'repository', repositoryKey(url)), url, fieldPlace(source, 'repoURL'))
  const used = { name: revision, isBranch: looksLikeBranch(revision), place: fieldPlace(source, revisionKey) }
  guessRevision(limitedTo(scope, 'revision', revision), `${title} (${revision})`, used)
  return scope.root
}
