/** Implements `kubefold risks --save`, which writes each risk that is shown as a Check. */

import { lstatSync } from 'node:fs'
import { join } from 'node:path'
import { workTreeOf } from '../../engine/check/load/files/read-gate.ts'
import { decodeText } from '../../engine/check/load/files/text.ts'
import type { Application } from '../../engine/check/model/applications/application.ts'
import type { SourceConfig } from '../../engine/check/model/applications/config.ts'
import { isFile } from '../../engine/check/model/files/file-tree.ts'
import { isRemotePath } from '../../engine/check/model/files/remote-source.ts'
import { namedFlag } from '../../engine/check/model/files/set-flags.ts'
import { MASK } from '../../engine/check/model/objects/secrets.ts'
import { maskResult } from '../../engine/check/report/mask/mask-results.ts'
import { riskNumberOf } from '../../engine/check/report/risks/entries.ts'
import { shownRisksOf } from '../../engine/check/report/risks/wording.ts'
import type { ExaminedRisks } from '../../engine/check/risks/find-risks.ts'
import { savedCheckText } from '../../engine/check/risks/input/saved-check.ts'
import { sourcesOf } from '../../engine/check/starter-check/sources.ts'
import { jsonTextAt } from '../../engine/std/json-value.ts'
import { pathArgument, shellWord } from '../../engine/std/shell-word.ts'
import { diskFiles } from '../disk/files.ts'
import { writeOutput } from '../disk/write-output.ts'
import { relativeSource } from '../init/check.ts'
import type { Options } from './input.ts'

/** A Check names files, and can give a chart only values files and `--set`. */
export const canBeNamed = ({ path, release }: Application): boolean =>
  !isRemotePath(path) && diskFiles.stat(path) !== undefined && !release?.helmOptions.layers?.length

function sourcesOfChecks({ examined, applications }: ExaminedRisks, options: Options): readonly SourceConfig[] {
  const { files, config, namespace } = options
  return examined
    .flatMap((one) => sourcesOf(files, one, applications, config.sources ?? []))
    .map((source) => (namespace && !source.namespace ? { ...source, namespace } : source))
}

/**
 * What the search deployed, and `spec.manifests` cannot say. A Check reads the files as they are written, without what
 * Flux, Argo CD or a script changes in them, and it cannot load a remote chart.
 */
function differences(found: ExaminedRisks, sources: readonly SourceConfig[], options: Options): readonly string[] {
  const { set = [], exclude = [], apiVersions = [] } = options
  const isEdited = found.examined.some(({ deployedBy, isEditedByPipeline }) => deployedBy || isEditedByPipeline)
  const isMasked = JSON.stringify(maskResult(sources, found.secrets)) !== JSON.stringify(sources)
  return [
    isEdited &&
      'The Checks read the sources as they are written, without what Flux, Argo CD or a script changes in them.',
    set.some((flag) => namedFlag(flag).name !== 'set') &&
      'The Checks lack the values of --set-string and --set-json. Put those into a values file.',
    (exclude.length > 0 || apiVersions.length > 0) && 'The Checks lack --exclude and --api-versions.',
    sources.some((source) => 'path' in source && isFile(diskFiles, source.path)) &&
      'The Checks name single files. If a fix adds a file, add it to their spec.manifests.',
    isMasked && 'A secret value of --set is masked in the Checks. Put it into a values file.',
  ].filter((line) => line !== false)
}

/** An existing file may have the user's edits. */
function writeNew(file: string, text: string): string {
  if (lstatSync(file, { throwIfNoEntry: false }) === undefined) {
    writeOutput(file, text, '--save: ')
    return `Wrote ${file}`
  }
  const isSame = isFile(diskFiles, file) && decodeText(diskFiles.read(file)) === text
  return isSame ? `${file} is up to date.` : `Left ${file} as it is, because it exists. Delete it to get the new Check.`
}

/** Outside a git work tree, a Check may read only the paths that the command names. */
function checkCommand(folder: string, sources: readonly SourceConfig[], { otherFlags = [] }: Options): string {
  const paths = sources.flatMap((source) => ('chart' in source ? [source.chart, ...source.values] : [source.path]))
  const allowed = workTreeOf(diskFiles, diskFiles.realPath(folder)) === undefined ? paths : []
  return [
    `kubefold check ${pathArgument(folder)}`,
    ...allowed.map((path) => `--allow-path ${pathArgument(path)}`),
    ...otherFlags.map(shellWord),
  ].join(' ')
}

/**
 * Returns the lines that say what it has done. It writes a Check for each risk that `--verbose` shows, and never
 * replaces a file. An accepted risk gets none. If several objects have the same risk, the Check tests the one that the
 * report describes.
 */
export function saveChecks(found: ExaminedRisks, options: Options, folder: string): readonly string[] {
  const risks = shownRisksOf(found.report)
  if (risks.length === 0) return ['There is no risk to save.']
  const foreign = found.examined.find((one) => !canBeNamed(one))
  if (foreign)
    return [
      `No Check was saved, because a Check cannot load ${foreign.name}, which is remote or gets its values from Flux or Argo CD.`,
      'Write its objects to a file with `kubefold render`, and run `kubefold risks` on that file.',
    ]
  const sources = sourcesOfChecks(found, options)
  const written = maskResult(sources, found.secrets).map((source) => relativeSource(folder, source))
  const names: string[] = []
  const lines = risks.map((risk, index) => {
    const number = riskNumberOf(found.report, risk)
    const { check } = risk.instances[0]!
    if (!check) return `${number}. Not saved, because kubefold did not reproduce it. If you gave --time, give more.`
    if (JSON.stringify(check).includes(MASK))
      return `${number}. Not saved, because its Check needs a value that also occurs in a Secret.`
    const given = jsonTextAt(check, 'metadata', 'name')
    const name = names.includes(given) ? `${given}-${index + 1}` : given
    names.push(name)
    return `${number}. ${writeNew(join(folder, `${name}.yaml`), savedCheckText(risk, name, written))}`
  })
  return [...lines, ...differences(found, sources, options), `Run them: ${checkCommand(folder, sources, options)}`]
}
