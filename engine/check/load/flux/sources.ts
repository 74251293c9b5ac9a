/**
 * Resolves the `sourceRef` of a Flux object to a folder: the repository that is being checked, or the local copy of a remote source.
 *
 * A cluster is fully rendered if all its Kustomizations were reached from its root and built. Only then is a source that none of them
 * deploys known to be missing.
 *
 * With `isConfirmedByBase`, a guess counts as a fact if the old revision of `--base` makes the same guess and has no such finding.
 */

import { type Limit, newBudget, spend } from '../../../std/budget.ts'
import { LIST_GENERATION, memoize } from '../../../std/cache.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { similarName } from '../../../std/similar-name.ts'
import type { IntendedFluxObject } from '../../findings/gitops/intended-object.ts'
import { missingSourceRule } from '../../findings/gitops/missing-source.ts'
import { notFollowedRule, type UnknownFluxContent } from '../../findings/gitops/not-followed.ts'
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { createFinding } from '../../findings/rule.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { clean, join, parentOf, segmentsOf, sharedDepth } from '../../model/files/paths.ts'
import type { GitSource, OciSource, RemoteSource } from '../../model/files/remote-source.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { type FieldPath, kindOf, locationIn, pathText, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { judgeAbsence } from '../absence/verdict.ts'
import { ignoreRulesOf, matches } from '../files/exclusions.ts'
import { refusedPath } from '../files/refused-paths.ts'
import { locateRemote } from '../files/remote-copies.ts'
import { uninitializedSubmoduleFinding } from '../files/submodules.ts'
import {
  guessRevision,
  guessThisRepository,
  isKnownAsThisRepository,
  isMissingPath,
  looksLikeThisRepository,
  pathInSource,
} from '../gitops/repository.ts'
import type { RenderScope } from '../gitops/tool.ts'
import { type Artifact, withCopiedFiles } from './artifact.ts'
import { generatedArtifact } from './artifact-generator.ts'
import { chartSourceAssumptions, checkSourceUrl } from './chart-sources.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import {
  FLUX_SYSTEM,
  type FluxReference,
  findDeclared,
  findDeployed,
  guessDefinition,
  intendedObjectOf,
  isAssumedByUser,
  isClusterFullyRendered,
  isReachedFromClusterRoot,
  namespaceOfNamesake,
  optionalTextAt,
  referenceAt,
  referencedTitle,
} from './objects.ts'
import { assembleArtifact, omittedPathFindings, plainArtifact } from './source-artifact.ts'

const SOURCE_KINDS: readonly string[] = ['GitRepository', 'OCIRepository', 'HelmRepository', 'HelmChart', 'Bucket']

/** The note that what a Flux object deploys was not checked, at the field that is the reason. */
export const notFollowed = (from: Manifest, field: FieldPath, problem: UnknownFluxContent): Finding =>
  createFinding(notFollowedRule, { place: from.placeOf(field.map(String)) }, { ...problem, fluxObject: titleOf(from) })

/** The source that a reference to a missing one may have meant. `flux bootstrap` creates `flux-system`, even if no file defines it. */
function intendedSourceOf(scope: RenderScope, reference: FluxReference): IntendedFluxObject | undefined {
  const mayMeanBootstrap = reference.kind === 'GitRepository' && reference.namespace === FLUX_SYSTEM
  const ofSameKind = intendedObjectOf(scope, reference, mayMeanBootstrap ? [FLUX_SYSTEM] : [])
  if (ofSameKind) return ofSameKind
  const otherKind = SOURCE_KINDS.find((kind) => findDeployed(scope, { ...reference, kind }))
  return otherKind === undefined ? undefined : { type: 'other-source-kind', kind: otherKind }
}

/** A source that the cluster does not deploy is looked for in the whole input. The one in the nearest folder is used, as a guess. */
export function findSource(
  scope: RenderScope,
  reference: FluxReference,
  diagnostics: FluxDiagnostics,
): Manifest | undefined {
  const { from, path, kind, name } = reference
  const deployed = findDeployed(scope, reference)
  if (deployed) return deployed
  const isKnownAbsent = isClusterFullyRendered(scope, from) && !isAssumedByUser(scope, reference)
  // The cluster has the source in another namespace, so the reference is wrong.
  if (isKnownAbsent && namespaceOfNamesake(scope, reference) !== undefined) return undefined

  const { file } = from.place
  const nearness = ({ place }: Manifest): number => sharedDepth(segmentsOf(place.file), segmentsOf(file))
  const [nearest, ...others] = findDeclared(scope, reference).toSorted((a, b) => nearness(b) - nearness(a))
  if (!nearest) return undefined
  // A file defines the source, but no Kustomization deploys it. `flux bootstrap` creates `flux-system` in any case.
  if (isKnownAbsent && kindOf(from) === 'HelmRelease' && name !== FLUX_SYSTEM)
    diagnostics.findings.push(
      createFinding(missingSourceRule, locationIn(from, [...path, 'name']), {
        type: 'source-file-not-listed',
        field: pathText(path),
        kind,
        target: referencedTitle(reference),
        file: nearest.place.file,
        isInSameFolder: parentOf(nearest.place.file) === parentOf(file),
      }),
    )
  // The choice matters only if another definition has another URL.
  const sourceUrl = (source: Manifest): string | undefined => optionalTextAt(source, 'spec', 'url')
  const mayCause = (finding: Finding): boolean =>
    (isMissingPath(finding) || finding.rule === 'source-not-found') &&
    others.some((source) => sourceUrl(source) !== sourceUrl(nearest))
  guessDefinition(scope, reference, nearest, mayCause)
  return nearest
}

/** An error if the cluster should have the source. Otherwise a note that the referring object was not followed. */
export function missingSource(scope: RenderScope, reference: FluxReference): Finding {
  const { from, path, kind, name } = reference
  const field = pathText(path)
  if (name === '') return notFollowed(from, path, { type: 'no-source-name', field })
  const target = referencedTitle(reference)
  const intended =
    isReachedFromClusterRoot(from) && name !== FLUX_SYSTEM ? intendedSourceOf(scope, reference) : undefined
  // If the repository deploys other sources of the kind, it should deploy this one. A GitRepository is often created by the bootstrap.
  const isKnownAbsent =
    isClusterFullyRendered(scope, from) && kind !== 'GitRepository' && scope.deployed.ofKind(kind).length > 0
  const verdict = judgeAbsence({ hasNearMiss: intended !== undefined, isKnownAbsent, mayBeCreated: false })
  if (verdict === 'assumption' || isAssumedByUser(scope, reference))
    return notFollowed(from, path, { type: 'source-not-in-input', source: target })
  const location = locationIn(from, [...path, 'name'])
  return createFinding(missingSourceRule, location, { type: 'source-not-deployed', field, kind, target, intended })
}

/** What a GitRepository or an OCIRepository fetches. The precedence and the defaults of `spec.ref` are Flux's. */
export function remoteOfFluxSource(source: Manifest): GitSource | OciSource {
  const url = optionalTextAt(source, 'spec', 'url') ?? ''
  const ref = (field: string): string | undefined => optionalTextAt(source, 'spec', 'ref', field)
  if (kindOf(source) === 'OCIRepository') {
    const mediaType = optionalTextAt(source, 'spec', 'layerSelector', 'mediaType')
    return {
      type: 'oci',
      url,
      digest: ref('digest'),
      semver: ref('semver'),
      semverFilter: ref('semverFilter'),
      tag: ref('tag') ?? 'latest',
      mediaType,
      isForFlux: true,
    }
  }
  const includesSubmodules = jsonAtPath(source.object, 'spec', 'recurseSubmodules') === true
  const repository = { type: 'git', url, isForFlux: true, includesSubmodules } as const
  // Flux's manual lets a range win over a tag, but the controller does not.
  const exact = ref('commit') ?? ref('name') ?? ref('tag')
  if (!exact && ref('semver')) return { ...repository, semver: ref('semver') }
  return { ...repository, ref: exact ?? ref('branch') ?? 'master' }
}

/**
 * Returns the path of the local copy, or undefined after adding a finding to `diagnostics`. `versioned` is the place of the field that
 * selects the version.
 */
export function locateFluxRemote(
  { context }: RenderScope,
  remote: RemoteSource,
  from: Manifest,
  versioned: Place,
  diagnostics: FluxDiagnostics,
): string | undefined {
  const located = locateRemote(context.files, remote, versioned, titleOf(from))
  if (typeof located === 'string') return located
  diagnostics.findings.push(located)
  return undefined
}

/** The source that a Kustomization or a HelmRelease uses, and the path in it. `LIST_GENERATION` is the cache size for many objects. */
const useOf = memoize((fluxObject: Manifest): { readonly source: string; readonly path: string | undefined } => {
  const isRelease = kindOf(fluxObject) !== 'Kustomization'
  const specPath = isRelease ? ['spec', 'chart', 'spec'] : ['spec']
  const field = isRelease ? 'chart' : 'path'
  return {
    source: referencedTitle(referenceAt(fluxObject, [...specPath, 'sourceRef'])),
    path: optionalTextAt(fluxObject, ...specPath, field),
  }
}, LIST_GENERATION)

/** Every path that the cluster's objects use in a source. */
function pathsUsedInSource({ deployed }: RenderScope, reference: FluxReference): readonly string[] {
  const wanted = referencedTitle(reference)
  const uses = [...deployed.ofKind('Kustomization'), ...deployed.ofKind('HelmRelease')].map(useOf)
  const paths = new Set(uses.filter(({ source }) => source === wanted).map(({ path }) => path))
  return [...paths].flatMap((path) => (path === undefined || path.includes('${') ? [] : path))
}

/** If the source looks like the checked repository, returns its root: that of the work tree, or else the working directory. */
function localRoot(scope: RenderScope, reference: FluxReference, url: string, path: string): string | undefined {
  const paths = [path, ...pathsUsedInSource(scope, reference)]
  return [scope.root, '.'].find((root) => looksLikeThisRepository({ ...scope, root }, url, paths))
}

/** The existing path that differs from a missing one only by misspelt names. */
function correctMisspeltPath(files: FileTree, root: string, path: string): string | undefined {
  const found: string[] = []
  for (const segment of segmentsOf(clean(`/${path}`))) {
    const folder = join(root, found.join('/') || '.')
    const names = isFolder(files, folder) ? sortedNames(files, folder) : []
    const meant = names.includes(segment) ? segment : similarName(segment, names)
    if (meant === undefined) return undefined
    found.push(meant)
  }
  return `./${found.join('/')}`
}

export function missingPathInSource(
  files: FileTree,
  from: Manifest,
  field: FieldPath,
  root: string,
  path: string,
): Finding {
  const refusal = files.refusal?.(pathInSource(root, path))
  if (refusal) return refusedPath(from.placeOf(field.map(String)), path, refusal)
  const submoduleGap = uninitializedSubmoduleFinding(files, from.placeOf(field.map(String)), pathInSource(root, path))
  if (submoduleGap) return submoduleGap

  const segments = segmentsOf(clean(`/${path}`))
  const existingDepth = segments.findIndex(
    (_, index) => !files.stat(pathInSource(root, segments.slice(0, index + 1).join('/'))),
  )
  return createFinding(pathNotFoundRule, locationIn(from, field), {
    type: 'not-in-flux-source',
    field: pathText(field),
    path,
    intendedPath: correctMisspeltPath(files, root, path),
    nearestFolder: segments.slice(0, existingDepth).join('/'),
  })
}

/** Says why an artifact lacks the path in a field of a Flux object. */
export function missingPathInArtifact(
  artifact: Artifact,
  from: Manifest,
  field: FieldPath,
  path: string,
): readonly Finding[] {
  const use = { field: pathText(field), entry: path, path: pathInSource(artifact.root, path) }
  const omitted = omittedPathFindings(artifact, use, () => locationIn(from, field))
  return omitted.length > 0 ? omitted : [missingPathInSource(artifact.files, from, field, artifact.root, path)]
}

/** The source that `flux bootstrap` or Terraform creates is often not committed. Its paths show that it is this repository. */
function uncommittedSource(
  scope: RenderScope,
  reference: FluxReference,
  path: string,
  diagnostics: FluxDiagnostics,
): Artifact | undefined {
  const missing = missingSource(scope, reference)
  const isBootstrap = reference.name === FLUX_SYSTEM
  const isGit = isBootstrap || reference.kind === 'GitRepository' || reference.name === ''
  // The URL is unknown, so `?` takes its place, and only the paths can show that the source is this repository.
  let root = isGit ? localRoot(scope, reference, '?', path) : undefined
  // A misspelt path, such as ./aps/prod, must not make the bootstrap source look like another repository.
  if (root === undefined && isBootstrap && correctMisspeltPath(scope.context.files, scope.root, path) !== undefined)
    root = scope.root
  if (root === undefined || missing.severity === 'error') diagnostics.findings.push(missing)
  else if (reference.name !== '') {
    const message =
      'this source is not in the input and was assumed to be this repository; add its file to "cluster.assume" in kubefold.yaml'
    scope.addGuess({
      assumption: { topic: 'input', subject: referencedTitle(reference), message, place: missing.place },
      isConfirmedByBase: true,
      mayCause: isMissingPath,
    })
  }
  return root === undefined ? undefined : plainArtifact(scope.context.files, root)
}

/** The root of the checked repository if the source is that, and otherwise the local copy of the remote source. */
function repositoryFolder(
  scope: RenderScope,
  reference: FluxReference,
  source: Manifest,
  path: string,
  diagnostics: FluxDiagnostics,
): string | undefined {
  const remote = remoteOfFluxSource(source)
  // Undefined if neither the remotes of the clone nor the Config decide it. Then the paths and the name in the URL do, as a guess.
  const isThisRepository = isKnownAsThisRepository(scope, remote.url)
  const knownRoot = isThisRepository ? scope.root : undefined
  const root = isThisRepository === undefined ? localRoot(scope, reference, remote.url, path) : knownRoot
  const ref = (field: string): string => optionalTextAt(source, 'spec', 'ref', field) ?? ''
  const isPinned =
    remote.type === 'oci' || ['tag', 'semver', 'commit'].some(ref) || ref('name').startsWith('refs/tags/')
  if (remote.type === 'oci' && !checkSourceUrl(scope, source, diagnostics)) return undefined
  const place = source.placeOf(['spec', 'ref'])
  // The work tree stands for a pinned revision only if it has the path. The root itself always exists, so it proves nothing.
  const existsBelowRoot = (folder: string): boolean => folder !== root && scope.context.files.stat(folder) !== undefined
  if (root === undefined || (isPinned && !existsBelowRoot(pathInSource(root, path))))
    return locateFluxRemote(scope, remote, reference.from, place, diagnostics)
  if (!isThisRepository) guessThisRepository(scope, remote.url, reference.from.placeOf(reference.path.map(String)))
  const revision = ['commit', 'digest', 'name', 'semver', 'tag', 'branch'].map(ref).find(Boolean)
  guessRevision(scope, titleOf(source), { name: revision ?? (isPinned ? 'latest' : ''), isBranch: !isPinned, place })
  return root
}

/** GitRepositories may include each other in a cycle. */
const INCLUDED_REPOSITORIES: Limit = { what: 'repositories included in one Flux artifact', max: 100 }

/** Returns undefined after adding a finding to `diagnostics`. `path` is the path that the referring object uses in the source. */
export function sourceFolder(
  scope: RenderScope,
  reference: FluxReference,
  path: string,
  diagnostics: FluxDiagnostics,
  includeBudget = newBudget(INCLUDED_REPOSITORIES),
): Artifact | undefined {
  const { from, kind } = reference
  const artifact = kind === 'ExternalArtifact' ? generatedArtifact(scope, reference) : undefined
  if (artifact) {
    const original = sourceFolder(
      scope,
      artifact.source,
      join(artifact.folder, `./${path}`),
      diagnostics,
      includeBudget,
    )
    if (!original) return undefined
    const { files } = original
    const root = pathInSource(original.root, artifact.folder)
    const rules = [ignoreRulesOf(files.realPath(root), artifact.ignore)]
    return withCopiedFiles(original, root, (entry) => !matches(rules, files.realPath(entry), isFolder(files, entry)))
  }
  if (kind === 'Bucket' || kind === 'ExternalArtifact') {
    diagnostics.findings.push(
      notFollowed(from, reference.path, { type: 'unreadable-source', source: referencedTitle(reference) }),
    )
    return undefined
  }
  const source = findSource(scope, reference, diagnostics)
  if (!source) return uncommittedSource(scope, reference, path, diagnostics)
  const root = repositoryFolder(scope, reference, source, path, diagnostics)
  if (root === undefined) return undefined
  diagnostics.assumptions.push(...chartSourceAssumptions(source, ['spec']))
  return assembleArtifact(scope.context.files, root, {
    source,
    diagnostics,
    findIncluded: (included, fromPath, ownDiagnostics) => {
      spend(includeBudget, 1)
      return sourceFolder(scope, included, fromPath, ownDiagnostics, includeBudget)
    },
    reportMissing: (searched, field, missing) =>
      diagnostics.findings.push(...missingPathInArtifact(searched, source, field, missing)),
  })
}
