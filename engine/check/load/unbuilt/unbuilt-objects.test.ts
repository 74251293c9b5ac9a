import { describe, expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { argoApplication, documentsOf, fluxKustomization } from '../../../../tests/helpers/rule-cases.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { allFindings } from '../../report/results/findings.ts'
import { loadSources } from '../discovery/discover.ts'

const configMap = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n  namespace: default\n`
const POD = `apiVersion: v1
kind: Pod
metadata: {name: web, namespace: default}
spec: {containers: [{name: web, image: 'r.example/web:1', envFrom: [{configMapRef: {name: db-settings}}]}]}
`
const WEB = { 'apps/web/pod.yaml': POD }
const UNPARSABLE = 'data: ['
const BROKEN_DEPLOYER = `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: db}\n${UNPARSABLE}`
const kustomization = (text, more = 'gone.yaml') => ({
  'apps/db/kustomization.yaml': `resources: [all.yaml, ${more}]`,
  'apps/db/all.yaml': text,
})
const chart = (text) => ({
  'apps/db/Chart.yaml': '{apiVersion: v2, name: db, version: 1.0.0}',
  'apps/db/templates/all.yaml': `${text}{{ nope }}`,
})
const flux = (db = documentsOf(fluxKustomization('db')), cluster = 'prod', web = {}) => ({
  'clusters/prod/web.yaml': documentsOf(fluxKustomization('web', web)),
  [`clusters/${cluster}/db.yaml`]: db,
})
const ARGO = {
  'argocd.yaml': documentsOf(...['web', 'db'].map((name) => argoApplication(name, { path: `apps/${name}` }))),
}

const loadWeb = (files) =>
  loadSources(memoryFiles({ '.git/HEAD': '', ...WEB, ...files }), { paths: ['.'] }).applications.find(
    ({ path }) => path === 'apps/web',
  )

describe.each([
  ['a file', (text) => ({ 'apps/db/all.yaml': text + UNPARSABLE })],
  ['a kustomization', kustomization],
  ['a chart', chart],
  ['a source of Flux', (text) => ({ ...flux(), ...kustomization(text) })],
  ['a source of Argo CD', (text) => ({ ...ARGO, ...chart(text) })],
  ['a path of Flux', (text) => ({ ...flux(documentsOf(fluxKustomization('gone'))), ...kustomization(text, '') })],
  ['an object of Flux', (text) => ({ ...flux(BROKEN_DEPLOYER), ...kustomization(text, '') })],
])('%s that is broken', (_, filesWith) => {
  test('explains the absence of its own object', () =>
    expect(loadWeb(filesWith(configMap('db-settings'))).needsUnbuiltObjects).toBe(true))
  test('explains no other', () => expect(loadWeb(filesWith(configMap('other'))).needsUnbuiltObjects).toBeUndefined())
})

const SETTINGS = configMap('db-settings')
const WITH_POD = `${SETTINGS}---\n${POD}`

test.each([
  ['a name that the chart computes', chart(configMap('{{ .Release.Name }}-settings')), true],
  [
    'a generated ConfigMap',
    { 'apps/db/kustomization.yaml': 'configMapGenerator: [{name: db-settings, files: [gone]}]' },
    true,
  ],
  [
    'the overlay of a base',
    { ...kustomization(WITH_POD, '../web ['), 'apps/web/kustomization.yaml': 'resources: [pod.yaml]' },
    true,
  ],
  ['another version of the application', kustomization(WITH_POD), undefined],
  ['another cluster', { ...flux(undefined, 'staging'), ...kustomization(SETTINGS) }, undefined],
])('%s', (_, files, expected) => expect(loadWeb(files).needsUnbuiltObjects).toBe(expected))

test.each([
  ['db', []],
  ['queue', ['missing-dependency']],
])('a dependency on %s, if the Kustomization db cannot be parsed', (name, rules) => {
  expect(loadWeb(flux(BROKEN_DEPLOYER, 'prod', { dependsOn: [{ name }] })).findings.map(({ rule }) => rule)).toEqual(
    rules,
  )
})

test.each([
  ['invalid-yaml', { 'apps/db/all.yaml': SETTINGS }, { 'apps/db/all.yaml': SETTINGS + UNPARSABLE }],
  ['kustomize-build', kustomization(SETTINGS, ''), kustomization(SETTINGS)],
])('%s is the only finding, with and without a base', async (rule, before, after) => {
  const revision = (folder, own) =>
    Object.entries({ ...WEB, ...own }).map(([path, text]) => [`${folder}/${path}`, text])
  const files = Object.fromEntries([...revision('old', before), ...revision('new', after)])
  for (const flags of [[], ['--base=old/']]) {
    const report = await checkFiles(files, 'new', '--static', '--lint=all=off', ...flags)
    expect(allFindings(report).map((finding) => finding.rule)).toEqual([rule])
  }
})

test('a source that was already broken does not excuse a new mistake in another reference', async () => {
  const revision = (folder, name) => {
    const pod = POD.replace('envFrom: [', `$&{configMapRef: {name: ${name}}}, `)
    const own = { ...kustomization(SETTINGS), 'apps/web/pod.yaml': `${pod}---\n${configMap('web-config')}` }
    return Object.entries(own).map(([path, text]) => [`${folder}/${path}`, text])
  }
  const files = Object.fromEntries([...revision('old', 'web-config'), ...revision('new', 'web-confg')])
  const report = await checkFiles(files, 'new', '--static', '--base=old/')
  expect(allFindings(report).filter(({ rule }) => rule === 'missing-object')).toMatchObject([
    { severity: 'error', message: expect.stringContaining('web-confg') },
  ])
})
