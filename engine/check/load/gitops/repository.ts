/**
 * Decides whether the git URL in a Flux or Argo CD object names the repository that is being checked, and records it if that is a guess.
 *
 * The clone is the git work tree that holds the checked files. The `mayCause` of a guess selects the findings that a wrong guess would
 * explain. With `isConfirmedByBase`, the guess counts as a fact if the old revision of `--base` makes it too and has no such finding.
 */
import { memoize } from '../../../std/cache.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { isFolder } from '../../model/files/file-tree.ts'
import { baseName, clean, join } from '../../model/files/paths.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { KnownObjects, RenderScope } from './tool.ts'

/** `github.com/acme/deploy` for every spelling of that repository's URL. */
export const repositoryKey = (url: string): string =>
  url
    .trim()
    .toLowerCase()
    .replace(/^[a-z+]+:\/\//, '') // the scheme: https://
    .replace(/^[^/]*@/, '') // the user: git@
    .replace(/^([^/:]+)(:\d+(?=\/))?[:/]+/, '$1/') // a port, or the colon of github.com:acme
    .replace(/(\.git)?\/*$/, '')

/** A path in a source, as a path of the checked repository. It cannot leave the root. */
export const pathInSource = (root: string, path: string): string => join(root, `.${clean(`/${path}`)}`)

const remoteKeys = ({ context: { files }, root }: RenderScope): readonly string[] =>
  (files.gitRemotes?.(root) ?? []).map(repositoryKey)

/** The repositories that a GitRepository, an Application or the template of an ApplicationSet names. */
const repositoriesOf = memoize(({ object }: Manifest): readonly string[] => {
  const spec = jsonAtPath(object, 'spec', 'template', 'spec') ?? object.spec
  const sources = [jsonAtPath(spec, 'source'), jsonAtPath(spec, 'sources')].flat()
  const urls = [jsonAtPath(spec, 'url'), ...sources.map((source) => jsonAtPath(source, 'repoURL'))]
  return urls.filter((url) => typeof url === 'string').map(repositoryKey)
})

/** Whether one of the objects names the repository that has this `repositoryKey`. */
export const namesRepositoryAmong = (objectsOfKind: KnownObjects['ofKind'], key: string): boolean =>
  ['GitRepository', 'Application', 'ApplicationSet'].some((kind) =>
    objectsOfKind(kind).some((manifest) => repositoriesOf(manifest).includes(key)),
  )

/**
 * If the input calls this repository by a remote of the clone, a git URL with another name is another repository. A mirror or a fork keeps
 * the name, and an OCI artifact of any name may be built from this repository.
 */
function isOtherRepository(scope: RenderScope, url: string): boolean {
  const remotes = remoteKeys(scope)
  const name = baseName(repositoryKey(url))
  if (url.startsWith('oci://') || remotes.length === 0 || remotes.some((remote) => baseName(remote) === name))
    return false
  // A URL with a placeholder, such as https://github.com/${ORG}/${REPO}, may still be the remote.
  if (/[${<]/.test(url)) return false
  return remotes.some((key) => scope.deployed.namesRepository(key) || scope.declared.namesRepository(key))
}

/** Whether the URL names this repository, according to the remotes of the clone and the Config. Undefined if neither decides it. */
export function isKnownAsThisRepository(scope: RenderScope, url: string): boolean | undefined {
  const key = repositoryKey(url)
  if (remoteKeys(scope).includes(key)) return true
  const statedUrls = scope.context.config.gitops?.repositoryUrls
  if (statedUrls) return statedUrls.some((stated) => repositoryKey(stated) === key)
  return isOtherRepository(scope, url) ? false : undefined
}

/**
 * A fork, a mirror or an unpacked archive has another remote or none. A URL is then taken for this repository if at least half of the
 * paths that the input uses in it exist here, or if it ends with the name of the root folder.
 *
 * @param paths Every path that a GitOps object uses in this repository.
 */
export function looksLikeThisRepository(
  { context: { files }, root }: RenderScope,
  url: string,
  paths: readonly string[],
): boolean {
  const folders = [...new Set(paths.map((path) => pathInSource(root, path)))].filter((path) => path !== clean(root))
  const present = folders.filter((path) => isFolder(files, path))
  if (present.length > 0 && present.length * 2 >= folders.length) return true
  return baseName(repositoryKey(url)) === baseName(files.realPath(root)).toLowerCase()
}

/**
 * Whether the finding is about a missing path. A wrong guess explains that, because the path may exist in another repository or revision.
 */
export const isMissingPath = ({ rule }: Finding): boolean => rule === pathNotFoundRule.name

/** The rules by which the values or patches of a GitOps object turn out not to fit a chart or folder. */
const MISMATCH_RULES: readonly string[] = ['helm-render', 'invalid-manifest', 'kustomize-build', 'flux-build']

/**
 * Records that a URL was taken for the checked repository, and which findings a wrong guess would explain.
 *
 * @param place Where a GitOps object uses the repository.
 */
export function guessThisRepository(scope: RenderScope, url: string, place: Place): void {
  const key = repositoryKey(url)
  const remotes = remoteKeys(scope)
  // A fork usually keeps its name. If no remote has that name, even a folder that exists here may be a different one.
  const hasOtherName = remotes.length > 0 && remotes.every((remote) => baseName(remote) !== baseName(key))
  const isMismatch = (finding: Finding): boolean =>
    finding.place.file === place.file && MISMATCH_RULES.includes(finding.rule)
  const message =
    'this URL is not a remote of the clone, but was taken for this repository; list the URLs of this repository under "gitops.repositoryUrls" in kubefold.yaml'
  scope.addGuess({
    assumption: { topic: 'input', subject: key, message, place },
    answer: { config: `gitops: {repositoryUrls: [${JSON.stringify(`https://${key}`)}]}` },
    isConfirmedByBase: true,
    mayCause: (finding) => isMissingPath(finding) || (hasOtherName && isMismatch(finding)),
  })
}

/** The work tree is taken to stand for these revisions, without a guess. */
const DEFAULT_BRANCH = /^(|HEAD|(refs\/heads\/)?(main|master|trunk))$/

/**
 * Argo CD does not say whether a revision is a branch. These are taken for revisions that do not move: a tag (`refs/tags/a`), a version
 * (`1.2.3`, `1.x`, `v2`), a range (`>=1`), a digest (`sha256:…`) and a commit (`0a1b2c3`).
 */
const FIXED_REVISION = /^refs\/tags\/|\d\.[\dxX]|^v\d+$|[*^~<>=:]|^[\da-f]{7,40}$/

export const looksLikeBranch = (revision: string): boolean => !FIXED_REVISION.test(revision)

export interface UsedRevision {
  readonly name: string
  /** A change to the work tree will reach a branch, but not a tag or a commit. */
  readonly isBranch: boolean
  readonly place: Place
}

/** Records that the work tree is checked in place of a branch, tag or commit, unless it is known to stand for that. */
export function guessRevision(scope: RenderScope, subject: string, { name, isBranch, place }: UsedRevision): void {
  if (DEFAULT_BRANCH.test(name) || scope.context.config.gitops?.revisions?.includes(name)) return
  const message =
    'this pins the repository to a revision, and the work tree was checked instead; list the revision under "gitops.revisions" in kubefold.yaml'
  scope.addGuess({
    assumption: { topic: 'input', subject, message, place },
    answer: { config: `gitops: {revisions: [${JSON.stringify(name)}]}` },
    isConfirmedByBase: isBranch,
    mayCause: isMissingPath,
  })
}
