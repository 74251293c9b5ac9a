/** Explains why a kustomization cannot be built, as findings at the line that caused it. `kustomize.ts` lists the states of a reference. */

import type { ChartRender } from '../../../kubectl/kustomize/helm-charts.ts'
import { isWithin } from '../../../std/paths.ts'
import { createFinding } from '../../findings/rule.ts'
import { type KustomizeBuildCause, kustomizeBuildRule } from '../../findings/sources/kustomize-build.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { isGitIgnored } from '../files/exclusions.ts'
import type { KustomizationReference } from '../files/kustomize-references.ts'
import type { OfflineClient } from '../files/offline-client.ts'
import { placeOfTexts, startOf } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { refusedPath } from '../files/refused-paths.ts'
import { locateRemote } from '../files/remote-copies.ts'
import { downloadOf } from '../files/remote-parts.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { uninitializedSubmoduleFinding } from '../files/submodules.ts'
import { fileText } from '../files/text.ts'
import { withYamlFix } from '../files/yaml-fix.ts'
import { looksLikePath } from '../secrets/secret-data.ts'
import { maskKustomizeError } from '../secrets/tool-errors.ts'
import { withHelmCause } from './kustomize-charts.ts'
import { type KustomizeError, parseKustomizeError } from './parse-kustomize-error.ts'

export const placeOfReference = (files: FileTree, { file, field, entry }: KustomizationReference): Place =>
  placeOfTexts(file, fileText(files, file), [`${field}:`, entry])

/** The key of a generator's `KEY=VALUE` entry whose value does not look like a path. */
function literalKeyOf(files: FileTree, { file, field, entry }: KustomizationReference): string | undefined {
  if (!field.endsWith('Generator') || looksLikePath(entry)) return undefined
  const [before = '', ...after] = fileText(files, file).split(`=${entry}`)
  return after.length > 0 ? /[\s"'[,]([\w.-]+)$/.exec(before)?.[1] : undefined
}

/** Explains why the file or folder that an entry of a kustomization names is not there. */
export function absentEntryFindings(
  files: FileTree,
  root: string,
  reference: KustomizationReference,
): readonly Finding[] {
  const { folder, field, entry, path, state, source } = reference
  const place = placeOfReference(files, reference)
  const report = (cause: KustomizeBuildCause): readonly Finding[] => [
    createFinding(kustomizeBuildRule, { place }, cause),
  ]
  if (state === 'remote' && source) {
    const copy = locateRemote(files, source, place, `the kustomization ${root}`)
    if (typeof copy === 'string') return []
    const findings = copy.rule === 'not-fetched' ? report({ type: 'remote-part-not-fetched', root, source }) : [copy]
    // The URL of a webhook may be the secret itself, written under `files` by mistake.
    const key = field === 'secretGenerator' && literalKeyOf(files, reference)
    return key ? findings.map((finding) => maskKustomizeError(finding, [{ key, text: entry }])) : findings
  }
  if (state === 'outside') return report({ type: 'outside-remote-source', field, entry })
  if (source || isRemotePath(place.file)) return report({ type: 'not-in-remote-source', field, entry })
  const refusal = files.refusal?.(path)
  if (refusal) return [refusedPath(place, entry, refusal)]
  const submoduleGap = uninitializedSubmoduleFinding(files, place, path)
  if (submoduleGap) return [submoduleGap]
  if (isGitIgnored(files, folder, entry)) return report({ type: 'entry-ignored-by-git', field, entry, path, root })
  return report({ type: 'missing-entry', field, entry, path, literalKey: literalKeyOf(files, reference) })
}

/** kustomize reports a line only for invalid YAML. For other errors, this is the first line with a word that the error mentions. */
function placeInKustomization(file: string, text: string, error: KustomizeError): Place {
  if (error.yamlLine !== undefined) return startOf(file, error.yamlLine)
  if (error.invalidLiteral !== undefined) return placeOfTexts(file, text, ['literals', error.invalidLiteral])
  const word = error.mentionedWords.find((mentioned) => text.includes(mentioned))
  return placeOfTexts(file, text, [word ?? (error.isAboutPatch ? 'patches' : '')])
}

/** The entry whose file the error names, or else the patch for the object that it names. */
function blamedEntry(
  files: FileTree,
  entries: readonly KustomizationReference[],
  { reason, objectName }: KustomizeError,
): KustomizationReference | undefined {
  const patchesObject = ({ field, path }: KustomizationReference): boolean =>
    field.startsWith('patches') && fileText(files, path).includes(`name: ${objectName}`)
  return entries.find(({ entry }) => reason.includes(entry)) ?? entries.find(patchesObject)
}

/**
 * Turns the error of a failed build into findings.
 * @param lastRender The last chart of `helmCharts` that the build rendered.
 */
export function failedBuildFindings(
  files: FileTree,
  client: OfflineClient,
  root: string,
  references: readonly KustomizationReference[],
  failure: { readonly text: string; readonly isRefused: boolean },
  lastRender: ChartRender | undefined,
): readonly Finding[] {
  const withShownPaths = (text: string): string => text.replaceAll(`${client.workingDirectory}/`, `${root}/`)
  const error = parseKustomizeError(failure.text, withShownPaths)
  const folder = error.folder ? client.shownPath(error.folder) : root
  const file = kustomizationFile(files, folder) ?? kustomizationFile(files, root) ?? root
  const fileEntries = references.filter((reference) => reference.file === file && isFile(files, reference.path))
  const blamed = blamedEntry(files, fileEntries, error)
  if (blamed && error.isYamlError) {
    // These findings have the line within that file.
    const { findings } = readManifests(fileText(files, blamed.path), blamed.path)
    if (findings.length > 0) return findings
  }
  const place = blamed ? placeOfReference(files, blamed) : placeInKustomization(file, fileText(files, file), error)
  if (error.needsPlugin || failure.isRefused)
    return [createFinding(kustomizeBuildRule, { place }, { type: 'needs-plugin', root, error: error.reason })]
  const finding = createFinding(
    kustomizeBuildRule,
    { place },
    { type: 'kustomize-error', root, errorLines: error.lines, hasInvalidLiteral: error.invalidLiteral !== undefined },
  )
  if (!lastRender?.error) return [withYamlFix(files, finding)]
  return [withHelmCause(files, finding, { ...lastRender, error: withShownPaths(lastRender.error) })]
}

/** The entry in the repository through which a downloaded file was reached, or `remote` itself if no entry leads to it. */
export function placeOfRemote(files: FileTree, references: readonly KustomizationReference[], remote: Place): Place {
  const entries = references.filter(({ state }) => state === 'fetched')
  const leading =
    entries.find(({ path }) => isWithin(remote.file, path)) ??
    entries.find(({ path }) => isWithin(remote.file, downloadOf(path)))
  if (!leading) return remote
  // References are listed depth first, so the nearest local one before an entry is the one that led to it.
  const entry = references.slice(0, references.indexOf(leading) + 1).findLast(({ file }) => !isRemotePath(file))
  return entry ? placeOfReference(files, entry) : remote
}
