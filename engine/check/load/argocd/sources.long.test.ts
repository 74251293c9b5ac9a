/** How the settings of an Application's source select its repository, its tool, its files and its overrides. */
import { expect, test } from 'vitest'
import { nameOf } from '../../model/objects/identity.ts'
import { chartAt, podSpec, yaml } from '../fixtures.ts'
import { applicationOf, argoApplication, CLONE_URL, causesIn, loadClone } from '../gitops/fixtures.ts'
import '../../../parts/index.ts'

const FILES = {
  ...chartAt(
    'chart',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {values: {{ toJson .Values | quote }}, kube: {{ .Capabilities.KubeVersion.Version }} }',
  ),
  'chart/values.yaml': '{}',
  'values/a.yaml': 'v: a',
  'values/b.yaml': 'v: b',
  'values/0/c.yaml': 'v: c',
  'values/list.txt': '[a]',
  'overlay/kustomization.yaml':
    '{resources: [pod.yaml], commonAnnotations: {team: a}, images: [{name: nginx, newName: web, newTag: v1}]}',
  'overlay/pod.yaml': yaml('Pod web', podSpec()),
  'extra/kustomization.yaml': '{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, nameSuffix: -extra}',
  'shared/kustomization.yaml': 'resources: [../overlay/pod.yaml]',
}
const here = (fields) => `{repoURL: '${CLONE_URL}', ${fields}}`
const withSources = (spec, files = {}) =>
  applicationOf(loadClone({ ...FILES, ...files, 'argocd/all.yaml': argoApplication('web', spec) }), 'web')
const web = (fields, files) => withSources(`source: ${here(fields)}`, files)
const helm = (options) => `path: chart, helm: {${options}}`
const kustomize = (options) => `path: overlay, kustomize: {${options}}`

test.each([
  ["path: chart, repoURL: ''", 'no-repo-url'],
  ['chart: db', 'chart-without-revision'],
  ['path: ../other', 'path-outside-repository'],
  [`${helm('skipCrds: true')}, kustomize: {namePrefix: a}`, 'two-tools'],
  ['path: overlay, helm: {skipCrds: true}', 'folder-lacks-tool-file'],
  ['path: chart, kustomize: {namePrefix: a}', 'folder-lacks-tool-file'],
  ['path: shared, directory: {recurse: true}', undefined],
  ['path: extra, directory: {recurse: true}', 'kustomization-in-directory'],
  ['path: overlay, helm: {valueFiles: [], skipCrds: false}', undefined],
  [
    "repoURL: 'https://charts.example.com', chart: db, targetRevision: 1.0.0, plugin: {}, helm: {version: v2}",
    'config-management-plugin',
  ],
  [helm('kubeVersion: new'), 'invalid-kube-version'],
  [helm('values: {a: b}'), 'values-not-string'],
  [helm("values: ' ', valuesObject: {a: b}"), undefined],
  [helm("parameters: [{name: 'a[x]', value: b}]"), 'invalid-parameter'],
  [helm('valueFiles: [/values/list.txt]'), 'values-not-mapping'],
  [helm('valueFiles: [../../other.yaml]'), 'file-outside-repository'],
  [helm('valueFiles: [$other/a.yaml]'), 'unknown-ref'],
  [helm("valueFiles: ['secrets://a.yaml']"), 'helm-values-plugin'],
  [kustomize('commonAnnotations: {team: b}'), 'key-in-kustomization'],
  [kustomize('commonAnnotations: {team: b}, forceCommonAnnotations: true'), undefined],
])('the source {%s} gives %s', (fields, type) => {
  const source = fields.includes('repoURL') ? `{${fields}}` : here(fields)
  const { findings } = withSources(`source: ${source}`)
  expect(findings[0]?.cause.type).toBe(type)
})

test.each([
  [[here('ref: values')], ''],
  [[here('ref: a.b')], 'error invalid-ref'],
  [[here('ref: values'), here('ref: values, targetRevision: main')], 'error repeated-ref'],
  [[here('path: overlay'), here('path: overlay')], ''],
])('the sources %j', (sources, expected) => expect(causesIn([withSources(`sources: [${sources}]`)])).toBe(expected))

const parameter = (value, more = '') => `parameters: [{name: v, value: '${value}', ${more}}]`

test.each([
  ['valueFiles: [/values/*.yaml]', 'b'],
  ['valueFiles: [/values/**/*.yaml]', 'c'],
  ['valueFiles: [/values/b.yaml, /values/*.yaml]', 'a'],
  ['valueFiles: [/values/*.yaml, /values/a.yaml]', 'a'],
  ['valueFiles: [/values/a.yaml, absent.yaml], ignoreMissingValueFiles: true', 'a'],
  ["valueFiles: ['$ARGOCD_APP_NAME/../../values/a.yaml']", 'a'],
  ['values: "v: a\\n---\\nv: b"', 'b'],
  [parameter('1'), 1],
  [parameter('1', 'forceString: true'), '1'],
  [parameter('a,b'), 'a,b'],
  [parameter('{a,b}'), ['a', 'b']],
  [parameter('$ARGOCD_APP_NAMESPACE-$OTHER$$'), 'shop-$'],
  ['parameters: [{name: v, value: a, forceString: true}, {name: v, value: b}]', 'a'],
  [`${parameter('a')}, fileParameters: [{name: v, path: /values/b.yaml}]`, 'v: b'],
])('with {%s}, the value is %j', (options, expected) =>
  expect(JSON.parse(web(helm(options)).manifests[0].object.data.values).v).toEqual(expected),
)

test('Helm gets only the numbers of kubeVersion', () =>
  expect(web(helm('kubeVersion: 1.31.2-eks.1')).manifests[0].object.data.kube).toBe('v1.31.2'))

const image = (text) => ({ spec: { containers: [{ image: text }] } })

test.each([
  ["images: ['nginx=*:v2']", image('web:v2')],
  ["images: ['nginx=other:*']", image('other:v1')],
  ["images: ['nginx:v2']", image('nginx:v2')],
  ['commonAnnotations: {a: $ARGOCD_APP_NAME}', { metadata: { annotations: { a: '$ARGOCD_APP_NAME' } } }],
  [
    'commonAnnotations: {a: $ARGOCD_APP_NAME}, commonAnnotationsEnvsubst: true',
    { metadata: { annotations: { a: 'web' } } },
  ],
  [
    `commonLabels: {a: '"$ARGOCD_APP_NAME"'}, labelWithoutSelector: true, labelIncludeTemplates: true`,
    { metadata: { labels: { a: 'web' } } },
  ],
  ['components: [../extra, ../absent], ignoreMissingComponents: true', { metadata: { name: 'web-extra' } }],
])('kustomize with {%s}', (options, expected) =>
  expect(web(kustomize(options)).manifests[0].object).toMatchObject(expected),
)

const LIFTED = '{configs: {cm: {kustomize.buildOptions: --load-restrictor LoadRestrictionsNone}}}'
const OTHER_SETTINGS = '{configs: {cm: {url: a}}}'
const installing = (fields) =>
  argoApplication('installer', `source: {repoURL: 'https://charts.example.com', targetRevision: 1.0.0, ${fields}}`)
const releasing = (chart) =>
  yaml('HelmRelease argocd/installer', `spec: {chart: {spec: {chart: ${chart}}}, values: ${OTHER_SETTINGS}}`)
const MISSING = 'warning needs-argocd-setting'

test.each([
  [installing(`chart: argo-cd, helm: {valuesObject: ${OTHER_SETTINGS}}`), MISSING],
  [installing(`chart: argo-cd, helm: {values: '${OTHER_SETTINGS}'}`), MISSING],
  [installing(`chart: argo-cd, helm: {valuesObject: ${LIFTED}}`), ''],
  [installing('chart: argo-cd, helm: {valuesObject: {a: b}}'), ''],
  [installing(`chart: other, helm: {valuesObject: ${OTHER_SETTINGS}}`), ''],
  [installing('chart: argo-cd, helm: {valueFiles: [$values/setup/argocd/prod.yaml]}'), MISSING],
  [installing('chart: argo-cd, helm: {valueFiles: [setup/argocd/prod.yaml]}'), ''],
  [installing('path: setup/argocd, helm: {valueFiles: [prod.yaml]}'), MISSING],
  [installing('path: setup/argocd, helm: {valueFiles: [../argocd/prod.yaml]}'), ''],
  [releasing('argo-cd'), MISSING],
  [releasing('other'), ''],
])("Argo CD's settings are read from the values of its chart (row %#)", (installer, expected) => {
  const files = { 'setup/installer.yaml': installer, 'setup/argocd/prod.yaml': `argo-cd: ${OTHER_SETTINGS}` }
  expect(causesIn([web('path: shared', files)])).toBe(expected)
})

test.each([
  ['url: a', MISSING],
  ['kustomize.path.v5: /bin/a', ''],
  ['kustomize.version.v5: /bin/a', ''],
])('another version of kustomize, with the settings {%s}', (data, expected) => {
  const files = { 'setup/settings.yaml': yaml('ConfigMap argocd-cm', `data: {${data}}`) }
  expect(causesIn([web(kustomize('version: v5'), files)])).toBe(expected)
})

test.each([
  ['', 'a'],
  ['recurse: true', 'a b'],
  ["recurse: true, include: 'sub/*'", 'b'],
  ["recurse: true, exclude: '{sub/*,other}'", 'a'],
  ['disableExtensionFilter: true', 'a c'],
])('a directory with {%s} has %s', (options, expected) => {
  const files = {
    'plain/a.yaml': yaml('ConfigMap a'),
    'plain/sub/b.yaml': yaml('ConfigMap b'),
    'plain/c.txt': yaml('ConfigMap c'),
    'plain/skipped.yaml': `# +argocd:skip-file-rendering\n${yaml('ConfigMap d')}`,
    'plain/check.yaml': yaml('Check.kubefold e'),
  }
  expect(web(`path: plain, directory: {${options}}`, files).manifests.map(nameOf).join(' ')).toBe(expected)
})

test.each([
  ['HEAD', []],
  ['refs/heads/main', []],
  ['staging', [true]],
  ['v2', [false]],
  ['0a1b2c3', [false]],
])('the work tree stands for the revision %s, as a guess that the base confirms: %j', (revision, expected) =>
  expect(
    web(`path: overlay, targetRevision: '${revision}'`).guesses?.map(({ isConfirmedByBase }) => isConfirmedByBase) ??
      [],
  ).toEqual(expected),
)

const NAMES_CLONE = { 'argocd/other.yaml': argoApplication('chart') }

test.each([
  ['git@GIT.example.com:deploy.git', NAMES_CLONE, 'known'],
  ['https://git.example.com/fork/deploy', NAMES_CLONE, 'guessed'],
  ['https://git.example.com/<REPOSITORY>', NAMES_CLONE, 'guessed'],
  ['https://git.example.com/other', NAMES_CLONE, 'remote'],
  ['https://git.example.com/other', {}, 'guessed'],
])('whether %s is this repository (row %#)', (url, files, expected) => {
  const { manifests, guesses = [] } = withSources(`source: {repoURL: '${url}', path: overlay}`, files)
  const local = guesses.length > 0 ? 'guessed' : 'known'
  expect(manifests.length > 0 ? local : 'remote').toBe(expected)
})
