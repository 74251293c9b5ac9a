/** A document that is meant for kubefold is run or reported, wherever it is and whichever command reads it. */
import { describe, expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { outputsOf } from '../../../../tests/helpers/report-outputs.ts'
import { loadAudit } from '../../audit.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { isMeantAsCheck } from '../../model/objects/own-documents.ts'
import { mutateSources } from '../../mutate.ts'
import { renderSources } from '../../render.ts'
import { examinationsOf } from '../../risks/examinations.ts'

const APP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n'
const BODY = 'metadata: {name: c}\nspec: {expect: [{eventually: ready}]}\n'
const CHECK = `apiVersion: kubefold/v1\nkind: Check\n${BODY}`
const MISTYPED = CHECK.replace('Check', 'check')
const CHART = { 'Chart.yaml': '{apiVersion: v2, name: a, version: 1.0.0}', 'templates/app.yaml': APP }

const unknownKinds = async (files) => findingsText(await checkFiles(files, '.', '--static'), 'unknown-kind')

describe('the type of a document', () => {
  test.each([
    [MISTYPED, 'Write `kind: Check`.'],
    [CHECK.replace('Check', 'Checks'), 'Write `kind: Check`.'],
    [CHECK.replace('Check', 'Chekc'), 'Write `kind: Check`.'],
    [CHECK.replace('Check', 'Test'), 'Write `kind: Check`.'],
    [CHECK.replace('kind', 'Kind'), 'Write `kind: Check`.'],
    [`apiVersion: kubefold/v1\n${BODY}`, 'Write `kind: Check`.'],
    [`kind: Check\n${BODY}`, 'Write `apiVersion: kubefold/v1`.'],
    ...['Kubefold/v1', 'kubfold/v1', 'kube-fold/v1', 'kubefld.io/v1', 'v1', 'apps/v1'].map((apiVersion) => [
      CHECK.replace('kubefold/v1', apiVersion),
      'Write `apiVersion: kubefold/v1`.',
    ]),
    [MISTYPED.replace('kubefold/', 'kubefold.io/'), 'Write `apiVersion: kubefold/v1` and `kind: Check`.'],
    ['apiVersion: kubefold/v1\nkind: config\nimages: []', 'Write `kind: Config`.'],
    ['apiVersion: kubefold/v2\nkind: Exploration', 'Write `apiVersion: kubefold/v1`.'],
    ['apiVersion: kubfold/v1\nkind: exploration\ncontroller: {}', '`kind: Exploration`'],
    [CHECK.replace('Check', 'Config'), 'Write `kind: Check`.'],
    [CHECK.replace('Check', 'Promise'), 'Write `kind: Check`.'],
    [CHECK.replace('kubefold/', 'checks.kubefold.io/'), 'Write `apiVersion: kubefold/v1`.'],
    ['ApiVersion: kubefold/v1\nKind: Check\nSpec: {}', 'Write `apiVersion: kubefold/v1` and `kind: Check`.'],
    ['apiVersion: kubefold/v1\nkind: Promises', 'Write `kind: Promise`.'],
    ['apiVersion: kubefold/v1\nkind: Widget\nmetadata: {name: a}', 'one of these kinds: Check, Config'],
    ['{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "kubefold/v1", "kind": "chek"}]}', '`kind: Check`'],
  ])('%j is reported', async (text, fix) => {
    expect(await unknownKinds({ 'app.yaml': APP, 'own.yaml': text })).toContain(fix)
  })

  test.each([
    CHECK.replace('kubefold/', 'monitoring.example.com/'),
    'apiVersion: kubefold.example.com/v1\nkind: Protein\nmetadata: {name: a}',
    'apiVersion: kubeflow.org/v1\nkind: Config\nmetadata: {name: a}',
    'apiVersion: skaffold/v4beta1\nkind: Config\nbuild: {}',
    'apiVersion: v1\nkind: Config\nclusters: []',
    'kind: Config\nimages: []',
    'apiVersion: mirror/v1\nkind: Config\nimages: [nginx]',
    'apiVersion: v1\nkind: Config\ncluster: {name: prod}',
    'apiVersion: kubehold/v1\nkind: Rule',
    'apiVersion: kubehold/v1\nkind: Figure\ntitle: Sales',
    'apiVersion: kubehold/v1\nkind: Promise\ntitle: Sales',
    'kind: Check\nspec: fast',
    'kind: config\nvariables: {a: b}',
    'kind: figure\ntitle: Sales\nfile: sales.png',
    'kind: Check\nspec: {expect: 200}',
    'apiVersion: kubefold/v1\nimages: []',
    ...['Config', 'Exploration', 'Figure', 'Promise', 'Snapshot'].map(
      (kind) => `apiVersion: kubefold/v1\nkind: ${kind}`,
    ),
  ])('%j passes', async (text) => {
    expect(findingsText(await checkFiles({ 'app.yaml': APP, 'own.yaml': text }, '.', '--static'))).toBe('')
  })
})

test.each([MISTYPED, 'apiVersion: kubefold/v1\nKind: Check\nspec: {a: [', 'apiVersion: kubefold/v1\nspec: {a: ['])(
  '%j fails, and is no application that passed',
  async (text) => {
    const { report } = await outputsOf({ 'app/a.yaml': APP, 'app/own.yaml': text })
    expect(report.findings).toMatchObject([{ severity: 'error' }])
    expect(report.applications.map(({ name }) => name)).toEqual(['app'])
  },
)

test.each([
  ['kubfold/v1', 'Check', true],
  ['kubfold/v1', 'Config', false],
  ['mirror/v1', 'Check', false],
  ['kubefold.example.com/v1', 'Check', false],
])('a text that does not parse, with %s and %s, is meant as a Check: %s', (apiVersion, kind, expected) => {
  expect(isMeantAsCheck(apiVersion, kind, true)).toBe(expected)
})

test('a Check of a similar group, with other fields, is an unknown kind of that group', async () => {
  const own = 'apiVersion: kubehold/v1\nkind: Check\nmetadata: {name: a}\nspec: {url: a}'
  expect(await unknownKinds({ 'app.yaml': APP, 'own.yaml': own })).toMatch(/warning: .* no kind "Check" in kubehold/)
})

describe('the location of a document', () => {
  const misspeltGroup = CHECK.replace('kubefold', 'Kubfold')
  const kustomization = (...names) => ({ 'kustomization.yaml': `resources: [${names}]`, 'app.yaml': APP })

  test.each([
    ['beside a kustomization', kustomization('app.yaml'), 'own.yaml'],
    ['in a kustomization', kustomization('app.yaml', 'own.yaml'), 'own.yaml'],
    ['beside a chart', CHART, 'own.yaml'],
    ['in a chart', CHART, 'templates/own.yaml'],
    ['in test data', { 'app.yaml': APP }, 'testdata/own.yaml'],
    ['outside the sources of the Config', { 'kubefold.yaml': 'sources: [app.yaml]', 'app.yaml': APP }, 'own.yaml'],
  ])('a mistyped Check %s is reported', async (_name, files, path) => {
    expect(await unknownKinds({ ...files, [path]: misspeltGroup })).toContain(`${path}:1:1: error: this looks like`)
  })

  test.each([
    [kustomization('app.yaml', 'own.yaml'), 'own.yaml'],
    [CHART, 'templates/own.yaml'],
  ])('a Check that would be deployed is reported: %#', async (files, path) => {
    expect(await unknownKinds({ ...files, [path]: CHECK })).toContain(`${path}:2:1: error: this Check is among`)
  })
})

describe('the other commands', () => {
  const files = memoryFiles({ 'app.yaml': APP, 'own.yaml': MISTYPED })
  const options = { paths: ['.'], config: DEFAULT_CONFIG, seed: 1, timeout: 60_000, lints: {}, page: '' }

  test.each([
    ['render', () => renderSources(files, options, {}).findings],
    ['risks', () => examinationsOf(files, options).loadProblems],
    ['--audit', () => loadAudit(files, options).report([], { name: 'dump' }).findings],
  ])('%s reports a mistyped Check', (_name, findings) => {
    expect(findings()).toMatchObject([{ severity: 'error', fix: 'Write `kind: Check`.' }])
  })

  test('--mutate rejects it', () => {
    expect(() => mutateSources(files, options)).toThrow('Write `kind: Check`.')
  })
})
