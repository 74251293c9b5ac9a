/**
 * Assembles the artifact of a GitRepository or an OCIRepository in Flux's order: the checkout, `spec.include`, and the ignore patterns.
 *
 * The artifact is a view of the repository, and nothing is copied.
 *
 * Upstream: github.com/fluxcd/source-controller/internal/controller
 * Left out: the failure of an include whose `toPath` exists.
 */
import { memoize, memoizeByString } from '../../../std/cache.ts'
import { jsonListAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { fluxBuildRule } from '../../findings/gitops/flux-build.ts'
import { createFinding } from '../../findings/rule.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import { type FieldPath, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { pathInSource } from '../gitops/repository.ts'
import {
  type Artifact,
  namesBelow,
  pathOfNames,
  wholeFolder,
  withoutIgnoredFiles,
  withoutSymbolicLinks,
  withSparseCheckout,
} from './artifact.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { type FluxReference, optionalTextAt, referenceAt } from './objects.ts'

export interface ArtifactAssembly {
  readonly source: Manifest
  readonly diagnostics: FluxDiagnostics
  /** Returns undefined after adding a finding to the given diagnostics. */
  readonly findIncluded: (reference: FluxReference, path: string, diagnostics: FluxDiagnostics) => Artifact | undefined
  /** Reports a path in a field of the source that an artifact lacks. */
  readonly reportMissing: (artifact: Artifact, field: FieldPath, path: string) => void
}

const plainArtifactsIn = memoize((files: FileTree) =>
  memoizeByString((root) => withoutIgnoredFiles(withoutSymbolicLinks(wholeFolder(files, root)), '')),
)

/** The artifact of a source with default settings. All that read it through the same tree share its caches. */
export const plainArtifact = (files: FileTree, root: string): Artifact => plainArtifactsIn(files)(root)

/** Shows `fromPath` of the `included` artifact at `toPath`. `routed` sends each file operation to the artifact that owns the path. */
function withIncludedPath(artifact: Artifact, toPath: string, included: Artifact, fromPath: string): Artifact {
  const { files } = artifact
  const locate = (path: string): { readonly owner: Artifact; readonly inOwner: string } => {
    const names = namesBelow(files, toPath, path)
    return names ? { owner: included, inOwner: pathOfNames(fromPath, names) } : { owner: artifact, inOwner: path }
  }
  const routed =
    <Result>(operationOf: (owner: Artifact) => (path: string) => Result) =>
    (path: string): Result => {
      const { owner, inOwner } = locate(path)
      return operationOf(owner)(inOwner)
    }
  const stat = routed((owner) => owner.files.stat)
  const list = routed((owner) => (path) => (isFolder(owner.files, path) ? owner.files.list(path) : []))
  /** For a folder above `toPath`, its entry that leads there. */
  const entriesTowards = (path: string): readonly string[] =>
    files.refusal?.(path) ? [] : (namesBelow(files, path, toPath)?.slice(0, 1) ?? [])
  return {
    ...artifact,
    omissionOf: routed((owner) => owner.omissionOf),
    storedPath: routed((owner) => owner.storedPath),
    files: {
      ...files,
      stat: (path) => (entriesTowards(path).length > 0 ? { isFolder: true, size: 0 } : stat(path)),
      list: (path) => unique([...list(path), ...entriesTowards(path)]),
      read: (path, purpose) => routed((owner) => (inOwner) => owner.files.read(inOwner, purpose))(path),
    },
  }
}

/** Applies the entry of `spec.include` with this index. Returns undefined after reporting an error. */
function withInclude(artifact: Artifact, index: number, assembly: ArtifactAssembly): Artifact | undefined {
  const { source, diagnostics } = assembly
  const field = ['spec', 'include', index]
  const reference = referenceAt(source, [...field, 'repository'], 'GitRepository')
  const fromPath = optionalTextAt(source, ...field, 'fromPath') ?? '.'
  const toPath = pathInSource(artifact.root, optionalTextAt(source, ...field, 'toPath') ?? reference.name)
  const findings: Finding[] = []
  const included = assembly.findIncluded(reference, fromPath, { ...diagnostics, findings })
  if (findings.some(({ severity }) => severity === 'error')) {
    diagnostics.findings.push(...findings)
    return undefined
  }
  // A repository that is not available matters only to a build that reads from it.
  if (!included || included.unknownIncludes.length > 0) {
    findings.push(...(included?.unknownIncludes ?? []).flatMap((include) => include.findings))
    return { ...artifact, unknownIncludes: [...artifact.unknownIncludes, { path: toPath, findings }] }
  }
  const copied = pathInSource(included.root, fromPath)
  if (included.files.stat(copied)) return withIncludedPath(artifact, toPath, included, copied)
  assembly.reportMissing(included, [...field, 'fromPath'], fromPath)
  return undefined
}

/** Returns undefined after reporting why the source has no artifact. */
export function assembleArtifact(files: FileTree, root: string, assembly: ArtifactAssembly): Artifact | undefined {
  const { source } = assembly
  const repository = wholeFolder(files, root)
  const specIgnore = optionalTextAt(source, 'spec', 'ignore') ?? ''
  // A copied layer is not packaged again, so no pattern applies to it.
  if (optionalTextAt(source, 'spec', 'layerSelector', 'operation') === 'copy') return repository
  // The work tree stands for an OCI artifact. The job that pushes it may resolve links.
  if (kindOf(source) === 'OCIRepository' && !isRemotePath(root)) return withoutIgnoredFiles(repository, specIgnore)
  const sparse = jsonListAt(source.object, 'spec', 'sparseCheckout').map(String)
  const includes = jsonListAt(source.object, 'spec', 'include')
  if (specIgnore === '' && sparse.length + includes.length === 0) return plainArtifact(files, root)

  const missingIndex = sparse.findIndex((path) => !files.stat(pathInSource(root, path)))
  if (missingIndex >= 0) {
    assembly.reportMissing(repository, ['spec', 'sparseCheckout', missingIndex], sparse[missingIndex]!)
    return undefined
  }
  let artifact: Artifact | undefined = withSparseCheckout(withoutSymbolicLinks(repository), sparse)
  for (const index of includes.keys()) artifact &&= withInclude(artifact, index, assembly)
  return artifact && withoutIgnoredFiles(artifact, specIgnore)
}

/** A field that names a path. `entry` is the path as it is written. */
interface PathUse {
  readonly field: string
  readonly entry: string
  readonly path: string
}

/** Explains why the artifact lacks a path. Empty if it has the path, or if the repository lacks it too. */
export function omittedPathFindings(
  artifact: Artifact,
  { field, entry, path }: PathUse,
  location: () => FindingLocation,
): readonly Finding[] {
  const { files, unknownIncludes } = artifact
  if (files.stat(path)) return []
  const omission = artifact.omissionOf(path)
  if (omission)
    return [createFinding(fluxBuildRule, location(), { type: 'not-in-artifact', field, path: entry, omission })]
  return unknownIncludes
    .filter((include) => namesBelow(files, include.path, path) ?? namesBelow(files, path, include.path))
    .flatMap(({ findings }) => findings)
}
