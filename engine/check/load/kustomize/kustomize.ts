/**
 * Loads a kustomization as manifests and findings. `kustomize-run.ts` runs the build, and `kustomize-findings.ts` explains a failure.
 *
 * A reference is an entry of a kustomization that names a file, a folder or a remote source. Its `state` is `present` or `missing` for a
 * local path, `fetched` or `remote` for a remote source with or without a local copy, and `outside` if it leads out of a download.
 */

import { isKubectlError, messageOf } from '../../../kubectl/errors.ts'
import { noticeQuotedIn } from '../../../std/notice.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { catchInternalErrors } from '../files/internal-errors.ts'
import { type KustomizationReference, RESOURCE_FIELDS } from '../files/kustomize-references.ts'
import { offlineClient } from '../files/offline-client.ts'
import { startOf } from '../files/positions.ts'
import { unlessRefused } from '../files/refused-paths.ts'
import { withLocalPlaces } from '../files/remote-parts.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { decodeText } from '../files/text.ts'
import { deferredKustomization, putOff } from '../outline/deferrable.ts'
import { secretsOfKustomization } from '../secrets/kustomize-input.ts'
import { maskKustomizeError } from '../secrets/tool-errors.ts'
import { buildWithDummyFiles, isIgnoredGeneratorFile } from './ignored-files.ts'
import { absentEntryFindings, failedBuildFindings, placeOfRemote } from './kustomize-findings.ts'
import { type KnownFiles, locatedResources } from './kustomize-positions.ts'
import { type BuildSettings, cachedBuild } from './kustomize-run.ts'
import { unmatchedEntryFindings } from './unmatched-entries.ts'

/** The message of the assumption for a kustomization that was built without load restrictions. */
const READS_OUTSIDE_ROOT =
  'reads files outside its folder; built with --load-restrictor LoadRestrictionsNone, as Flux does'

/** The rest of a kustomization can be built without a remote part that only adds or changes resources. */
const canBeLeftOut = ({ state, field, source }: KustomizationReference): boolean =>
  state === 'remote' && (RESOURCE_FIELDS.includes(field) || source?.type === 'chart')

interface KustomizationOptions extends BuildSettings {
  /** Files whose manifests already have places, so that they need not be parsed for them. */
  readonly known?: KnownFiles | undefined
  /** Flux or Argo CD builds it from a commit, which cannot contain a file that git ignores. */
  readonly isFromGit?: boolean
}

export function loadKustomization(
  files: FileTree,
  root: string,
  references: readonly KustomizationReference[],
  options: KustomizationOptions = {},
): SourceLoadResult {
  // With `--base`, the build may be put off until it is known that the change affects it.
  if (files.deferral) return putOff(files.deferral, deferredKustomization(files, root, references))
  const absent = references.filter(({ state }) => state !== 'present' && state !== 'fetched')
  const file = kustomizationFile(files, root) ?? root
  const build = (tree: FileTree): SourceLoadResult =>
    catchInternalErrors(file, () =>
      unlessRefused(tree, startOf(file), (watched) => buildKustomization(watched, root, references, options)),
    )
  const ignored = options.isFromGit ? [] : absent.filter((reference) => isIgnoredGeneratorFile(files, reference))
  const others = absent.filter((reference) => !ignored.includes(reference))
  const withDummyFiles =
    ignored.length > 0 && others.every(canBeLeftOut) ? buildWithDummyFiles(files, ignored, build) : undefined
  const built = withDummyFiles ?? (absent.every(canBeLeftOut) ? build(files) : failedLoad([]))
  const reported = withDummyFiles ? others : absent
  const findings = [...reported.flatMap((reference) => absentEntryFindings(files, root, reference)), ...built.findings]
  return withLocalPlaces({ ...built, findings }, (place) => placeOfRemote(files, references, place))
}

function buildKustomization(
  files: FileTree,
  root: string,
  references: readonly KustomizationReference[],
  { capabilities, known, seed, refusesPlugins }: KustomizationOptions,
): SourceLoadResult {
  const settings = { capabilities, seed, refusesPlugins }
  const { built, refusals, leavesRoot, renders, unmatched, contents } = cachedBuild(files, root, references, settings)
  if (isKubectlError(built)) {
    const local = offlineClient(files, root, seed)
    const secrets = secretsOfKustomization(files, kustomizationFile(files, root) ?? root, references)
    const text = messageOf(built)
    const failure = { text, isRefused: noticeQuotedIn(text, refusals) !== undefined }
    const findings = failedBuildFindings(files, local, root, references, failure, renders.at(-1))
    return failedLoad(findings.map((finding) => maskKustomizeError(finding, secrets)))
  }
  const assumption: Assumption = {
    type: 'reads-outside-root',
    topic: 'input',
    subject: root,
    message: READS_OUTSIDE_ROOT,
    place: startOf(kustomizationFile(files, root) ?? root),
  }
  return {
    manifests: locatedResources(files, root, built, known),
    findings: unmatchedEntryFindings(files, root, unmatched),
    assumptions: leavesRoot ? [assumption] : [],
    // Charts may use random values, so equal objects do not show that two revisions are the same. `buildRepeatably` passes these
    // contents on to the delivery tool, as the `renderInputs` by which revisions are compared.
    ...(renders.length > 0 && { chartInputs: contents.map((bytes) => decodeText(bytes) ?? [...bytes]) }),
  }
}
