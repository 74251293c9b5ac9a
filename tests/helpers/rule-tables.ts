/**
 * Tests a rule of the checker with a table of inputs. Each row has the objects to check and the findings to expect, which is none for a near
 * miss. The wording of all rows is pinned in one file beside the test, which `--update` writes.
 */
import type { ToolName } from '../../engine/check/model/applications/delivery.ts'
import { type Finding, findingText } from '../../engine/check/model/findings/finding.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { formatYaml } from '../../engine/std/yaml.ts'
import { checkFiles } from './check-files.ts'
import { argoApplication, expectCases, FLUX_SOURCE, fluxKustomization, fluxRelease } from './rule-cases.ts'

/** An object, or the text of a template. */
type Document = object | string

export interface RuleInput {
  /** The objects of the base. Without them, the check has no `--base`. */
  readonly before?: readonly Document[]
  readonly objects: readonly Document[]
  /** By default kubectl. Helm and Argo CD deploy the objects as a chart. */
  readonly tool?: ToolName
  /** More fields of the Flux Kustomization or the Argo CD Application. */
  readonly toolSpec?: object
  /** The objects that the change adds to another application of the cluster. Flux then deploys both, and a chart as a HelmRelease. */
  readonly elsewhere?: readonly Document[]
  /** The fields of kubefold.yaml. */
  readonly config?: object
  /** More files. The objects are in `old/app/` and `new/app/`. */
  readonly files?: Readonly<Record<string, string>>
  readonly flags?: readonly string[]
}

/** Each expected finding is written as `SEVERITY CAUSE at SOURCE LINE`, such as `error single-replica at replicas: 1`. */
type Row = readonly [title: string, input: Partial<RuleInput>, ...expected: readonly string[]]

export interface RuleTable {
  /** The rules whose findings count, by their names or the start of their names. */
  readonly rules: readonly string[]
  /** The file with the wording, relative to the test. */
  readonly wording: string
  /** The defaults for the input of each row. */
  readonly common?: Partial<RuleInput>
  /** What else of a report is pinned. */
  readonly details?: (report: Report) => readonly string[]
}

export const documentsText = (documents: readonly Document[]): string =>
  documents
    .map((document) => (typeof document === 'string' ? document : formatYaml(JSON.parse(JSON.stringify(document)))))
    .map((text) => `${text.trimEnd()}\n`)
    .join('---\n')

const FLUX_SETTINGS = { interval: '1m', targetNamespace: 'default' }

const kustomizationOf = (folder: string, spec?: object): object =>
  fluxKustomization(folder, { ...FLUX_SETTINGS, path: `./${folder}`, ...spec })

const HELM_RELEASE = {
  ...fluxRelease({ ...FLUX_SETTINGS, chart: { spec: { chart: './app', sourceRef: FLUX_SOURCE } } }),
  metadata: { name: 'app', namespace: 'flux-system' },
}

const applicationOf = (spec?: object): object =>
  argoApplication('shop', { path: 'app' }, { syncPolicy: { automated: { prune: true } }, ...spec })

/** Keeps the other application from being empty. */
const OTHER_ACCOUNT = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'other' } }

function revisionFiles(root: 'old' | 'new', documents: readonly Document[], input: RuleInput): Record<string, string> {
  const { tool = 'kubectl', toolSpec, elsewhere, config } = input
  const isChart = tool === 'Helm' || tool === 'Argo CD'
  const files = { [`${root}/app/${isChart ? 'templates/' : ''}all.yaml`]: documentsText(documents) }
  if (isChart) files[`${root}/app/Chart.yaml`] = '{apiVersion: v2, name: shop, version: 1.0.0}'
  if (tool === 'Flux' || elsewhere)
    files[`${root}/clusters/prod/app.yaml`] = documentsText([isChart ? HELM_RELEASE : kustomizationOf('app', toolSpec)])
  if (elsewhere) {
    files[`${root}/clusters/prod/other.yaml`] = documentsText([kustomizationOf('other')])
    files[`${root}/other/all.yaml`] = documentsText([OTHER_ACCOUNT, ...(root === 'new' ? elsewhere : [])])
  }
  if (config) files[`${root}/kubefold.yaml`] = JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Config', ...config })
  if (tool === 'Argo CD') files[`${root}/shop.yaml`] = documentsText([applicationOf(toolSpec)])
  return files
}

export const filesOfInput = (input: RuleInput): Readonly<Record<string, string>> => ({
  ...(input.before && revisionFiles('old', input.before, input)),
  ...revisionFiles('new', input.objects, input),
  ...input.files,
})

function checkRuleInput(input: RuleInput): Promise<Report> {
  const base = input.before ? ['--base', 'old'] : []
  const config = input.config ? ['--config', 'new/kubefold.yaml'] : []
  return checkFiles(filesOfInput(input), 'new', ...base, ...config, ...(input.flags ?? []))
}

function findingSummary(input: RuleInput, { severity, cause, place }: Finding): string {
  const line = filesOfInput(input)[place.file]?.split('\n')[place.line - 1] ?? place.file
  return `${severity} ${cause.type} at ${line.trim().replace(/^- /, '')}`
}

/** The names of a Deployment's Pods change with any field of its template. */
const withoutPodHashes = (text: string): string => text.replace(/-[a-z0-9]{8,10}-[b-z2-9]{5}\b/g, '-…')

/** A row whose input is invalid by mistake would be a near miss for the wrong reason, so these findings always count. */
const INPUT_RULES = ['invalid-manifest', 'invalid-yaml', 'unknown-field', 'unknown-kind', 'helm-render']

export function expectFindings(table: RuleTable, rows: readonly Row[]): Promise<void> {
  const { rules, wording, common, details = () => [] } = table
  const counts = (finding: Finding): boolean => [...rules, ...INPUT_RULES].some((name) => finding.rule.startsWith(name))
  const runRow = async (fields: Partial<RuleInput>) => {
    const input = { objects: [], ...common, ...fields }
    const report = await checkRuleInput(input)
    const findings = allFindings(report).filter(counts)
    return {
      summaries: findings.map((finding) => findingSummary(input, finding)),
      texts: [...findings.map(findingText), ...details(report)].map(withoutPodHashes),
    }
  }
  return expectCases(rows, runRow, wording)
}
