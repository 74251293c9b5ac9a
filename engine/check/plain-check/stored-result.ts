/** Makes the result of an application a stored query. What it asks of other applications, of schemas and of secrets is recorded. */
import { unique } from '../../std/lists.ts'
import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import type { SchemaSources } from '../load/crds/sources.ts'
import { referenceFinder } from '../load/files/kustomize-references.ts'
import { NO_SECRETS } from '../load/secrets/secrets.ts'
import type { Application } from '../model/applications/application.ts'
import { type FileTree, isFile } from '../model/files/file-tree.ts'
import type { QueryInputs } from '../model/files/query-store.ts'
import type { Finding } from '../model/findings/finding.ts'
import { guessesOf } from '../model/findings/grade.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import { askStored } from '../queries/stored-query.ts'
import { maskResultAndTell } from '../report/mask/mask-results.ts'
import { contextOfInputs, inputsOfContext, type OtherApplicationsInputs } from './other-applications.ts'

/** One revision of an application. A change lacks `application` on the side that does not have it. */
export interface ApplicationSide {
  readonly application: Application | undefined
  readonly options: ApplicationOptions
}

/** A patch or a values file that repeats a value changes no object, but it becomes the place of that field. */
function overridingFiles({ type, path, chartValues }: Application, files: FileTree): readonly unknown[] {
  const references = type === 'kustomize' ? referenceFinder(files)(path) : []
  const paths = [...references.flatMap((one) => [one.file, one.path]), ...(chartValues?.files ?? [])]
  return unique(paths).map((file) => [file, isFile(files, file) && files.read(file)])
}

/** All data of the application and its options, so a new field counts without a change here. The rest are inputs. */
function keyOf({ application, options }: ApplicationSide): unknown {
  const { inputFiles, ...others } = options
  if (!application) return others
  return [{ ...application, evidence: undefined }, others, inputFiles && overridingFiles(application, inputFiles)]
}

interface SideInputs extends OtherApplicationsInputs {
  readonly schemas: SchemaSources | undefined
}

/** The names of inputs must be distinct, so each has the number of its side. */
function inputsOfSides(sides: readonly ApplicationSide[]): QueryInputs {
  const shown = sides.findLast(({ application }) => application)!.application!
  const entries = sides.flatMap(({ application = shown, options }, index) => {
    const inputs: SideInputs = { ...inputsOfContext(options), schemas: options.schemasOf?.(application) }
    return Object.entries(inputs).map(([name, input]) => [`${index} ${name}`, input])
  })
  return Object.fromEntries(entries)
}

function optionsWith(inputs: QueryInputs, { options }: ApplicationSide, index: number): ApplicationOptions {
  const prefix = `${index} `
  const own = Object.entries(inputs).flatMap(([name, input]) =>
    name.startsWith(prefix) ? [[name.slice(prefix.length), input]] : [],
  )
  const { schemas, ...others } = Object.fromEntries(own) as SideInputs
  return { ...options, ...contextOfInputs(others), ...(schemas && { schemasOf: () => schemas }) }
}

/** Whether an error rests on a guess may depend on any file of the repository. A warning that rests on one was such an error. */
export const mayRestOnGuess = (finding: Finding): boolean =>
  finding.severity === 'error' || guessesOf(finding).length > 0

export interface ApplicationQuery<Result> {
  /** One side for a first installation, and the base and the new revision for a change. */
  readonly sides: readonly ApplicationSide[]
  /** What else `compute` uses. */
  readonly otherData?: unknown
  readonly hasGuesses: boolean
  /** Gets the options of each side. */
  readonly compute: (options: readonly ApplicationOptions[]) => Result
  readonly findingsOf: (result: Result) => ApplicationResult['findings']
}

/** With a cache, the result is masked. */
export function storedResult<Result>(query: ApplicationQuery<Result>): Result {
  const { sides, compute } = query
  const { options } = sides.at(-1)!
  const { name, environment } = sides.findLast(({ application }) => application)!.application!
  const { inputFiles, secrets = NO_SECRETS } = options
  const isChange = sides.length > 1
  return askStored(inputFiles?.queries, {
    name: isChange ? 'change' : 'result',
    subject: environment === undefined ? name : `${name} in ${environment}`,
    key: () => [sides.map(keyOf), query.otherData],
    inputs: { ...inputsOfSides(sides), secrets: { maskInputs: () => secrets.maskInputs?.() } },
    compute(inputs) {
      const computed = compute(sides.map((side, index) => optionsWith(inputs, side, index)))
      if (!inputFiles?.queries?.recording) return computed
      const { result, hasHiddenText } = maskResultAndTell(computed, secrets)
      const hasMaskedMessage = query.findingsOf(result).some(({ baselineId }) => baselineId !== undefined)
      // Every report is masked once more, so a new Secret cannot outdate a result in which nothing is hidden. A plan masks its values earlier.
      if (hasHiddenText || hasMaskedMessage || isChange) inputs.secrets.maskInputs()
      return result
    },
    isReusable: (result) => !query.hasGuesses || !query.findingsOf(result).some(mayRestOnGuess),
    secrets,
  })
}
