/**
 * The HelmChartInflationGenerator: renders the `helmCharts` of a kustomization with `helm template`.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/builtins/HelmChartInflationGenerator.go
 */
import { mergePatch } from '../../api/merge-patch.ts'
import { isList, isMap, type Tree, type TreeMap } from '../../std/tree.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { absolutePath, joinPath, listFiles } from '../paths.ts'
import { isRefusal, type Refusal, refuse, withContext } from '../refusal.ts'
import { loadFile, objectsIn, type Root } from './files.ts'
import type { Made } from './generators.ts'

/** The Helm flags of the command line. Without `--enable-helm`, charts are rejected. */
export interface ChartOptions {
  readonly command: string
  readonly apiVersions: readonly string[]
  readonly kubeVersion: string
  readonly isDebugged: boolean
}

const MERGES = ['merge', 'override', 'replace']

const text = (value: Tree | undefined): string => (typeof value === 'string' ? value : '')

export function chartProblem({ charts, ...root }: Root, config: TreeMap): Refusal | undefined {
  if (!charts) return refuse('must specify --enable-helm')
  if (!config.name) return refuse('chart name cannot be empty')
  const files = isList(config.additionalValuesFiles) ? config.additionalValuesFiles : []
  const unread = files.map((file) => loadFile(root, String(file))).find(isRefusal)
  if (unread) return withContext(unread, 'could not load additionalValuesFile: ')
  return MERGES.includes(text(config.valuesMerge) || 'override')
    ? undefined
    : refuse(`valuesMerge must be one of [${MERGES.join(' ')}]`)
}

const temporary = ({ client }: Root): string =>
  `${client.env.TMPDIR || '/tmp'}/kustomize-helm-${1_000_000_000 + (Math.floor(client.now) % 1_000_000_000)}`

/** Runs helm and returns its standard output. */
function run(root: Root, args: readonly string[]): string | Refusal {
  const { command = 'helm' } = root.charts ?? {}
  const home = `${temporary(root)}/helm`
  const env = `HELM_CONFIG_HOME=${home} HELM_CACHE_HOME=${home}/.cache HELM_DATA_HOME=${home}/.data`
  const failed = (why: string): Refusal =>
    refuse(`unable to run: '${command} ${args.join(' ')}' with env=[${env}] (is '${command}' installed?): ${why}`)
  const done = command === 'helm' ? root.client.helm?.(args) : undefined
  if (!done) return failed(`exec: "${command}": executable file not found in $PATH`)
  return done.code === 0 ? done.out : withContext(failed(`exit status ${done.code}`), done.err ? `${done.err}: ` : '')
}

/** The directory that contains the chart, or that it is pulled into. */
function chartHome({ directory, client }: Root, { chartHome: home, repo, version, name }: TreeMap): string {
  const all = absolutePath(client, joinPath(directory, text(home) || 'charts'))
  return version && repo ? `${all}/${text(name)}-${text(version)}` : all
}

function fetched(root: Root, config: TreeMap, home: string): Refusal | undefined {
  const { name, repo, version } = config
  if (listFiles(root.client, `${home}/${text(name)}`)) return undefined
  if (!repo) return refuse(`no repo specified for pull, no chart found at ''`)
  const from = text(repo).startsWith('oci://')
    ? [`${text(repo).replace(/\/$/, '')}/${text(name)}`]
    : ['--repo', text(repo), text(name)]
  const args = ['pull', '--untar', '--untardir', home, ...from, ...(version ? ['--version', text(version)] : [])]
  const pulled = run(root, args)
  return isRefusal(pulled) ? pulled : undefined
}

/** Combines the chart's values with `valuesInline` according to `valuesMerge`. */
function valuesText(root: Root, { valuesFile, valuesInline, valuesMerge, name }: TreeMap, home: string) {
  const file = loadFile(root, text(valuesFile) || `${home}/${text(name)}/values.yaml`)
  if (!isMap(valuesInline)) return file
  if (valuesMerge === 'replace') return formatYaml(valuesInline)
  const read = isRefusal(file) ? file : parseYaml(String(file))
  if (isRefusal(read)) return read
  if (!read.ok) return refuse(`could not parse values file into rnode: yaml: ${read.problem.says}`)
  const own: Tree = isMap(read.value) ? read.value : {}
  const [below, above] = valuesMerge === 'merge' ? [valuesInline, own] : [own, valuesInline]
  return formatYaml(mergePatch(below, above) as Tree)
}

function templateArguments({ charts }: Root, config: TreeMap, chart: string, values: string): readonly string[] {
  const each = (flag: string, list: Tree | readonly string[] | undefined): readonly string[] =>
    isList(list) ? list.flatMap((value) => [flag, String(value)]) : []
  const given = (flag: string, value: Tree | undefined): readonly string[] => (value ? [flag, text(value)] : [])
  const on = (flag: string, value: Tree | undefined): readonly string[] => (value === true ? [flag] : [])
  return [
    'template',
    text(config.releaseName) || '--generate-name',
    chart,
    ...given('--namespace', config.namespace),
    ...given('--name-template', config.nameTemplate),
    ...['-f', values],
    ...each('-f', config.additionalValuesFiles),
    ...each('--api-versions', charts?.apiVersions.length ? charts.apiVersions : config.apiVersions),
    ...given('--kube-version', charts?.kubeVersion || config.kubeVersion),
    ...on('--include-crds', config.includeCRDs),
    ...on('--skip-tests', config.skipTests),
    ...on('--no-hooks', config.skipHooks),
    ...on('--debug', config.debug || charts?.isDebugged),
    ...on('--devel', config.devel),
  ]
}

/** Renders a chart. Its objects keep the namespace that Helm gave them. */
export function inflated(root: Root, config: TreeMap): Made | Refusal {
  const { client, directory } = root
  const home = chartHome(root, config)
  const version = run(root, ['version', '--short'])
  const problem = isRefusal(version) ? version : fetched(root, config, home)
  const values = problem ?? valuesText(root, config, home)
  if (isRefusal(values)) return values
  const path = `${temporary(root)}/${text(config.name)}-kustomize-values.yaml`
  client.files.makeDirectory(temporary(root))
  client.files.write(path, String(values))
  const more = isList(config.additionalValuesFiles) ? config.additionalValuesFiles : []
  const files = { ...config, additionalValuesFiles: more.map((file) => joinPath(directory, String(file))) }
  const printed = run(root, templateArguments(root, files, `${home}/${text(config.name)}`, path))
  client.files.remove(path)
  client.files.remove(temporary(root))
  const made = isRefusal(printed) ? printed : objectsIn(printed, '')
  return isRefusal(made) ? made : { made: made.map((one) => ({ ...one, isInflated: true as const })), behavior: '' }
}
