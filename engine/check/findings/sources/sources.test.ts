/** The rules about building the input, from its files to causes. */
import { documentsOf, testRule, validating } from '../../../../tests/helpers/rule-cases.ts'
import { configMap } from '../../rules/fixtures.ts'

const APP = { 'app.yaml': documentsOf(configMap()) }
const kustomizing = (text, files = {}) => validating({ 'kustomization.yaml': text, ...files })

testRule('kustomize-build', [
  ['a resource that exists', kustomizing('resources: [app.yaml]', APP)],
  ['a missing resource', kustomizing('resources: [app.yaml]'), 'error missing-entry at resources'],
  [
    'a literal among the files',
    kustomizing('configMapGenerator: [{name: web, files: [LEVEL=warn]}]'),
    'error missing-entry at configMapGenerator',
  ],
  [
    'a literal without a value',
    kustomizing('configMapGenerator: [{name: web, literals: [LEVEL]}]'),
    'error kustomize-error at configMapGenerator',
  ],
  [
    'a patch without a target',
    kustomizing('resources: [app.yaml]\npatches: [{path: patch.yaml}]', {
      ...APP,
      'patch.yaml': '{apiVersion: v1, kind: Secret, metadata: {name: web}}',
    }),
    'error kustomize-error at patches',
  ],
  [
    'a chart that does not render',
    kustomizing('helmGlobals: {chartHome: charts}\nhelmCharts: [{name: web, releaseName: web}]', {
      'charts/web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
      'charts/web/values.yaml': 'a: null',
      'charts/web/templates/a.yaml': '{{ .Values.a.b }}',
    }),
    'error helm-charts-error at name',
  ],
])

testRule('not-evaluated', [
  ['one file of Helmfile', validating({ ...APP, 'helmfile.yaml': 'releases: []' }), 'gap note other-tool at releases'],
  [
    'several files of Jsonnet',
    validating({
      ...APP,
      'a.jsonnet': '{kind: "Pod", apiVersion: "v1"}',
      'b.jsonnet': '{kind: "Pod", apiVersion: "v1"}',
    }),
    'gap note other-tool at kind',
  ],
])
