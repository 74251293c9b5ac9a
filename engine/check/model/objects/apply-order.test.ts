import { expect, test } from 'vitest'
import { aManifest } from '../fixtures.ts'
import { inApplyOrder } from './apply-order.ts'

test.each([
  [
    ['Pod', 'ConfigMap', 'Service', 'ServiceAccount'],
    ['ServiceAccount', 'ConfigMap', 'Pod', 'Service'],
  ],
])('what Pods depend on is applied first (case %#)', (kinds, expected) => {
  expect(inApplyOrder(kinds.map((kind) => aManifest(`v1 ${kind}`))).map(({ object }) => object.kind)).toEqual(expected)
})
