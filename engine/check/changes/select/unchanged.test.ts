import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { application, fluxKustomization, manifest, UNBUILT } from '../fixtures.ts'
import { isUnaffected } from './unchanged.ts'

const options = { environment: { config: DEFAULT_CONFIG, existing: [] } }
const version = (fields = {}, files = {}) => ({
  application: application('app', ['x', 'y'], fields),
  options,
  files: memoryFiles(files),
})
const flux = (spec: object) => ({ deployedBy: fluxKustomization('app', spec) })

function chart(
  values: number,
  { readsCluster = false, trigger = 0, inputs = [], hook = () => 'hook', findings = [] } = {},
) {
  const render = (_operation, _world, attempt = 0) => ({ manifests: [manifest(`Job ${hook(attempt)}`)], findings })
  const release = { inputs: new Set(inputs), contentsOf: () => ({ crds: [] }) }
  return { delivery: { render, release, renderInputs: { values: [values], upgradeTriggers: [trigger], readsCluster } } }
}

const RANDOM = { hook: (attempt: number) => `hook-${attempt}` }
const LOOKUP = { readsCluster: true }

test.each([
  ['the order of objects', false, {}, application('app', ['y', 'x'])],
  ['a base from a dump', true, { copiedFromNewRevision: new Set() }, {}],
  ['the interval', false, flux({}), flux({ interval: '1m' })],
  ['pruning', true, flux({}), flux({ prune: true })],
  ['a repaired build', true, UNBUILT, {}],
  ['the path of an unbuilt source', true, { ...UNBUILT, ...flux({}) }, { ...UNBUILT, ...flux({ path: 'b' }) }],
  ['--set for an unbuilt chart', true, UNBUILT, { ...UNBUILT, chartValues: { files: [], set: ['a'] } }],
  ['a new renderer', true, {}, { delivery: { render() {} } }],
  ['a lost renderer', true, { delivery: { render() {} } }, {}],
  ['an unused value', false, chart(1), chart(2, { trigger: 1 })],
  ['lookup with equal values', false, chart(1, LOOKUP), chart(1, LOOKUP)],
  ['a new lookup', true, chart(1), chart(2, LOOKUP)],
  ['a removed lookup', true, chart(1, LOOKUP), chart(2)],
  ['.Release.Revision in an upgrade', true, chart(1), chart(2, { trigger: 1, inputs: ['revision'] })],
  ['.Release.Revision without an upgrade', false, chart(1), chart(2, { inputs: ['revision'] })],
  ['a random name in an upgrade', true, chart(1, RANDOM), chart(2, { ...RANDOM, trigger: 1 })],
  ['a random name without an upgrade', false, chart(1, RANDOM), chart(2, RANDOM)],
  ['an error only in the upgrade', true, chart(1), chart(2, UNBUILT)],
])('%s affects the application: %s', (_, affects, before, after) => {
  expect(isUnaffected(version(before), version(after))).toBe(!affects)
})

const FILES = {
  'app/a.yaml': 'a',
  'app/prod/kustomization.yaml': 'resources: [../../base.yaml]',
  'base.yaml': 'a',
  'broken.yaml': 'a',
  'values.yaml': 'a',
  'cluster/app.yaml': 'a',
}
const SOURCES = {
  kustomization: { type: 'kustomize' },
  chart: { type: 'helm', chartValues: { files: ['values.yaml', 'none.yaml'] } },
  folder: {},
  'Flux folder': flux({}),
  'remote source': { ...flux({}), path: 'cluster/app.yaml' },
}

test.each([
  ['kustomization', 'app/a.yaml', true],
  ['kustomization', 'app/new.yaml', true],
  ['kustomization', 'app/new/a.yaml', true],
  ['kustomization', 'base.yaml', true],
  ['kustomization', 'app/.git/HEAD', false],
  ['chart', 'base.yaml', false],
  ['chart', 'values.yaml', true],
  ['folder', 'broken.yaml', true],
  ['folder', 'app/a.yaml', false],
  ['Flux folder', 'app/a.yaml', true],
  ['remote source', 'cluster/app.yaml', false],
])('an unbuilt %s is affected by a write to %s: %s', (type, path, affects) => {
  const fields = { ...UNBUILT, ...SOURCES[type] }
  for (const text of ['b', 'ab'])
    expect(isUnaffected(version(fields, FILES), version(fields, { ...FILES, [path]: text }))).toBe(!affects)
})

test.each([
  [11, true],
  [12, false],
])('equal files %i folders deep are known to be equal: %s', (depth, expected) => {
  const same = version({ ...UNBUILT, type: 'kustomize' }, { [`app/${'a/'.repeat(depth)}x`]: '' })
  expect(isUnaffected(same, same)).toBe(expected)
})
