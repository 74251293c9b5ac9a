/** Which charts and kustomizations `--base` may leave unrendered. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { webRepository } from '../charts/fixtures.ts'
import { referenceFinder } from '../files/kustomize-references.ts'
import { tree, yaml } from '../fixtures.ts'
import { loadChart } from '../helm/helm.ts'
import { loadKustomization } from '../kustomize/kustomize.ts'
import { mayWriteSecret } from './deferred-secrets.ts'
import { keysIn, mayPassValues } from './passed-values.ts'

const newDeferral = () => ({ deferred: [], isRefused: false })

function deferredBuild(kustomization, resource = yaml('ConfigMap a'), more = {}) {
  const files = {
    ...tree({ 'web/kustomization.yaml': kustomization, 'web/a.yaml': resource, ...more }),
    deferral: newDeferral(),
  }
  const { manifests } = loadKustomization(files, 'web', referenceFinder(files)('web'))
  return { deferred: files.deferral.deferred, manifests }
}
const LISTS_A = 'resources: [a.yaml]'

test('a deferred kustomization gives no objects, and keeps the texts of its files and its bases', () => {
  const { deferred, manifests } = deferredBuild('resources: [../base]', '', {
    'base/kustomization.yaml': 'resources: [b.yaml]',
    'base/b.yaml': '# b',
  })
  expect(manifests).toEqual([])
  expect(deferred).toMatchObject([
    { texts: ['resources: [../base]', 'resources: [b.yaml]', '# b'], inputs: { length: 3 } },
  ])
})

test.each([
  ['a missing file', 'resources: [absent.yaml]', undefined, {}],
  ['a Flux object', LISTS_A, yaml('HelmRelease.helm.toolkit.fluxcd.io a'), {}],
  ['an Application', LISTS_A, yaml('Application.argoproj.io a'), {}],
  ['a Secret', LISTS_A, yaml('Secret a', 'stringData: {a: b}'), {}],
  ['values for a chart', LISTS_A, yaml('HelmChart a', 'spec: {valuesContent: a}'), {}],
  ['a plugin', 'generators: [a.yaml]', undefined, {}],
  ['two kustomization files', LISTS_A, undefined, { 'web/kustomization.yml': LISTS_A }],
])('a kustomization with %s is not deferred', (_, kustomization, resource, more) =>
  expect(deferredBuild(kustomization, resource, more).deferred).toEqual([]),
)

test('a resource may have a key that would name a plugin in a kustomization', () =>
  expect(deferredBuild(LISTS_A, yaml('Pipeline a', 'generators: [a]')).deferred).toHaveLength(1))

function deferredRelease(template, more = {}, values = {}) {
  const files = { ...tree(webRepository('', template, more)), deferral: newDeferral() }
  loadChart(files, 'web', {
    values: [],
    set: [],
    layers: [{ values, placeOf: () => ({ file: 'prod.yaml', line: 1, column: 1 }) }],
  })
  return files.deferral.deferred[0]
}
const SECRET = yaml('Secret password', 'stringData: {a: b}')
const APPLICATION = yaml('Application.argoproj.io a')

test.each([
  ['a Secret in a template', SECRET, {}, {}, true],
  ['an Application in its README', '', { 'README.md': APPLICATION }, {}, true],
  ['an Application in a template', APPLICATION, {}, {}, false],
  ['a Secret in its values', '', {}, { extra: SECRET }, false],
  [
    'a field for chart values that is split between a template and a value',
    'spec: {}',
    {},
    { valuesContent: 'a' },
    false,
  ],
])('a chart with %s is deferred (row %#)', (_, template, more, values, expected) =>
  expect(deferredRelease(template, more, values) !== undefined).toBe(expected),
)

const OTHER = { 'templates/b.yaml': yaml('ConfigMap other') }
const NAMED_SECRET = `{{ define "secret" }}${SECRET}{{ end }}`
const CALL = '{{ include "secret" . }}'

test.each([
  ['its own template', SECRET, OTHER, ['password']],
  ['a partial', CALL, { ...OTHER, 'templates/_secret.tpl': NAMED_SECRET }, ['password', 'other']],
  ['a named template beside others', CALL, { ...OTHER, 'templates/c.yaml': NAMED_SECRET }, ['password', 'other']],
  ['a file', '{{ .Files.Get "secret.yaml" }}', { ...OTHER, 'secret.yaml': SECRET }, ['password', 'other']],
  [
    'a template with a computed kind',
    'apiVersion: v1\nkind: {{ "Sec" }}ret\nmetadata: {name: password}\ndata: {}',
    OTHER,
    ['password', 'other'],
  ],
  [
    'a template that includes another file',
    `# {{ include "web/templates/b.yaml" . | sha256sum }}\n${SECRET}`,
    OTHER,
    expect.arrayContaining(['password']),
  ],
  ['a template that is switched off', `{{ if false }}${SECRET}{{ end }}`, OTHER, []],
  ['a template that fails', `{{ fail "no" }}${SECRET}`, OTHER, undefined],
])('for a Secret in %s, the deferred chart renders only what is needed', (_, template, more, expected) => {
  const { chart, manifests } = deferredRelease(template, more).renderSecrets()
  expect([chart.metadata.name, manifests?.map(nameOf)]).toEqual(['web', expected])
})

test.each([
  ['has no Secret', '', { 'README.md': SECRET }],
  ['is invalid', SECRET, { 'values.yaml': '[' }],
])('a deferred chart that %s is not rendered for its Secrets', (_, template, more) =>
  expect(deferredRelease(template, more).renderSecrets()).toBeUndefined(),
)

test.each([
  ['kubectl create secret generic db', true],
  ['secretGenerator: [{name: db, envs: [.env]}]', true],
  ['- {op: add, path: /data/password, value: YQ==}', true],
  ['kind: {{ .Values.kind }}\ndata: {}', true],
  ['kind: {{ .Values.kind }}\nspec: {}', false],
  ['kind: ConfigMap\ndata: {}', false],
])('%j may write a Secret: %s', (text, expected) => expect(mayWriteSecret(text)).toBe(expected))

test.each([
  ['spec:\n  values: {a: b}', true],
  ['- {op: add, path: /spec/values/a}', true],
  ['values: {a: b}', false],
  ['spec:\n  operator: In\n  values: [a]', false],
  ['kind: CustomResourceDefinition\nspec:\n  values: {}\n---\nspec: {}', false],
])('%j may pass values to a chart: %s', (text, expected) => expect(mayPassValues(keysIn([text]))).toBe(expected))
