import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { REMOTE_ROOT } from '../../model/files/remote-source.ts'
import { placeText } from '../../model/findings/finding.ts'
import { checkApplication } from '../../plain-check/application.ts'
import { loadSources } from '../discovery/discover.ts'
import { configMap, deployment, findingsOf, load, titlesOf } from '../discovery/fixtures.ts'
import { application, chart, deployedBy, REPOSITORY_URL, renderedValuesOf } from './fixtures.ts'
import '../../../parts/index.ts'

/** The fixtures do not create the Namespace of their destination. */
const validate = (one) =>
  checkApplication(one, {
    environment: { config: DEFAULT_CONFIG, existing: [] },
    seed: 1,
    isStatic: true,
  }).findings.filter(({ isLint, cause }) => !isLint && !cause.isArgoDestination)

test('Helm values apply in the order of Argo CD, and the defaults are not checked', () => {
  const sources = load({
    ...chart('charts/web', 'a: chart\nb: chart\nc: chart\nd: chart\n'),
    'charts/web/prod.yaml': 'b: file\nc: file\nd: file\nlist: [{x: 1, z: 2}]\n',
    'charts/web/motd.txt': 'hello',
    'env/10.yaml': 'glob: first\n',
    'env/20.yaml': 'glob: second\n',
    'apps/web.yaml': application(
      'web',
      `path: charts/web
helm:
  releaseName: store
  ignoreMissingValueFiles: true
  valueFiles: [prod.yaml, absent.yaml, '/env/*.yaml']
  values: |
    c: inline
    d: inline
  parameters:
  - {name: d, value: 'x,y'}
  - {name: text, value: '1', forceString: true}
  - {name: 'list[0].x', value: '5'}
  - {name: app, value: $ARGOCD_APP_NAME}
  fileParameters: [{name: motd, path: motd.txt}]`,
    ),
  })
  expect(sources.applications.map(({ name }) => name)).toEqual(['apps', 'Application argocd/web'])
  expect(titlesOf(deployedBy(sources, 'web'))).toEqual(['ConfigMap/store'])
  expect(renderedValuesOf(deployedBy(sources, 'web'))).toEqual({
    ...{ a: 'chart', b: 'file', c: 'inline', d: 'x,y', glob: 'second' },
    ...{ text: '1', list: [{ x: 5, z: 2 }], app: 'web', motd: 'hello' },
  })
})

test('valuesObject replaces values, and an override file replaces parameters', () => {
  const sources = load({
    ...chart('charts/web'),
    'charts/web/.argocd-source-web.yaml': 'helm: {parameters: [{name: tag, value: new}]}',
    'apps/web.yaml': application(
      'web',
      "path: charts/web\nhelm:\n  values: 'a: 1'\n  valuesObject: {b: 2}\n  parameters: [{name: old, value: x}]",
    ),
  })
  expect(renderedValuesOf(deployedBy(sources, 'web'))).toEqual({ b: 2, tag: 'new' })
  expect(findingsOf(sources)).toEqual([expect.stringMatching(/^apps\/web.yaml:11:7 warning .*ignores helm.values/)])
})

test.each([
  ['path: charts/wbe', 9, 'the folder "charts/wbe" does not exist', 'Did you mean "charts/web"?'],
  [
    'path: charts/web\nhelm:\n  valueFiles:\n  - values-prd.yaml',
    12,
    'does not exist',
    'Did you mean "values-prod.yaml"?',
  ],
  ['path: charts/web\nhelm: {valueFiles: [../../../x.yaml]}', 10, 'outside the repository', 'ref'],
  ['path: charts/web\nhelm: {valueFiles: [$values/x.yaml]}', 10, '"ref: values"', 'spec.sources'],
  ['path: charts/web\nhelm:\n  values: |\n    a: 1\n     b: 2', 13, 'invalid YAML', ''],
  ['path: charts/web\nhelm:\n  values: {a: 1}', 11, 'must be a string', 'valuesObject'],
  ['path: charts/web\nkustomize: {namePrefix: a-}', 9, 'no kustomization.yaml', 'Correct the path'],
])('a mistake is an error at its line: %j', (source, line, message, fix) => {
  const sources = load({
    ...chart('charts/web'),
    'charts/web/values-prod.yaml': '',
    'apps/web.yaml': application('web', source),
  })
  const [finding, ...others] = deployedBy(sources, 'web').findings
  expect([finding.severity, finding.place.file, finding.place.line, others]).toEqual([
    'error',
    'apps/web.yaml',
    line,
    [],
  ])
  expect(finding.message).toContain(message)
  expect(finding.fix ?? '').toContain(fix)
})

test('a directory has the files that Argo CD would read', () => {
  const repository = {
    'k8s/web/a.yaml': configMap('a'),
    'k8s/web/notes.yaml': 'title: not a manifest',
    'k8s/web/skipped.yaml': `# +argocd:skip-file-rendering\n${configMap('skipped')}`,
    'k8s/web/sub/b.yaml': configMap('b'),
    'k8s/web/sub/c.yml': configMap('c'),
    'k8s/web/test/d.yaml': configMap('d'),
  }
  const titles = (directory) =>
    titlesOf(
      deployedBy(
        load({ ...repository, 'apps/web.yaml': application('web', `path: k8s/web\ndirectory: ${directory}`) }),
        'web',
      ),
    )
  expect(titles('{}')).toEqual(['ConfigMap/a'])
  expect(titles("{recurse: true, include: '*.yaml', exclude: '{test/*,x}'}")).toEqual(['ConfigMap/a', 'ConfigMap/b'])
})

test('kustomize settings edit the kustomization, and CreateNamespace adds the namespace', () => {
  const source = `path: k8s/web
kustomize:
  namePrefix: new-
  images: ['nginx=registry.example.com:5000/nginx:1.28']
  replicas: [{name: web, count: '4'}]
  commonLabels: {team: a}`
  const sources = load({
    'k8s/web/kustomization.yaml': 'namePrefix: old-\nresources: [web.yaml]\n',
    'k8s/web/web.yaml': deployment('web'),
    'apps/web.yaml': application('web', source, '  syncPolicy: {syncOptions: [CreateNamespace=true]}'),
  })
  const [namespace, web] = deployedBy(sources, 'web').manifests
  expect(namespace.object).toEqual({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } })
  expect(web.object).toMatchObject({
    metadata: { name: 'new-web', namespace: 'shop', labels: { team: 'a' } },
    spec: { replicas: 4, template: { spec: { containers: [{ image: 'registry.example.com:5000/nginx:1.28' }] } } },
  })
  expect(web.placeOf(['spec', 'replicas'])).toMatchObject({ file: 'apps/web.yaml', line: 13 })
})

test('a remote chart gets values from this repository, and is a gap until it is fetched', () => {
  const sourcesText = `  sources:
  - {repoURL: ghcr.io/acme, chart: web, targetRevision: 1.x, helm: {valueFiles: [$values/env/web.yaml]}}
  - {repoURL: '${REPOSITORY_URL}', ref: values, targetRevision: v1.2.0}`
  const repository = { 'env/web.yaml': 'a: 1', 'apps/web.yaml': application('web', 'path: ignored', sourcesText) }
  expect(deployedBy(load(repository), 'web').findings).toMatchObject([
    { rule: 'not-fetched', gap: { remedy: 'add --fetch' } },
  ])
  const asked = []
  const locate = (source) => asked.push(source) && { state: 'present', path: `${REMOTE_ROOT}/web` }
  const files = { ...memoryFiles({ ...repository, ...chart(`${REMOTE_ROOT}/web`) }, '/repo'), locate }
  const web = deployedBy(loadSources(files, { paths: ['.'] }), 'web')
  expect(asked).toEqual([{ type: 'chart', repository: 'oci://ghcr.io/acme', name: 'web', version: '1.x' }])
  expect(renderedValuesOf(web)).toEqual({ a: 1 })
  expect(web.assumptions).toMatchObject([
    { subject: 'git.example.com/shop/deploy' },
    { subject: 'Application argocd/web (v1.2.0)', place: { line: 12 } },
  ])
})

test('a plugin and Jsonnet are gaps', () => {
  const sources = load({
    'k8s/a/main.jsonnet': '{}',
    'apps/all.yaml': `${application('a', 'path: k8s/a')}---\n${application('b', 'path: k8s/a\nplugin: {}')}`,
  })
  expect(['a', 'b'].map((name) => deployedBy(sources, name).findings.map(({ gap }) => gap.reason))).toEqual([
    ['Jsonnet is not evaluated'],
    ['an Argo CD plugin generates the manifests'],
  ])
})

test('an unknown field is dropped with a warning, unless Argo CD uses server-side apply', () => {
  const findings = (more) =>
    validate(
      deployedBy(
        load({
          'k8s/web/a.yaml': deployment('web', 'nginx:1.27', 'comand: [a]'),
          'apps/web.yaml': application('web', 'path: k8s/web', more),
        }),
        'web',
      ),
    )
  expect(findings('')).toMatchObject([{ severity: 'warning', rule: 'unknown-field', fix: 'Did you mean "command"?' }])
  expect(findings('  syncPolicy: {syncOptions: [ServerSideApply=true]}')).toMatchObject([{ severity: 'error' }])
})

const APP_OF_APPS = {
  ...chart('charts/web'),
  'charts/web/templates/values.yaml': deployment('web').replace('replicas: 1', 'replicas: {{ .Values.replicas }}'),
  'charts/apps/Chart.yaml': 'apiVersion: v2\nname: apps\nversion: 0.1.0\n',
  'charts/apps/values.yaml': 'apps: []\n',
  'charts/apps/templates/apps.yaml': `{{- range .Values.apps }}\n---\n${application('{{ .name }}', 'path: charts/web\nhelm:\n  values: |\n    {{- toYaml .values | nindent 8 }}')}{{- end }}\n`,
}
const appsWith = (replicas) =>
  `apps:\n- name: other\n  values: {replicas: 1}\n- name: web\n  values:\n    replicas: ${replicas}\n`

test('an app-of-apps chart is rendered for each of its values files', () => {
  const sources = load({
    ...APP_OF_APPS,
    'charts/apps/values-production.yaml': appsWith(3),
    'charts/apps/values-staging.yaml': appsWith(2),
    'charts/bootstrap/Chart.yaml': 'apiVersion: v2\nname: bootstrap\nversion: 0.1.0\n',
    'charts/bootstrap/templates/root.yaml': application(
      'root',
      "path: charts/apps\nhelm: {valueFiles: ['values-{{ .Values.env }}.yaml']}",
    ),
  })
  const replicas = (environment) => deployedBy(sources, 'web', environment).manifests[0].object.spec.replicas
  expect([replicas('production'), replicas('staging')]).toEqual([3, 2])
  expect(findingsOf(sources)).toEqual([])
  const [, web] = sources.applications.find(
    ({ name, environment }) => name === 'Application root' && environment === 'staging',
  ).manifests
  expect(placeText(web.placeOf(['spec', 'source', 'helm', 'values', 'replicas']))).toBe(
    'charts/apps/values-staging.yaml:6:5',
  )
})

test('a chart that is deployed with one values file is not rendered with the others', () => {
  const sources = load({
    ...APP_OF_APPS,
    'charts/apps/values-production.yaml': appsWith(3),
    'charts/apps/values-old.yaml': appsWith(-1),
    'root.yaml': application('root', 'path: charts/apps\nhelm: {valueFiles: [values-production.yaml]}'),
  })
  expect(sources.applications.flatMap(({ environment }) => environment ?? [])).toEqual(Array(3).fill('in-cluster'))
})

test('what follows only from the defaults of an undeployed chart is in doubt', () => {
  const webWith = (file) => deployedBy(load({ ...APP_OF_APPS, [file]: appsWith(-1) }), 'web')
  expect(webWith('charts/apps/values.yaml').doubts).toMatchObject([{ about: 'content' }])
  const production = webWith('charts/apps/values-production.yaml')
  expect(production.doubts).toBeUndefined()
  expect(validate(production)).toMatchObject([{ severity: 'error' }])
})

test('root Applications of the same name in one folder are environments', () => {
  const sources = load({
    'bootstrap/prod.yaml': application('root', 'path: k8s/prod'),
    'bootstrap/test.yaml': application('root', 'path: k8s/test'),
    'k8s/prod/a.yaml': configMap('a'),
    'k8s/test/b.yaml': configMap('b'),
  })
  expect(['bootstrap/prod', 'bootstrap/test'].map((name) => titlesOf(deployedBy(sources, 'root', name)))).toEqual([
    ['ConfigMap/a'],
    ['ConfigMap/b'],
  ])
})

test('a chart that deploys itself has known values', () => {
  const sources = load({
    ...chart('system/argocd'),
    'system/argocd/values-seed.yaml': '',
    'system/argocd/templates/self.yaml': application('argocd', 'path: system/argocd'),
  })
  expect(
    sources.applications.map(({ name, environment, guesses }) => [
      name,
      environment,
      guesses.map(({ assumption }) => assumption.subject),
    ]),
  ).toEqual([['Application argocd/argocd', 'in-cluster', ['git.example.com/shop/deploy']]])
})

test('a wrong value is reported where it is set', () => {
  const places = (repository) => validate(deployedBy(load(repository), 'web')).map(({ place }) => placeText(place))
  const inline = application('web', 'path: charts/web\nhelm:\n  values: |\n    other: 1\n    replicas: -1')
  const { 'charts/apps/templates/apps.yaml': _, ...plain } = APP_OF_APPS
  // No template reads `other`.
  expect(places({ ...plain, 'apps/web.yaml': inline })).toEqual(['apps/web.yaml:12:9', 'apps/web.yaml:13:9'])
  expect(places({ ...APP_OF_APPS, 'charts/apps/values-production.yaml': appsWith(-1) })).toEqual([
    'charts/apps/values-production.yaml:6:5',
  ])
})

test('a values file that is already listed is not proposed for a missing one', () => {
  const sources = load({
    ...chart('charts/web'),
    'charts/web/values-prod.yaml': '',
    'apps/web.yaml': application(
      'web',
      'path: charts/web\nhelm: {valueFiles: [values-prd.yaml, values.yaml, ./values-prod.yaml]}',
    ),
  })
  expect(deployedBy(sources, 'web').findings.map(({ fix }) => fix)).toEqual(['Create it, or correct the path.'])
})
