import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { application, fluxKustomization, pair, pairText, UNBUILT } from '../fixtures.ts'
import { withUnbuiltSourcesPaired } from './unbuilt-sources.ts'

const files = memoryFiles({ 'moved/x.yaml': '' })
const sync = fluxKustomization('sync')
const FLUX = { deployedBy: sync }
const unbuilt = (path: string, objects = [], fields = {}) => application(path, objects, { ...UNBUILT, ...fields })

test.each([
  ['has the same path', true, application('a', ['x']), unbuilt('a')],
  ['has another path', false, application('a', ['x']), unbuilt('b')],
  ['builds after all', false, application('a'), application('a')],
  ['deployed itself', true, application('a', [sync], FLUX), unbuilt('a')],
  ['holds the Kustomization that deployed itself', true, application('a', [sync], FLUX), unbuilt('cluster')],
  ['is unrelated to that Kustomization', false, application('a', [sync], FLUX), unbuilt('b')],
  ['was deployed from elsewhere', false, application('a', ['x'], FLUX), unbuilt('a')],
  ['is now deployed by Flux', false, application('a'), unbuilt('a', [], FLUX)],
  ['has the same file names', true, application('a', ['x']), unbuilt('moved')],
  ['has some of the file names', false, application('a', ['x', 'y']), unbuilt('moved')],
  ['has other objects', false, application('a', ['x']), unbuilt('moved', ['y'])],
  ['deployed itself and has moved', true, application('a', [sync, 'x'], FLUX), unbuilt('moved')],
  ['was deployed from elsewhere and has moved', false, application('a', ['x'], FLUX), unbuilt('moved')],
])('an unbuilt folder that %s is the same application: %s', (_, isSame, built, broken) => {
  for (const [before, after] of [
    [built, broken],
    [broken, built],
  ]) {
    const other = pair(built, built)
    const apart = [other, pair(before), pair(undefined, after)]
    expect(withUnbuiltSourcesPaired(apart, files, files).map(pairText)).toEqual(
      (isSame ? [other, pair(before, after)] : apart).map(pairText),
    )
  }
})

test.each([
  ['plain manifests', FLUX, UNBUILT, {}, ['own', 'new']],
  ['a kustomization', FLUX, UNBUILT, { type: 'kustomize' }, ['own', 'stray', 'new']],
  ['another Flux Kustomization', FLUX, UNBUILT, FLUX, ['own', 'stray', 'new']],
  ['plain manifests, if Flux builds', FLUX, {}, {}, ['own', 'stray', 'new']],
  ['plain manifests, without Flux', {}, UNBUILT, {}, ['own', 'stray', 'new']],
])('files that an application no longer reaches turn up in %s', (_, before, after, finder, names) => {
  const pairs = [
    pair(application('a', ['own', 'stray'], before), application('typo', [], after)),
    pair(application('a', ['own']), application('a', ['own', 'stray', 'new'], finder)),
  ]
  expect(withUnbuiltSourcesPaired(pairs, files, files)[1].after.manifests.map(nameOf)).toEqual(names)
})
