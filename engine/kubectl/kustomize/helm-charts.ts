/**
 * The HelmChartInflationGenerator: renders the `helmCharts` of a kustomization with `helm template`.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/builtins/HelmChartInflationGenerator.go
 */
import { mergePatch } from '../../api/merge-patch.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { isKubectlError, type KubectlError, kubectlError, withContext } from '../errors.ts'
import { absolutePath, joinPath, listFiles } from '../paths.ts'
import type { GeneratorResult } from './generators.ts'
import { type Loader, loadFile, parseResources } from './loader.ts'

/** The Helm flags of the command line. Without `--enable-helm`, charts are rejected. */
export interface ChartOptions {
  readonly command: string
  readonly apiVersions: readonly string[]
  readonly kubeVersion: string
  readonly isDebugged: boolean
  /** Called after each `helm template`. */
  readonly onRender?: (render: ChartRender) => void
}

export interface ChartRender {
  /** The entry of `helmCharts`, with the settings of `helmGlobals`. */
  readonly config: JsonObject
  /** What Helm printed, if it failed. */
  readonly error: string | undefined
}

const VALUES_MERGE_MODES = ['merge', 'override', 'replace']

const text = (value: JsonValue | undefined): string => (typeof value === 'string' ? value : '')

export function validateChartConfig({ charts, ...root }: Loader, config: JsonObject): KubectlError | undefined {
  if (!charts) return kubectlError('must specify --enable-helm')
  if (!config.name) return kubectlError('chart name cannot be empty')
  const files = isList(config.additionalValuesFiles) ? config.additionalValuesFiles : []
  const loadError = files.map((file) => loadFile(root, String(file))).find(isKubectlError)
  if (loadError) return withContext(loadError, 'could not load additionalValuesFile: ')
  return VALUES_MERGE_MODES.includes(text(config.valuesMerge) || 'override')
    ? undefined
    : kubectlError(`valuesMerge must be one of [${VALUES_MERGE_MODES.join(' ')}]`)
}

const tempDirectory = ({ client }: Loader): string =>
  `${client.env.TMPDIR || '/tmp'}/kustomize-helm-${1_000_000_000 + (Math.floor(client.now) % 1_000_000_000)}`

/** Runs helm and returns its standard output. */
function runHelm(
  root: Loader,
  args: readonly string[],
  onExit?: (error: string | undefined) => void,
): string | KubectlError {
  const { command = 'helm' } = root.charts ?? {}
  const home = `${tempDirectory(root)}/helm`
  const env = `HELM_CONFIG_HOME=${home} HELM_CACHE_HOME=${home}/.cache HELM_DATA_HOME=${home}/.data`
  const failed = (reason: string): KubectlError =>
    kubectlError(
      `unable to run: '${command} ${args.join(' ')}' with env=[${env}] (is '${command}' installed?): ${reason}`,
    )
  const result = command === 'helm' ? root.client.helm?.(args) : undefined
  if (!result) return failed(`exec: "${command}": executable file not found in $PATH`)
  onExit?.(result.code === 0 ? undefined : result.err)
  return result.code === 0
    ? result.out
    : withContext(failed(`exit status ${result.code}`), result.err ? `${result.err}: ` : '')
}

/** The directory that contains the chart, or that it is pulled into. */
function chartHome({ directory, client }: Loader, { chartHome: home, repo, version, name }: JsonObject): string {
  const all = absolutePath(client, joinPath(directory, text(home) || 'charts'))
  return version && repo ? `${all}/${text(name)}-${text(version)}` : all
}

function pullChartIfMissing(root: Loader, config: JsonObject, home: string): KubectlError | undefined {
  const { name, repo, version } = config
  if (listFiles(root.client, `${home}/${text(name)}`)) return undefined
  if (!repo) return kubectlError(`no repo specified for pull, no chart found at ''`)
  const from = text(repo).startsWith('oci://')
    ? [`${text(repo).replace(/\/$/, '')}/${text(name)}`]
    : ['--repo', text(repo), text(name)]
  const args = ['pull', '--untar', '--untardir', home, ...from, ...(version ? ['--version', text(version)] : [])]
  const pulled = runHelm(root, args)
  return isKubectlError(pulled) ? pulled : undefined
}

/** Combines the chart's values with `valuesInline` according to `valuesMerge`. */
function valuesText(
  root: Loader,
  { valuesFile, valuesInline, valuesMerge }: JsonObject,
  chart: string,
  isCopy: boolean,
) {
  const file = text(valuesFile)
    ? loadFile(root, text(valuesFile))
    : loadFile({ ...root, isFree: root.isFree || isCopy }, `${chart}/values.yaml`)
  if (!isMap(valuesInline)) return file
  if (valuesMerge === 'replace') return formatYaml(valuesInline)
  const read = isKubectlError(file) ? file : parseYaml(String(file))
  if (isKubectlError(read)) return read
  if (!read.ok) return kubectlError(`could not parse values file into rnode: yaml: ${read.problem.fullMessage}`)
  const own: JsonValue = isMap(read.value) ? read.value : {}
  const [base, overlay] = valuesMerge === 'merge' ? [valuesInline, own] : [own, valuesInline]
  return formatYaml(mergePatch(base, overlay) as JsonValue)
}

function templateArguments({ charts }: Loader, config: JsonObject, chart: string, values: string): readonly string[] {
  const each = (flag: string, list: JsonValue | readonly string[] | undefined): readonly string[] =>
    isList(list) ? list.flatMap((value) => [flag, String(value)]) : []
  const valueFlag = (flag: string, value: JsonValue | undefined): readonly string[] =>
    value ? [flag, text(value)] : []
  const boolFlag = (flag: string, value: JsonValue | undefined): readonly string[] => (value === true ? [flag] : [])
  return [
    'template',
    text(config.releaseName) || '--generate-name',
    chart,
    ...valueFlag('--namespace', config.namespace),
    ...valueFlag('--name-template', config.nameTemplate),
    ...['-f', values],
    ...each('-f', config.additionalValuesFiles),
    ...each('--api-versions', charts?.apiVersions.length ? charts.apiVersions : config.apiVersions),
    ...valueFlag('--kube-version', charts?.kubeVersion || config.kubeVersion),
    ...boolFlag('--include-crds', config.includeCRDs),
    ...boolFlag('--skip-tests', config.skipTests),
    ...boolFlag('--no-hooks', config.skipHooks),
    ...boolFlag('--debug', config.debug || charts?.isDebugged),
    ...boolFlag('--devel', config.devel),
  ]
}

/** Renders a chart. Its objects keep the namespace that Helm gave them. */
export function inflateChart(root: Loader, config: JsonObject): GeneratorResult | KubectlError {
  const { client, directory } = root
  const home = chartHome(root, config)
  const pulled = `${home}/${text(config.name)}`
  const copy = config.repo && !listFiles(client, pulled) ? root.copies?.chartOf(config) : undefined
  if (copy === null) return { generated: [], behavior: '' }
  const chart = copy ?? pulled
  const version = runHelm(root, ['version', '--short'])
  const error = isKubectlError(version) ? version : copy ? undefined : pullChartIfMissing(root, config, home)
  const values = error ?? valuesText(root, config, chart, copy !== undefined)
  if (isKubectlError(values)) return values
  const path = `${tempDirectory(root)}/${text(config.name)}-kustomize-values.yaml`
  client.files.makeDirectory(tempDirectory(root))
  client.files.write(path, String(values))
  const more = isList(config.additionalValuesFiles) ? config.additionalValuesFiles : []
  const files = { ...config, additionalValuesFiles: more.map((file) => joinPath(directory, String(file))) }
  const printed = runHelm(root, templateArguments(root, files, chart, path), (error) =>
    root.charts?.onRender?.({ config, error }),
  )
  client.files.remove(path)
  client.files.remove(tempDirectory(root))
  const resources = isKubectlError(printed) ? printed : parseResources(printed, '')
  return isKubectlError(resources)
    ? resources
    : { generated: resources.map((resource) => ({ ...resource, isInflated: true as const })), behavior: '' }
}
