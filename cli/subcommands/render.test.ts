import { globSync, readFileSync, statSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { writeFiles } from '../../tests/remote/programs.ts'
import { temporaryFolder } from '../fetch/test-servers.ts'
import { render } from './render.ts'
import '../../engine/parts/index.ts'

const kustomization = (stage, path = './apps/web') => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: web, namespace: flux-system}
spec:
  interval: 10m
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
  path: ${path}
  targetNamespace: default
  postBuild: {substitute: {STAGE: ${stage}}}
`

const configMap = (data) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: ${data}\n`

const TWO_CLUSTERS = {
  'clusters/prod/web.yaml': kustomization('production'),
  'clusters/dev/web.yaml': kustomization('development'),
  'apps/web/settings.yaml': configMap('{stage: "${STAGE}"}'),
}

const WITH_SECRET = {
  'app/a.yaml':
    'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {key: correct-horse}\ndata: {pin: MTI=}\n',
  'app/b.yaml': configMap('{copy: "key=correct-horse", mode: fast}'),
}

async function renderIn(files, ...flags) {
  const earlierFolder = process.cwd()
  process.chdir(writeFiles(temporaryFolder(), files))
  onTestFinished(() => process.chdir(earlierFolder))
  const result = await runCommand(render, '.', ...flags)
  return { ...result, objects: parseAllDocuments(result.text).map((document) => document.toJS()) }
}

test('one application of one environment is printed as Flux applies it', async () => {
  const { code, text } = await renderIn(TWO_CLUSTERS, '--environment', 'prod', '--application', 'web')
  expect(code).toBe(0)
  expect(text).toBe(`---
# Source: Kustomization flux-system/web in clusters/prod
apiVersion: v1
data:
  stage: production
kind: ConfigMap
metadata:
  name: web
  namespace: default`)
})

test('an unknown application gets the nearest name', async () => {
  await expect(renderIn(TWO_CLUSTERS, '--application', 'webb')).rejects.toThrow(
    'there is no application "webb". Did you mean "web"?',
  )
})

test('--output writes a folder for each environment, and a file for each application', async () => {
  const { text, errors } = await renderIn(TWO_CLUSTERS, '--application', 'web', '--output', 'out')
  expect(text).toBe('')
  expect(errors).toBe('Wrote 2 objects to 2 files in out.')
  expect(globSync('out/*/*')).toHaveLength(2)
  expect(readFileSync('out/clusters-dev/kustomization-flux-system-web.yaml', 'utf8')).toContain('stage: development')
})

test('--output shortens a file name by its bytes', async () => {
  const folder = '店'.repeat(50)
  await renderIn({ [`${folder}/${folder}/a.yaml`]: configMap('{}') }, '--output', 'out')
  expect(globSync('out/*')).toHaveLength(1)
})

test('--output refuses a folder that has files', async () => {
  await expect(renderIn(TWO_CLUSTERS, '--output', 'apps')).rejects.toThrow('"apps" is not an empty folder')
})

test('the data of a Secret and its copies are masked, and data stays valid base64', async () => {
  const { objects } = await renderIn(WITH_SECRET)
  expect(objects).toMatchObject([
    { stringData: { key: '***' }, data: { pin: btoa('***') } },
    { data: { copy: 'key=***', mode: 'fast' } },
  ])
})

test('a value of an INI file in a Secret is masked where it is copied', async () => {
  const { objects } = await renderIn({
    'app/a.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {a: "[db]\\nauth = hunter2\\n"}\n',
    'app/b.yaml': configMap('{copy: hunter2}'),
  })
  expect(objects[1].data).toEqual({ copy: '***' })
})

test.each([
  '{target: {kind: Secret}, patch: "[{op: add, path: /data/key, value: hunter22}]"}',
  '{patch: "{kind: Secret, metadata: {name: db}, stringData: {key: hunter22}}"}',
])('the patch %s is masked although its source is not here', async (patch) => {
  const remote = kustomization('production').replace('name: flux-system', 'name: other')
  const { objects } = await renderIn({ 'clusters/prod/web.yaml': `${remote}  patches: [${patch}]\n` })
  expect(objects[0].spec.patches[0].patch).toBe('***')
})

test('the manifest of a Secret in a text is masked, and a mere mention is not', async () => {
  const { objects } = await renderIn({
    'app/a.yaml': configMap('{file: "{kind: Secret, stringData: {key: hunter22}}", hint: use stringData}'),
  })
  expect(objects[0].data).toEqual({ file: '***', hint: 'use stringData' })
})

// Windows has no such mode bits.
test.skipIf(process.platform === 'win32')('only their owner can read files that show secrets', async () => {
  await renderIn(WITH_SECRET, '--show-secrets', '--output', 'out')
  expect(statSync('out/app.yaml').mode & 0o777).toBe(0o600)
})

test('--show-secrets masks nothing', async () => {
  const { objects } = await renderIn(WITH_SECRET, '--show-secrets')
  expect(objects).toMatchObject([{ stringData: { key: 'correct-horse' } }, { data: { copy: 'key=correct-horse' } }])
})

test('an application that fails gives exit code 1, and the others are still printed', async () => {
  const { code, text, errors } = await renderIn({
    ...TWO_CLUSTERS,
    'clusters/dev/web.yaml': kustomization('development', './apps/gone'),
    'clusters/dev/other.yaml': kustomization('development').replace('name: web', 'name: other'),
  })
  expect(code).toBe(1)
  expect(errors).toMatch(/^clusters\/dev\/web.yaml:8:3: error: .*apps\/gone/)
  expect(text).toContain('stage: production')
})

test('a base that has not been fetched gives exit code 4', async () => {
  const { code, errors } = await renderIn({
    'app/kustomization.yaml': 'resources: ["https://git.example.com/shop/base.git?ref=v1"]\n',
  })
  expect(code).toBe(4)
  expect(errors).toContain('--fetch')
})

test('a value that a chart writes to a Secret is masked, also if that Secret is switched off', async () => {
  const chart = {
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'templates/a.yaml': '{{ if .Values.on }}\nkind: Secret\nstringData:\n  key: {{ .Values.word }}\n{{ end }}\n',
    'templates/b.yaml': configMap('{copy: "{{ .Values.word }}"}'),
  }
  const printed = JSON.stringify(await renderIn(chart, '--set=word=correct-horse'))
  expect(printed).toContain('***')
  expect(printed).not.toContain('correct-horse')
})
