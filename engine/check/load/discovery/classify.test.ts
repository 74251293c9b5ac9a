// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders are test input
import { expect, test } from 'vitest'
import { yaml } from '../fixtures.ts'
import { classifyFile } from './classify.ts'
import { titlesOf } from './fixtures.ts'

const OTHER = 'not a Kubernetes manifest'
const TEMPLATE = 'a template of another tool'
const POD = 'apiVersion: v1\nkind: Pod\n'
const CHECK = 'apiVersion: kubefold/v1\nkind: Check\n'
const BROKEN = 'list: ['

function verdict(text, isNamed = false, path = 'a.yaml') {
  const { skipped, hasCheck, findings } = classifyFile(path, text, isNamed)
  if (hasCheck) return 'Check'
  return skipped[0]?.reason ?? (findings.length > 0 ? 'invalid' : 'manifest')
}

test.each([
  [POD, 'manifest'],
  ['kind: Pod', OTHER],
  ['kind: Pod\nmetadata: {}', 'manifest'],
  ['kind: Pod\nspec: {}', 'manifest'],
  ['kind: Secret\ndata: {}', 'manifest'],
  ['apiVersion: v1', OTHER],
  ['apiVersion: v1\nspec: {}', 'manifest'],
  ['apiVersion: v1\nmetadata: {}', 'manifest'],
  ['metadata: {name: a}\nspec: {}', 'manifest'],
  ['kind: pipeline\nspec: {}', OTHER],
  [CHECK, 'Check'],
  [CHECK + BROKEN, 'Check'],
  [`${CHECK}metadata: {name: "{{ a }}"}`, 'Check'],
  [`apiVersion: kubefold\nkind: Check\n${BROKEN}`, 'Check'],
  [`apiVersion: a.io/v1\nkind: Check\n${BROKEN}`, 'invalid'],
  [`apiVersion: kubefold/v1\nkind: Chek\n${BROKEN}`, 'Check'],
  ['apiVersion: kubefold/v1\nkind: Chek', 'Check'],
  [yaml('Check'), 'manifest'],
  [yaml('Exploration'), 'manifest'],
  [yaml('Config'), 'manifest'],
  [yaml('Exploration.kubefold'), 'an Exploration, which `kubefold explore` runs'],
  [yaml('Config.kubefold'), 'kubefold configuration'],
  ['apiVersion: v1\nkind: Config', 'a kubeconfig file'],
  [yaml('Secret ENC[AES,data:a]'), 'encrypted with SOPS, including its name'],
  [
    yaml('ConfigMap', 'metadata: {annotations: {config.kubernetes.io/local-config: "true"}}'),
    'configuration of another tool (v1)',
  ],
  [`kind: Pod\n${BROKEN}`, 'invalid'],
  [`apiVersion: a.io/v1\nmetadata:\n${BROKEN}`, 'invalid'],
  ['{"a": 1, "kind": "Pod"', 'invalid'],
  [`${POD}a: |\n  text\n\n  {{ if .a }}\n${BROKEN}`, 'invalid'],
  [`${POD}a: 1\na: 2`, 'invalid'],
  [`${POD}a: "{{ b }}"`, 'manifest'],
])('%j is classified as: %s', (text, expected) =>
  expect([verdict(text), verdict(text, true)]).toEqual([expected, expected]),
)

test.each([
  [' \n', 'empty', 'empty'],
  [BROKEN, OTHER, 'invalid'],
  ['apiVersion: a.io/v1\nkind: Database', OTHER, 'manifest'],
  ['metadata: {name: a}', OTHER, 'manifest'],
  ['metadata: {}\nspec: {}', OTHER, 'manifest'],
  ['apiVersion: 1\nmetadata: {name: a}\nspec: {}', OTHER, 'manifest'],
  [`apiVersion: v1\n${BROKEN}`, OTHER, 'invalid'],
  [`task:\n  kind: Pod\n${BROKEN}`, OTHER, 'invalid'],
  [`apiVersion: skaffold/v3\nkind: Config\n${BROKEN}`, OTHER, 'invalid'],
  [`${POD}spec: #@ data.values.spec`, TEMPLATE, 'manifest'],
  [`${POD}metadata: {namespace: "{{ a }}"}`, TEMPLATE, 'manifest'],
  [`${POD}spec: {containers: [{image: a}, {image: "{{ a }}"}]}`, TEMPLATE, 'manifest'],
  [`${POD}<% if a %>\n${BROKEN}`, TEMPLATE, 'invalid'],
  [`${POD}a:\n  b: |\n    text\n  {{ if .a }}\n${BROKEN}`, TEMPLATE, 'invalid'],
  [`${POD}a:\n  {{ labels }}\n  b: c`, TEMPLATE, 'invalid'],
])('%j is skipped as "%s", and if the user names it, it is: %s', (text, found, named) =>
  expect([verdict(text), verdict(text, true)]).toEqual([found, named]),
)

test.each([
  [`${POD}a: "{{ b }}"`, TEMPLATE],
  [POD, 'manifest'],
])('in an Ansible role, %j is: %s', (text, expected) =>
  expect(verdict(text, false, 'roles/web/templates/a.yaml')).toBe(expected),
)

test('unrelated JSON beside a manifest is no problem', () =>
  expect(verdict('{"apiVersion": "v1", "kind": "Pod"}{"a": 1}', false, 'a.json')).toBe('manifest'))

test('a variable in a flow mapping is no syntax error', () =>
  expect(classifyFile('a.yaml', 'kind: Pod\nmetadata: {name: ${NAME}}', false)).toMatchObject({
    findings: [],
    manifests: [{ object: { metadata: { name: '${NAME}' } } }],
  }))

test('a document for a tool is skipped, and the manifests beside it are kept', () => {
  const file = classifyFile('a.yaml', yaml('Config.kubefold') + yaml('Pod'), false)
  expect(titlesOf(file)).toEqual(['Pod/web'])
  expect(file.skipped).toEqual([{ file: 'a.yaml', reason: 'kubefold configuration', isUnrelated: true }])
})
