/** What the units that a change leaves alone contribute to the report of `--base`, and that the cache has no part in it. */

import { expect, test } from 'vitest'
import { digestOf } from '../../cli/cache/fingerprint.ts'
import { gitopsRepository, IMAGE_EDIT } from '../bench/gitops-repository.ts'
import { memoryCache } from '../helpers/memory-cache.ts'
import { checkWithCache, expectSameWithOutlines, outlinedIn } from './outlined-change.ts'
import { argoApplication, fluxKustomization } from './repositories.ts'

const FILES = gitopsRepository({ applications: 4, environments: 2, unusedHelpers: 2 })
const NEW_IMAGE = { [IMAGE_EDIT.file]: FILES[IMAGE_EDIT.file].replace(IMAGE_EDIT.from, 'newTag: next') }
const PASSWORD = 'correct-horse-4711'

const release = (environment, values) => {
  const file = `releases/env-${environment}/service-1.yaml`
  return { [file]: FILES[file].replace(/^ {2}values:\n/m, `$&    ${values}\n`) }
}

const kustomization = (name, text) => ({
  [`${name}/kustomization.yaml`]: 'resources: [all.yaml]\n',
  [`${name}/all.yaml`]: text,
})

const chart = (name, template) => ({
  [`${name}/Chart.yaml`]: `{apiVersion: v2, name: ${name}, version: 1.0.0}`,
  [`${name}/templates/a.yaml`]: template,
})

/** Further objects in the environment that the change leaves alone. */
const inOtherEnvironment = (name, text, more = '') => ({
  [`clusters/env-1/${name}.yaml`]: fluxKustomization(name, name, more),
  ...kustomization(name, text),
})

const configMap = (metadata = '', data = '') =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: extra, namespace: default, ${metadata}}, data: {${data}}}`

const SECRET = `{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: default}, stringData: {key: ${PASSWORD}}}`
const SHARED_OBJECT = { ...inOtherEnvironment('one', configMap()), ...inOtherEnvironment('two', configMap()) }
const ignoring = (rule) => configMap(`annotations: {ignore.kubefold/${rule}: on purpose}`)

const READING_CHART = chart('other', configMap('', `a: '{{ .Values.color }}'`))

test.each([
  ['nothing else', {}, NEW_IMAGE],
  ['an old warning', release(1, 'color: red'), NEW_IMAGE],
  ['an old conflict between applications', SHARED_OBJECT, NEW_IMAGE],
  [
    'an annotation that accepts it',
    {
      ...SHARED_OBJECT,
      ...inOtherEnvironment('two', ignoring('shared-object')),
      ...inOtherEnvironment('one', ignoring('shared-object')),
    },
    NEW_IMAGE,
  ],
  ['an annotation that accepts nothing', inOtherEnvironment('one', ignoring('unread-value')), NEW_IMAGE],
  ['an old error, which may rest on a guess', inOtherEnvironment('one', '{'), NEW_IMAGE],
  ['a Secret, which is rendered for the mask', inOtherEnvironment('one', SECRET), NEW_IMAGE],
  ['an unread key that the change repeats', release(1, 'color: red'), release(0, 'color: red')],
  ['a new chart that reads its own key', { ...release(1, 'color: red') }, READING_CHART],
])('another environment has %s', (_, others, edits) => {
  const before = { ...FILES, ...others }
  expectSameWithOutlines(before, { ...before, ...edits })
})

test('an empty cache adds no query to a change, a filled one saves its checks, and the report is the same', async () => {
  const checkWith = (cache) => checkWithCache(FILES, { ...FILES, ...NEW_IMAGE }, cache, '--static')
  const reference = await checkWith(undefined)
  const cache = memoryCache()
  expect(reference.json.notRendered).toBeGreaterThan(0)
  expect(await checkWith(cache)).toEqual(reference)
  const repeated = await checkWith(cache)
  expect(repeated.json).toEqual(reference.json)
  // The index also spares the render of the edited application's neighbour.
  const isWork = (query) => /^(change|render) /.test(query)
  expect(reference.computed.filter(isWork)).toEqual(['render team-0/service-1', expect.stringMatching(/^change /)])
  expect(repeated.computed.filter(isWork)).toEqual([])
  expect(repeated.computed.filter((query) => !reference.computed.includes(query))).toEqual([])
})

test('with renderAll, a key that loses its only use in one environment is reported in the other', () => {
  const values = 'color: red\n'
  const deployment = (chart) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: colors, namespace: flux-system}
spec:
  interval: 1m
  chart: {spec: {chart: ./${chart}, valuesFiles: [shared.yaml], sourceRef: {kind: GitRepository, name: flux-system}}}
`
  const before = {
    ...FILES,
    ...READING_CHART,
    ...chart('blind', configMap('', `a: '{{ .Values.size }}'`)),
    'shared.yaml': values,
    'clusters/env-0/colors.yaml': deployment('other'),
    'clusters/env-1/colors.yaml': deployment('blind'),
  }
  const after = {
    ...before,
    'clusters/env-0/colors.yaml': undefined,
    'other/Chart.yaml': undefined,
    'other/templates/a.yaml': undefined,
  }
  const json = expectSameWithOutlines(before, after, { renderAll: true })
  expectSameWithOutlines(after, before, { renderAll: true })
  expect(json.findings).toContainEqual(expect.objectContaining({ rule: 'unread-value', file: 'new/shared.yaml' }))
})

const pod = (image, more = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: '${image}', ${more}}]}}`

test('a skipped environment confirms that a source is this repository', () => {
  const before = {
    'clusters/old/web.yaml': fluxKustomization('web', 'apps/web'),
    ...kustomization('apps/web', configMap()),
  }
  const after = { ...before, 'clusters/new/web.yaml': fluxKustomization('web', 'apps/wbe') }
  const json = expectSameWithOutlines(before, after)
  expect(json.findings).toMatchObject([{ rule: 'path-not-found', severity: 'error' }])
})

test('a flag for Helm without a chart is reported at the first object', () => {
  const before = { ...kustomization('one', configMap()), ...kustomization('two', pod('web:1')) }
  expectSameWithOutlines(before, { ...before, 'two/all.yaml': pod('web:2') }, { release: 'web' })
})

test.each([
  ['the name of an object', PASSWORD, configMap().replace('extra', PASSWORD)],
  ['the registry of an image', 'registry.example.com', pod('registry.example.com/db:1')],
])('a secret that is %s in a skipped unit is masked, unless that unit is rendered', async (_, value, object) => {
  const before = {
    ...kustomization('secret', SECRET.replace(PASSWORD, value)),
    ...kustomization('other', object),
    ...kustomization('web', pod('web:1')),
  }
  const after = { ...before, 'web/all.yaml': pod('web:1', `args: [${value}]`) }
  const reportWith = async (...flags) =>
    JSON.stringify((await checkWithCache(before, after, undefined, '--static', ...flags)).json)
  expect(await reportWith()).not.toContain(value)
  expect(await reportWith('--render-all')).toContain(value)
})

const helmChart = (spec) => `{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: db}, spec: ${spec} }`
const withKind = (kind) => `{apiVersion: v1, kind: ${kind}, metadata: {name: key}, data: {key: ${btoa('Sw0rd-f15')}}}`

test.each([
  ['inline values', kustomization('other', helmChart("{valuesContent: 'word: Sw0rd-f15'}")), true],
  [
    'inline values that a chart writes',
    { ...chart('other', helmChart('{{ toJson .Values.db }}')), 'other/values.yaml': 'db: {set: {word: Sw0rd-f15}}' },
    true,
  ],
  ['a source of values', kustomization('other', helmChart('{valuesFrom: [{name: extra}]}')), true],
  ['a computed kind', chart('other', withKind('{{ title "secret" }}')), true],
  ['only a selector', kustomization('other', helmChart('{match: [{operator: In, values: [Sw0rd-f15]}]}')), false],
])('an unchanged unit with %s masks what it would with --render-all', async (_, other, isMasked) => {
  const before = {
    ...kustomization('secret', SECRET.replace(PASSWORD, 'my-Sw0rd-f15-key')),
    ...kustomization('web', configMap('', 'word: old')),
    ...other,
  }
  const after = { ...before, 'web/all.yaml': configMap('', 'word: Sw0rd-f15') }
  for (const [cache, ...flags] of [[undefined, '--render-all'], [undefined], [memoryCache()]]) {
    const { json } = await checkWithCache(before, after, cache, '--static', ...flags)
    expect(JSON.stringify(json).includes('Sw0rd-f15'), `shown with [${flags}]`).toBe(!isMasked)
  }
  if (!isMasked) expect(outlinedIn(before, after)).toContain('other')
})

test('whether a chart needs values depends on the files that .helmignore hides', async () => {
  const withValues = (text) => ({
    ...chart('web', pod('{{ .Values.image.name }}')),
    'web/.helmignore': 'values/',
    'web/values/prod.yaml': text,
  })
  const earlier = withValues('image: {name: web}')
  const files = withValues('replicas: 2')
  const cache = memoryCache()
  await checkWithCache(earlier, earlier, cache, '--static')
  const { json } = await checkWithCache(files, files, cache, '--static')
  expect(json).toEqual((await checkWithCache(files, files, undefined, '--static')).json)
})

test.each([
  ['a value that no chart reads', release(1, `color: ${PASSWORD}`)],
  [
    'a value at a key that another chart does not read',
    { ...release(0, 'color: red'), ...release(1, `color: ${PASSWORD}`) },
  ],
  ['the tag of an image', inOtherEnvironment('three', pod(`web:${PASSWORD}`))],
  [
    'the name of a reference',
    inOtherEnvironment('three', pod('web:1', `envFrom: [{configMapRef: {name: ${PASSWORD}}}]`)),
  ],
  [
    'the reason of an annotation',
    inOtherEnvironment('three', configMap(`annotations: {ignore.kubefold/not-ready: ${PASSWORD}}`)),
  ],
])('the cache holds no objects of a skipped environment, and no secret from %s', async (_, others) => {
  const entries = new Map()
  const files = {
    ...FILES,
    ...inOtherEnvironment('one', SECRET),
    ...kustomization('two', configMap('', 'greeting: good-morning')),
    ...others,
  }
  await checkWithCache(FILES, files, memoryCache(entries), '--static')
  const stored = JSON.stringify([...entries.values()], (_, value) => (value instanceof Map ? [...value] : value))
  expect(stored).toContain('ConfigMap default/extra')
  expect(stored.match(/correct-horse|good-morning/)?.[0]).toBeUndefined()
  expect(stored.includes(digestOf([PASSWORD])), 'a digest by which it can be guessed').toBe(false)
})

test.each([
  ['red', []],
  ['blue', ['unread-value']],
])('a key that is red in one environment and %s in a skipped one, whose chart reads it', (color, rules) => {
  const chartWith = (name, key) => ({
    [`${name}/Chart.yaml`]: `{apiVersion: v2, name: ${name}, version: 1.0.0}`,
    [`${name}/templates/a.yaml`]: configMap('', `a: '{{ .Values.${key} }}'`),
  })
  const before = {
    'root/Chart.yaml': '{apiVersion: v2, name: root, version: 1.0.0}',
    'root/templates/web.yaml': argoApplication(
      'web',
      'in-cluster',
      `path: '{{ .Values.chart }}', helm: {valueFiles: [own.yaml]}`,
    ),
    'root/values-staging.yaml': 'chart: blind',
    'root/values-production.yaml': 'chart: reader',
    ...chartWith('blind', 'size'),
    ...chartWith('reader', 'color'),
    'blind/own.yaml': 'color: red\nsize: 1',
    'reader/own.yaml': `color: ${color}`,
  }
  const after = { ...before, 'blind/own.yaml': 'color: red\nsize: 2' }
  expectSameWithOutlines(before, after)
  const json = expectSameWithOutlines(before, after, { renderAll: true })
  expect(json.accepted.map(({ rule }) => rule)).toEqual(rules)
})
