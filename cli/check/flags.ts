/** The flags of `kubefold check`, and how their values are read. */

import { MAX_RUNS } from '../../engine/check/front-ends/spec/file/max-runs.ts'
import { isReleaseName, RELEASE_NAME_RULE } from '../../engine/check/load/helm/release-name.ts'
import {
  type KubernetesVersion,
  parseKubernetesVersion,
  VERSION_RANGE,
} from '../../engine/check/model/kubernetes-version.ts'
import {
  SCENARIO_NAMES,
  type ScenarioName,
  SELECTABLE_SCENARIOS,
  selectScenarios,
} from '../../engine/check/model/scenario-result.ts'
import { GROUPS, LINTS } from '../../engine/check/rules/lints/lints.ts'
import { MAX_NODES } from '../../engine/cluster/max-nodes.ts'
import { parseDuration } from '../../engine/std/duration.ts'
import { KUBERNETES_SERIES } from '../../engine/std/kubernetes-version.ts'
import { similarName } from '../../engine/std/similar-name.ts'
import type { Millis } from '../../engine/std/time.ts'
import { CLUSTER_FLAGS } from '../cluster/flags.ts'
import { type Flag, type ParsedArgs, UsageError } from '../command.ts'
import { CACHE_FLAG, NETWORK_FLAGS } from '../fetch/flags.ts'
import { flagWords, JOB_FLAGS, JOBS_FLAG, SHARD_FLAG } from '../parallel/flags.ts'
import { PAGE_FLAG, WORLD_FLAGS } from '../world-flags.ts'
import { FIX_FLAGS } from './fix-flags.ts'

export const CHECK_FLAGS: Readonly<Record<string, Flag>> = {
  base: {
    value: 'REF',
    completion: 'file',
    help: 'Check the change from this git ref, folder or `kubectl get -o yaml` dump, and print its plan.',
  },
  ...CLUSTER_FLAGS,
  'render-all': { help: 'With --base, also render the applications that the change does not reach.' },
  watch: { help: 'Check again when a file is saved, and print the findings that are new or fixed.' },
  scenarios: {
    value: 'NAMES',
    isList: true,
    completion: ['all', 'none', ...SELECTABLE_SCENARIOS],
    help: `Scenarios to run, separated by commas: all, none, ${SCENARIO_NAMES.join(', ')}, node-upgrade, or a fault such as PodDeletion. all leaves out the last two.`,
  },
  ...FIX_FLAGS,
  environment: { value: 'NAME', help: 'Check only what Flux or Argo CD deploys to this cluster.' },
  'kubernetes-version': {
    value: 'VERSION',
    help: `Check against the API of this version, from ${VERSION_RANGE}. Behavior stays that of v${KUBERNETES_SERIES}.`,
  },
  static: { help: 'Only decode, validate and lint. Nothing is simulated, and Checks are not run.' },
  config: { value: 'FILE', completion: 'file', help: 'The Config to use instead of the nearest kubefold.yaml.' },
  controllers: {
    value: 'FILE',
    completion: 'file',
    help: 'Run this JavaScript module, and let Checks name its controllers.',
  },
  exclude: {
    value: 'PATTERN',
    completion: 'file',
    isRepeatable: true,
    help: 'Skip files and folders, in .gitignore syntax.',
  },
  'allow-path': {
    value: 'PATH',
    completion: 'file',
    isRepeatable: true,
    help: 'Also let the sources read this file or folder. By default, they can read only their git work tree.',
  },
  fetch: { help: 'First download remote charts, bases and URLs. Without it, only the cache is used.' },
  'fetch-images': {
    help: "Ask each image's registry whether it exists, and for its platforms, user, command and ports.",
  },
  cache: CACHE_FLAG,
  'no-cache': { help: 'Neither reuse nor store results. Fetched sources are still read from the cache.' },
  ...NETWORK_FLAGS,
  values: { value: 'FILE', completion: 'file', isRepeatable: true, help: 'A values file for Helm charts.' },
  set: { value: 'KEY=VALUE', isRepeatable: true, help: 'A value for Helm charts, as for helm --set.' },
  'set-string': { value: 'KEY=VALUE', isRepeatable: true, help: 'A value that stays a string, as for helm.' },
  'set-json': { value: 'KEY=JSON', isRepeatable: true, help: 'A value in JSON, as for helm.' },
  release: { value: 'NAME', help: 'The name of Helm releases. By default, the name of the chart.' },
  'api-versions': {
    value: 'APIS',
    isRepeatable: true,
    isList: true,
    help: 'Further APIs that charts find in .Capabilities, such as monitoring.coreos.com/v1.',
  },
  'search-values': { help: 'Also check each chart with generated values, and print the smallest --set that fails.' },
  namespace: { value: 'NAME', help: 'The namespace of Helm releases and of objects that specify none.' },
  nodes: { value: 'N', help: 'Use N nodes with 2 CPUs and 4 GiB each instead of inferring the nodes.' },
  timeout: { value: 'TIME', default: '15m', help: 'How long to wait for readiness, in simulated time.' },
  seed: WORLD_FLAGS.seed,
  lint: {
    value: 'NAMES',
    isList: true,
    completion: ['all', ...Object.keys(GROUPS), ...LINTS.map(({ name }) => name)],
    help: 'Turn lints or groups on and off: all,latest-tag=off.',
  },
  'list-lints': { help: 'List the lints. A star marks those that are on by default.' },
  'no-ci-values': { help: 'Do not check a chart with each of its files ci/*-values.yaml.' },
  strict: { help: 'Fail on warnings too.' },
  'no-assumptions': { help: 'Report every assumption as an error.' },
  baseline: { value: 'FILE', completion: 'file', help: 'Accept the findings that this file lists.' },
  'write-baseline': { value: 'FILE', completion: 'file', help: 'Accept all findings, and list them in this file.' },
  'require-coverage': { help: 'The result is inconclusive if anything was left out.' },
  'allow-inconclusive': { help: 'Exit with 0 instead of 4 if the result is inconclusive.' },
  'allow-empty': { help: 'Pass instead of exiting with 2 if the paths contain no Kubernetes objects.' },
  runs: { value: 'N', help: 'The number of runs of each Check, and of candidates for each chart.' },
  exhaustive: { help: 'Try every case within the `faults` of each Check, as `search: exhaustive` does.' },
  'stop-after': {
    value: 'N',
    help: 'End each Check and chart after the first N of its runs. This repeats a search with --time.',
  },
  time: {
    value: 'TIME',
    help: 'A budget of real time, such as 10m. The Checks and charts share it, and run until it ends or --runs is reached.',
  },
  jobs: JOBS_FLAG,
  shard: SHARD_FLAG,
  ...JOB_FLAGS,
  each: {
    value: 'FILES',
    isList: true,
    completion: 'file',
    help: 'Run the Checks against each of these files in place of their own manifests.',
  },
  page: PAGE_FLAG,
  'link-secrets': { help: 'Print the link that replays a failed Check even if it contains a Secret or a credential.' },
  json: { help: 'Print the report as JSON.' },
  report: {
    value: 'FILES',
    isRepeatable: true,
    isList: true,
    completion: 'file',
    help: 'Also write reports, separated by commas: .sarif, .xml (JUnit), .md, .html or .json.',
  },
  verbose: { help: 'Print every application, finding, assumption and skipped file in full.' },
}

const SOURCE_FLAG_NAMES = [
  'config',
  'exclude',
  'allow-path',
  'values',
  'set',
  'set-string',
  'set-json',
  'release',
  'api-versions',
  'namespace',
  'kubernetes-version',
]

/** The flags that decide what is loaded, which `fetch` and `render` have too. */
export const SOURCE_FLAGS: typeof CHECK_FLAGS = Object.fromEntries(
  SOURCE_FLAG_NAMES.map((name) => [name, CHECK_FLAGS[name]!]),
)

/** Besides those for values, these flags decide whether a finding occurs. The commands that `--search-values` prints repeat them. */
const REPEATED = [
  'static',
  'context',
  'snapshot',
  'config',
  'controllers',
  'allow-path',
  'cache',
  'kubernetes-version',
  'nodes',
  'timeout',
  'seed',
  'lint',
]

export const repeatedFlagsOf = (args: ParsedArgs): readonly string[] =>
  flagWords(
    { flags: CHECK_FLAGS },
    args,
    Object.keys(CHECK_FLAGS).filter((name) => !REPEATED.includes(name)),
  )

const optionalCount = (args: ParsedArgs, flag: string, max: number): number | undefined =>
  args.text(flag) === undefined ? undefined : args.number(flag, { min: 1, max })

export const nodeCountOf = (args: ParsedArgs): number | undefined => optionalCount(args, 'nodes', MAX_NODES)

/** With a time budget and without `--runs`, only the budget ends a search. */
export const runsOf = (args: ParsedArgs): number | undefined =>
  optionalCount(args, 'runs', MAX_RUNS) ?? (args.text('time') === undefined ? undefined : MAX_RUNS)

export function releaseOf(args: ParsedArgs): string | undefined {
  const name = args.text('release')
  if (name === undefined || isReleaseName(name)) return name
  throw new UsageError(`--release must be ${RELEASE_NAME_RULE}, not "${name}"`)
}

export const apiVersionsOf = (args: ParsedArgs): readonly string[] =>
  args.list('api-versions').flatMap((list) => list.split(',').filter(Boolean))

export const stopAfterOf = (args: ParsedArgs): number | undefined => optionalCount(args, 'stop-after', MAX_RUNS)

export function kubernetesVersionOf(args: ParsedArgs): KubernetesVersion | undefined {
  const text = args.text('kubernetes-version')
  if (text === undefined) return undefined
  const parsed = parseKubernetesVersion(text)
  if ('problem' in parsed) throw new UsageError(`--kubernetes-version: ${parsed.problem}. ${parsed.fix}`)
  return parsed
}

export function timeoutOf(args: ParsedArgs): Millis {
  const text = args.text('timeout') ?? ''
  const time = parseDuration(text)
  if (typeof time === 'number' && time > 0) return time
  throw new UsageError(`--timeout must be a duration such as 90s or 15m, not "${text}"`)
}

/** Undefined if the flag is absent, which leaves the choice to the Config. */
export function scenariosOf(args: ParsedArgs): readonly ScenarioName[] | undefined {
  const names = args
    .text('scenarios')
    ?.split(',')
    .map((name) => name.trim())
  if (!names) return undefined
  const validNames = ['all', 'none', ...SELECTABLE_SCENARIOS]
  const unknown = names.find((name) => !validNames.includes(name))
  if (unknown !== undefined) {
    const meant = similarName(unknown, validNames)
    const hint = meant ? `Did you mean "${meant}"?` : `Use ${validNames.join(', ')}.`
    throw new UsageError(`--scenarios: there is no scenario "${unknown}". ${hint}`)
  }
  const chosen = selectScenarios(names)
  if (chosen.length > 0 && args.isSet('static'))
    throw new UsageError('--scenarios needs the simulation, which --static turns off. Use one of the two.')
  return chosen
}
