/**
 * Collects the inputs of a Check: the manifests that it deploys, and the files that the shell commands of its steps
 * use.
 */

import type { CheckInputCause } from '../../findings/checks/invalid-check-input.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import type { Application } from '../../model/applications/application.ts'
import type { BuiltProgram } from '../../model/applications/built-program.ts'
import type { SourceConfig } from '../../model/applications/config.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { isCheck } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { LocateInCheck } from '../file/locate.ts'
import { commandsOf } from './step-paths.ts'

export interface CheckInputs {
  readonly manifests: readonly Manifest[]
  /** Files for the working directory of the steps, by their path relative to the Check. */
  readonly files: Readonly<Record<string, string>>
}

export interface LoadedManifests {
  readonly manifests: readonly Manifest[]
  /** Problems with reading them. */
  readonly findings: readonly Finding[]
  readonly assumptions?: readonly Assumption[]
  /** The applications that the manifests belong to. */
  readonly applications?: readonly Application[]
  /** The Helm charts from which some of the manifests were rendered. */
  readonly releases?: readonly Application[]
}

/** Why a file that a step names could not be copied. `path` is the field `run` of that step. */
export interface StepFileProblem {
  readonly path: readonly string[]
  readonly cause: CheckInputCause
}

export interface LoadedInputs extends CheckInputs, LoadedManifests {
  /** The objects of the charts that steps deploy. */
  readonly fromCharts?: readonly Manifest[]
  /** Those charts, with the values files of the steps. */
  readonly chartsOfSteps?: readonly Application[]
  /** What the repository's Dockerfiles state about the images of the manifests. */
  readonly builtPrograms?: readonly BuiltProgram[]
  readonly problems?: readonly StepFileProblem[]
}

export interface StepFiles extends Pick<CheckInputs, 'files'> {
  /** The charts that steps install or upgrade to. */
  readonly charts: readonly SourceConfig[]
  readonly problems: readonly StepFileProblem[]
}

export const NO_STEP_FILES: StepFiles = { files: {}, charts: [], problems: [] }

export const sourcePathOf = (source: SourceConfig): string => ('chart' in source ? source.chart : source.path)

export interface TextFile {
  readonly path: string
  readonly text: string
}

export const withoutChecks = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.filter(({ object }) => !isCheck(object))

export function manifestsIn(files: readonly TextFile[]): LoadedManifests {
  const read = files.map(({ path, text }) => readManifests(text, path))
  return {
    manifests: withoutChecks(read.flatMap(({ manifests }) => manifests)),
    findings: read.flatMap(({ findings }) => findings),
  }
}

/** Captures the delimiter and the text of `<<EOF … EOF`. */
export const HERE_DOCUMENT = /<<-?\s*['"]?(\w+)['"]?[^\n]*\n(.*?)\n\s*\1$/gms

/** The objects that steps may apply, from files, charts and here-documents. */
export function manifestsInSteps(
  check: CheckFile,
  inputs: LoadedInputs,
  checkPath: string,
  locate?: LocateInCheck,
): readonly Manifest[] {
  const { files, fromCharts = [] } = inputs
  const folder = checkPath.slice(0, checkPath.lastIndexOf('/') + 1)
  // The templates of a chart are not manifests until they are rendered. `web/Chart.yaml` gives the folder
  // `web/templates/`.
  const templates = Object.keys(files).flatMap(
    (path) => /^(|.*\/)Chart\.yaml$/.exec(path)?.[1]?.concat('templates/') ?? [],
  )
  const named = Object.entries(files)
    .filter(([path]) => !path.endsWith('.tgz') && !templates.some((templateFolder) => path.startsWith(templateFolder)))
    .map(([path, text]) => ({ path: `${folder}${path}`, text }))
  const inline = commandsOf(check).flatMap(({ run, path }) => {
    const { manifests } = manifestsIn(
      [...run.matchAll(HERE_DOCUMENT)].map(([, , text]) => ({ path: checkPath, text: text! })),
    )
    // The lines of a here-document are not those of the Check's file, so its objects get the line of their step.
    const place = manifests.length > 0 && locate?.(path).place
    return place ? manifests.map(({ object }) => ({ object, place, placeOf: () => place })) : manifests
  })
  const isApiObject = ({ object }: Manifest) => typeof object.kind === 'string' && object.kind !== 'Kustomization'
  return [...[...manifestsIn(named).manifests, ...inline].filter(isApiObject), ...fromCharts]
}

/** Where the inputs of a Check come from. Paths are relative to the folder of the Check. */
export interface InputSource {
  /** The other documents of the Check's file. */
  readonly own: LoadedManifests
  /** Reads or renders files, folders and charts, such as the entries of `spec.manifests`. */
  readonly load: (sources: readonly SourceConfig[]) => LoadedManifests
  /** Reads the files that the commands of the Check's steps name. */
  readonly find: (check: CheckFile) => StepFiles
  /** Reads the Dockerfiles that build the images of these manifests. */
  readonly describe?: (manifests: readonly Manifest[]) => readonly BuiltProgram[]
}

export function inputsFor(check: CheckFile, { own, load, find, describe }: InputSource): LoadedInputs {
  const { files, charts, problems } = find(check)
  const loaded = check.manifests.length > 0 ? load(check.manifests) : own
  // The steps themselves report what is wrong with these charts.
  const ofSteps = charts.length > 0 ? load(charts) : undefined
  const builtPrograms = describe?.([...loaded.manifests, ...(ofSteps?.manifests ?? [])]) ?? []
  return {
    ...loaded,
    ...(builtPrograms.length > 0 && { builtPrograms }),
    files,
    fromCharts: ofSteps?.manifests ?? [],
    chartsOfSteps: ofSteps?.applications ?? [],
    problems,
  }
}
