import { expect, test } from 'vitest'
import '../../../parts/extras.ts'
import { check } from '../../../index.ts'
import { application } from './fixtures.ts'

const DISCOVER = '{discover: {fileName: "*.yaml"}}'
const inValues = (spec) => ({
  'argocd/kustomization.yaml':
    'helmCharts: [{name: argo-cd, repo: "https://charts.example.com", valuesFile: values.yaml}]',
  'argocd/values.yaml': `configs: {cmp: {plugins: {envsubst: ${spec}}}}`,
})
const IN_CONFIG_MAP = {
  'cmp.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cmp}\ndata:\n  plugin.yaml: |\n    kind: ConfigManagementPlugin\n    spec: ${DISCOVER}`,
}

test.each([
  ['a rule in values', inValues(DISCOVER), '$STAGE', '', 'warning'],
  ['a rule in a ConfigMap', IN_CONFIG_MAP, '$STAGE', '', 'warning'],
  ['no rule', inValues('{}'), '$STAGE', '', 'error'],
  ['no placeholder', inValues(DISCOVER), 'a b', '', 'warning'],
  ['a rule for other files', inValues('{discover: {fileName: ./helmfile.yaml}}'), '$STAGE', '', 'error'],
  ['a glob that matches', inValues('{discover: {find: {glob: "**/a.yaml"}}}'), '$STAGE', '', 'warning'],
  ['a rule that is a command', inValues('{discover: {find: {command: [sh]}}}'), '$STAGE', '', 'warning'],
  ['a named tool', inValues(DISCOVER), '$STAGE', 'directory: {recurse: true}', 'error'],
])('an invalid label with a plugin and %s', (_title, plugin, label, tool, severity) => {
  const files = {
    ...plugin,
    'app.yaml': application('web', `path: web\n${tool}`),
    'web/a.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web, labels: {stage: "${label}"}}`,
  }
  const { findings } = check({ files }, { static: true })
  expect(findings.filter(({ rule }) => rule === 'invalid-manifest')).toMatchObject([{ severity }])
})
