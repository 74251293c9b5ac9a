/** How a Flux object finds its source, and which files the artifact of that source has. */
import { expect, test } from 'vitest'
import { nameOf } from '../../model/objects/identity.ts'
import { chartAt, manifest, yaml } from '../fixtures.ts'
import {
  applicationOf,
  BOOTSTRAP_SOURCE,
  causesIn,
  fluxSource,
  helmRelease,
  kustomization,
  loadFluxCluster,
} from '../gitops/fixtures.ts'
import { remoteOfFluxSource } from './sources.ts'
import '../../../parts/index.ts'

const from = (kind, name = 'shop') => `sourceRef: {kind: ${kind}, name: ${name}}`
const configMaps = (...paths) =>
  Object.fromEntries(paths.map((path) => [`${path}.yaml`, yaml(`ConfigMap default/${path.split('/').at(-1)}`)]))
const namesIn = (applications) => applicationOf(applications, 'web').manifests.map(nameOf).sort().join(' ')

test.each([
  ['GitRepository', '', { ref: 'master', includesSubmodules: false }],
  ['GitRepository', 'recurseSubmodules: true, ref: {branch: dev}', { ref: 'dev', includesSubmodules: true }],
  ['GitRepository', 'ref: {branch: dev, semver: 1.x}', { semver: '1.x' }],
  ['GitRepository', 'ref: {tag: v1, semver: 1.x}', { ref: 'v1' }],
  ['GitRepository', 'ref: {tag: v1, name: refs/a, commit: abc}', { ref: 'abc' }],
  ['OCIRepository', '', { type: 'oci', tag: 'latest' }],
])('a %s with {%s} fetches %j', (kind, spec, expected) =>
  expect(remoteOfFluxSource(manifest(kind, `spec: {${spec}}`))).toMatchObject(expected),
)

test.each([
  ['a Bucket', from('Bucket'), '', 'note unreadable-source'],
  ['an artifact of unknown origin', from('ExternalArtifact'), '', 'note unreadable-source'],
  ['a misspelt bootstrap source', from('GitRepository', 'flux-sytem'), '', 'error source-not-deployed similar-name'],
  [
    'the wrong kind',
    from('OCIRepository'),
    fluxSource('GitRepository', 'shop'),
    'error source-not-deployed other-source-kind',
  ],
  [
    'an OCIRepository beside others',
    from('OCIRepository'),
    fluxSource('OCIRepository', 'monitoring'),
    'error source-not-deployed',
  ],
  ['the only OCIRepository', from('OCIRepository'), '', 'note source-not-in-input'],
  ['a GitRepository whose path is here', from('GitRepository'), fluxSource('GitRepository', 'monitoring'), ''],
  ['a GitRepository whose path is not here', `path: other, ${from('GitRepository')}`, '', 'note source-not-in-input'],
  ['no name and no path here', 'path: other, sourceRef: {kind: GitRepository}', '', 'note no-source-name'],
  ['a misspelt path in the bootstrap source', 'path: wbe', '', 'error not-in-flux-source'],
  ['a file as its path', 'path: web/all.yaml', fluxSource('GitRepository', 'flux-system'), 'error path-is-file'],
])('a Kustomization with %s', (_, spec, sources, expected) =>
  expect(causesIn(loadFluxCluster(kustomization('web', spec) + sources))).toBe(expected),
)

test.each([
  ['branch: dev', 'absent', 'path-not-found'],
  ['name: refs/heads/dev', 'absent', 'path-not-found'],
  ['name: refs/tags/v1', 'absent', 'not-fetched'],
  ['tag: v1', 'absent', 'not-fetched'],
  ['tag: v1', 'web', undefined],
])('the work tree stands for {%s} with the path %s, or gives %s', (ref, path, rule) => {
  const root = kustomization('web', `path: ${path}`) + fluxSource('GitRepository', 'flux-system', `ref: {${ref}}`)
  expect(applicationOf(loadFluxCluster(root), 'web').findings[0]?.rule).toBe(rule)
})

test.each([
  ['', []],
  ['ref: {branch: main}', []],
  ['ref: {branch: dev}', [true]],
  ['ref: {commit: abc}', [false]],
])('a source with {%s} is a guess that the base confirms: %j', (spec, expected) => {
  const { guesses = [] } = applicationOf(
    loadFluxCluster(kustomization('web') + fluxSource('GitRepository', 'flux-system', spec)),
    'web',
  )
  expect(guesses.map(({ isConfirmedByBase }) => isConfirmedByBase)).toEqual(expected)
})

const TREE = configMaps('web/all', 'web/eu/a', 'web/eu/deep/b', 'web/europe/c', 'web/.github/d')

test.each([
  ['', {}, 'a all b c'],
  ['ignore: "# a.yaml\\nother"', {}, 'a all b c d'],
  ['', { 'docs/.sourceignore': 'other' }, 'a all b c d'],
  ['', { 'node_modules/.sourceignore': 'other' }, 'a all b c'],
  ['ignore: eu', {}, 'all c d'],
  ['ignore: /eu', {}, 'a all b c d'],
  ['ignore: a.yaml/', {}, 'a all b c d'],
  ['ignore: deep/', {}, 'a all c d'],
  ['ignore: "eu*"', {}, 'all d'],
  ['ignore: "?.yaml"', {}, 'all'],
  ['ignore: "[!a].yaml"', {}, 'all b c d'],
  ['ignore: "{a,b}.yaml*"', {}, 'a all b c d'],
  ['ignore: web/**/b.yaml', {}, 'a all c d'],
  ['ignore: web/b.yaml', {}, 'a all b c d'],
  ['ignore: web/e**', {}, 'a all b c d'],
  ['ignore: "/*\\n!/web/eu/deep"', {}, 'b'],
  ['', { 'web/eu/.sourceignore': '/a.yaml\nc.yaml' }, 'all b c d'],
  ['ignore: "!a.yaml"', { '.sourceignore': 'a.yaml\nb.yaml' }, 'a all c d'],
  ['sparseCheckout: [./web/eu]', {}, 'a b c'],
  ['sparseCheckout: [web/eu/deep]', {}, 'b'],
])('a source with {%s} and %j has %s', (spec, more, expected) => {
  const root = kustomization('web') + fluxSource('GitRepository', 'flux-system', spec)
  expect(namesIn(loadFluxCluster(root, { ...TREE, ...more }))).toBe(expected)
})

test.each([
  ['{repository: {name: shop}, fromPath: shared, toPath: web/more/deep}', 'all b', ''],
  ['{repository: {name: shop}, fromPath: absent, toPath: web/more}', '', 'error not-in-flux-source'],
  ['{repository: {name: shpo}, toPath: web/more}', '', 'error source-not-deployed similar-name'],
  ['{repository: {name: monitoring}, toPath: web/more}', 'all', 'note source-not-in-input'],
  ['{repository: {name: monitoring}, toPath: other}', 'all', ''],
])('a source that includes %s', (include, names, causes) => {
  const sources =
    fluxSource('GitRepository', 'flux-system', `include: [${include}]`) + fluxSource('GitRepository', 'shop')
  const applications = loadFluxCluster(
    kustomization('flux-system', 'path: clusters/prod') + kustomization('web') + sources,
    configMaps('web/all', 'shared/b'),
  )
  expect(namesIn(applications)).toBe(names)
  expect(causesIn([applicationOf(applications, 'web')])).toBe(causes)
})

const copy = (source, target, more = '') => `{from: '@${source}', to: '@artifact/${target}', ${more}}`

test.each([
  [[copy('repo/web/**', '')], 'a all b c'],
  [[copy('repo/web/**', '', 'exclude: [deep]')], 'a all c'],
  [[copy('repo/web/eu/**', 'eu/'), copy('repo/web/europe/**', 'europe/')], 'a b c'],
  [[copy('repo/web/eu/**', 'eu/'), copy('other/web/europe/**', 'europe/')], undefined],
  [[copy('repo/web/eu/**', 'eu/'), copy('repo/web/europe/**', '')], undefined],
  [[copy('repo/web/eu/**', 'us/')], undefined],
  [[copy('repo/web/*.yaml', '')], undefined],
  [[copy('nested/web/**', '')], undefined],
  [[], undefined],
])('an ArtifactGenerator with %j gives %s', (copies, names) => {
  const sources =
    '[{alias: nested, kind: ExternalArtifact, name: a}, {alias: other, kind: Bucket, name: a}, {alias: repo, kind: GitRepository, name: flux-system}]'
  const generator = yaml(
    'ArtifactGenerator flux-system/parts',
    `spec: {sources: ${sources}, artifacts: [{name: shop, copy: [${copies}]}, {name: other}]}`,
  )
  const root =
    kustomization('web', `path: ., ${from('ExternalArtifact')}`) +
    generator +
    fluxSource('GitRepository', 'flux-system')
  const applications = loadFluxCluster(root, TREE)
  expect(namesIn(applications)).toBe(names ?? '')
  expect(causesIn([applicationOf(applications, 'web')])).toBe(names ? '' : 'note unreadable-source')
})

const chartWith = (fields) => `chart: {spec: {chart: chart, ${BOOTSTRAP_SOURCE}, ${fields}}}`
const CHART = {
  ...chartAt(
    'chart',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "{{ .Values.a }}{{ .Values.b }}-{{ .Chart.Version }}"}',
  ),
  'chart/values.yaml': '{a: a, b: b}',
  'prod.yaml': 'b: p',
  'broken.yaml': '[',
}
const release = (spec, more = '') =>
  applicationOf(loadFluxCluster(helmRelease(spec) + fluxSource('GitRepository', 'flux-system') + more, CHART), 'db')

test.each([
  [chartWith('valuesFiles: [./values.yaml]'), 'ab-1.0.0'],
  [chartWith('valuesFiles: [chart/values.yaml, prod.yaml]'), 'ap-1.0.0+1'],
  [chartWith('valuesFiles: [absent.yaml, prod.yaml], ignoreMissingValuesFiles: true'), 'p-1.0.0+1'],
  [chartWith('valuesFile: prod.yaml'), 'p-1.0.0'],
  [chartWith('reconcileStrategy: Revision'), 'ab-1.0.0+a1b2c3d4e5f6'],
])('a HelmRelease with %s renders %s', (spec, name) => {
  const { manifests, assumptions } = release(spec)
  expect(manifests.map(nameOf)).toEqual([name])
  expect(assumptions.some(({ message }) => message.includes('a1b2c3d4e5f6'))).toBe(name.includes('a1b2c3d4e5f6'))
})

test.each([
  [chartWith('valuesFiles: [values.yaml, prod.yaml]'), 'error not-in-flux-source'],
  [chartWith('valuesFiles: [broken.yaml]'), 'error unparsable-values'],
  [`chart: {spec: {${BOOTSTRAP_SOURCE}}}`, 'error no-chart-name'],
  [`chart: {spec: {chart: web, ${BOOTSTRAP_SOURCE}}}`, 'error folder-is-not-chart'],
  [`chart: {spec: {chart: absent, ${BOOTSTRAP_SOURCE}}}`, 'error not-in-flux-source'],
])('a HelmRelease with %s gives %s', (spec, expected) => expect(causesIn([release(spec)])).toBe(expected))

test.each([
  ["url: 'https://example.com', type: oci", 'oci-type-without-url'],
  ["url: 'oci://example.com'", 'oci-url-without-type'],
  ["url: 'oci://example.com', type: oci", undefined],
  ["url: 'https://example.com'", undefined],
])('a HelmRepository with {%s} is refused: %s', (spec, type) => {
  const { findings } = release(
    `chart: {spec: {chart: db, ${from('HelmRepository')}}}`,
    fluxSource('HelmRepository', 'shop', spec),
  )
  expect(findings).toMatchObject([type ? { cause: { type } } : { rule: 'not-fetched' }])
})
