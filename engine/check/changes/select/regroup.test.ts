import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { application, fluxKustomization, pair } from '../fixtures.ts'
import { withMovedObjectsReassigned } from './regroup.ts'

const holding = (names: string, fields = {}) => application('app', [...names], fields)
const namesIn = (one) => one?.manifests.map(nameOf).join('') ?? '-'

/** Also has a copy of the ConfigMap `s` of another application. */
function borrowing(names: string) {
  const one = holding(`s${names}`)
  return { ...one, copiedFromOthers: [one.manifests[0]] }
}

test.each([
  [
    'an object moves between folders',
    [pair(holding('xy'), holding('x')), pair(holding('z'), holding('zy'))],
    ['x → x', 'zy → zy'],
  ],
  ['a folder is split', [pair(holding('xy'), holding('x')), pair(undefined, holding('y'))], ['x → x', 'y → y']],
  ['a folder is merged into another', [pair(holding('x')), pair(holding('y'), holding('yx'))], ['yx → yx']],
  ['a part of a removed folder moves', [pair(holding('xz')), pair(undefined, holding('x'))], ['z → -', 'x → x']],
  [
    'a folder that stays loses all its objects',
    [pair(holding('x'), holding('y')), pair(undefined, holding('x'))],
    [' → y', 'x → x'],
  ],
  ['an empty folder is removed', [pair(holding(''))], [' → -']],
  [
    'nothing moves out of a Helm release',
    [pair(holding('x', { type: 'helm' })), pair(undefined, holding('x'))],
    ['x → -', '- → x'],
  ],
  [
    'nothing moves into a Flux Kustomization',
    [pair(holding('x')), pair(undefined, holding('x', { deployedBy: fluxKustomization('a') }))],
    ['x → -', '- → x'],
  ],
  ['nothing moves between clusters', [pair(holding('x')), pair(undefined, holding('x'), 'prod')], ['x → -', '- → x']],
  [
    'a shared ConfigMap is not created by its first use',
    [pair(holding('x'), borrowing('x')), pair(holding('s'), holding('s'))],
    ['sx → sx', 's → s'],
  ],
  [
    'a shared ConfigMap is not deleted with its last use',
    [pair(borrowing('x'), holding('x')), pair(holding('s'), holding('s'))],
    ['sx → sx', 's → s'],
  ],
  ['a removed folder deletes only its own objects', [pair(borrowing('x'))], ['x → -']],
])('%s', (_, pairs, contents) => {
  expect(
    withMovedObjectsReassigned(pairs).map(({ before, after }) => `${namesIn(before)} → ${namesIn(after)}`),
  ).toEqual(contents)
})
