import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { chartFiles } from '../../../../tests/helpers/rule-cases.ts'
import { allFindings } from '../../report/results/findings.ts'

const configMap = (name, value) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: {v: "${value}"}\n`

async function resultsOf(template, dependency = '', more = {}) {
  const dependencies = `dependencies: [{name: db, version: 1.0.0, repository: "https://charts.example.com", ${dependency}}]`
  const files = { ...chartFiles(template, 'db: {enabled: false}', dependencies), ...more }
  return allFindings(await checkFiles(files, 'web', '--static'))
    .filter(({ isInconclusive, isAdvice }) => !isInconclusive && !isAdvice)
    .map(({ severity, rule }) => `${severity} ${rule}`)
}

const UNSET = configMap('a', '{{ .Values.vault.project }}')
/** Helm renders the templates in reverse order of their names. */
const renderedFirst = (template) => ({ 'web/templates/z.yaml': template })

test.each([
  ['beside a missing dependency', '', {}],
  ['beside a disabled one', 'condition: db.enabled', {}],
  ['beside values that are imported elsewhere', 'import-values: [{child: a, parent: got}]', {}],
  ['after a template that needs the dependency', '', renderedFirst(configMap('z', '{{ include "db.name" . }}'))],
])("a nil pointer under the chart's own key is an error %s", async (_, dependency, more) =>
  expect(await resultsOf(UNSET, dependency, more)).toEqual(['error helm-render']),
)

test.each([
  ['under its name', configMap('a', '{{ .Values.db.auth.user }}'), 'condition: db.enabled', {}],
  ['under its alias', UNSET, 'alias: vault', {}],
  ['under global', configMap('a', '{{ .Values.global.auth.user }}'), '', {}],
  ['by an import to the top level', UNSET, 'import-values: [data]', {}],
  ['by an import to that key', UNSET, 'import-values: [{child: a, parent: vault}]', {}],
  ['by a template that merges its defaults', UNSET, '', renderedFirst('{{ include "db.values.setup" . }}')],
])('a dependency may supply a value %s', async (_, template, dependency, more) =>
  expect(await resultsOf(template, dependency, more)).toEqual([]),
)

const routedTo = (backend) => `apiVersion: v1
kind: Service
metadata: {name: frontend}
spec: {ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec: {defaultBackend: {service: {name: ${backend}, port: {number: 80}}}}
`

test("a dependency may have any Service, but not a misspelling of the chart's own", async () => {
  expect(await resultsOf(routedTo('frontend-db'))).toEqual([])
  expect(await resultsOf(routedTo('frontnd'))).toEqual(['warning missing-ingress-backend'])
})
