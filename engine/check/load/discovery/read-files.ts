/** Reads the files that may hold plain manifests or Checks. */

import { isWithin } from '../../../std/paths.ts'
import { YAML_LIMIT } from '../../../std/yaml.ts'
import { isFile, isFolder } from '../../model/files/file-tree.ts'
import { baseName, parentOf } from '../../model/files/paths.ts'
import { mayHaveOwnDocument } from '../../model/objects/own-documents.ts'
import { type DiscoveryContext, STDIN_NAME } from '../files/discovery-context.ts'
import { type KustomizationReference, RESOURCE_FIELDS } from '../files/kustomize-references.ts'
import { load, loadQuery } from '../files/load-query.ts'
import { startOf } from '../files/positions.ts'
import { refusedPath } from '../files/refused-paths.ts'
import { decodeText, fileText } from '../files/text.ts'
import {
  classifyFile,
  classifyTemplate,
  resemblesManifest,
  type SourceFile,
  skippedFile,
  withoutChecks,
} from './classify.ts'
import type { FoundSources } from './find.ts'
import { withoutForeignFiles } from './foreign-files.ts'
import { patchDetector } from './patches.ts'
import { mayBePlainTemplate, readsAsManifests } from './plain-templates.ts'
import { MANIFEST_NAME, TEMPLATE_NAME } from './walk.ts'

const MEBIBYTE = 1024 * 1024

const NAME_IT = 'name the file to check it'
const IN_CHART = 'in the folder of a chart, but not one of its templates'
const PATCH_REMEDY = 'nothing applies it; list it under "patches" in a kustomization'

/** Reports a symbolic link that may not be followed. The result is inconclusive only if the link is named like a manifest. */
function refusedLink(path: string, refusal: string): SourceFile {
  const skipped = skippedFile(path, `a symbolic link that ${refusal}`)
  if (!MANIFEST_NAME.test(path)) return skipped
  return { ...skipped, skipped: [], findings: [refusedPath(startOf(path), path, refusal)] }
}

interface FileToRead {
  readonly path: string
  readonly isNamed: boolean
}

const FILE = loadQuery('file', ({ path }: FileToRead) => path, readAndClassify)

/** An unusable file is skipped, unless the user gave its path (`isNamed`): then it is a usage error. */
export const readFile = (context: DiscoveryContext, path: string, { isNamed }: Omit<FileToRead, 'path'>): SourceFile =>
  load(context, FILE, { path, isNamed })

function readAndClassify({ files, options, source }: DiscoveryContext, { path, isNamed }: FileToRead): SourceFile {
  const refusal = path === STDIN_NAME ? undefined : files.refusal?.(path)
  if (refusal) return refusedLink(path, refusal)
  const unusable = (reason: string, remedy?: string): SourceFile =>
    isNamed
      ? files.reject(`"${path}" is ${reason}. Leave it out, or name a smaller text file`)
      : skippedFile(path, reason, remedy)
  const tooLarge = `larger than ${YAML_LIMIT / MEBIBYTE} MiB`
  if (path !== STDIN_NAME && (files.stat(path)?.size ?? 0) > YAML_LIMIT)
    return unusable(tooLarge, 'split it if it holds manifests')
  const content = path === STDIN_NAME ? (options.stdin ?? '') : files.read(path, 'scan')
  const text = typeof content === 'string' ? content : decodeText(content)
  if (text === undefined) return unusable('not a text file')
  // Documents are split at line feeds, so a file with only carriage returns would lose all but its first.
  const file = classifyFile(path, text.includes('\n') ? text : text.replaceAll('\r', '\n'), isNamed)
  // A file that the Config lists under `sources` only supplies manifests.
  return source && isNamed ? withoutChecks(file) : file
}

/** Reads a file in a folder of test data. Only a Check in such a folder is meant to run. */
function readFixture(context: DiscoveryContext, path: string): SourceFile {
  const { files } = context
  const mayHaveCheck = (files.stat(path)?.size ?? 0) <= YAML_LIMIT && mayHaveOwnDocument(fileText(files, path, 'scan'))
  const file = mayHaveCheck ? readFile(context, path, { isNamed: false }) : undefined
  return file?.hasCheck ? file : skippedFile(path, 'test data', 'name its folder to check it')
}

const hasOnlyManifests = ({ hasCheck, manifests, findings }: SourceFile): boolean =>
  !hasCheck && manifests.length + findings.length > 0

const LARGE_FILE = 100_000

/** Only a Check runs from the folder of a chart. Megabytes of CRDs may lie there, which are not parsed just to say why they are skipped. */
function readInChart(context: DiscoveryContext, path: string): SourceFile {
  const size = context.files.stat(path)?.size ?? 0
  const text = size > LARGE_FILE && size <= YAML_LIMIT ? fileText(context.files, path, 'scan') : ''
  const skipped = skippedFile(path, IN_CHART, NAME_IT)
  if (resemblesManifest(text) && !mayHaveOwnDocument(text)) return skipped
  const file = readFile(context, path, { isNamed: false })
  return hasOnlyManifests(file) ? skipped : file
}

/** @param isStandalone The file is beside neither a chart nor a kustomization, of which its output may be a part. */
function readTemplate(context: DiscoveryContext, path: string, isStandalone: boolean): SourceFile {
  const { files } = context
  const text = files.stat(path)!.size <= YAML_LIMIT ? fileText(files, path, 'scan') : ''
  const file = isStandalone && mayBePlainTemplate(path, text) && readFile(context, path, { isNamed: false })
  return file && readsAsManifests(file) ? { ...file, isTemplate: true } : classifyTemplate(path, text)
}

/**
 * Reads the files that are not part of a chart or a kustomization. Beside those, only Checks count.
 *
 * @param used The real paths of the files and folders that kustomizations refer to.
 */
export function readLooseFiles(
  context: DiscoveryContext,
  found: FoundSources,
  references: readonly KustomizationReference[],
  used: ReadonlySet<string>,
): readonly SourceFile[] {
  const { files } = context
  // Every reference that is not a resource counts, including the files of generators.
  const patches = references.filter(({ field }) => !RESOURCE_FIELDS.includes(field))
  const kustomizationOrPatchFolders = new Set([...found.kustomizations, ...patches.map(({ path }) => parentOf(path))])
  const usedFolders = new Set(references.filter(({ path }) => !isFolder(files, path)).map(({ path }) => parentOf(path)))
  const isBesideKustomization = (folder: string): boolean =>
    kustomizationOrPatchFolders.has(folder) ||
    usedFolders.has(folder) ||
    (/^patch/.test(baseName(folder)) && kustomizationOrPatchFolders.has(parentOf(folder)))
  const read = found.files
    .filter(({ path }) => !used.has(files.realPath(path)))
    .map(({ path, chart, isFixture }): SourceFile => {
      if (isFixture) return readFixture(context, path)
      if (TEMPLATE_NAME.test(path) && isFile(files, path))
        return readTemplate(context, path, chart === undefined && !isBesideKustomization(parentOf(path)))
      if (chart !== undefined) return readInChart(context, path)
      const file = readFile(context, path, { isNamed: false })
      if (!hasOnlyManifests(file)) return file
      if (!isBesideKustomization(parentOf(path))) return file
      return {
        ...skippedFile(path, 'not listed in any kustomization', `list it in one, or ${NAME_IT}`),
        isUnlisted: true,
        unlistedManifests: file.manifests,
      }
    })
  const kustomizations = found.kustomizations.map(files.realPath)
  const isInKustomization = (path: string): boolean => {
    const realPath = files.realPath(path)
    return kustomizations.some((folder) => isWithin(realPath, folder))
  }
  const isPatch = patchDetector(read, isInKustomization)
  return withoutForeignFiles(read).map((file) =>
    !file.hasCheck && isPatch(file) ? skippedFile(file.path, 'a patch', PATCH_REMEDY) : file,
  )
}
