import { expect, test } from 'vitest'
import { shapeOfLabel } from './label-shapes.ts'

test.each([
  ['ConfigMap', 'record'],
  ['NetworkPolicy db', 'record'],
  ['PVC', 'record'],
  ['Pod template', 'record'],
  ['Pod web-1', 'pod'],
  ['Pod on node-1', 'pod'],
  ['Service db', 'service'],
  ['Service controller', 'actor'],
  ['Node controller', 'actor'],
  ['`helm upgrade`', 'actor'],
  ['kubelet', 'actor'],
  ['API server', 'program'],
  ['node-1', 'node'],
  ['etcd', 'disk'],
  ['Pod Security admission', undefined],
  ['Does a Pod have that address?', undefined],
  ['Control plane', undefined],
  ['Containers start', undefined],
  ['pod', undefined],
])('the label "%s" has the shape %s', (label, shape) => {
  expect(shapeOfLabel(label)?.name).toBe(shape)
})
