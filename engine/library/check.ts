/** `check`: what `kubefold check --json` does, as a function. */

import { MAX_RUNS } from '../check/checks/file/max-runs.ts'
import { DEFAULT_PAGE } from '../check/checks/link.ts'
import { FAIL_ON_LEVELS } from '../check/model/results/report.ts'
import { requestedRules } from '../check/report/results/advice.ts'
import { exitCodeOf, withVerdict } from '../check/report/results/exit-code.ts'
import { reportJson } from '../check/report/results/json.ts'
import { checkSources } from '../check/run.ts'
import { MAX_NODES } from '../cluster/max-nodes.ts'
import { stringifyJson } from '../std/int64.ts'
import { parseStandardJson } from '../std/standard-json.ts'
import {
  ARRAY,
  BOOLEAN,
  DURATION,
  either,
  fail,
  integer,
  millisOf,
  NAME,
  OBJECT,
  oneOf,
  requireOptions,
  STRING,
} from './arguments.ts'
import { checkControllers } from './check-controllers.ts'
import { type Disk, INPUT_OPTIONS, openSource, setFlagsIn, sourceOf, versionOf } from './check-input.ts'
import type { CheckInput, CheckOptions, CheckReport } from './check-types.ts'
import { configOf } from './config.ts'

const OPTIONS = {
  ...INPUT_OPTIONS,
  base: NAME,
  controllers: ARRAY,
  scenarios: either(STRING, ARRAY),
  lints: OBJECT,
  nodes: integer(1, MAX_NODES),
  timeout: DURATION,
  runs: integer(1, MAX_RUNS),
  searchValues: BOOLEAN,
  static: BOOLEAN,
  failOn: oneOf(...FAIL_ON_LEVELS),
  strict: BOOLEAN,
  selfContained: BOOLEAN,
  noAssumptions: BOOLEAN,
  noCiValues: BOOLEAN,
  renderAll: BOOLEAN,
  allowInconclusive: BOOLEAN,
  requireCoverage: BOOLEAN,
  baseline: NAME,
  writeBaseline: BOOLEAN,
  environment: NAME,
  page: NAME,
}

/** The options that decide whether a finding occurs, as flags for the commands of `searchValues`. */
function repeatedFlagsOf(options: CheckOptions): readonly string[] {
  const flags = {
    'kubernetes-version': versionOf('check', options)?.gitVersion,
    nodes: options.nodes,
    seed: options.seed,
  }
  return [
    ...(options.static ? ['--static'] : []),
    ...(options.selfContained ? ['--self-contained'] : []),
    ...Object.entries(flags).flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`)),
  ]
}

export function checkOn(disk: Disk | undefined, input: CheckInput, options: CheckOptions = {}): CheckReport {
  requireOptions('check', options, OPTIONS)
  const source = sourceOf('check', input, disk, OPTIONS)
  const { lints, scenarios } = configOf('check', { lints: options.lints, scenarios: options.scenarios })
  const {
    seed = 1,
    runs,
    namespace,
    values,
    release,
    apiVersions,
    exclude,
    page = DEFAULT_PAGE,
    failOn,
    strict = false,
    allowInconclusive = false,
  } = options
  if (options.static && scenarios.length > 0)
    fail('check: the option "scenarios" needs the simulation, which "static" turns off. Remove one of the two.')
  if (options.base !== undefined && options.writeBaseline)
    fail('check: with the option "base", "writeBaseline" would see only what changed. Remove one of the two.')
  if (strict && failOn !== undefined && failOn !== 'advice')
    fail(`check: the option "strict" means failOn: "advice", which contradicts "${failOn}". Remove one of the two.`)
  const { files: local, config, base } = openSource(source, options)
  const files = source.mountCache?.(local, options.cache) ?? local
  const report = checkSources(files, {
    ...{ seed, runs, namespace, values, release, apiVersions, exclude, page, lints, base },
    set: setFlagsIn(options),
    kubernetesVersion: versionOf('check', options),
    isSelfContained: options.selfContained,
    environmentName: options.environment,
    rendersAll: options.renderAll ?? false,
    skipsCiValues: options.noCiValues,
    paths: source.paths,
    stdin: source.stdin,
    controllers: checkControllers(options.controllers),
    config,
    timeout: millisOf('check: the timeout', options.timeout ?? '15m'),
    nodeCount: options.nodes,
    scenarios: options.scenarios === undefined ? undefined : scenarios,
    searchesValues: options.searchValues ?? false,
    otherFlags: repeatedFlagsOf(options),
    isStatic: options.static ?? false,
    forbidsAssumptions: options.noAssumptions ?? false,
    requiresCoverage: options.requireCoverage ?? false,
    baseline: options.baseline,
    writesJson: true,
    writesBaseline: options.writeBaseline ?? false,
  })
  const threshold = { failOn, strict, allowInconclusive, requestedRules: requestedRules(lints, config) }
  const settled = withVerdict(report, threshold)
  return parseStandardJson(stringifyJson(reportJson(settled, exitCodeOf(settled, threshold))))
}

/**
 * Does what `kubefold check` does, and returns what `kubefold check --json` prints. It validates, simulates and lints manifests. It also
 * runs scenarios, which are built-in tests such as a drain of each node, and Checks, which are tests that you write in YAML. A problem in
 * the manifests is a finding in the report. The call throws only if its arguments are wrong, or if it finds nothing to check.
 * @example
 * import assert from 'node:assert/strict'
 * import { check } from 'kubefold'
 *
 * const report = check({ files: { 'web.yaml': '{apiVersion: v1, kind: Service, metadata: {name: web}}' } })
 * assert.equal(report.outcome, 'failed') // The Service has no ports.
 */
export const check = (input: CheckInput, options?: CheckOptions): CheckReport => checkOn(undefined, input, options)
