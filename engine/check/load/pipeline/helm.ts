/** Reads the `helm` commands that install, render or lint a chart. */

import { CHANGE_FLAGS, CHART_FLAGS, GLOBAL_FLAGS, OUTPUT_FLAG, RENDER_FLAGS, VALUE_FLAGS } from '../../../helm/flags.ts'
import { spend } from '../../../std/budget.ts'
import { baseName } from '../../model/files/paths.ts'
import { setFlagsOf } from '../../model/files/set-flags.ts'
import { type Arguments, flagValue, flagValues, hasFlag, namesWithValue, parseArguments } from './arguments.ts'
import { objectOutput, recordObjects } from './created-objects.ts'
import { namespaceOf } from './kubectl.ts'
import { contentsOf, isUrl, sourceAt, writeFile } from './outputs.ts'
import { type Call, doubting, type NamedSource, type Output, placeOf, UNKNOWN_ARGUMENT } from './reading.ts'
import { textAt } from './repository.ts'
import { pathsOf, recordSource } from './sources.ts'
import { flagDoubts, HELM_FLAGS, onlyReadsFiles } from './understood.ts'
import { noteArguments } from './unknown-steps.ts'
import { hasUnknown, knownName, unknown, withDefaults } from './unknowns.ts'

const TAKES_VALUE: readonly string[] = [
  ...[GLOBAL_FLAGS, VALUE_FLAGS, CHART_FLAGS, OUTPUT_FLAG, CHANGE_FLAGS, RENDER_FLAGS].flatMap(namesWithValue),
  ...'name name-template history-max username password ca-file cert-file key-file keyring post-renderer-args'.split(
    ' ',
  ),
  ...'a api-versions kube-version s show-only output-dir tiller-namespace app-version d destination'.split(' '),
  ...'kube-ca-file kube-tls-server-name qps registry-config repository-cache repository-config'.split(' '),
]

type Values = Pick<NamedSource, 'values' | 'set' | 'hasUnknownValues' | 'isEdited' | 'variables'>

function valuesOf(call: Call, parsed: Arguments): Values {
  const paths = flagValues(parsed, 'f', 'values').flatMap((list) => list.split(','))
  // The plugin `helm secrets` decrypts its files.
  const isEncrypted = (path: string): boolean => parsed.operands[0] === 'secrets' && /secret|[.-]enc\b|sops/.test(path)
  const contents = paths.map((path) => (isEncrypted(path) ? [] : contentsOf(call, path)))
  const files = contents.flat().flatMap((output) => (output.type === 'file' ? output.source : []))
  const isEdited = files.some((file) => file.isEdited)
  const keysOnly = flagValues(parsed, 'set-file', 'set-literal').map((argument) => ({
    name: 'set-string' as const,
    argument: `${argument.split('=')[0]}=${unknown('value')}`,
  }))
  return {
    values: files.map(({ path }) => path),
    set: [...setFlagsOf((name) => flagValues(parsed, name)), ...keysOnly],
    isEdited: isEdited || flagValue(parsed, 'post-renderer') !== undefined,
    variables: Object.fromEntries(files.flatMap(({ variables = {} }) => Object.entries(variables))),
    hasUnknownValues:
      isEdited ||
      hasFlag(parsed, 'reuse-values', 'reset-then-reuse-values') ||
      contents.some((outputs) => outputs.length !== 1 || outputs[0]!.type !== 'file'),
  }
}

/** The pattern below takes quadratic time. */
const MAX_NAME_LENGTH = 255

/** `redis` for `bitnami/redis`, `oci://example.com/redis:1.0` and `redis-1.0.0.tgz`. */
const chartNameOf = (reference: string): string =>
  baseName(withDefaults(reference))
    .slice(0, MAX_NAME_LENGTH)
    .replace(/(?:-(?:v?\d|\uE000|\*).*)?\.tgz$|[:@].*$/, '')

/** The chart as a path. A package or a reference to a registry may be a chart of this repository that the pipeline has published. */
function localChart(call: Call, reference: string): Pick<NamedSource, 'path' | 'isGuess' | 'doubts'> | undefined {
  const { repository } = call.reading
  const [copy] = contentsOf(call, reference)
  const source = copy?.type === 'file' ? copy.source : undefined
  const isRepositoryReference = /^[\w-]+\/[\w-]+$/.test(withDefaults(reference))
  const paths = source ? pathsOf(repository, source, 'helm', source.path) : []
  const isWhole = !isRepositoryReference || paths.some((path) => path.endsWith(`/${withDefaults(reference)}`))
  if (source && paths.length > 0 && isWhole) return { path: source.path, doubts: source.doubts }
  const nameOf = (chart: string): string | undefined =>
    /^name: *["']?([\w.-]+)/m.exec(textAt(repository, `${chart}/Chart.yaml`))?.[1]
  spend(repository.budget, repository.charts.length / 4)
  const published = repository.charts.find((chart) => nameOf(chart) === chartNameOf(reference))
  return published === undefined ? undefined : { path: published, isGuess: true }
}

function isRemote(reference: string, parsed: Arguments): boolean {
  const text = withDefaults(reference)
  if (hasUnknown(chartNameOf(text))) return false
  return isUrl(text) || flagValue(parsed, 'repo') !== undefined || /^[^./][^/]*\/[\w-]+$/.test(text)
}

/** An unknown among the operands may stand for flags, so the chart is one that names a chart. A release may have the same name, but is no path. */
function chartIndex(call: Call, parsed: Arguments, operands: readonly string[]): number {
  if (operands.length <= 2) return operands.length - 1
  const isChart = (operand: string): boolean => localChart(call, operand) !== undefined || isRemote(operand, parsed)
  const indexes = [...operands.keys()].filter((at) => at > 0 && isChart(operands[at]!))
  return indexes.find((at) => /[./]/.test(withDefaults(operands[at]!))) ?? indexes[0] ?? 1
}

function recordRemoteChart(
  call: Call,
  names: Readonly<Record<'chart' | 'release' | 'namespace', string | undefined>>,
): void {
  const known = Object.entries(names).flatMap(([field, text]) => (knownName(text) ? [[field, knownName(text)]] : []))
  call.reading.remoteInstalls.push({ place: placeOf(call), ...Object.fromEntries(known) })
}

/** `helm install ./web $FLAGS` has no release name. */
const startsWithChart = (operands: readonly string[]): boolean =>
  operands.length === 2 && hasUnknown(operands[1]!) && /^\.|\//.test(withDefaults(operands[0]!))

function readChart(call: Call, parsed: Arguments, verb: string, operands: readonly string[]): readonly Output[] {
  const isFirst = startsWithChart(operands)
  const at = isFirst ? 0 : chartIndex(call, parsed, operands)
  const reference = operands[at] ?? '.'
  const name = `helm ${verb}`
  const release = operands[at - 1] ?? flagValue(parsed, 'name', 'name-template')
  const namespace = namespaceOf(call, parsed) ?? call.shell.variables.get('HELM_NAMESPACE')
  const isDryRun = !/^(?:install|upgrade)$/.test(verb) || hasFlag(parsed, 'dry-run')
  if (!isDryRun && hasFlag(parsed, 'create-namespace')) recordObjects(call, objectOutput(call, 'Namespace', namespace))
  const chart = localChart(call, reference)
  if (!chart && isRemote(reference, parsed)) {
    if (!isDryRun) recordRemoteChart(call, { chart: chartNameOf(reference), release, namespace })
    return [{ type: 'download' }]
  }
  const values = valuesOf(call, parsed)
  const hasUnknownValues = values.hasUnknownValues || operands.length > (isFirst ? 1 : 2)
  const doubts = [...(chart?.doubts ?? []), ...flagDoubts(call, parsed, HELM_FLAGS)]
  const named = { name, type: 'helm', release, namespace, isDryRun, hasUnknownValues } as const
  const source = { ...sourceAt(call, reference), ...chart, ...values, ...named, doubts }
  recordSource(call, source)
  return verb === 'template' ? [{ type: 'render', source }] : []
}

export function readHelm(outer: Call): readonly Output[] {
  const parsed = parseArguments(outer.words.slice(1), TAKES_VALUE)
  // Variables, the values of unknown flags, and plugins such as `helm secrets` and `helm diff` come before the subcommand.
  const start = parsed.operands.findIndex((word) => /^(?:install|upgrade|template|lint)$/.test(withDefaults(word)))
  const before = parsed.operands.slice(0, start < 0 ? undefined : start)
  if (onlyReadsFiles(['helm', ...before])) return []
  if (start < 0) {
    noteArguments(outer)
    return []
  }
  const [verb = '', ...operands] = parsed.operands.slice(start)
  const subcommand = before.includes('diff') ? 'diff' : withDefaults(verb)
  const call = before.length > 0 ? doubting(outer, UNKNOWN_ARGUMENT) : outer
  if (subcommand === 'lint')
    return (operands.length > 0 ? operands : ['.']).flatMap((chart) => readChart(call, parsed, subcommand, [chart]))
  if (operands.length === 0) return []
  const outputs = readChart(call, parsed, subcommand, operands)
  const folder = flagValue(parsed, 'output-dir')
  if (folder !== undefined) writeFile(call, folder, outputs)
  return outputs
}
