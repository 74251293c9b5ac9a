import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { loadSources } from '../discovery/discover.ts'
import { chartAt, tree, yaml } from '../fixtures.ts'

const APPLICATION = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/deploy.git', path: {{ required "a path" .Values.path }}}
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
{{ if and .Values.small .Values.large }}{{ .Values.missing.name }}{{ end }}`

const BASE = 'apps/values-base.yaml'

function webApplications(values: Readonly<Record<string, string>>, options = {}, gitops = {}) {
  const files = tree({
    ...chartAt('apps', APPLICATION),
    'apps/values.yaml': 'path: web',
    'web/all.yaml': yaml('ConfigMap'),
    ...values,
  })
  const config = { ...DEFAULT_CONFIG, gitops: { repositoryUrls: ['https://git.example.com/deploy.git'], ...gitops } }
  return loadSources(files, { paths: ['.'], config, ...options }).applications.filter(
    ({ path, deployedBy }) => path === 'web' && deployedBy,
  )
}

const AGREEING = {
  [BASE]: 'small: true',
  'apps/values-prod.yaml': '',
  'apps/qa-values.yaml': '',
  'apps/values-example.yaml': '',
}
const CONFLICTING = { [BASE]: 'small: true', 'apps/values-prod.yaml': 'large: true' }

test.each([
  ['it fits every environment', AGREEING, {}, {}, ['prod', 'qa'], 'common'],
  ['an environment fails with it', CONFLICTING, {}, {}, ['base', 'prod'], 'environment'],
  [
    'the base has chosen',
    AGREEING,
    { choices: new Map([[BASE, 'environment']]) },
    {},
    ['base', 'prod', 'qa'],
    'environment',
  ],
  ['the Config lists it', AGREEING, {}, { commonValues: [BASE] }, ['prod', 'qa'], undefined],
  ['the Config lists none', AGREEING, {}, { commonValues: [] }, ['base', 'prod', 'qa'], undefined],
])('how values-base.yaml is read if %s', (_name, values, options, gitops, environments, choice) => {
  const applications = webApplications(values, options, gitops)
  expect(applications.map(({ environment }) => environment).sort()).toEqual(environments)
  expect(applications[0]!.guesses?.find(({ assumption }) => assumption.subject === BASE)?.choice).toBe(choice)
})

test('a choice of the base holds although it fails', () =>
  expect(webApplications(CONFLICTING, { choices: new Map([[BASE, 'common']]) })).toEqual([]))

test.each([
  ['stays, and is in the new environment too', AGREEING, ['web', 'web']],
  ['is replaced by the chart that fails', CONFLICTING, ['apps']],
])('in the other reading, an application %s', (_name, values, expected) => {
  const { guesses } = webApplications(values).find(({ environment }) => environment === 'prod')!
  expect(guesses!.find(({ choice }) => choice)!.otherReading!().map(({ path }) => path)).toEqual(expected)
})

test.each([
  [['.'], ['apps']],
  [['.', 'apps'], undefined],
])('with only its defaults, what the chart deploys is in doubt unless it is named: %j', (paths, expected) =>
  expect(
    webApplications({}, { paths }).map(({ doubts }) => doubts?.map(({ guessedSubject }) => guessedSubject)),
  ).toEqual([expected]),
)
