/** Finds the Services that a learner can choose among, and writes the Check for the chosen one. It runs in a worker. */

import type { LoadedInputs } from '#engine/check/checks/inputs/inputs.ts'
import { loadSources } from '#engine/check/load/discovery/discover.ts'
import { recordUses } from '#engine/check/load/discovery/unused-files.ts'
import { loadEnvironment } from '#engine/check/load/revision.ts'
import type { Environment } from '#engine/check/model/applications/environment.ts'
import { type FileTree, memoryFiles } from '#engine/check/model/files/file-tree.ts'
import { relative } from '#engine/check/model/files/paths.ts'
import { type Finding, isError } from '#engine/check/model/findings/finding.ts'
import { titleOf } from '#engine/check/model/objects/identity.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { withReadListener } from '#engine/check/queries/reads.ts'
import { servedServicesOf, serviceCheckText } from '#engine/check/starter-check/service-check.ts'
import { checkNameFrom, rankApplications, sourcesOf, withConvertedPaths } from '#engine/check/starter-check/sources.ts'
import { inputsOfStarter, type StarterRequest } from '#engine/check/starter-check/starter-check.ts'
import { configOf, DEFAULT_SEED } from '#engine/check/terminal/run-options.ts'
import type { Files } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { CHECKS_FOLDER, freePath, workflowFor } from './folder.ts'
import { type CitedProblem, problemOf } from './read-promise.ts'

export interface OfferedService {
  /** The position of its application among those of the files, and its own position within that. */
  readonly application: number
  readonly position: number
  readonly name: string
  /** What it selects, such as `Deployment default/web`. */
  readonly workloads: readonly string[]
  /** The folder, the chart or the file of its application. */
  readonly path: string
}

export interface Offer {
  readonly services: readonly OfferedService[]
  /** The errors in the files. They may be the reason why a Service is missing. */
  readonly problems: readonly CitedProblem[]
}

function load(files: FileTree) {
  const config = configOf(files, ['.'])
  const { applications, findings } = loadSources(files, { paths: ['.'], config, skipsCiValues: true })
  const allFindings: readonly Finding[] = [...findings, ...applications.flatMap((one) => one.findings)]
  return { config, applications, ranked: rankApplications(files, applications), errors: allFindings.filter(isError) }
}

export function offerFor(files: Files, language: Language): Offer {
  const { ranked, errors } = load(memoryFiles(files))
  const services = ranked.flatMap(({ path, manifests }, application) =>
    servedServicesOf(manifests).map(({ service, workloads }, position) => ({
      application,
      position,
      path,
      name: service.name,
      workloads: workloads.map(({ manifest }) => titleOf(manifest)),
    })),
  )
  return { services, problems: errors.map((error) => problemOf(error, language)) }
}

const pick = (files: Files, isWanted: (path: string) => boolean): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => isWanted(path)))

/** What Helm itself takes from a chart's folder. A template may read further files, with `.Files`. */
const PART_OF_CHART = /(^|\/)((templates|charts|crds)\/|(Chart\.(yaml|lock)|values\.(yaml|schema\.json)|\.helmignore)$)/

interface LoadedForCheck {
  readonly inputs: LoadedInputs
  readonly environment: Environment
  /** The files that the loader has opened. */
  readonly opened: Files
  /** The same without those that it has only looked at, such as a key that lies in a chart's folder. */
  readonly used: Files
}

/** Loads the manifests as the Check will, and notes which files that takes. */
function loadForCheck(files: Files, check: Pick<StarterRequest, 'file' | 'name' | 'sources'>): LoadedForCheck {
  const tree = memoryFiles(files)
  const opened = new Set<string>()
  const { files: watched, isUsed } = recordUses(withReadListener(tree, ({ path }) => opened.add(tree.realPath(path))))
  const { environment } = loadEnvironment(watched, configOf(watched, ['.']), undefined)
  const inputs = inputsOfStarter({ ...check, files: watched, environment, builtImages: [] })
  const openedFiles = pick(files, (path) => opened.has(tree.realPath(path)))
  const used = pick(openedFiles, (path) => isUsed(path) || PART_OF_CHART.test(path))
  return { inputs, environment, opened: openedFiles, used }
}

const objectsOf = ({ inputs }: LoadedForCheck): string => JSON.stringify(inputs.manifests.map(({ object }) => object))

/**
 * The new Check and the workflow, with only those of the learner's files that the Check needs. A whole repository would not fit in the
 * browser's storage, and may hold keys that have nothing to do with the manifests.
 */
export function sourceFor(files: Files, chosen: OfferedService, language: Language): CheckSource {
  const tree = memoryFiles(files)
  const { applications, ranked, config } = load(tree)
  const application = ranked[chosen.application]!
  const fromCheck = (path: string): string => relative(`/${CHECKS_FOLDER}`, tree.realPath(path)) || '.'
  const sources = sourcesOf(tree, application, applications, config.sources ?? []).map((source) =>
    withConvertedPaths(source, fromCheck),
  )
  const name = checkNameFrom(chosen.name)
  const file = freePath(files, `${CHECKS_FOLDER}/${name}`, 'yaml')
  const loaded = loadForCheck(files, { file, name, sources })
  const isUsedEnough = objectsOf(loadForCheck(loaded.used, { file, name, sources })) === objectsOf(loaded)
  const needed = isUsedEnough ? loaded.used : loaded.opened

  const { inputs, environment } = loaded
  const served = servedServicesOf(application.manifests)[chosen.position]!
  const check = serviceCheckText({ inputs, environment, seed: DEFAULT_SEED, sources, served, language })
  return { files: { [file]: check, ...needed, ...workflowFor(files) }, path: file }
}
