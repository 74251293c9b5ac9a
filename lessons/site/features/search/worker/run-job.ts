/** Runs the Checks of a source, or a command of the terminal, and reports what the page shows of them. */

import type { CheckOptions } from '#engine/check/checks/check-options.ts'
import { secretsOfCheck } from '#engine/check/checks/inputs/check-secrets.ts'
import { withoutChecks } from '#engine/check/checks/inputs/inputs.ts'
import { checkNamesOf, type SourceHost, sourceOptionsOf } from '#engine/check/checks/playback/source.ts'
import { runCheck } from '#engine/check/checks/run-check.ts'
import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import type { Executor } from '#engine/check/model/executor.ts'
import { isCheck } from '#engine/check/model/objects/kinds.ts'
import type { Secrets } from '#engine/check/model/objects/secrets.ts'
import type { CheckOutcome } from '#engine/check/model/results/check-result.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { checkManifests } from '#engine/check/plain-check/check-manifests.ts'
import { maskResult } from '#engine/check/report/mask/mask-results.ts'
import type { CheckWatcher } from '#engine/check/terminal/check-watcher.ts'
import {
  runSearchCommand,
  type SearchCommandOutput,
  type SearchCommandRequest,
} from '#engine/check/terminal/search-command.ts'
import type { SearchJob, SearchSettings } from '../protocol.ts'
import type { SearchUpdate, ShownFinding, ShownResult } from '../state.ts'
import { resultWithoutVerdicts, shownEventOf, shownResultOf, strictOutcomeOf } from './shown-result.ts'

interface JobContext {
  readonly host: SourceHost
  readonly executor: Executor
  readonly report: (update: SearchUpdate) => void
}

const DEFAULT_SEED = 1

const watchingOptions = ({ executor, report }: JobContext, secrets: Secrets): Partial<CheckOptions> => ({
  recordsPlaybacks: true,
  scheduling: { executor },
  onSearchEvent: (event) => report(shownEventOf(event, secrets)),
  beforeFixTrials: (outcome) => report({ type: 'result', result: shownResultOf(outcome, secrets), isDone: false }),
  onFirstViolation(outcome: CheckOutcome) {
    if (outcome.counterexample) report({ type: 'result', result: shownResultOf(outcome, secrets), isDone: false })
  },
})

function documentsOfAllFiles({ files, path }: CheckSource) {
  const read = Object.entries(files)
    .filter(([name]) => name === path || /\.(ya?ml|json)$/.test(name))
    .map(([name, text]) => readManifests(text, name))
  const manifests = read.flatMap((one) => one.manifests)
  const { secrets } = secretsOfCheck(manifests, undefined, [], undefined)
  return { manifests, findings: read.flatMap((one) => one.findings), secrets }
}

function checkPlainManifests(source: CheckSource, seed: number): ShownResult {
  const { manifests, findings, secrets } = documentsOfAllFiles(source)
  const objects = withoutChecks(manifests)
  const isCheckable = objects.length > 0 && findings.every(({ severity }) => severity !== 'error')
  const result = isCheckable ? checkManifests(objects, seed) : { findings: [] }
  return resultWithoutVerdicts(maskResult({ ...result, findings: [...findings, ...result.findings] }, secrets))
}

/** A source selects its Check by name, so it cannot reach a second one with the same name. */
function repeatedNameError({ files, path }: CheckSource, index: number): ShownResult {
  const check = readManifests(files[path]!, path).manifests.filter(({ object }) => isCheck(object))[index]!
  const finding: ShownFinding = {
    severity: 'error',
    role: 'obstacle',
    file: path,
    line: check.placeOf(['metadata', 'name']).line,
    headline: 'This Check was not run, because an earlier Check has the same metadata.name.',
    details: [],
    fix: 'Give each Check its own name.',
  }
  return { ...resultWithoutVerdicts({}), findings: [finding] }
}

function searchSource(
  source: CheckSource,
  { seed = DEFAULT_SEED, runs, stopsAtFirstViolation = false, isStrict }: SearchSettings,
  context: JobContext,
): void {
  const { host, report } = context
  const show = (one: CheckSource, resultOf: (one: CheckSource) => ShownResult): void => {
    report({ type: 'check', source: one })
    report({ type: 'result', result: resultOf(one), isDone: true })
  }
  const search = (one: CheckSource): ShownResult => {
    const options = sourceOptionsOf(one, host)
    if ('findings' in options) return resultWithoutVerdicts(options)
    const watched = { ...options, ...watchingOptions(context, options.secrets) }
    const result = runCheck({ ...watched, seed, stopsAtFirstViolation, ...(runs !== undefined && { runs }) })
    const { findings: warnings } = readManifests(one.files[one.path]!, one.path)
    const outcome = { ...result, findings: [...warnings, ...result.findings] }
    return shownResultOf(isStrict ? strictOutcomeOf(outcome) : outcome, options.secrets)
  }
  const names = source.name === undefined ? checkNamesOf(source) : [source.name]
  if (names.length === 0) show(source, () => checkPlainManifests(source, seed))
  for (const [index, name] of names.entries())
    show({ ...source, name }, names.indexOf(name) === index ? search : () => repeatedNameError(source, index))
}

function searchByCommand(command: SearchCommandRequest, context: JobContext): SearchCommandOutput {
  const { host, report } = context
  let secrets: Secrets
  const inputs: Record<string, string> = {}
  const watcher: CheckWatcher = {
    optionsFor(source) {
      report({ type: 'check', source, inputs: { ...inputs } })
      const options = sourceOptionsOf(source, host)
      secrets = ('findings' in options ? documentsOfAllFiles(source) : options).secrets
      return watchingOptions(context, secrets)
    },
    onResult: (_source, result) => report({ type: 'result', result: shownResultOf(result, secrets), isDone: true }),
  }
  return runSearchCommand(command, watcher, inputs)
}

export function runJob(job: SearchJob, context: JobContext): void {
  if ('source' in job) searchSource(job.source, job, context)
  context.report({ type: 'end', output: 'command' in job ? searchByCommand(job.command, context) : undefined })
}
