import { expect, test } from 'vitest'
import { placeText } from '../../model/findings/finding.ts'
import { tree } from '../fixtures.ts'
import { unlistedFiles } from './unlisted-files.ts'

const KUSTOMIZATION = '/repo/kustomization.yaml'
const files = tree({ [KUSTOMIZATION]: 'namespace: shop\nresources:\n# - off.yaml' })

test.each([
  ['is reported beside a deployed kustomization', 'a.yaml', true, [KUSTOMIZATION], ['kustomization.yaml:2:1']],
  ['is not named by a longer name', 'ff.yaml', true, [KUSTOMIZATION], ['kustomization.yaml:2:1']],
  ['may be commented out', 'off.yaml', true, [KUSTOMIZATION], []],
  ['may be deployed by something else', 'a.yaml', true, [KUSTOMIZATION, '/repo/a.yaml'], []],
  ['may be beside a kustomization that nothing deploys', 'a.yaml', true, [], []],
  ['may be in a subfolder', 'sub/a.yaml', true, [KUSTOMIZATION], []],
  ['may hold no manifests', 'a.yaml', undefined, [KUSTOMIZATION], []],
])('a file that is not in resources %s', (_, path, isUnlisted, deployed, expected) =>
  expect(unlistedFiles(files, [{ path, isUnlisted }], new Set(deployed)).map(({ place }) => placeText(place))).toEqual(
    expected,
  ),
)

test.each(['resources: [', 'namespace: shop\nresour', 'resour', ''])(
  'nothing is missing from the half-written kustomization %j',
  (text) => {
    const beside = [{ path: 'a.yaml', isUnlisted: true }]
    expect(unlistedFiles(tree({ [KUSTOMIZATION]: text }), beside, new Set([KUSTOMIZATION]))).toEqual([])
  },
)
