import { describe, expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import { placeText } from '../../model/findings/finding.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { loadSources } from '../discovery/discover.ts'
import { configMap, deployment, findingsOf, layoutOf, load, type Repository } from '../discovery/fixtures.ts'
import { restrictedFiles } from '../files/read-gate.ts'
import '../../../parts/extras.ts'

const BASE = { 'base/kustomization.yaml': 'resources: [web.yaml]', 'base/web.yaml': deployment('web') }

const overlay = (text: string, more: Repository = {}): Repository => ({
  ...BASE,
  'prod/kustomization.yaml': `resources:\n- ../base\n${text}`,
  ...more,
})

const placeOf = (repository: Repository, field: string): string =>
  placeText(load(repository, { paths: ['prod'] }).applications[0]!.manifests[0]!.placeOf(fieldPath(field)))

const SIDECAR = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - name: proxy
        image: envoy
`

test('bases, Components and patches are not applications', () => {
  const repository = overlay('components: [../extra]\npatches: [{path: sidecar.yaml}]', {
    'prod/sidecar.yaml': SIDECAR,
    'prod/unused.yaml': SIDECAR,
    'extra/kustomization.yaml': 'kind: Component\nresources: [extra.yaml]',
    'extra/extra.yaml': configMap('extra'),
  })
  const layout = { prod: ['ConfigMap/extra', 'Deployment/web'] }
  expect(layoutOf(load(repository))).toEqual(layout)
  expect(load(repository).skipped).toEqual([
    {
      file: 'prod/unused.yaml',
      reason: 'not listed in any kustomization',
      remedy: 'list it in one, or name the file to check it',
    },
  ])
  expect(layoutOf(load(repository, { paths: ['prod/sidecar.yaml'] }))).toEqual(layout)
})

test('a field is located in the kustomization that set it, and other fields in the base', () => {
  const repository = overlay('namePrefix: x-\nreplicas:\n- name: web\n  count: -1\nimages:\n- {name: nginx, newTag: a}')
  expect(placeOf(repository, 'spec.replicas')).toBe('prod/kustomization.yaml:5:3')
  expect(placeOf(repository, 'spec.template.spec.containers[0].image')).toBe('prod/kustomization.yaml:8:3')
  expect(placeOf(repository, 'spec.selector')).toBe('base/web.yaml:7:3')
  expect(placeOf(repository, '')).toBe('base/web.yaml:1:1')
})

test('containers are located by name after a patch has reordered them', () => {
  const repository = overlay('patches: [{path: sidecar.yaml}]', { 'prod/sidecar.yaml': SIDECAR })
  expect(placeOf(repository, 'spec.template.spec.containers[0].image')).toBe('prod/sidecar.yaml:9:9')
  expect(placeOf(repository, 'spec.template.spec.containers[1].image')).toBe('base/web.yaml:13:9')
})

test('a field is located in an inline JSON patch', () => {
  const patch =
    'patches:\n- target: {kind: Deployment}\n  patch: |\n    - op: replace\n      path: /spec/replicas\n      value: -1'
  expect(placeOf(overlay(patch), 'spec.replicas')).toBe('prod/kustomization.yaml:7:7')
})

test.each([
  [
    'a missing resource',
    overlay('- gone.yaml'),
    /^prod\/kustomization.yaml:3:3 error resources: "gone.yaml" does not exist/,
  ],
  [
    'a remote base',
    overlay('- https://example.com/acme/x?ref=v1'),
    /^prod\/kustomization.yaml:3:3 inconclusive .* has not been fetched/,
  ],
  [
    'a remote chart',
    overlay('helmCharts:\n- {name: db, repo: oci://example.com}'),
    /:4:3 inconclusive .* has not been fetched/,
  ],
  [
    'a patch that git ignores',
    overlay('patches:\n- {path: local.yaml}', { 'prod/.gitignore': 'local.yaml' }),
    /:4:3 inconclusive/,
  ],
  [
    'a plugin',
    overlay('generators: [g.yaml]', { 'prod/g.yaml': 'apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: g}' }),
    /inconclusive .* plugins/,
  ],
  ['a misspelled field', overlay('namspace: x'), /^prod\/kustomization.yaml:3:1 error .*unknown field "namspace"/],
  [
    'a syntax error in a base',
    overlay('', { 'base/web.yaml': 'kind: Pod\nmetadata:\n\tname: a' }),
    /^base\/web.yaml:3:\d+ error/,
  ],
  [
    'a patch without a target',
    overlay('patches:\n- path: p.yaml', { 'prod/p.yaml': SIDECAR.replace('web', 'api') }),
    /^prod\/kustomization.yaml:4:3 error/,
  ],
  ['a cycle', overlay('', { 'base/kustomization.yaml': 'resources: [../prod]' }), /error .*cycle detected/],
])('%s is reported at its line', (_, repository, expected) => {
  expect(findingsOf(load(repository))[0]).toMatch(expected)
})

test('a local chart in helmCharts is rendered as part of the kustomization', () => {
  const sources = load({
    'app/kustomization.yaml': 'helmCharts: [{name: c, releaseName: r, valuesInline: {name: given}}]',
    'app/charts/c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
    'app/charts/c/values.yaml': 'name: default',
    'app/charts/c/templates/c.yaml': configMap('{{ .Values.name }} '),
  })
  expect(layoutOf(sources)).toEqual({ app: ['ConfigMap/given'] })
})

test.each([
  ['chartHome: vendor, releaseNamespace: ignored, values: given.yaml', '', ['r-default-file']],
  ['chartHome: vendor, valuesLocal: {name: inline}', '', ['r-default-inline']],
  ['chartHome: ignored', 'helmGlobals: {chartHome: vendor}', ['r-default-own']],
  ['chartHome: vendor', 'helmCharts: [{name: c, releaseName: s}]', ['r-default-own', 's-default-own']],
])('helmChartInflationGenerator is rendered with {%s} and {%s}', (fields, more, names) => {
  const sources = load({
    'app/kustomization.yaml': `helmChartInflationGenerator: [{chartName: c, releaseName: r, ${fields}}]\n${more}`,
    'app/vendor/c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
    'app/vendor/c/values.yaml': 'name: own',
    'app/vendor/c/templates/c.yaml': configMap('{{ .Release.Name }}-{{ .Release.Namespace }}-{{ .Values.name }} '),
    'app/given.yaml': 'name: file',
  })
  expect(findingsOf(sources)).toEqual([])
  expect(layoutOf(sources)).toEqual({ app: names.map((name) => `ConfigMap/${name}`) })
})

describe('a chart in helmCharts that fails', () => {
  const loadFailing = (template: string) =>
    load({
      'app/kustomization.yaml': `namespace: shop
helmCharts:
- {name: c, releaseName: r}
- {name: c, releaseName: r, valuesInline: {broken: true}}
`,
      'app/charts/c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
      'app/charts/c/values.yaml': '{}',
      'app/charts/c/templates/c.yaml': `{{ if .Values.broken }}${template}{{ end }}`,
    }).applications.flatMap(({ findings }) => findings)

  test.each([
    ['{{ fail "host is required" }}', 'execution error at (c/templates/c.yaml:1:26): host is required'],
    ['a: b: c', 'YAML parse error on c/templates/c.yaml'],
    ['{{ .Values.a.b }}', 'nil pointer evaluating'],
  ])("is reported at its entry with Helm's cause: %s", (template, cause) => {
    const findings = loadFailing(template)
    expect(findings).toMatchObject([{ severity: 'error', place: { file: 'app/kustomization.yaml', line: 4 } }])
    expect(findings[0]!.message).toMatch(/^helmCharts: Helm cannot render the chart "c": /)
    expect(JSON.stringify(findings)).toContain(cause)
    expect(JSON.stringify(findings)).not.toMatch(/installed|--debug/)
  })

  test("keeps the id that baselines have for kustomize's message", () =>
    expect(loadFailing('{{ fail "host is required" }}').map(baselineIdOf)).toEqual(['64b11cba']))
})

describe('helmCharts, if only the repository may be read', () => {
  const CHART = {
    'app/charts/c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
    'app/charts/c/templates/c.yaml': configMap('{{ .Release.Name }}-{{ .Release.Namespace }}-{{ .Values.name }} '),
    'app/given.yaml': 'name: file',
  }
  const DEFAULTS = { 'app/charts/c/values.yaml': 'name: own' }

  function loadRestricted(fields: string, more: Repository) {
    const kustomization = `helmCharts: [{name: c, releaseName: r, ${fields}}]`
    const disk = memoryFiles({ ...CHART, ...more, 'app/kustomization.yaml': kustomization }, '/home/repo')
    return loadSources(restrictedFiles(disk, { paths: ['.'] }), { paths: ['.'] })
  }

  test.each([
    ['', DEFAULTS, 'r-default-own'],
    ['namespace: shop, valuesFile: given.yaml', DEFAULTS, 'r-shop-file'],
    ['additionalValuesFiles: [given.yaml]', DEFAULTS, 'r-default-file'],
    ['valuesInline: {name: inline}', DEFAULTS, 'r-default-inline'],
    ['valuesInline: {name: inline}, valuesMerge: replace', {}, 'r-default-inline'],
  ])('are rendered with {%s}', (fields, more, name) => {
    const sources = loadRestricted(fields, more)
    expect(findingsOf(sources)).toEqual([])
    expect(layoutOf(sources)).toEqual({ app: [`ConfigMap/${name}`] })
  })

  test('a missing values.yaml is the error that kustomize reports', () => {
    expect(findingsOf(loadRestricted('', {}))).toEqual([expect.stringMatching(/ error .*values\.yaml: no such file/)])
  })

  test('a values file outside the repository is refused', () => {
    const findings = findingsOf(loadRestricted('valuesFile: ../../private.yaml', DEFAULTS))
    expect(findings).toEqual([expect.stringMatching(/ inconclusive .*private\.yaml" leads outside/)])
  })
})

test.each([
  ['ksops', 'apps/media-v2 was not checked'],
  ['hunter2', "plugin '***'"],
])('the error for the plugin %s hides secrets, but not a folder that resembles one', (kind, expected) => {
  const sources = load({
    'apps/media-v2/kustomization.yaml':
      'generators: [g.yaml]\nsecretGenerator: [{name: s, literals: [password=/media, token=hunter2]}]',
    'apps/media-v2/g.yaml': `apiVersion: viaduct.ai/v1\nkind: ${kind}\nmetadata: {name: g}`,
  })
  expect(findingsOf(sources)[0]).toContain(expected)
})
