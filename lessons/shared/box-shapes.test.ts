import { expect, test } from 'vitest'
import { CONTROLLER_ICON, lookOf } from './box-shapes.ts'

test('an actor has an icon, another shape has its own class, and a box without a shape has neither', () => {
  expect([lookOf('controller'), lookOf('pod'), lookOf(undefined)]).toEqual([
    { shapeClass: 'shape-actor', actorIcon: CONTROLLER_ICON },
    { shapeClass: 'shape-pod' },
    { shapeClass: '' },
  ])
})
