/** The ConfigMaps and Secrets from which Flux reads variables and values, and what it makes of their content. */

import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { chartAt, manifest, yaml } from '../fixtures.ts'
import { applicationOf, causesIn, helmRelease, kustomization, loadFluxCluster } from '../gitops/fixtures.ts'
import '../../../parts/index.ts'

const CHART = chartAt(
  'chart',
  'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\ndata: {values: {{ toJson .Values | quote }} }',
)
const release = (entries, objects, options) =>
  applicationOf(
    loadFluxCluster(
      kustomization('web'),
      { ...CHART, 'web/all.yaml': helmRelease(`valuesFrom: [${entries}]`) + objects },
      options,
    ),
    'db',
  )
const SECRET = 'kind: Secret, name: settings'
const CONFIG_MAP = 'kind: ConfigMap, name: settings'
const DESCRIBED = { ...DEFAULT_CONFIG, existing: ['dump.yaml'] }
const MISSING = 'not-deployed-by-flux'
const external = (id, spec = '') => yaml(`ExternalSecret.external-secrets.io ${id}`, `spec: {${spec}}`)
const MISSPELT_SECRET = yaml('Secret flux-system/setings')

test.each([
  [CONFIG_MAP, '', '', true],
  [CONFIG_MAP, yaml('ConfigMap flux-system/setings'), `error ${MISSING} similar-name`, false],
  [CONFIG_MAP, yaml('ConfigMap flux-system/settings-5b7c9hgf2k'), `error ${MISSING} hashed-name`, false],
  [CONFIG_MAP, yaml('ConfigMap default/settings-5b7c9hgf2k'), '', true],
  [CONFIG_MAP, yaml('ConfigMap default/settings'), `warning ${MISSING} other-namespace`, true],
  [CONFIG_MAP, external('flux-system/setings'), '', true],
  [`${CONFIG_MAP}, optional: true`, yaml('ConfigMap flux-system/setings'), '', true],
  [SECRET, MISSPELT_SECRET, `error ${MISSING} similar-name`, false],
  [SECRET, external('flux-system/setings'), `error ${MISSING} similar-name`, false],
  [SECRET, MISSPELT_SECRET + external('flux-system/other', 'target: {name: settings}'), '', true],
  [SECRET, MISSPELT_SECRET + external('default/settings'), `error ${MISSING} similar-name`, false],
])('a missing object {%s} is a mistake only with evidence (row %#)', (entry, objects, expected, isAssumed) => {
  const application = release(`{${entry}}`, objects)
  expect(causesIn([application])).toBe(expected)
  expect(application.assumptions.some(({ topic }) => topic === 'objects')).toBe(isAssumed)
})

test.each([
  ['Secret', `error ${MISSING} not-listed`],
  ['ConfigMap', ''],
])('a missing Secret while `cluster.existing` lists a %s', (kind, expected) =>
  expect(
    causesIn([
      release(`{${SECRET}}`, '', { config: DESCRIBED, existing: [manifest(`${kind} flux-system/unrelated`)] }),
    ]),
  ).toBe(expected),
)

test('a Secret in a file of `cluster.assume` says nothing about other Secrets', () => {
  const assumed = manifest('Secret flux-system/unrelated')
  const config = { ...DESCRIBED, assumedPaths: [{ path: assumed.place.file, index: 0 }] }
  expect(causesIn([release(`{${SECRET}}`, '', { config, existing: [assumed] })])).toBe('')
})

const holding = (kind, data) =>
  yaml(`${kind} flux-system/settings`, `${kind === 'Secret' ? 'stringData' : 'data'}: {${data}}`)

const FAILS = expect.stringMatching(/^error /)
const NOT_CHECKED = 'note fails-without-values'

test.each([
  [CONFIG_MAP, holding('ConfigMap', ''), 'error needed-by-helm-release'],
  [`${CONFIG_MAP}, optional: true`, holding('ConfigMap', ''), FAILS],
  [SECRET, holding('Secret', ''), NOT_CHECKED],
  [SECRET, holding('Secret', 'other: a'), 'error needed-by-helm-release'],
  [`${SECRET}, optional: true`, '', FAILS],
  [`${SECRET}, optional: true`, external('flux-system/settings'), NOT_CHECKED],
  [SECRET, holding('Secret', "values.yaml: '[a]'"), 'error secret-key-not-mapping'],
  [CONFIG_MAP, holding('ConfigMap', "values.yaml: '[a]'"), 'error unusable-values-from'],
  [CONFIG_MAP, holding('ConfigMap', "values.yaml: 'sops: {}'"), NOT_CHECKED],
  [`${SECRET}, targetPath: a`, holding('Secret', "values.yaml: 'b,c'"), 'error secret-key-not-settable'],
])('the values of {%s}, for a chart that needs others (row %#)', (entry, objects, expected) => {
  const files = {
    ...chartAt('chart', '{{ fail "needs values" }}'),
    'web/all.yaml': helmRelease(`valuesFrom: [{${entry}}]`) + objects,
  }
  expect(causesIn([applicationOf(loadFluxCluster(kustomization('web'), files), 'db')])).toEqual(expected)
})

test.each([
  ['', '1', 1],
  ['', '"1"', '1'],
  [', literal: true', '1,2', '1,2'],
])('a targetPath%s sets the text %s', (more, text, value) => {
  const { manifests } = release(
    `{${CONFIG_MAP}, targetPath: a.b${more}}`,
    holding('ConfigMap', `values.yaml: '${text}'`),
  )
  expect(JSON.parse(manifests[0].object.data.values)).toEqual({ a: { b: value } })
})

const FROM_SETTINGS = 'substituteFrom: [{kind: ConfigMap, name: settings}]'

test.each([
  ['substitute: {A: a}', '', 'x§{A}', 'xa', ''],
  ['substitute: {A: "a\\nb"}', '', 'x§{A}', 'xab', ''],
  ['substitute: {A: a}', '', 'x$$y', 'x$y', ''],
  ['substitute: {A: a}', '', 'x§{B:=b}', 'xb', ''],
  ['substitute: {A: a}', '', 'x§{B}§{B}', 'x', 'error unset-variable'],
  ['substitute: {A: a, 1B: b}', '', 'x§{A}', 'xa', 'error invalid-variable-name'],
  ["substitute: {A: 'true'}", '', '§{A}', 'true', 'error string-changes-type'],
  ["substitute: {A: 'true'}", '', '§{A}\n', 'true\n', ''],
  ['substitute: {}', '', 'x§{B:=b}', 'x§{B:=b}', ''],
  ['substituteStrategy: Always', '', 'x§{B:=b}', 'xb', ''],
  [FROM_SETTINGS, '', 'x§{B:=b}', 'xb', ''],
  [FROM_SETTINGS, holding('ConfigMap', 'A: a'), 'x§{B}', 'x', 'error unset-variable'],
  [`${FROM_SETTINGS}, substitute: {A: a}`, holding('ConfigMap', ''), 'x§{B}', expect.stringMatching(/^x[^$]+$/), ''],
])('with {%s} (row %#)', (postBuild, objects, text, result, causes) => {
  const withDollars = (value) => (typeof value === 'string' ? value.replaceAll('§', '$') : value)
  const files = { 'web/all.yaml': yaml('ConfigMap default/a', `data: {a: ${JSON.stringify(withDollars(text))}}`) }
  const application = applicationOf(
    loadFluxCluster(kustomization('web', `postBuild: {${postBuild}}`) + objects, files),
    'web',
  )
  expect(application.manifests[0].object.data.a).toEqual(withDollars(result))
  expect(causesIn([application])).toBe(causes)
})

test.each([
  ['CustomResourceDefinition a', 'description', ''],
  ['CustomResourceDefinition a', 'group', 'error unset-variable'],
  ['Database default/a', 'description', 'error unset-variable'],
])('an unset variable in a %s, in the field %s', (title, field, expected) => {
  const files = { 'web/all.yaml': yaml(title, `spec: {${field}: 'x\${B}'}`) }
  expect(causesIn(loadFluxCluster(kustomization('web', 'postBuild: {substitute: {A: a}}'), files))).toBe(expected)
})

const CIPHERTEXT = "{a: 'ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]'}"

test.each([
  ['', 'Secret', `data: ${CIPHERTEXT}`, ['reconciliation-blocked']],
  ['', 'Secret', `stringData: ${CIPHERTEXT}`, ['ciphertext-applied']],
  ['', 'Secret', `data: ${CIPHERTEXT}, metadata: {annotations: {kustomize.toolkit.fluxcd.io/decrypt: Disabled}}`, []],
  ['', 'ConfigMap', `data: ${CIPHERTEXT}`, []],
  ['decryption: {provider: sops}', 'Secret', `data: ${CIPHERTEXT}`, []],
])('a Kustomization with {%s} and an encrypted %s (row %#)', (spec, kind, fields, rules) => {
  const files = { 'web/all.yaml': yaml(`${kind} default/a`, `${fields}, sops: {mac: a, version: 3.9.0}`) }
  const { findings } = applicationOf(loadFluxCluster(kustomization('web', spec), files), 'web')
  expect(findings.map(({ rule }) => rule)).toEqual(rules)
})

test('a missing Secret is an error if the files are self-contained', () => {
  const config = { ...DEFAULT_CONFIG, isSelfContained: true }
  expect(causesIn([release(`{${SECRET}}`, '', { config })])).toBe(`error ${MISSING} not-listed`)
})
