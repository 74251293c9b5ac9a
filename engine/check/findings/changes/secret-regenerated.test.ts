/** From a chart to the severity and the text of `secret-regenerated`. */
import { test } from 'vitest'
import { documentsText, expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { configMap } from '../../rules/fixtures.ts'

const secret = (value) => `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata:\n  key: {{ ${value} | b64enc }}`
const RANDOM = secret('randAlphaNum 16')
const CERTIFICATE = secret('printf "-----BEGIN CERTIFICATE-----%s" (randAlphaNum 9)')
const KEPT = secret('dig "data" "key" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" "default" "db") | b64dec')

const upgrade = (tool, template) => ({
  tool,
  before: [template, configMap({ level: 'a' })],
  objects: [template, configMap({ level: 'b' })],
})
const atValue = (template) => `at ${template.split('\n').at(-1).trim()}`

const inflatedBy = (root, level) => ({
  [`${root}/app/kustomization.yaml`]: 'resources: [all.yaml]\nhelmCharts: [{name: db, releaseName: db}]',
  [`${root}/app/all.yaml`]: documentsText([configMap({ level })]),
  [`${root}/app/charts/db/Chart.yaml`]: '{apiVersion: v2, name: db, version: 1.0.0}',
  [`${root}/app/charts/db/values.yaml`]: '{}',
  [`${root}/app/charts/db/templates/secret.yaml`]: RANDOM,
})

test('lookup is advised only for the tools that render with a cluster', () =>
  expectFindings(
    { rules: ['secret-regenerated'], wording: 'wording/secret-regenerated.txt', common: { flags: ['--static'] } },
    [
      ['a password with Helm', upgrade('Helm', RANDOM), `warning value-regenerated ${atValue(RANDOM)}`],
      ['a certificate', upgrade('Helm', CERTIFICATE), `note certificate-regenerated ${atValue(CERTIFICATE)}`],
      ['lookup with Helm', upgrade('Helm', KEPT)],
      ['lookup with Argo CD', upgrade('Argo CD', KEPT), `warning value-regenerated ${atValue(KEPT)}`],
      [
        'a chart that kustomize renders',
        { before: [], files: { ...inflatedBy('old', 'a'), ...inflatedBy('new', 'b') } },
        'warning value-regenerated at helmCharts: [{name: db, releaseName: db}]',
      ],
    ],
  ))
