import { expect, test } from 'vitest'
import { controllerNamed, SCHEDULER } from '#engine/cluster/acts/act.ts'
import { stepFor } from './group-acts.ts'

const actor = controllerNamed('replicaset-controller')
const act = (type, key, more = {}) => ({ at: 1000, actor, action: { type }, subject: { kind: 'Pod', key }, ...more })
const create = (key, more?) => act('create', key, more)
const scale = (key, to) => act('scale', key, { action: { type: 'scale', to } })
const claim = { subject: { kind: 'PersistentVolumeClaim', key: 'data' } }

test.each([
  ['joins a like act within 100 ms', [create('a')], create('b', { at: 1100 }), 0],
  ['does not join a like act after that', [create('a')], create('b', { at: 1101 }), -1],
  ['does not join another type', [create('a')], act('delete', 'b'), -1],
  ['does not join another kind', [create('a')], create('b', claim), -1],
  ['does not join another actor', [create('a')], create('b', { actor: SCHEDULER }), -1],
  [
    'joins a creation with other details',
    [create('a')],
    create('b', { action: { type: 'create', duty: 'ordinal' } }),
    0,
  ],
  ['joins a scaling to the same number', [scale('a', 1)], scale('b', 1), 0],
  ['does not join a scaling to another number', [scale('a', 1)], scale('b', 2), -1],
  ['overtakes an act on another Pod', [create('a'), act('bind', 'a')], create('b'), 0],
  ['does not overtake an act on its own Pod', [act('bind', 'a'), create('b')], act('bind', 'b'), -1],
  ['does not overtake an act on another kind', [create('a'), create('', claim)], create('b'), -1],
])('an act %s', (_title, earlier, next, index) => {
  expect(
    stepFor(
      earlier.map((one) => ({ acts: [one] })),
      next,
    ),
  ).toBe(index)
})
