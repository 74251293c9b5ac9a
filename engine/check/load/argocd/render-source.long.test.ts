/** What one source of an Application renders: a directory, a chart or a kustomization, with the settings for each. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { chartAt, manifest, podSpec, refusing, tree, yaml } from '../fixtures.ts'
import { CLONE_URL, causesIn, renderScope } from '../gitops/fixtures.ts'
import { renderApplication } from './application.ts'

function render(spec, files, { deployed = '', config = {}, wrap = (all) => all } = {}) {
  const application = manifest(
    'Application.argoproj.io argocd/web',
    `spec: {project: store, destination: {name: in-cluster, namespace: shop}, ${spec}}`,
  )
  return renderApplication(
    application,
    renderScope({ files: { ...wrap(tree(files)), gitRemotes: () => [CLONE_URL] }, deployed, config }),
  )
}
const entry = (fields) => `{repoURL: '${CLONE_URL}', ${fields}}`
const source = (fields = '') => `source: ${entry(`path: web, ${fields}`)}`
const sources = (...entries) => `sources: [${entries.map(entry)}]`
const outcome = (...input) => {
  const application = render(...input)
  return [causesIn([application]), ...application.manifests.map(nameOf)].filter(Boolean).join(' ')
}
const settings = (data) => yaml('ConfigMap argocd/argocd-cm', `data: {${data}}`)
const PLAIN = { 'web/a.yaml': yaml('ConfigMap a') }
const JSON_MANIFEST = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'b' } })
const KUSTOMIZATION = 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nmetadata: {name: b}'

test.each([
  ['', 'error no-source'],
  ['source: {path: web}', 'error no-repo-url'],
  [`source: ${entry('chart: web')}`, 'error chart-without-revision'],
  [`source: ${entry('path: ../web')}`, 'error path-outside-repository'],
  [sources('path: web', "ref: 'my values'"), 'error invalid-ref a'],
  [sources('path: web, ref: values', 'ref: values'), 'error repeated-ref a'],
  [sources('path: web, ref: one', 'ref: two'), 'a'],
  [source("ref: 'my values'"), 'a'],
  [source('helm: {releaseName: a}, directory: {recurse: true}'), 'error two-tools'],
  [source("helm: {parameters: [], values: ''}"), 'a'],
  [source('helm: {releaseName: a}'), 'error folder-lacks-tool-file'],
  [`sourceHydrator: {drySource: ${entry('path: web')}}, source: {path: other}`, 'a'],
  [
    "source: {repoURL: 'https://charts.example.com', chart: db, targetRevision: 1.0.0, plugin: {}, helm: {version: v2}}",
    'note config-management-plugin',
  ],
])('an Application with {%s} gives "%s"', (spec, expected) => expect(outcome(spec, PLAIN)).toBe(expected))

test.each([
  ['b.json', JSON_MANIFEST, '', 'a b'],
  ['b.json', `[${JSON_MANIFEST}]`, '', 'error json-not-one-object a'],
  ['b.json', '{', '', 'error json-not-one-object a'],
  ['b.txt', JSON_MANIFEST, '', 'a'],
  ['b.txt', JSON_MANIFEST, 'disableExtensionFilter: true', 'a b'],
  ['b.yaml', JSON_MANIFEST, '', 'a b'],
  ['b.yaml', JSON_MANIFEST, 'exclude: b.*', 'a'],
  ['b.yaml', KUSTOMIZATION, '', 'error kustomization-in-directory a'],
  ['b.yaml', 'apiVersion: kubefold/v1\nkind: Config', '', 'a'],
  ['b.yaml', 'image: [', '', 'a'],
  ['b.yaml', 'apiVersion: v1\nkind: [\nmetadata: {}', '', 'error syntax-error a'],
  ['.argocd-source.yaml', 'directory: {exclude: a.yaml}\npath: other', '', ''],
  ['.argocd-source.yaml', 'plugin: {}', '', 'note config-management-plugin'],
  ['.argocd-source.yaml', '[', '', 'error syntax-error'],
])('a directory with the file %s (row %#)', (name, text, directory, expected) =>
  expect(outcome(source(`directory: {${directory}}`), { ...PLAIN, [`web/${name}`]: text })).toBe(expected),
)

test.each([/a\.yaml/, /web/])('a path that matches %s and may not be read is not called missing', (pattern) =>
  expect(render(source(), PLAIN, { wrap: (files) => refusing(files, pattern) }).findings).toMatchObject([
    { message: expect.stringContaining('is private') },
  ]),
)

test('the last definition of an object is applied, which is reported only within one source', () => {
  const files = { ...PLAIN, 'override/a.yaml': yaml('ConfigMap a', 'data: {a: b}') }
  expect(render(sources('path: web', 'path: override'), files)).toMatchObject({
    findings: [],
    manifests: [{ object: { data: { a: 'b' } } }],
  })
  expect(render(source(), { ...PLAIN, 'web/b.yaml': yaml('ConfigMap a') })).toMatchObject({
    findings: [{ cause: { type: 'repeated-in-argocd-source', isIdentical: true }, place: { file: 'web/b.yaml' } }],
    manifests: { length: 1 },
  })
})

test('objects without a name do not repeat each other', () => {
  const job = 'apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: a-}\n---\n'
  expect(render(source(), { 'web/a.yaml': job + job })).toMatchObject({ findings: [], manifests: { length: 2 } })
})

test('a hook replaces the object that it repeats, and one that never runs is skipped', () => {
  const hook = (name, event) =>
    yaml(`ConfigMap ${name}`, `metadata: {annotations: {helm.sh/hook: ${event}}}, data: {a: hook}`)
  const application = render(source(), { ...PLAIN, 'web/b.yaml': hook('a', 'pre-install') + hook('b', 'test') })
  expect(application).toMatchObject({
    findings: [],
    manifests: [{ object: { data: { a: 'hook' } } }],
    skipped: [{ file: 'web/b.yaml' }],
  })
})

test.each([
  ['Event', '3.0', '', 'warning always-excluded'],
  ['Endpoints', '3.0', '', 'warning excluded-by-default'],
  ['EndpointSlice', '3.0', '', 'warning excluded-by-default'],
  ['PodMetrics.metrics.k8s.io', '3.0', '', 'warning always-excluded'],
  ['Endpoints', '2.14', '', 'a'],
  ['Endpoints', '3.0', settings("resource.exclusions: '[]'"), 'a'],
  ['Event.example.com', '3.0', '', 'a'],
])('a %s under Argo CD %s (row %#)', (kind, argocdVersion, deployed, expected) =>
  expect(
    outcome(source(), { 'web/a.yaml': yaml(`${kind} a`) }, { deployed, config: { gitops: { argocdVersion } } }),
  ).toBe(expected),
)

test.each([
  ['Endpoints', 1],
  ['Event', 0],
])('the exclusion of a %s rests on %i assumptions about the version', (kind, count) =>
  expect(render(source(), { 'web/a.yaml': yaml(kind) }).assumptions).toHaveLength(count),
)

test.each([
  ['', { name: 'shop' }],
  [
    'managedNamespaceMetadata: {labels: {a: b}}',
    { name: 'shop', labels: { a: 'b' }, annotations: { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' } },
  ],
  [
    'managedNamespaceMetadata: {annotations: {a: b}}',
    { name: 'shop', annotations: { a: 'b', 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' } },
  ],
])('the Namespace that is created with {%s} has the metadata %j', (managed, expected) =>
  expect(
    render(`${source()}, syncPolicy: {syncOptions: [CreateNamespace=true], ${managed}}`, PLAIN).manifests[0].object
      .metadata,
  ).toEqual(expected),
)

test('the variables of the Config are filled in, and otherwise a placeholder stays', () => {
  const files = { 'web/a.yaml': yaml('ConfigMap a', `data: {a: '\${ZONE}'}`) }
  const dataWith = (variables) => render(source(), files, { config: { variables } }).manifests[0].object.data.a
  expect([dataWith({ ZONE: 'west' }), dataWith({})]).toEqual(['west', `\${ZONE}`])
})

const CHART = {
  ...chartAt('web', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "{{ .Values.name }}"}'),
  'web/values.yaml': 'name: default',
  'web/web.yaml': 'name: own',
  'web/documents.yaml': 'name: first\n---\nname: second',
  'web/list.yaml': '[a]',
  'web/half.yaml': 'name: first\n---\n[',
  'env/b.yaml': 'name: b',
  'env/a/c.yaml': 'name: c',
  'env/d.yaml': 'name: d',
}

test.each([
  ['valueFiles: [documents.yaml]', 'second'],
  ['valueFiles: [list.yaml]', 'error values-not-mapping'],
  ['valueFiles: [half.yaml]', 'error unparsable-values'],
  ['valueFiles: [$ARGOCD_APP_NAME.yaml]', 'own'],
  ["valueFiles: ['../env/*.yaml']", 'd'],
  ["valueFiles: ['/env/**/*.yaml']", 'c'],
  ["valueFiles: [/env/d.yaml, '/env/*.yaml']", 'b'],
  ["valueFiles: ['/env/*.json']", 'error not-in-argo-source'],
  ["valueFiles: ['https://example.com/values.yaml']", 'note not-fetched url'],
  ["valueFiles: ['secrets://values.yaml']", 'note helm-values-plugin'],
  ['parameters: [{name: name, value: text, forceString: true}, {name: name, value: typed}]', 'text'],
  ['parameters: [{name: name, value: $ARGOCD_APP_PROJECT_NAME-$ARGOCD_APP_NAMESPACE$UNKNOWN}]', 'store-shop'],
  ["parameters: [{name: 'name[x]', value: a}]", 'error invalid-parameter'],
  ['fileParameters: [{name: name, path: absent.txt}]', 'error not-in-argo-source'],
  ['kubeVersion: latest', 'error invalid-kube-version'],
  ['releaseName: My_Web', 'error invalid-release-name'],
  ["releaseName: '{{name}}'", 'default'],
])('a chart with {%s} gives "%s"', (helm, expected) => expect(outcome(source(`helm: {${helm}}`), CHART)).toBe(expected))

test.each([
  ['$values/env/b.yaml', 'ref: values', 'b', ['env/b.yaml']],
  ['web.yaml', 'ref: values', 'own', ['web/web.yaml']],
  ['$ARGOCD_APP_NAME.yaml', 'ref: values', 'error unknown-ref', []],
  ['$values/b.yaml', 'ref: values, chart: db, targetRevision: 1.0.0', 'error unknown-ref; note not-fetched chart', []],
])('the values file %s beside the source {%s} gives "%s"', (file, other, expected, files) => {
  const spec = sources(`path: web, helm: {valueFiles: ['${file}']}`, other)
  expect([outcome(spec, CHART), render(spec, CHART).chartValues.files]).toEqual([expected, files])
})

const CAPABILITIES =
  '{{ .Release.Namespace }}-{{ .Capabilities.KubeVersion.Version }}-{{ .Capabilities.APIVersions.Has `a/v1` }}'

test('the settings of a chart decide its namespace and its capabilities', () => {
  const files = chartAt('web', `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "${CAPABILITIES}"}`)
  expect(outcome(source('helm: {namespace: own, kubeVersion: 1.29.1-eks.2, apiVersions: [a/v1]}'), files)).toBe(
    'own-v1.29.1-true',
  )
  expect(outcome(source(), files)).toMatch(/^shop-v.*-false$/)
})

test.each([
  ['', 'a b'],
  ['skipTests: true', 'b'],
])('with {%s}, a test that is also an installation hook leaves "%s"', (helm, expected) => {
  const hook = (name, events) => yaml(`ConfigMap ${name}`, `metadata: {annotations: {helm.sh/hook: '${events}'}}`)
  expect(
    outcome(source(`helm: {${helm}}`), chartAt('web', hook('a', 'pre-install, test') + hook('b', 'pre-install'))),
  ).toBe(expected)
})

const RANDOM = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "a{{ randAlpha 8 | lower }}"}'
const INFLATED = {
  'web/kustomization.yaml': 'helmCharts: [{name: db}]',
  ...chartAt('web/charts/db', RANDOM),
  'web/charts/db/values.yaml': '{}',
}

test.each([
  ['a chart', chartAt('web', RANDOM), 2],
  ['a kustomization with a chart', INFLATED, 2],
  ['a directory', PLAIN, 1],
])('each sync renders %s again', (_, files, distinctNames) => {
  const { delivery, manifests } = render(source(), files)
  const names = [manifests, delivery.render('install').manifests, delivery.render('upgrade').manifests].map(([first]) =>
    nameOf(first),
  )
  expect(new Set(names).size).toBe(distinctNames)
})

test('a search for values renders the chart again, and keeps the objects of the other sources', () => {
  const { release } = render(sources('path: plain', 'path: web'), { ...CHART, 'plain/a.yaml': yaml('ConfigMap a') })
  const withName = (value) => release.renderer().render({ overrides: [{ path: ['name'], value, origin: 'generated' }] })
  expect(withName('other').manifests.map(nameOf)).toEqual(['a', 'other'])
  expect(withName('"').manifests).toEqual([])
})

const COMPONENT = 'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nresources: [b.yaml]'
const kustomized = (fields = '') => ({
  'web/kustomization.yaml': `resources: [a.yaml]\n${fields}`,
  'web/a.yaml': yaml('Deployment a', `spec: {selector: {matchLabels: {}}, template: {${podSpec()}}}`),
  'part/kustomization.yaml': COMPONENT,
  'part/b.yaml': yaml('ConfigMap b'),
})
const deploymentWith = (fields, own) => render(source(`kustomize: {${fields}}`), kustomized(own)).manifests[0].object

test.each([
  ['nginx:2', 'nginx:2'],
  ['nginx=*:2', 'mirror:2'],
  ['nginx=other:*', 'other:1'],
  ['nginx@sha256:00', 'nginx@sha256:00'],
])('the image %s gives %s, in a kustomization that sets mirror:1', (image, expected) => {
  const own = 'images: [{name: envoy, newName: proxy}, {name: nginx, newName: mirror, newTag: "1"}]'
  expect(deploymentWith(`images: ['${image}']`, own).spec.template.spec.containers[0].image).toBe(expected)
})

test.each([
  ['', [true, true, true]],
  ['labelWithoutSelector: true', [true, false, false]],
  ['labelWithoutSelector: true, labelIncludeTemplates: true', [true, true, false]],
])('with {%s}, a common label is on the object, its template and its selector: %j', (fields, expected) => {
  const { metadata, spec } = deploymentWith(`commonLabels: {app: $ARGOCD_APP_NAME}, ${fields}`)
  expect(
    [metadata.labels, spec.template.metadata?.labels, spec.selector.matchLabels].map((labels) => labels?.app === 'web'),
  ).toEqual(expected)
})

test('variables in annotations are replaced only on request', () => {
  const annotationWith = (more) =>
    deploymentWith(`commonAnnotations: {a: $ARGOCD_APP_NAME}, ${more}`).metadata.annotations.a
  expect([annotationWith(''), annotationWith('commonAnnotationsEnvsubst: true')]).toEqual(['$ARGOCD_APP_NAME', 'web'])
})

test.each([
  ['components: [../part]', '', 'b a'],
  ['components: [../part]', 'components: [../part]', 'b a'],
  ['components: [../absent]', '', 'error missing-entry'],
  ['components: [../absent, ../part], ignoreMissingComponents: true', '', 'b a'],
  ['commonLabels: {team: a}', 'commonLabels: {team: b}', 'error key-in-kustomization'],
  ['commonLabels: {team: a}', 'commonLabels: {tier: b}', 'a'],
  ['commonLabels: {team: a}, forceCommonLabels: true', 'commonLabels: {team: b}', 'a'],
  ['labelWithoutSelector: true, labelIncludeTemplates: true', '', 'a'],
])('the settings {%s} for a kustomization with {%s} give "%s"', (fields, own, expected) =>
  expect(outcome(source(`kustomize: {${fields}}`), kustomized(own))).toBe(expected),
)

const OUTSIDE = { 'web/kustomization.yaml': 'resources: [../a.yaml]', 'a.yaml': yaml('ConfigMap a') }

test.each([
  ['a file outside its folder', OUTSIDE, '', '', ['kustomize.buildOptions']],
  ['a file outside its folder', OUTSIDE, '', 'kustomize.buildOptions: --load-restrictor LoadRestrictionsNone', []],
  ['a chart', INFLATED, '', '', ['kustomize.buildOptions']],
  ['a chart', INFLATED, '', 'kustomize.buildOptions: --enable-helm', []],
  ['a version', kustomized(), 'version: v4', '', ['kustomize.path.v4']],
  ['a version', kustomized(), 'version: v4', 'kustomize.version.v4: /bin/k', []],
  [
    'a version and a chart',
    INFLATED,
    'version: v4',
    'kustomize.path.v4: /bin/k, kustomize.buildOptions.v4: --enable-helm',
    [],
  ],
])('a kustomization with %s needs a setting in argocd-cm (row %#)', (_, files, fields, data, keys) => {
  const { findings, assumptions } = render(source(`kustomize: {${fields}}`), files, { deployed: settings(data) })
  expect(findings.map(({ severity, cause }) => `${severity} ${cause.key}`)).toEqual(keys.map((key) => `error ${key}`))
  expect(assumptions).toHaveLength(fields === '' ? 0 : 1)
})

const ARTIFACT = "repoURL: 'oci://registry.example.com/web', path: web"

test.each([
  [source('plugin: {}'), {}, ['web']],
  [source(), {}, []],
  [`source: {${ARTIFACT}}`, {}, ['web']],
  [`source: {${ARTIFACT}, helm: {releaseName: a}}`, {}, []],
  [`source: {${ARTIFACT}, chart: web, targetRevision: 1.0.0}`, {}, []],
  [`source: {${ARTIFACT}}`, { gitops: { repositoryUrls: [] } }, []],
  ["source: {repoURL: '<url>', path: web, plugin: {}}", { gitops: { repositoryUrls: [] } }, ['web']],
])('with {%s} and the Config %j, the folders %j may be deployed unseen', (spec, config, expected) =>
  expect(render(spec, PLAIN, { config }).unfollowedPaths.map(({ path }) => path)).toEqual(expected),
)

test.each(['{}', '{name: a, server: b}'])(
  'the destination %s needs a name or a server, and not both',
  (destination) => {
    const application = manifest('Application web', `spec: {destination: ${destination}}`)
    expect(causesIn([renderApplication(application, renderScope())])).toContain('error needs-server-or-name')
  },
)

test('a kustomization is no mistake in a directory if Argo CD excludes its kind', () => {
  const deployed = settings("resource.exclusions: '[{apiGroups: [kustomize.config.k8s.io]}]'")
  expect(render(source(), { ...PLAIN, 'web/b.yaml': KUSTOMIZATION }, { deployed }).findings).toMatchObject([
    { cause: { type: 'in-exclusions' } },
  ])
})

test('a values file in a source that has not been fetched is a gap', () => {
  const chart = entry("path: web, helm: {valueFiles: ['$values/a.yaml']}")
  const spec = `sources: [${chart}, {repoURL: 'oci://registry.example.com/values', ref: values}]`
  expect(render(spec, CHART).findings).toMatchObject([{ rule: 'not-fetched' }])
})

test('an optional values file that may not be read is reported', () => {
  const spec = source('helm: {ignoreMissingValueFiles: true, valueFiles: [/env/b.yaml]}')
  const { findings } = render(spec, CHART, { wrap: (files) => refusing(files, /env/) })
  expect(findings).toMatchObject([{ message: expect.stringContaining('is private') }])
})
