/** `findRisks`: what `kubefold risks --json` does, as a function. */

import { DEFAULT_PAGE } from '../check/checks/link.ts'
import { DEFAULT_TIMEOUT } from '../check/deploy/cluster/deploy.ts'
import { runJson } from '../check/report/risks/run-json.ts'
import { parseThreshold, THRESHOLD_SYNTAX, verdictOfRisks } from '../check/report/risks/verdict.ts'
import { findAllRisks } from '../check/risks/find-risks.ts'
import { loadRiskChange } from '../check/risks/load-change.ts'
import { resolvedOptions } from '../check/run.ts'
import { stringifyJson } from '../std/int64.ts'
import { parseStandardJson } from '../std/standard-json.ts'
import { BOOLEAN, NAME, requireOptions, type } from './arguments.ts'
import { type Disk, INPUT_OPTIONS, openSource, setFlagsIn, sourceOf, versionOf } from './check-input.ts'
import type { CheckInput } from './check-types.ts'
import type { FindRisksOptions, RisksReport } from './risk-types.ts'

const OPTIONS = {
  ...INPUT_OPTIONS,
  application: NAME,
  all: BOOLEAN,
  base: NAME,
  baseline: NAME,
  writeBaseline: BOOLEAN,
  failOn: type(THRESHOLD_SYNTAX, (value) => typeof value === 'string' && parseThreshold(value) !== undefined),
}

export function findRisksOn(disk: Disk | undefined, input: CheckInput, options: FindRisksOptions = {}): RisksReport {
  requireOptions('findRisks', options, OPTIONS)
  const source = sourceOf('findRisks', input, disk, OPTIONS)
  const { seed = 1, namespace, values, release, apiVersions, exclude, failOn } = options
  const { files: local, config, base } = openSource(source, options)
  const files = source.mountCache?.(local, options.cache) ?? local
  const resolved = resolvedOptions(files, {
    seed,
    namespace,
    values,
    release,
    apiVersions,
    exclude,
    config,
    base,
    baseline: options.baseline,
    writesBaseline: options.writeBaseline ?? false,
    set: setFlagsIn(options),
    kubernetesVersion: versionOf('findRisks', options),
    paths: source.paths,
    stdin: source.stdin,
    timeout: DEFAULT_TIMEOUT,
    nodeCount: undefined,
    runs: undefined,
    lints: {},
    scenarios: [],
    isStatic: false,
    forbidsAssumptions: false,
    page: DEFAULT_PAGE,
  })
  const { run } = findAllRisks(files, {
    ...resolved,
    loadChange: loadRiskChange,
    showsAll: options.all,
    applicationName: options.application,
  })
  const verdict = verdictOfRisks(run, failOn === undefined ? undefined : parseThreshold(failOn))
  return parseStandardJson(stringifyJson(runJson(run, verdict)))
}

/**
 * Does what `kubefold risks` does, and returns what `kubefold risks --json` prints. It tries routine operations, faults and load on each
 * application. It changes no file. Unlike the command, it cannot read traces of your real traffic. The call throws only if its arguments
 * are wrong, or if it finds no Kubernetes object.
 * @example
 * const { exitCode, risks } = findRisks({ paths: ['deploy/'] }, { failOn: 'stuck' })
 */
export const findRisks = (input: CheckInput, options?: FindRisksOptions): RisksReport =>
  findRisksOn(undefined, input, options)
