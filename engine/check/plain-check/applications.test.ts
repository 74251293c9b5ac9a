import { expect, test } from 'vitest'
import { otherApplicationsFinder } from './other-applications.ts'
import '../../parts/index.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { application, fluxKustomization, manifest } from '../changes/fixtures.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { nameOf } from '../model/objects/identity.ts'
import { mapApplications } from './applications.ts'

const WEB = readManifests(deployment().replace('{name: web}', '{name: web, namespace: shop}'), 'web.yaml').manifests[0]
const policy = (namespace: string, matchLabels?: object) =>
  manifest(`NetworkPolicy ${namespace}/a`, { spec: { podSelector: { matchLabels } } })
const chart = (name: string, fields = {}) => application(name, [name], { type: 'helm', ...fields })

test.each([
  ['a lone folder', undefined, [application('a', ['a'])]],
  ['a folder', ['a', 'b'], [application('a', ['a']), chart('b'), chart('c', { ciValues: 'ci/a.yaml' })]],
  ['a chart', undefined, [chart('a'), application('b', ['b'])]],
  ['a chart that Flux deploys', ['a', 'b'], [chart('a', { deployedBy: fluxKustomization('a') }), chart('b')]],
  [
    'a chart in a cluster',
    ['a', 'b'],
    [chart('a', { environment: 'prod' }), chart('b', { environment: 'prod' }), chart('c', { environment: 'test' })],
  ],
])('%s may use the objects %j', (_, names, all) => {
  expect(otherApplicationsFinder(all)(all[0]).neighbours?.allManifests().map(nameOf)).toEqual(names)
})

test.each([
  ['selects all Pods', true, [policy('shop'), WEB], undefined],
  ['comes without workloads', true, [policy('shop', { app: 'web' })], undefined],
  ['comes with its workload', false, [policy('shop', { app: 'web' }), WEB], undefined],
  ['is in the default namespace', false, [policy('default')], undefined],
  ['belongs to another cluster', false, [policy('shop')], 'prod'],
])('a NetworkPolicy that %s applies to other applications: %s', (_, applies, objects, environment) => {
  const all = [chart('a'), application('b', objects, { environment })]
  expect(otherApplicationsFinder(all)(all[0]).namespacePolicies.allManifests().length > 0).toBe(applies)
})

test('progress numbers the applications', () => {
  const lines = []
  mapApplications([chart('a'), chart('b')], { onProgress: (line) => lines.push(line) }, () => {})
  expect(lines).toEqual(['a (1 of 2): validating', 'b (2 of 2): validating'])
})
