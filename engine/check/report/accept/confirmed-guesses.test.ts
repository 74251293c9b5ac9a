/** The question of a guess has an answer that works as it stands. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { broken, chart } from '../../load/deployed/fixtures.ts'
import { configMap, deployment } from '../../load/discovery/fixtures.ts'
import { reportJson } from '../results/json.ts'

const run = async (files, ...args) => reportJson(await checkFiles(files, ...args, '--static'), 0)
const withConfig = (files, line) => ({ ...files, 'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\n${line}` })
const awaitedIn = ({ questions }) => questions.filter(({ awaiting }) => awaiting.length > 0)

const application = (path) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://example.com/shop.git', path: '${path}'}
  destination: {server: 'https://kubernetes.default.svc', namespace: default}`

const APPS = {
  '.git/config': '[remote "origin"]\nurl = https://example.com/shop.git',
  'apps/web/web.yaml': broken('web'),
  'apps/good/web.yaml': deployment('web'),
}
const WITH_DEFAULTS = { ...APPS, ...chart('root', application('{{ .Values.path }}'), 'path: apps/web') }

const FOREIGN = {
  'k8s/web.yaml': deployment('web'),
  'k8s/slo.yaml': 'apiVersion: openslo/v1\nkind: SLO\nmetadata: {name: orders}\nspec: {}',
}

const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {user: a}\n'
const reading = (key) =>
  deployment('web', 'nginx:1.27', `env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: '${key}'}}}]`)

const FLUX = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: NAME, namespace: flux-system}
spec: {interval: 5m, prune: true, path: ./apps/NAME, sourceRef: {kind: GitRepository, name: flux-system}}
`

test.each([
  [
    'a Flux source that is not in the input',
    {
      'clusters/prod/web.yaml': FLUX.replaceAll('NAME', 'web'),
      'clusters/prod/queue.yaml': FLUX.replaceAll('NAME', 'queue'),
      'apps/web/web.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web, namespace: default}',
    },
    'confirm: [clusters/prod/queue.yaml]',
  ],
  [
    'folders that are joined',
    { 'k8s/secrets/db.yaml': SECRET, 'k8s/web/web.yaml': reading('password') },
    'confirm: [k8s/secrets/db.yaml]',
  ],
  ['a file of an unknown API group', FOREIGN, 'confirm: [k8s/slo.yaml]'],
  ['the default values of an app of apps', WITH_DEFAULTS, 'confirm: [root]'],
  [
    'the values files of an app of apps',
    {
      ...chart('root', application('{{ required "a path" .Values.path }}')),
      'root/values-prod.yaml': 'other: 1',
    },
    'confirm: [root]',
  ],
])('confirm answers the guess about %s', async (_name, files, line) => {
  const before = await run(files, '.')
  expect(before.counts.errors).toBe(0)
  expect(awaitedIn(before)).toMatchObject([{ config: line }])
  const after = await run(withConfig(files, line), '.')
  expect(awaitedIn(after)).toEqual([])
  expect(after.counts.errors).toBe(1)
  expect(after.applications.map(({ name }) => name)).toEqual(before.applications.map(({ name }) => name))
})

test('a folder above a guess does not confirm it', async () =>
  expect((await run(withConfig(FOREIGN, 'confirm: [.]'), '.')).counts.errors).toBe(0))

test('a folder above an app of apps does not confirm its default values', async () => {
  const report = await run(withConfig(WITH_DEFAULTS, 'confirm: [.]'), '.')
  expect(report.counts.errors).toBe(0)
  expect(awaitedIn(report)).toMatchObject([{ config: 'confirm: [root]' }])
})

test('the path starts at the checked folder, where the Config will be', async () => {
  const files = Object.fromEntries(Object.entries(WITH_DEFAULTS).map(([path, text]) => [`shop/${path}`, text]))
  expect(awaitedIn(await run(files, 'shop'))).toMatchObject([
    { config: 'confirm: [root]', command: 'kubefold check shop/root --values FILE' },
  ])
})

test.each([
  ['apps/web', 1],
  ['apps/good', 0],
])('the command answers for an app of apps that gets the path %s', async (path, errors) => {
  const report = await run({ ...WITH_DEFAULTS, 'mine.yaml': `path: ${path}` }, 'root', '--values', 'mine.yaml')
  expect(awaitedIn(report)).toEqual([])
  expect(report.counts.errors).toBe(errors)
})

test.each([
  [
    '__NAME__',
    `${configMap('db', '{host: a}')}---\n${deployment('web', 'nginx:1.27', 'env: [{name: A, valueFrom: {configMapKeyRef: {name: __NAME__, key: host}}}]')}`,
    'COMMAND | kubefold check -',
  ],
  [
    'an encrypted key',
    `${reading('ENC[AES256_GCM,data:abc,type:str]')}\nsops: {version: 3.9.0}`,
    'sops --decrypt k8s/web.yaml | kubefold check -',
  ],
])('a command answers for the stand-in of %s, and confirm does not', async (_name, web, command) => {
  const files = { 'k8s/db.yaml': SECRET, 'k8s/web.yaml': web }
  const report = await run(withConfig(files, 'confirm: [k8s/web.yaml]'), '.')
  expect(report.counts.errors).toBe(0)
  expect(awaitedIn(report)).toMatchObject([{ command: expect.stringContaining(command) }])
})
