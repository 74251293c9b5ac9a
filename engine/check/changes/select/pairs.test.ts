import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { application, fluxKustomization, pairText } from '../fixtures.ts'
import { pairApplications } from './pairs.ts'

const release = (name: string, objects = []) => application('chart', objects, { name })
const inCluster = (environment, name = 'apps') =>
  application(`${environment ?? 'none'}/${name}`, ['x'], { environment, deployedBy: fluxKustomization(name) })

test.each([
  [
    'the path counts more than shared objects',
    [application('a', ['x'])],
    [application('b', ['x']), application('a', ['y'])],
    ['- → b', 'a → a'],
  ],
  [
    'an application that keeps its path is not also moved',
    [application('a'), application('b', ['x'])],
    [application('a', ['x'])],
    ['a → a', 'b → -'],
  ],
  [
    'a moved folder is the one with the most shared objects',
    [application('a', ['x']), application('b', ['x', 'y'])],
    [application('c', ['x', 'y'])],
    ['b → c', 'a → -'],
  ],
  ['unrelated folders are not paired', [application('a', ['x'])], [application('b', ['y'])], ['- → b', 'a → -']],
  ['the name is enough', [application('a')], [release('a')], ['a → a']],
  ['the path is enough', [release('a')], [release('b')], ['a → b']],
  ['the name decides between equal releases', [release('a')], [release('b'), release('a')], ['- → b', 'a → a']],
  [
    'reordered releases are paired by their objects',
    [release('a', ['x']), release('b', ['y'])],
    [release('a', ['y']), release('b', ['x'])],
    ['b → a', 'a → b'],
  ],
  [
    'a renamed Kustomization is removed and added',
    [inCluster('prod')],
    [inCluster('prod', 'web')],
    ['- → prod/web', 'prod/apps → -'],
  ],
  ['a cluster may be renamed', [inCluster('prod')], [inCluster('live')], ['prod/apps → live/apps']],
  ['a cluster may lose its name', [inCluster('prod')], [inCluster(undefined)], ['prod/apps → none/apps']],
  [
    'a copy of a cluster is new',
    [inCluster('prod')],
    [inCluster('test'), inCluster('prod')],
    ['- → test/apps', 'prod/apps → prod/apps'],
  ],
  [
    'plain manifests do not join a cluster that gains a name',
    [inCluster(undefined), application('a')],
    [inCluster('prod'), application('a')],
    ['none/apps → prod/apps', 'a → a'],
  ],
  [
    'plain manifests in a cluster follow its new name',
    [inCluster('prod'), application('a', [], { environment: 'prod' })],
    [inCluster('live'), application('a', [], { environment: 'live' })],
    ['prod/apps → live/apps', 'a → a'],
  ],
])('%s', (_, before, after, pairs) => {
  expect(pairApplications(before, after).map(pairText)).toEqual(pairs)
})
