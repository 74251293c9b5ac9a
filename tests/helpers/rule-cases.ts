/**
 * Tests a rule from manifests to causes, as ESLint's RuleTester does. A case is an input with the findings that it must get, and a near
 * miss lists none. The texts of a rule's cases are pinned in `wording/RULE.txt` beside the test, which `--update` writes.
 */

import { expect, test } from 'vitest'
import { type Finding, findingText } from '../../engine/check/model/findings/finding.ts'
import { isUnconfirmed } from '../../engine/check/model/findings/grade.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { checkFiles } from './check-files.ts'
import { expectFixesToHelp } from './follow-fixes.ts'

export type Files = Readonly<Record<string, string>>

/** The files, and the words after `kubefold check`. */
export interface CheckInput {
  readonly files: Files
  readonly args: readonly string[]
}

/** Each expected finding is written as `findingSummary` writes it. */
export type RuleCase = readonly [title: string, input: CheckInput, ...expected: string[]]

/** A text stays as it is. An object gets a line for each field, so that a place tells the fields apart. */
export const documentsOf = (...documents: readonly (object | string)[]): string =>
  documents.map((one) => `---\n${typeof one === 'string' ? one : JSON.stringify(one, null, 1)}\n`).join('')

/** A check of all files with `--static`. */
export const validating = (files: Files, ...flags: readonly string[]): CheckInput => ({
  files,
  args: ['.', '--static', ...flags],
})

/** The documents in one file, with `--static`. */
export const manifests = (...documents: readonly (object | string)[]): CheckInput =>
  validating({ 'app.yaml': documentsOf(...documents) })

export const withFlags = ({ files, args }: CheckInput, ...flags: readonly string[]): CheckInput => ({
  files,
  args: [...args, ...flags],
})

export const withFiles = ({ files, args }: CheckInput, more: Files): CheckInput => ({
  files: { ...files, ...more },
  args,
})

/** @param fields The fields of kubefold.yaml after its kind. */
export const withConfig = (input: CheckInput, fields: string): CheckInput =>
  withFiles(input, { 'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\n${fields}\n` })

/** The same input without `--static`. */
export const simulating = ({ files, args }: CheckInput): CheckInput => ({
  files,
  args: args.filter((word) => word !== '--static'),
})

/** The files of the chart `web`, with one template. */
export const chartFiles = (template: string, values = '', chartFields = ''): Files => ({
  'web/Chart.yaml': `apiVersion: v2\nname: web\nversion: 1.0.0\n${chartFields}\n`,
  'web/values.yaml': values,
  'web/templates/all.yaml': template,
})

/** A check of the chart `web` with `--static`. */
export const chart = (...parts: Parameters<typeof chartFiles>): CheckInput => ({
  files: chartFiles(...parts),
  args: ['web', '--static'],
})

export const FLUX_SOURCE = { kind: 'GitRepository', name: 'flux-system' }

/** Flux deploys the folder `apps/NAME`. */
export const fluxKustomization = (name: string, spec: object = {}): object => ({
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  metadata: { name, namespace: 'flux-system' },
  spec: { interval: '10m', prune: true, sourceRef: FLUX_SOURCE, path: `./apps/${name}`, ...spec },
})

/** Flux installs the chart `web`. */
export const fluxRelease = (spec: object = {}): object => ({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name: 'web', namespace: 'flux-system' },
  spec: { interval: '10m', chart: { spec: { chart: './web', sourceRef: FLUX_SOURCE } }, ...spec },
})

/** A repository in which Flux deploys the documents to one cluster. */
export const fluxCluster = (files: Files, ...documents: readonly (object | string)[]): CheckInput =>
  validating({ ...files, 'clusters/prod/all.yaml': documentsOf(...documents) })

/** Argo CD deploys the folder with the Application's name. */
export const argoApplication = (name: string, source: object = {}, spec: object = {}): object => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Application',
  metadata: { name, namespace: 'argocd' },
  spec: {
    project: 'default',
    destination: { name: 'in-cluster', namespace: 'default' },
    source: { repoURL: 'https://git.example.com/shop.git', path: name, ...source },
    ...spec,
  },
})

/** A repository with these objects of Argo CD. */
export const argoCd = (files: Files, ...documents: readonly (object | string)[]): CheckInput =>
  validating({ ...files, 'argocd.yaml': documentsOf(...documents) })

/** The first word from the place on, which is usually the name of a field. */
function wordAt({ place }: Finding, files: Files): string {
  const lines = (files[place.file] ?? '').split('\n').slice(place.line - 1)
  return /\w[\w./-]*/.exec(lines.join('\n').slice(place.column - 1))?.[0] ?? place.file
}

/** `unconfirmed warning not-in-input at secretName`: what qualifies the finding, its severity, its cause and its place. */
function findingSummary(finding: Finding, files: Files): string {
  const words = [
    isUnconfirmed(finding) && 'unconfirmed',
    finding.isInconclusive && 'inconclusive',
    finding.isAdvice && 'advice',
    finding.gap && 'gap',
    finding.severity,
    // The default cause of a lint says no more than the place.
    finding.cause.type !== 'linted-field' && finding.cause.type,
  ]
  return `${words.filter(Boolean).join(' ')} at ${wordAt(finding, files)}`
}

const UID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g

/** Leaves out what changes with the simulation: UIDs, and the details of `not-ready`, which are Events and container states. */
function wordingOf(finding: Finding): string {
  const { rule, gap } = finding
  const text = findingText(rule === 'not-ready' ? { ...finding, because: [] } : finding).replace(UID, '…')
  return gap ? `${text}\n    Gap: ${gap.reason}; ${gap.remedy}` : text
}

/** The findings of a case: their summaries, which the case lists, and the texts for the snapshot. */
interface Outcome {
  readonly summaries: readonly string[]
  readonly texts: readonly string[]
}

/** An error of another rule is listed too, so that a near miss cannot pass because its input is broken. */
async function runCase(rule: string, { files, args }: CheckInput): Promise<Outcome> {
  const findings = allFindings(await checkFiles(files, ...args))
  await expectFixesToHelp({ files, args }, findings, rule)
  const own = findings.filter((finding) => finding.rule === rule)
  const otherErrors = findings.filter((finding) => finding.rule !== rule && finding.severity === 'error')
  return {
    summaries: [...own.map((one) => findingSummary(one, files)), ...otherErrors.map((one) => `also ${one.rule}`)],
    texts: own.map(wordingOf),
  }
}

/** Runs each case, and pins the texts of all in the file `wording`. A failure names each case that differs. */
export async function expectCases<Input>(
  cases: readonly (readonly [title: string, input: Input, ...expected: readonly string[]])[],
  run: (input: Input) => Promise<Outcome>,
  wording: string,
): Promise<void> {
  const sections: string[] = []
  for (const [title, input, ...expected] of cases) {
    const { summaries, texts } = await run(input)
    expect.soft(summaries, title).toEqual(expected)
    if (texts.length > 0) sections.push(`# ${title}\n${texts.join('\n')}\n`)
  }
  await expect(sections.join('\n')).toMatchFileSnapshot(wording)
}

/** The cases are one test, because they share a snapshot. */
export function testRule(rule: string, cases: readonly RuleCase[]): void {
  test(`${rule} reports its cases, and not their near misses`, () =>
    expectCases(cases, (input) => runCase(rule, input), `wording/${rule}.txt`))
}
