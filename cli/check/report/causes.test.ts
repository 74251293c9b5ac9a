import { expect, test } from 'vitest'
import { locateRemote } from '../../../engine/check/load/files/remote-copies.ts'
import { memoryFiles } from '../../../engine/check/model/files/file-tree.ts'
import { causesOf, reachText } from '../../../engine/check/report/wording/causes.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { reportText } from './text.ts'

const causeSizes = (state) => {
  const files = { ...memoryFiles({}), locate: () => ({ state, message: 'no' }) }
  const findings = ['web', 'db'].map((name) =>
    locateRemote(files, { type: 'oci', url: `oci://example.com/${name}` }, { file: name, line: 1, column: 1 }, name),
  )
  return causesOf({ findings, applications: [], checks: [] }).map((cause) => cause.findings.length)
}

test('sources that could not be fetched are one cause, and missing ones are an error each', () => {
  expect([causeSizes('unavailable'), causeSizes('not-found')]).toEqual([[2], [1, 1]])
})

const CONFIRMED = { 'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]' }
const textOf = async (files) =>
  reportText(await checkFiles({ ...files, ...CONFIRMED }, '.', '--static'), { color: false })

test('the missing dependencies of one chart are one block, and each keeps its line', async () => {
  const dependencies = ['queue', 'board', 'mail'].map(
    (name) => `- name: ${name}\n  version: 1.0.0\n  repository: https://example.com/board/mail\n`,
  )
  const text = await textOf({
    'shop/Chart.yaml': `apiVersion: v2\nname: shop\nversion: 0.1.0\ndependencies:\n${dependencies.join('')}`,
  })
  expect(text.match(/Fix: /g)).toHaveLength(1)
  expect(text.match(/Chart\.yaml:\d+/g)).toEqual(['Chart.yaml:5', 'Chart.yaml:8', 'Chart.yaml:11'])
})

test('one mistake in several objects of an application is one block', async () => {
  const configMap = (name, field) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n${field}: {}\n`
  const text = await textOf({
    'a.yaml': configMap('a', 'date'),
    'b.yaml': configMap('b', 'date'),
    'c.yaml': configMap('c', 'spec'),
  })
  expect(text.match(/^\S+(?=:\d+:\d+: error)/gm)).toEqual(['a.yaml', 'c.yaml'])
  expect(text).toContain('Also b.yaml:4:1: ConfigMap default/b')
  expect(text).toContain('Failed: 3 errors')
})

const deployment = (containers, more = '') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
${containers.map((fields, index) => `      - {name: c${index}, image: "acme/web:1", ${fields}}\n`).join('')}${more}`

const inOverlays = (filesOf) =>
  Object.fromEntries(
    ['prod', 'staging'].flatMap((name) =>
      Object.entries(filesOf(name)).map(([file, text]) => [`overlays/${name}/${file}`, text]),
    ),
  )

const MISSPELT_REFERENCE = deployment(
  ['envFrom: [{configMapRef: {name: setings}}]'],
  '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}',
)

test.each([
  ['in each container', 1, { 'web.yaml': deployment(['imagePullPolicy: always', 'imagePullPolicy: always']) }],
  [
    'another one in each container',
    2,
    { 'web.yaml': deployment(['imagePullPolicy: always', 'terminationMessagePolicy: log']) },
  ],
  [
    'in the namespace of each overlay',
    1,
    inOverlays((name) => ({
      'kustomization.yaml': `namespace: ${name}\nresources: [web.yaml]`,
      'web.yaml': MISSPELT_REFERENCE,
    })),
  ],
  [
    'in the kustomization of each overlay',
    1,
    {
      '.gitignore': 'secret.json',
      ...inOverlays(() => ({ 'kustomization.yaml': 'configMapGenerator: [{name: a, files: [secret.json]}]' })),
    },
  ],
])('a mistake %s takes %i blocks', async (_name, blocks, files) => {
  const text = await textOf(files)
  expect(text.match(/^\S+: (error|inconclusive): /gm)).toHaveLength(blocks)
  expect(text).toMatch(/^(Failed|Inconclusive): 2 /m)
})

test('the required fields that a template leaves empty in one object are one block', async () => {
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: proxy\nversion: 1.0.0',
    'templates/service.yaml':
      'apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ .Values.name }}\nspec:\n  type: ExternalName\n  externalName: {{ .Values.host }}\n',
  }
  const causes = causesOf(await checkFiles(files, '.', '--static', '--set=debug=true'))
  expect(
    causes.filter(({ findings }) => findings[0].rule === 'invalid-manifest').map(({ findings }) => findings.length),
  ).toEqual([2])
})

test('the files that one kustomization lacks are one block', async () => {
  const text = await textOf({ 'kustomization.yaml': 'resources: [out/web.yaml, out/db.yaml]' })
  expect(text.match(/: error: /g)).toHaveLength(1)
  expect(text).toMatch(/Also .*out\/db\.yaml/)
})

test('the application "." is named in words, because a full stop follows', () =>
  expect(reachText({ findings: [{}], applications: ['.'], environments: [] })).toBe('Found in the root folder'))
