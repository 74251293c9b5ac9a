import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { type FigureWithClaims, readFigure } from '../file/read.ts'
import { loadPictureData } from '../picture-data.ts'
import { startFigure } from './commands.ts'

await loadPictureData('sequence')

const fileWith = (object: object, readings: object): string => `
apiVersion: kubefold/v1
kind: Figure
title: Test
warmUp: 1s
buttons: [{ name: go, label: Go }]
readings: ${JSON.stringify(readings)}
show:
  picture:
    name: sequence
    sequence:
      actors: [{ name: a, label: A }, { name: b, label: B }]
      messages: [{ from: a, to: b, text: Writes, on: changed, object: ${JSON.stringify(object)} }]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: teas.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Tea, plural: teas }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { price: { type: integer } } }
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
`

const start = (object: object, readings: object = {}) =>
  startFigure((readFigure(fileWith(object, readings)) as FigureWithClaims).figure)

test.each([
  [{ resource: 'deployments' }, 'show.picture.sequence, "object": the cluster has no resource "deployments"'],
  [{ path: 'status.phaes' }, 'Pod has no field "status.phaes"'],
  [{ path: 'spec.containers.image' }, 'Pod has no field'],
  [{ where: { 'status.conditions[typ=Ready].status': 'True' } }, 'Pod has no field'],
  [{ resource: 'teas.example.com', path: 'spec.prize' }, 'Tea has no field "spec.prize"'],
])('a message about %o is refused', (object, problem) => {
  expect(() => start(object)).toThrow(problem)
})

test('the readings of a diagram are checked too', () => {
  expect(() => start({}, { phase: { path: 'phase' } })).toThrow('readings.phase: Pod has no field "phase"')
})

test('a path can lead through lists, maps and fields without a schema', () => {
  const pod = { path: 'spec.containers[name=web].ports[0].name', where: { 'metadata.labels["a.b/c"]': 'x' } }
  const teas = { resource: 'teas.example.com', path: 'spec.price', where: { 'metadata.name': 'a', 'status.any': 1 } }
  expect(start(pod, { teas }).picture?.data).toBeDefined()
})
