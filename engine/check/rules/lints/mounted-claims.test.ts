import { expect, test } from 'vitest'
import { storageClass } from '../fixtures.ts'
import { lintInputOf } from './fixtures.ts'
import { declaredClass } from './mounted-claims.ts'

test('a class keeps its own provisioner if only the applied manifests are known, as in a Check', () => {
  const input = lintInputOf([storageClass({ provisioner: 'nfs.csi.k8s.io' })])
  const applied = input.applied.map((one) => ({
    ...one,
    manifest: { ...one.manifest, object: { ...one.manifest.object, provisioner: 'example.com/simulated' } },
    original: one.manifest,
  }))
  expect(declaredClass('fast', { ...input, manifests: undefined, applied })?.provisioner).toBe('nfs.csi.k8s.io')
})
