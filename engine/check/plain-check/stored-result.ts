/**
 * Takes the result of checking an application from the cache on disk, if nothing that the result depends on has changed.
 *
 * Suppose that a repository has the applications `web` and `db`, and that a Pod of `web` uses a Secret which `db` defines. The result of
 * `web` then depends on two things, and the cache (`queries/stored-query.ts`) treats them differently:
 * - The key is all of its own data: its manifests and the options of the run. If any of that changes, `web` is checked again.
 * - The inputs are what it may look up elsewhere: the objects of other applications, the schemas of CRDs, and the secret values that are
 *   masked. These are functions, and the cache records each call with its answer, such as "is there such a Secret? Yes". The result stays
 *   valid while the same calls get the same answers. So an edit to the Deployment of `db` does not make kubefold check `web` again.
 *
 * With `--base`, a result is about two revisions of the application, the old and the new one. Each of them is called a side.
 */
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

/**
 * The path and the content of each patch and values file. These belong in the key, although the manifests are in it too: a patch that
 * sets `replicas` to the value that it already has changes no object, but findings about `replicas` then point at that patch.
 */
function overridingFiles({ type, path, chartValues }: Application, files: FileTree): readonly unknown[] {
  const references = type === 'kustomize' ? referenceFinder(files)(path) : []
  const paths = [...references.flatMap((one) => [one.file, one.path]), ...(chartValues?.files ?? [])]
  return unique(paths).map((file) => [file, isFile(files, file) && files.read(file)])
}

/**
 * All the data of the application and of its options, so that a field which is added to either counts without a change here. Functions,
 * such as the lookups in other applications, are covered by the inputs instead. `evidence` is left out, because a result gets it only
 * after it has come from the cache (`report/accept/accept.ts`).
 */
function keyOf({ application, options }: ApplicationSide): unknown {
  const { inputFiles, ...others } = options
  if (!application) return others
  return [{ ...application, evidence: undefined }, others, inputFiles && overridingFiles(application, inputFiles)]
}

interface SideInputs extends OtherApplicationsInputs {
  readonly schemas: SchemaSources | undefined
}

/** The application that a result is about: its new revision, or the old one if the change removes it. */
const newestApplicationOf = (sides: readonly ApplicationSide[]): Application =>
  sides.findLast(({ application }) => application)!.application!

/** The cache takes one flat map of inputs, so each name starts with the number of its side: `0 neighbours`, `1 neighbours`. */
const prefixOfSide = (index: number): string => `${index} `

/** Takes the lookups out of the options of each side, so that the cache can wrap them and record their calls. */
function inputsOfSides(sides: readonly ApplicationSide[]): QueryInputs {
  const entries = sides.flatMap(({ application = newestApplicationOf(sides), options }, index) => {
    const inputs: SideInputs = { ...inputsOfContext(options), schemas: options.schemasOf?.(application) }
    return Object.entries(inputs).map(([name, input]) => [prefixOfSide(index) + name, input])
  })
  return Object.fromEntries(entries)
}

/** The reverse of `inputsOfSides`: puts the wrapped lookups back into the options of one side. */
function optionsWithRecordedInputs(
  recorded: QueryInputs,
  { options }: ApplicationSide,
  index: number,
): ApplicationOptions {
  const prefix = prefixOfSide(index)
  const ofSide = Object.entries(recorded).flatMap(([name, input]) =>
    name.startsWith(prefix) ? [[name.slice(prefix.length), input]] : [],
  )
  const { schemas, ...otherApplications } = Object.fromEntries(ofSide) as SideInputs
  return { ...options, ...contextOfInputs(otherApplications), ...(schemas && { schemasOf: () => schemas }) }
}

/**
 * A loader sometimes has to guess, for example which file `values-$STAGE.yaml` means. kubefold then tests whether each error depends on
 * that guess, and lowers it to a warning if it does. The test may read any file of the repository, which the cache does not record. So a
 * result is not reused if it has an error, or a warning that was lowered from one.
 */
export const mayRestOnGuess = (finding: Finding): boolean =>
  finding.severity === 'error' || guessesOf(finding).length > 0

export interface ApplicationQuery<Result> {
  /** One side for a first installation, and the base and the new revision for a change. */
  readonly sides: readonly ApplicationSide[]
  /** Any other data that `compute` uses. It becomes part of the key. */
  readonly otherData?: unknown
  /** A loader has guessed something about the application. See `mayRestOnGuess`. */
  readonly hasGuesses: boolean
  /** Checks the application. It must use these options, one for each side, because only their lookups are recorded. */
  readonly compute: (options: readonly ApplicationOptions[]) => Result
  readonly findingsOf: (result: Result) => ApplicationResult['findings']
}

/** Returns the stored result, or else computes it. A result that may be written to disk has its secret values masked first. */
export function storedResult<Result>(query: ApplicationQuery<Result>): Result {
  const { sides, compute } = query
  const { options } = sides.at(-1)!
  const { name, environment } = newestApplicationOf(sides)
  const { inputFiles, secrets = NO_SECRETS } = options
  const isChange = sides.length > 1
  return askStored(inputFiles?.queries, {
    name: isChange ? 'change' : 'result',
    subject: environment === undefined ? name : `${name} in ${environment}`,
    key: () => [sides.map(keyOf), query.otherData],
    inputs: { ...inputsOfSides(sides), secrets: { maskInputs: () => secrets.maskInputs?.() } },
    compute(inputs) {
      const computed = compute(sides.map((side, index) => optionsWithRecordedInputs(inputs, side, index)))
      const hasCache = Boolean(inputFiles?.queries?.recording)
      if (!hasCache) return computed
      const { result, hasHiddenText } = maskResultAndTell(computed, secrets)
      // Masking gives a `baselineId` to each finding whose message it changes.
      const hasMaskedMessage = query.findingsOf(result).some(({ baselineId }) => baselineId !== undefined)
      // A result in which something is masked is right only for today's secret values. So is that of a change, because its plan masks
      // values before this point. Any other result stays valid when a Secret is added, because every report is masked once more.
      const dependsOnSecrets = hasHiddenText || hasMaskedMessage || isChange
      // The call is made only so that the cache records it, and compares its answer in the next run.
      if (dependsOnSecrets) inputs.secrets.maskInputs()
      return result
    },
    isReusable: (result) => !query.hasGuesses || !query.findingsOf(result).some(mayRestOnGuess),
    secrets,
  })
}
