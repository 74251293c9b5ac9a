import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { application, fluxKustomization, manifest } from '../fixtures.ts'
import { inclusionTest } from './referenced.ts'

const files = memoryFiles({
  'prod/kustomization.yaml': 'resources: [../base, ../gone]',
  'base/kustomization.yaml': 'resources: [../web/x.yaml, ../base]',
  'web/x.yaml': '',
})
const overlay = (path: string, objects = []) => application(path, objects, { type: 'kustomize' })
const flux = (path: string, objects = []) => application(path, objects, { deployedBy: fluxKustomization('apps') })
const template = manifest('Secret a', {}, 'chart/templates/a.yaml')
const isIncluded = (own, other) => inclusionTest({ files, applications: own }, { files, applications: [other] })(own[0])

test.each([
  ['a file in the base of an overlay', true, application('web', ['x']), overlay('prod')],
  ['a base of an overlay that Flux deploys', true, application('web', ['x']), flux('prod')],
  ['a folder with a further file', false, application('web', ['x', 'y']), overlay('prod')],
  ['an empty folder', false, application('web'), overlay('prod')],
  ['the overlay itself', false, overlay('prod'), overlay('prod')],
  ['a missing base', false, overlay('gone'), overlay('prod')],
  ['a file of a kustomization that is not built', false, application('web', ['x']), application('prod')],
  ['a file of plain manifests', false, application('web', ['x']), application('web', ['x'])],
  ['the path of a Flux Kustomization', true, overlay('prod'), flux('prod')],
  ['the file of an unrendered Kustomization', false, overlay('cluster/apps.yaml'), flux('cluster/apps.yaml')],
  [
    'a chart whose templates Flux renders',
    true,
    application('chart', [template], { type: 'helm' }),
    flux('a', [template]),
  ],
  ['another chart', false, application('chart', ['x'], { type: 'helm' }), flux('a')],
  ['an overlay that shares a file with Flux', false, overlay('prod', [template]), flux('a', [template])],
])('%s is a part of another application: %s', (_, expected, own, other) => {
  expect(isIncluded([own], other)).toBe(expected)
})

test('a file that both revisions include has not changed its role', () => {
  expect(isIncluded([application('web', ['x']), overlay('prod')], overlay('prod'))).toBe(false)
})

test.each([
  ['apps', 'cluster/apps.yaml', true],
  ['web', 'cluster/apps.yaml', false],
  ['apps', 'other.yaml', false],
])('what "apps" deploys follows a folder that defines %s in %s: %s', (name, file, expected) => {
  expect(
    isIncluded(
      [flux('web', [fluxKustomization('apps')]), overlay('prod', [fluxKustomization(name, {}, file)])],
      flux('prod'),
    ),
  ).toBe(expected)
})
