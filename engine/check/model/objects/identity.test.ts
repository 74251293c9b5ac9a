import { expect, test } from 'vitest'
import { aManifest } from '../fixtures.ts'
import { titleOf } from './identity.ts'

test.each([
  ['v1 Pod', 'name: "", generateName: a-', 'Pod default/a-'],
  ['v1 Pod', 'name: 1', 'Pod without a name'],
  ['v1 ""', '', 'object without a name'],
  ['v1 Node', 'name: a, namespace: b', 'Node a'],
  ['example.com/v1 App', 'name: a', 'App a'],
  ['example.com/v1 App', 'name: a, namespace: b', 'App b/a'],
])('a title has a namespace only if the object does (case %#)', (type, metadata, expected) => {
  expect(titleOf(aManifest(type, '', metadata))).toEqual(expected)
})
