/** Finds the Services that a learner can choose among, and writes the Check for the chosen one. It runs in a worker. */
import { loadSources } from '#engine/check/load/discovery/discover.ts'
import { loadEnvironment } from '#engine/check/load/revision.ts'
import { type FileTree, memoryFiles } from '#engine/check/model/file-tree.ts'
import { type Finding, isError } from '#engine/check/model/finding.ts'
import { titleOf } from '#engine/check/model/identity.ts'
import { relative } from '#engine/check/model/paths.ts'
import type { CheckSource } from '#engine/check/model/run-plan.ts'
import { withReadListener } from '#engine/check/queries/reads.ts'
import { servedServicesOf, serviceCheckText } from '#engine/check/starter-spec/service-check.ts'
import { checkNameFrom, rankApplications, sourcesOf, withConvertedPaths } from '#engine/check/starter-spec/sources.ts'
import { inputsOfStarter } from '#engine/check/starter-spec/starter-check.ts'
import { configOf, DEFAULT_SEED } from '#engine/check/terminal/run-options.ts'
import type { Files } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { CHECKS_FOLDER } from './folder.ts'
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

/** The learner may already have a Check of that name, which a copy of the download must not replace. */
function freeCheckPath(files: FileTree, name: string): string {
  let path = `${CHECKS_FOLDER}/${name}.yaml`
  for (let count = 2; files.stat(path); count++) path = `${CHECKS_FOLDER}/${name}-${count}.yaml`
  return path
}

/** The new Check, with only those of the learner's files that it reads. A whole repository would not fit in the browser's storage. */
export function sourceFor(files: Files, chosen: OfferedService, language: Language): CheckSource {
  const tree = memoryFiles(files)
  const { applications, ranked, config: found } = load(tree)
  const application = ranked[chosen.application]!
  const fromCheck = (path: string): string => relative(`/${CHECKS_FOLDER}`, tree.realPath(path)) || '.'
  const sources = sourcesOf(tree, application, applications, found.sources ?? []).map((source) =>
    withConvertedPaths(source, fromCheck),
  )

  const read = new Set<string>()
  const watched = withReadListener(tree, ({ path }) => read.add(tree.realPath(path)))
  const { environment } = loadEnvironment(watched, configOf(watched, ['.']), undefined)
  const name = checkNameFrom(chosen.name)
  const file = freeCheckPath(tree, name)
  const inputs = inputsOfStarter({ files: watched, file, name, sources, environment, builtImages: [] })

  const offered = servedServicesOf(application.manifests)[chosen.position]!
  const isChosen = ({ service }: typeof offered): boolean =>
    service.name === offered.service.name && service.namespace === offered.service.namespace
  const served = servedServicesOf(inputs.manifests).find(isChosen) ?? offered
  const check = serviceCheckText({ inputs, environment, seed: DEFAULT_SEED, sources, served, language })
  const used = Object.entries(files).filter(([path]) => read.has(tree.realPath(path)))
  return { files: { [file]: check, ...Object.fromEntries(used) }, path: file }
}
